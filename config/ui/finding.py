"""One search over everything that the reader may see: people, cases, opinions, activities, pages and help."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import reduce
from operator import or_
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from config.ui.dates import friendly
from config.ui.guides import grouped_guides
from config.ui.navigation import menu_of
from evaluation.cases.models import CaseText
from evaluation.core.search import matching
from evaluation.core.tables import LONGEST, by_name, word_filter
from evaluation.core.wording import join_words
from evaluation.duty.queries import activities_visible_to
from evaluation.library.models import TextWords
from evaluation.library.queries import texts_visible_to
from evaluation.opinion.models import Opinion
from evaluation.opinion.queries import visible_to as opinions_visible_to
from evaluation.rectification.models import Item
from evaluation.rectification.queries import visible_to as items_visible_to
from evaluation.roster.models import Mandate, Membership
from evaluation.roster.queries import latest_term, listed_mandates
from evaluation.station.queries import concerns_visible_to, words_for
from evaluation.suggestion import queries as suggestions

MOST = 6  # of each kind; the list of the kind has the rest
NEWEST = ("-assessment__plan__year", "-pk")  # by id alone, the rows of a whole city would be read
JOINED = {  # what a hit shows besides its own row
    Mandate: ("deputy", "group", "constituency"),
    Opinion: ("assessment__mandate__deputy",),
    Item: ("assessment__mandate__deputy",),
}
DEPUTY = (*by_name("deputy__"), "deputy__employer_title__contains", "constituency__name__contains")


@dataclass(frozen=True, slots=True)
class Hit:
    title: str
    url: str
    about: str = ""


@dataclass(frozen=True, slots=True)
class Group:
    label: str | Promise
    hits: list[Hit]
    more: str = ""  # the list that has the rest


def _deputies(by: Membership, typed: str) -> QuerySet[Mandate]:
    asked = reduce(or_, (Q(**{lookup: typed}) for lookup in DEPUTY))
    return listed_mandates(by, latest_term(by)).filter(asked, deputy__congress=by.congress_id)  # not the whole city


def _deputy(row: Mandate) -> Hit:
    where = [str(one) for one in (row.group, row.constituency) if one]
    return Hit(row.deputy.distinct_name, reverse("deputy", args=[row.deputy_id]), join_words(where))


def _opinion(row: Opinion) -> Hit:
    """It has no page of its own."""
    listed = reverse("list_opinions", query={"q": row.text[:LONGEST]})
    return Hit(Truncator(row.text).chars(60), listed, row.assessment.mandate.deputy.distinct_name)


def _titled(page: str, about: Callable[[Any], str] = lambda _row: "") -> Callable[[Any], Hit]:
    return lambda row: Hit(row.title, reverse(page, args=[row.code]), about(row))


def _state(row: Any) -> str:
    return str(row.get_state_display())


# what it is, its list, the rows in which the words occur, and how a row is shown; asked is who has the list in the menu
Rows = Callable[[Membership, str], QuerySet[Any]]
KINDS: tuple[tuple[Promise, str, Rows, Callable[[Any], Hit]], ...] = (
    (_("Deputies"), "deputies", _deputies, _deputy),
    (
        _("Suggestions"),
        "suggestions",
        lambda by, typed: suggestions.visible_to(by).filter(
            matching(CaseText, typed, suggestions.word_of(by.congress_id))
        ),
        _titled("suggestion", _state),
    ),
    (
        _("Voter opinions"),
        "concerns",
        lambda by, typed: concerns_visible_to(by).filter(matching(CaseText, typed, *words_for(by))),
        _titled("concern", _state),
    ),
    (
        _("Opinions collected"),
        "list_opinions",
        lambda by, typed: opinions_visible_to(by).filter(word_filter("text__icontains", typed)).order_by(*NEWEST),
        _opinion,
    ),
    (
        _("Rectification"),
        "list_items",
        lambda by, typed: items_visible_to(by).filter(word_filter("problem__icontains", typed)).order_by(*NEWEST),
        _titled("item", lambda row: f"{row.assessment.mandate.deputy.distinct_name} · {_state(row)}"),
    ),
    (
        _("Activities"),
        "activities",
        lambda by, typed: activities_visible_to(by).filter(Q(title__contains=typed) | Q(place__contains=typed)),
        _titled("activity", lambda row: friendly(row.begins_at)),
    ),
    (
        _("Library"),
        "library",
        lambda by, typed: texts_visible_to(by).filter(matching(TextWords, typed), is_current=True).distinct(),
        _titled("text"),
    ),
)


def find(request: HttpRequest, by: Membership | None, typed: str) -> Iterator[Group]:
    """What `typed` finds, by kind; kinds in which nothing is found are left out."""

    def holds(words: object) -> bool:
        return typed.casefold() in str(words).casefold()

    menu = menu_of(request)
    pages = [page for area in menu.main for page in area.pages] + menu.personal
    open_to = {page.url for page in pages}
    yield from _group(_("Pages"), (Hit(str(page.label), page.url) for page in pages if holds(page.label)))
    searches = {name: rows(by, typed) for _label, name, rows, _hit in KINDS if by and reverse(name) in open_to}
    found = dict(_first_rows(searches))
    for label, name, _rows, hit in KINDS:
        if name in found:
            yield from _group(label, map(hit, found[name]), reverse(name, query={"q": typed}))
    guides = [guide for _label, group in grouped_guides() for guide in group]
    hits = (Hit(one.title, reverse("guide", args=[one.name])) for one in guides if holds(one.title + one.text))
    yield from _group(_("Help"), hits)


def _first_rows(searches: Mapping[str, QuerySet[Any]]) -> Iterator[tuple[str, QuerySet[Any]]]:
    """One query finds the ids of all kinds. Most kinds have none, and their rows are not asked for."""
    parts, values = list[str](), list[Any]()
    for number, rows in enumerate(searches.values()):
        with suppress(EmptyResultSet):
            sql, own = rows.values_list("pk")[: MOST + 1].query.sql_with_params()
            parts.append(f"SELECT {number}, pk FROM ({sql}) AS hits")  # noqa: S608 - SQLite unites no slices
            values += own
    ids, names = defaultdict(list), list(searches)
    if parts:
        with connection.cursor() as cursor:
            for number, pk in cursor.execute(" UNION ALL ".join(parts), values).fetchall():
                ids[names[number]].append(pk)
    for name, rows in searches.items():
        if name in ids:
            found = rows.model.objects.filter(pk__in=ids[name])
            found = found.order_by(*rows.query.order_by) if rows.query.order_by else found
            yield name, found.select_related(*JOINED[rows.model]) if rows.model in JOINED else found


def _group(label: Promise, hits: Iterable[Hit], more: str = "") -> Iterator[Group]:
    if found := list(hits):
        yield Group(label, found[:MOST], more if len(found) > MOST else "")
