from evaluation.base.core.pages.site_map import Chapter, add_guide

add_guide(Chapter.START, "enter-holidays", order=90, paths=["holidays"])
