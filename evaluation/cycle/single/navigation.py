from evaluation.base.core.pages.site_map import Chapter, add_guide

add_guide(Chapter.EVALUATION, "prepare-a-meeting", order=40, paths=["hold", "meetings"])
