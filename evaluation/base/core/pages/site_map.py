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
    icon: str = ""


TO_DO = MenuArea(_("To do"), order=10, icon="inbox")
# The lists of all years. For a reader who has a current plan, they open from the plan's name.
EVALUATION = MenuArea(pgettext_lazy("menu", "Evaluation"), order=20, icon="vote")
DEPUTIES = MenuArea(_("Deputies"), order=25, icon="people")
DUTIES = MenuArea(pgettext_lazy("menu", "Duties"), order=30, icon="calendar")
SETTINGS = MenuArea(_("Settings"), order=90)  # it stands at the foot of the menu
BESIDE_NAME = None  # pass this as the area to put an entry in the user menu
OVERVIEW, PAPERS = "overview", "papers"  # the two lines of a plan's menu that are no stage
OWN_STEPS = "own_steps"  # stands for all steps that offices add; each has a line of its own


@dataclass(frozen=True, eq=False)
class OptionalArea:
    """A feature outside the evaluation. Its menu entries appear once an office switches it on or has data in it."""

    name: str  # stored in `Congress.areas`
    label: Promise
    about: Promise
    data: Callable[[int], Iterable[QuerySet[Any]]]  # takes a congress ID; any row in the querysets counts as data


@dataclass(frozen=True, eq=False)
class MenuEntry:
    area: MenuArea | None
    url_name: str
    label: Promise
    roles: frozenset[str]
    order: int
    stage: str  # the stage whose rows the page lists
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
stage_paths: dict[str, tuple[str, ...]] = {}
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

    The entry is also marked on the pages under `paths`, such as "voters" or "plans/-/names"; "-" stands for a code.
    For a reader who does not work on the stage's own page, the line of `stage` in the plan's menu leads here.
    `papers` lists the kinds of paper that are made on this page and are in no plan's catalogue.
    """
    entry = MenuEntry(area, url_name, label, frozenset(roles), order, stage, optional, paths, papers)
    insort(menu_entries, entry, key=_ORDER)


def link_stage(stage: str, *, paths: Iterable[str]) -> None:
    """Mark the stage's line in the plan's menu on every page under these paths."""
    stage_paths[stage] = (*stage_paths.get(stage, ()), *paths)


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
