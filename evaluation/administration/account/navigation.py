from evaluation.base.core.pages.site_map import (
    Chapter,
    add_guide,
)

add_guide(Chapter.DOCUMENTS, "personal-data", order=30, paths=["account"])
add_guide(Chapter.START, "reset-a-password", order=35)
