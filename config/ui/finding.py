"""One search over everything that the reader may see: pages, help, and the rows that the apps have registered."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from config.ui.dates import friendly
from config.ui.guides import grouped_guides
from config.ui.navigation import entries_of, menu_of
from documents.facts import KINDS
from evaluation.base.core.pages.site_map import Hit, SearchKind, menu_entries, search_kinds
from evaluation.base.roster.models import Membership

MOST = 6  # of each kind; the list of the kind has the rest
MOST_UNLISTED = 50  # of a kind that no list has


@dataclass(frozen=True, slots=True)
class Group:
    label: str | Promise
    hits: list[Hit]
    more: str = ""  # the list that has the rest
    is_cut: bool = False  # the word is so common that older texts were not searched


def find(request: HttpRequest, by: Membership | None, typed: str) -> Iterator[Group]:
    """What `typed` finds, by kind; kinds in which nothing is found are left out."""

    def holds(words: object) -> bool:
        return typed.casefold() in str(words).casefold()

    menu, entries = menu_of(request), entries_of(by.role) if by else ()
    open_to = {reverse(entry.url_name) for entry in entries}
    named = [Hit(line.label, line.url, menu.plan.label) for line in menu.lines if menu.plan and holds(line.label)]
    named += [
        Hit(str(entry.label), reverse(entry.url_name))
        for entry in entries
        if holds(entry.label) or (entry.optional and holds(f"{entry.optional.label} {entry.optional.about}"))
    ]
    first_pages = {str(entry.area.label): entry.url_name for entry in reversed(entries) if entry.area}
    listed = {hit.title for hit in named}
    named += [Hit(label, reverse(name)) for label, name in first_pages.items() if holds(label) and label not in listed]
    named += [
        Hit(KINDS[kind].name, reverse(entry.url_name), str(entry.label))
        for entry in menu_entries
        for kind in entry.papers
        if holds(KINDS[kind].name) and reverse(entry.url_name) in open_to
    ]
    guides = [guide for _label, group in grouped_guides() for guide in group if holds(guide.title + guide.text)]
    groups = [
        Group(_("Pages"), named),
        *(_search(kind, by, typed) for kind in search_kinds if by and reverse(kind.list_name) in open_to),
        Group(_("Help"), [Hit(guide.title, reverse("guide", args=[guide.name])) for guide in guides]),
    ]
    return (group for group in groups if group.hits or group.is_cut)


def _search(kind: SearchKind, by: Membership, typed: str) -> Group:
    if not kind.is_listed:
        rows = list(kind.rows(by, typed)[: MOST_UNLISTED + 1])
        return Group(kind.label, [kind.hit(row) for row in rows[:MOST_UNLISTED]], is_cut=len(rows) > MOST_UNLISTED)
    rows = list(kind.rows(by, typed)[: MOST + 1])
    more = reverse(kind.list_name, query={"q": typed}) if len(rows) > MOST else ""
    is_cut = kind.texts is not None and kind.texts(by, typed).is_cut()
    return Group(kind.label, [_in_words(kind.hit(row)) for row in rows[:MOST]], more, is_cut)


def _in_words(hit: Hit) -> Hit:
    return replace(hit, about=friendly(hit.about)) if isinstance(hit.about, datetime) else hit
