from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.core.pages.site_map import (
    EVALUATION,
    PAPERS,
    Chapter,
    add_guide,
    add_menu_entry,
    add_search,
    link_stage,
)
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.searching import search_papers
from evaluation.cycle.plan.states import Stage

add_menu_entry(
    EVALUATION,
    "list_archives",
    pgettext_lazy("menu", "Archive"),
    {Role.ORGANISER, Role.PRESIDIUM},
    order=70,
    stage=Stage.ARCHIVE,
    papers=("archive_index",),
)
add_search(_("Documents"), "meetings", search_papers, lambda hit: hit, order=19, is_listed=False)
add_guide(Chapter.EVALUATION, "archive-and-report", order=70, paths=["archive"])
add_guide(Chapter.DOCUMENTS, "write-a-paper", order=10, paths=["papers", "letters", "templates", "house-style"])
link_stage(Stage.ARCHIVE, paths=["archive", "bundles", "retention"])
link_stage(PAPERS, paths=["papers", "letters", "copies", "kits", "office-copies"])
