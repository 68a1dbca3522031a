from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import BESIDE_NAME, Chapter, add_guide, add_menu_entry
from evaluation.base.roster.states import Role

READERS = frozenset({Role.ORGANISER, Role.GROUP_LEADER, Role.DEPUTY, Role.DEPARTMENT, Role.KEEPER})

add_menu_entry(BESIDE_NAME, "list_recordings", _("Recorded entries"), READERS, order=15)
add_guide(Chapter.DOCUMENTS, "record-for-somebody", order=20, paths=["recorded"])
add_guide(Chapter.DOCUMENTS, "take-back-a-mistake", order=25, paths=["take-back"])
