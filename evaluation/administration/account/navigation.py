from evaluation.base.core.pages.site_map import (
    Chapter,
    add_guide,
)

add_guide(Chapter.DOCUMENTS, "personal-data", order=30, paths=["account"])
