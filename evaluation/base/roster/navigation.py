from functools import reduce
from operator import or_

from django.db.models import Exists, F, OuterRef, QuerySet
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    BESIDE_NAME,
    DEPUTIES,
    SETTINGS,
    Chapter,
    Hit,
    add_guide,
    add_menu_entry,
    add_search,
)
from evaluation.base.core.tables import by_name, word_filter
from evaluation.base.core.wording import join_words
from evaluation.base.roster.accounts.audiences import LEADERS, OFFICE
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.holding import has_ended
from evaluation.base.roster.seats.own_terms import own_term

LOOKUPS = (*by_name("deputy__"), "deputy__employer_title__contains", "constituency__name__mentions")


def search(by: Membership, typed: str) -> QuerySet[Mandate]:
    asked = reduce(or_, (word_filter(lookup, typed) for lookup in LOOKUPS))
    seen = mandates_visible_to(by)
    later = seen.filter(deputy=OuterRef("deputy"), term__number__gt=OuterRef("term__number"))
    own = seen.filter(asked, ~Exists(later), deputy__congress=by.congress_id)  # not the whole city
    serving_first = own.order_by(F("ended_on").desc(nulls_first=True), "group__order", "pk")
    return serving_first.select_related("deputy__congress", "group", "constituency", "term")


def _former(mandate: Mandate) -> str:
    number = own_term(mandate).in_words
    return gettext("former deputy, term %(number)s") % {"number": number} if number else gettext("former deputy")


def hit(mandate: Mandate) -> Hit:
    former = _former(mandate) if has_ended(mandate) else ""
    where = join_words(part for part in (former, mandate.group, mandate.constituency) if part)
    return Hit(mandate.deputy.distinct_name, reverse("deputy", args=[mandate.deputy_id]), where)


_OF_THE_ROSTER = (
    "voters",
    "committee",
    "mandates",
    "same-person",
    "tables",
    "imports",
    "lists/voters",
    "lists/committee",
    "duty-file",
)
_OF_THE_SETTINGS = (
    "people",
    "roles",
    "cards",
    "congresses",
    "departments",
    "terms",
    "holidays",
    "templates",
    "house-style",
    "host-words",
    "group-chats",
    "stuck",
)
add_menu_entry(DEPUTIES, "deputies", _("Deputies"), LEADERS | OFFICE, paths=_OF_THE_ROSTER)
add_menu_entry(SETTINGS, "settings", _("Settings"), OFFICE, paths=_OF_THE_SETTINGS)
add_menu_entry(BESIDE_NAME, "choose_areas", _("More areas of work"), OFFICE, order=85)
add_search(_("Deputies"), "deputies", search, hit, order=10)
add_guide(Chapter.START, "import-a-table", order=10, paths=["deputies", "voters", "import", "imports", "lists"])
add_guide(Chapter.START, "set-up-accounts", order=20, paths=["people", "cards"])
add_guide(Chapter.START, "set-up-the-office", order=5, paths=["areas", "start"])
