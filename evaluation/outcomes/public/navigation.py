from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    BESIDE_NAME,
    DEPUTIES,
    Chapter,
    MenuArea,
    OptionalArea,
    add_guide,
    add_menu_entry,
)
from evaluation.base.roster.states import Role
from evaluation.outcomes.public.models import Article, Profile, Site

OPTIONAL = OptionalArea(
    "public",
    _("Public pages"),
    _("News and deputies' profiles for the public, and contact cards."),
    lambda congress: [
        Site.objects.filter(congress=congress),
        Article.objects.filter(congress=congress),
        Profile.objects.filter(deputy__congress=congress),
    ],
)
add_menu_entry(
    MenuArea(_("Public pages"), order=70, icon="globe"),
    "public_site",
    _("Public pages"),
    {Role.ORGANISER},
    optional=OPTIONAL,
)
add_menu_entry(DEPUTIES, "contact_cards", _("Contact cards"), {Role.ORGANISER}, order=50, optional=OPTIONAL)
add_menu_entry(BESIDE_NAME, "my_public_page", _("My public page"), {Role.DEPUTY}, order=50, optional=OPTIONAL)
add_guide(Chapter.ALL_YEAR, "publish-pages", order=60, paths=["public-site", "my-public-page", "contact-cards"])
add_guide(Chapter.ALL_YEAR, "read-public-pages", order=62, paths=["open"])
