from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    BESIDE_NAME,
    MenuArea,
    add_menu_entry,
)
from evaluation.base.roster.states import Role

add_menu_entry(
    MenuArea(_("Audit log"), order=80, icon="log"), "event_log", _("Audit log"), {Role.AUDITOR}
)  # all their work
add_menu_entry(BESIDE_NAME, "event_log", _("Audit log"), {Role.ADMINISTRATOR}, order=60)
