"""The menu at the top of every page, by role."""

import re
from dataclasses import dataclass
from functools import lru_cache
from itertools import compress

from django.http import HttpRequest
from django.urls import NoReverseMatch, reverse
from django.utils.functional import Promise, cached_property
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import pgettext_lazy

from documents.speaking import plain_language, speaking_of
from documents.vocabulary import DEPUTY
from evaluation.base.core.pages.site_map import BESIDE_NAME, EVALUATION, MenuArea, OptionalArea, menu_entries
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.queries.areas import holding_data, holds_data, is_switched_on
from evaluation.cycle.plan.queries import A_YEAR, stages_missing_from, stages_used

Line = tuple[str, Promise, frozenset[str]]  # URL name, words, roles


def _pages(area: MenuArea | None) -> tuple[Line, ...]:
    return tuple((entry.url_name, entry.label, entry.roles) for entry in menu_entries if entry.area is area)


# what the apps have registered: areas of work, each with its pages
_AREAS = sorted(dict.fromkeys(entry.area for entry in menu_entries if entry.area), key=lambda area: area.order)
TABLE = tuple((area.label, _pages(area)) for area in _AREAS)
PERSONAL = _pages(BESIDE_NAME)
OF_STAGE = {entry.url_name: entry.stage for entry in menu_entries if entry.stage}
SEE_STAGES = {role for entry in menu_entries if entry.stage for role in entry.roles}
OPTIONAL = {entry.url_name: entry.optional for entry in menu_entries if entry.optional}
_PATHS = {entry.url_name: [f"/{path}/" for path in entry.paths] for entry in menu_entries}
MORE = pgettext_lazy("menu", "More")
CODE = re.compile(r"/[A-Z0-9]+/")
CURRENT = SafeString(' aria-current="page"')


@dataclass(frozen=True)
class MenuItem:
    label: str
    url: str
    here: bool


@dataclass(frozen=True)
class Area(MenuItem):
    """Leads to the first of its pages."""

    pages: Items[MenuItem]


class Items[M: MenuItem](list[M]):
    @cached_property
    def html(self) -> SafeString:
        links = ((item.url, CURRENT if item.here else "", item.label) for item in self)
        return format_html("<ul>{}</ul>", format_html_join("", '<li><a href="{}"{}>{}</a></li>', links))


@dataclass(frozen=True)
class Menu:
    main: Items[Area]
    personal: Items[MenuItem]

    @property
    def beside(self) -> Items[MenuItem]:
        """The other pages of the area in which the reader is."""
        return next((area.pages for area in self.main if area.here and len(area.pages) > 1), Items())


def menu_of(request: HttpRequest | None, *, with_unused_areas: bool = False) -> Menu:
    """The items for the current membership, without the optional areas that its office does not use."""
    membership = getattr(request, "membership", None)
    if request is None or membership is None:
        return Menu(Items(), Items())
    of_role = {entry.optional for entry in menu_entries if entry.optional and membership.role in entry.roles}
    off = [] if with_unused_areas else [area for area in of_role if not is_switched_on(area, membership.congress)]
    unused = _unused(membership, off)
    path = CODE.sub("/-/", request.path)  # the pages of all rows have one menu
    congress = membership.congress
    is_short = A_YEAR in unused and not congress.areas and not Deputy.objects.filter(congress=congress).exists()
    return _menu(membership.role, unused, path, plain_language(), is_short=is_short)


def _unused(membership: Membership, off: list[OptionalArea]) -> frozenset[str | OptionalArea]:
    """The stages that no plan has, and those of the areas `off` that hold no data. With a plan, in one query."""
    congress = membership.congress
    checks = (holds_data(area, congress) for area in off)
    used = list(stages_used(congress.pk, *checks)) if membership.role in SEE_STAGES else []
    holding = set(compress(off, used[0][2:])) if used else holding_data(off, congress)
    return frozenset(stages_missing_from(used) | (set(off) - holding))


def _for_meetings(*, is_short: bool) -> list[tuple[Promise, tuple[Line, ...]]]:
    """For an office that has held single meetings alone: they come before plans.

    `is_short`: it has no roster and ticked no area, so plans and all after the evaluation are folded into one.
    """
    place = _AREAS.index(EVALUATION)
    label, lines = TABLE[place]
    plans = tuple(line for line in lines if line[0] in {"list_plans", "list_reviews", "returns_home", "term_table"})
    own = tuple(line for line in lines if line not in plans)
    if not is_short:
        return [*TABLE[:place], (label, own + plans), *TABLE[place + 1 :]]
    others = tuple(line for _label, pages in TABLE[place + 1 :] for line in pages)
    return [*TABLE[:place], (label, own), (MORE, plans + others)]


@lru_cache(maxsize=1024)
@speaking_of(DEPUTY)  # the same on the pages of every plan
def _menu(
    role: str, unused: frozenset[str | OptionalArea], path: str, _language: str | None, *, is_short: bool = False
) -> Menu:
    def items(lines: tuple[Line, ...]) -> Items[MenuItem]:
        return Items(
            MenuItem(str(label), url, path == url or (url != "/" and path.startswith((url, *_PATHS[name]))))
            for name, label, roles in lines
            if role in roles and unused.isdisjoint((OF_STAGE.get(name), OPTIONAL.get(name))) and (url := _url(name))
        )

    main = Items(
        Area(str(label) if len(pages) > 1 else pages[0].label, pages[0].url, any(page.here for page in pages), pages)
        for label, lines in (_for_meetings(is_short=is_short) if A_YEAR in unused else TABLE)
        if (pages := items(lines))
    )
    return Menu(main, items(PERSONAL))


def _url(name: str) -> str:
    try:
        return reverse(name)
    except NoReverseMatch:
        return ""
