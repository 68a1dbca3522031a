from django.utils.translation import gettext_lazy as _

from evaluation.core.site_map import (
    BESIDE_NAME,
    Chapter,
    add_guide,
    add_menu_entry,
)
from evaluation.roster.states import Role

add_menu_entry(BESIDE_NAME, "public_site", _("Public pages"), {Role.ORGANISER}, order=30)
add_menu_entry(BESIDE_NAME, "my_public_page", _("My public page"), {Role.DEPUTY}, order=50)
add_guide(Chapter.ALL_YEAR, "publish-pages", order=60, paths=["public-site", "my-public-page"])
add_guide(Chapter.ALL_YEAR, "read-public-pages", order=62, paths=["open"])
