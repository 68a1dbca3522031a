"""Registers menu entries, searches and guides. Each app calls this from its `navigation.py` when Django starts.

Within a menu area, the search page or a chapter of the help, entries are sorted by ascending `order`.
"""

from bisect import insort
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from operator import attrgetter, itemgetter
from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.core.free_text.search import TextSearch

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership


@dataclass(frozen=True, eq=False)
class MenuArea:
    """An item of the main menu. If a role sees only one of its pages, it takes that page's label."""

    label: Promise
    order: int


EVALUATION = MenuArea(pgettext_lazy("menu", "Evaluation"), order=20)
DUTIES = MenuArea(pgettext_lazy("menu", "Duties"), order=30)
DEPUTIES = MenuArea(_("Deputies"), order=60)
BESIDE_NAME = None  # pass this as the area to put an entry in the user menu


@dataclass(frozen=True, eq=False)
class OptionalArea:
    """A feature outside the evaluation. Its menu entries appear once an office switches it on or has data in it."""

    name: str  # stored in `Congress.areas`
    label: Promise
    about: Promise
    data: Callable[[int], Iterable[QuerySet[Any]]]  # takes a congress ID; any row in the querysets counts as data


@dataclass(frozen=True)
class MenuEntry:
    area: MenuArea | None
    url_name: str
    label: Promise
    roles: frozenset[str]
    order: int
    stage: str  # hidden in offices whose plans never have this stage
    optional: OptionalArea | None = None
    paths: tuple[str, ...] = ()
    papers: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Hit:
    title: str
    url: str
    about: str | datetime = ""


Rows = Callable[["Membership", str], QuerySet[Any] | Sequence[Any]]
Texts = Callable[["Membership", str], TextSearch]


@dataclass(frozen=True)
class SearchKind:
    label: Promise
    list_name: str
    rows: Rows
    hit: Callable[[Any], Hit]
    order: int
    texts: Texts | None
    is_listed: bool = True


class Chapter(Enum):
    """The parts of the help index, in the order of the work."""

    START = 1
    EVALUATION = 2
    ALL_YEAR = 3
    DOCUMENTS = 4

    @property
    def label(self) -> Promise:
        return {
            Chapter.START: _("Getting started"),
            Chapter.EVALUATION: _("Annual evaluation"),
            Chapter.ALL_YEAR: _("All year round"),
            Chapter.DOCUMENTS: _("Documents and data"),
        }[self]


@dataclass(frozen=True)
class GuideEntry:
    chapter: Chapter
    name: str
    order: int


menu_entries: list[MenuEntry] = []
search_kinds: list[SearchKind] = []
guide_entries: list[GuideEntry] = []
guide_by_path: dict[str, str] = {}
_ORDER = attrgetter("order")


def add_menu_entry(
    area: MenuArea | None,
    url_name: str,
    label: Promise,
    roles: Iterable[str],
    *,
    order: int = 0,
    stage: str = "",
    optional: OptionalArea | None = None,
    paths: tuple[str, ...] = (),
    papers: tuple[str, ...] = (),
) -> None:
    """Add a menu entry for these roles. The view must still check access.

    The entry is also highlighted on the pages under `paths`. `papers` lists the kinds of paper that are made on this
    page and are in no plan's catalogue.
    """
    entry = MenuEntry(area, url_name, label, frozenset(roles), order, stage, optional, paths, papers)
    insort(menu_entries, entry, key=_ORDER)


def optional_areas() -> list[OptionalArea]:
    """Return the optional areas in the order of the main menu."""
    places = [(entry.area.order, entry.optional) for entry in menu_entries if entry.area and entry.optional]
    return list(dict.fromkeys(optional for _order, optional in sorted(places, key=itemgetter(0))))


def add_search(
    label: Promise,
    list_name: str,
    rows: Rows,
    hit: Callable[[Any], Hit],
    *,
    order: int,
    texts: Texts | None = None,
    is_listed: bool = True,
) -> None:
    """Add `rows(by, typed)` to the site search, for users whose menu has the list `list_name`.

    `texts` returns the full-text search that `rows` uses, if any, so that the page can say when results were cut off.
    `is_listed` means that the list shows the same rows, so the search page needs to show only the first few.
    """
    insort(search_kinds, SearchKind(label, list_name, rows, hit, order, texts, is_listed), key=_ORDER)


def add_guide(chapter: Chapter, name: str, *, order: int, paths: Iterable[str] = ()) -> None:
    """List `docs/how-to/NAME.md` in the help, and link to it from the pages under these paths."""
    insort(guide_entries, GuideEntry(chapter, name, order), key=_ORDER)
    link_guide(name, paths=paths)


def link_guide(name: str, *, paths: Iterable[str]) -> None:
    """Link to a guide from every page whose address begins with one of `paths`, such as "reports"."""
    guide_by_path.update(dict.fromkeys(paths, name))
