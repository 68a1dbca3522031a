"""Builds the menu of a signed-in page, and marks the one item to which the page belongs.

The apps register its entries in their `navigation.py`. `plan_menu.py` adds the lines of the current plan.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from functools import cache
from itertools import groupby
from operator import attrgetter

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from config.ui import guides
from config.ui.menu_items import MenuItem, markable
from config.ui.plan_menu import PlanMenu
from documents.speaking import speaking_of
from documents.vocabulary import DEPUTY
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.pages.site_map import (
    BESIDE_NAME,
    EVALUATION,
    SETTINGS,
    TO_DO,
    MenuArea,
    MenuEntry,
    OptionalArea,
    menu_entries,
    stage_paths,
)
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.areas import is_switched_on
from evaluation.base.roster.requests import page_before

CODE = re.compile(r"/[A-Z0-9]+/")


@dataclass(slots=True)
class Menu:
    """The parts of the menu, from top to bottom."""

    search: MenuItem
    person: MenuItem
    first: list[MenuItem] = field(default_factory=list)  # the to-dos
    plan: MenuItem | None = None  # the current plan's name, which opens the other plans and the lists of all years
    other_plans: list[MenuItem] = field(default_factory=list)
    lines: list[MenuItem] = field(default_factory=list)  # the current plan's pages
    areas: list[MenuItem] = field(default_factory=list)
    last: list[MenuItem] = field(default_factory=list)  # the settings and the help

    def mark(self, path: str, path_before: str) -> None:
        """Mark the item with the longest path that fits, and the earlier of two.

        A page that serves every area, such as that for taking a step back, belongs where the reader came from.
        If neither address fits, the first item is marked.
        """
        plan = [self.plan] if self.plan else []
        items = list(markable((*self.first, *self.lines, *plan, *self.areas, *self.last, self.person, self.search)))
        deciding = path if path == "/" or any(item.fit(path) for item in items) else path_before
        max(items, key=lambda item: item.fit(deciding)).is_marked = True


@once_per_page
def menu_of(request: HttpRequest) -> Menu:
    """Return the menu for the current membership, in two queries, and a third if the plan has own steps."""
    path = CODE.sub("/-/", request.path)
    with speaking_of(DEPUTY):  # the menu is the same on the pages of every plan
        person = MenuItem("", folded=[MenuItem(_("My account"), reverse("account"), ("/account/", "/password/"))])
        menu = Menu(MenuItem(_("Find"), reverse("find"), (reverse("find"),)), person)
        if membership := getattr(request, "membership", None):
            _add_entries(menu, request, membership, path)
        menu.last.append(
            MenuItem(pgettext("menu", "Help"), guides.help_address(request.path), (reverse("guides"), "/components/"))
        )
    menu.mark(path, CODE.sub("/-/", page_before(request)))
    return menu


@cache
def entries_of(role: str) -> tuple[MenuEntry, ...]:
    """Return the registered entries that this role may open, area by area."""
    own = (entry for entry in menu_entries if role in entry.roles)
    return tuple(sorted(own, key=lambda entry: entry.area.order if entry.area else 0))


def _add_entries(menu: Menu, request: HttpRequest, membership: Membership, path: str) -> None:
    entries = entries_of(membership.role)
    items = {entry: MenuItem(str(entry.label), _url(entry), _paths(entry)) for entry in entries}
    plans = PlanMenu(request, membership, path, _switched_off(entries, membership))
    # An area that the office does not use appears while the reader is on one of its pages.
    unused = plans.empty_areas - {entry.optional for entry in entries if items[entry].fit(path)}
    by_area = {
        area: [entry for entry in group if entry.optional not in unused]
        for area, group in groupby(entries, key=attrgetter("area"))
    }
    menu.first = [_area(TO_DO, [items[entry]]) for entry in by_area.pop(TO_DO, ())]
    menu.person.folded[:0] = [items[entry] for entry in by_area.pop(BESIDE_NAME, ())]
    menu.last = [items[entry] for entry in by_area.pop(SETTINGS, ())]
    if plans.current:
        lists = by_area.pop(EVALUATION)
        menu.lines = plans.lines({entry.stage: _url(entry) for entry in lists})
        folded = [items[entry] for entry in lists if not entry.stage or entry.stage in plans.stages]
        menu.plan, menu.other_plans = MenuItem(plans.name, folded=folded), plans.others()
    menu.areas = [_area(area, [items[entry] for entry in group]) for area, group in by_area.items() if group]
    if plans.has_meetings_alone and len(pages := list(markable(menu.areas))) > 1:
        pages = [MenuItem(page.label, page.url, page.paths) for page in pages]
        menu.areas = [MenuItem(pgettext("menu", "More"), pages[0].url, icon="more", pages=pages)]


def _switched_off(entries: Collection[MenuEntry], membership: Membership) -> list[OptionalArea]:
    optional = dict.fromkeys(entry.optional for entry in entries if entry.optional)
    return [area for area in optional if not is_switched_on(area, membership.congress)]


def _area(area: MenuArea, pages: list[MenuItem]) -> MenuItem:
    """Return the item of an area, which leads to its first page.

    That page stands in the area's place if it is the only one, or has the area's name.
    """
    first, *others = pages
    if not others or first.label == str(area.label):
        return MenuItem(first.label, first.url, first.paths, area.icon, pages=others)
    return MenuItem(str(area.label), first.url, icon=area.icon, pages=pages)


@cache
def _url(entry: MenuEntry) -> str:
    return reverse(entry.url_name)


@cache
def _paths(entry: MenuEntry) -> tuple[str, ...]:
    further = (f"/{path}/" for path in (*entry.paths, *stage_paths.get(entry.stage, ())))
    return *([] if _url(entry) == "/" else [_url(entry)]), *further
