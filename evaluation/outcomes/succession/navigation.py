from functools import reduce
from operator import or_

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    DEPUTIES,
    Chapter,
    Hit,
    OptionalArea,
    add_guide,
    add_menu_entry,
    add_search,
)
from evaluation.base.core.tables import by_name, word_filter
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.outcomes.succession.models import ByElection, ExitCase
from evaluation.outcomes.succession.queries import READERS, by_elections

LOOKUPS = (*by_name("vacancy__deputy__"), *by_name("successor__deputy__"), "vacancy__constituency__name__mentions")


def search(by: Membership, typed: str) -> QuerySet[ByElection]:
    """The word itself finds them all."""
    held = by_elections(by.congress_id)
    if typed.casefold().removesuffix("s") in {"补选", "by-election"}:
        return held
    return held.filter(reduce(or_, (word_filter(lookup, typed) for lookup in LOOKUPS)))


def hit(held: ByElection) -> Hit:
    names = {"successor": held.successor.distinct_name, "former": held.vacancy.distinct_name}
    title = gettext("%(successor)s succeeds %(former)s") % names
    return Hit(title, reverse("by_elections", fragment=held.code), date_format(held.elected_on))


OPTIONAL = OptionalArea(
    "succession",
    _("Resignations and by-elections"),
    _("Talks with deputies, resignations, and filling vacant seats."),
    lambda congress: [
        ExitCase.objects.filter(congress=congress),
        ByElection.objects.filter(vacancy__term__congress=congress),
    ],
)
add_menu_entry(
    DEPUTIES,
    "exit_cases",
    _("Talks and resignations"),
    READERS,
    order=60,
    optional=OPTIONAL,
    papers=(
        "talk_minutes",
        "resignation_advice",
        "resignation_letter",
        "acceptance_decision",
        "acceptance_notice",
        "credentials_report",
        "termination_notice",
    ),
)
add_menu_entry(DEPUTIES, "by_elections", _("By-elections"), {Role.ORGANISER}, order=70, optional=OPTIONAL)
add_menu_entry(DEPUTIES, "term_change", _("Change of term"), {Role.ORGANISER}, order=80)
add_search(_("By-elections"), "by_elections", search, hit, order=15)
add_guide(Chapter.ALL_YEAR, "change-the-term", order=75, paths=["exits", "term-change", "by-elections", "terms"])
