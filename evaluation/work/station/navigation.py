from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    Chapter,
    Hit,
    MenuArea,
    OptionalArea,
    add_guide,
    add_menu_entry,
    add_search,
)
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.queries import concerns_visible_to
from evaluation.work.station.searching import matches, texts


def search(by: Membership, typed: str) -> QuerySet[Concern]:
    return concerns_visible_to(by).filter(matches(by, typed)).select_related(None)


def hit(concern: Concern) -> Hit:
    return Hit(concern.title, reverse("concern", args=[concern.code]), concern.get_state_display())


AREA = MenuArea(_("Stations"), order=50, icon="house")
READ_CONCERNS = {Role.ORGANISER, Role.PRESIDIUM, Role.DEPUTY, Role.KEEPER, Role.DEPARTMENT}

OPTIONAL = OptionalArea(
    "stations",
    _("Stations"),
    _("Liaison stations, their rotas and what voters raise there."),
    lambda congress: [Station.objects.filter(congress=congress)],
)
add_menu_entry(AREA, "stations", _("Stations"), LEADERS | {Role.DEPUTY, Role.KEEPER}, order=10, optional=OPTIONAL)
add_menu_entry(AREA, "concerns", _("Voter opinions"), READ_CONCERNS, order=20, optional=OPTIONAL, paths=("slips",))
add_search(_("Voter opinions"), "concerns", search, hit, order=30, texts=texts)
add_guide(Chapter.ALL_YEAR, "run-a-station", order=50, paths=["stations", "concerns", "meet"])
