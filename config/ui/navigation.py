"""The menu at the top of every page, by role."""

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import TypeVar

from django.http import HttpRequest
from django.urls import NoReverseMatch, reverse
from django.utils.functional import Promise, cached_property
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import get_language, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from evaluation.plan.queries import stages_never_used
from evaluation.plan.states import Stage
from evaluation.roster.states import Role

EVERYBODY = frozenset(Role) - {Role.SYSTEM}
OFFICE = frozenset({Role.ADMINISTRATOR, Role.ORGANISER})
LEADERS = frozenset({Role.ORGANISER, Role.GROUP_LEADER, Role.PRESIDIUM})

Line = tuple[str, Promise, frozenset[Role]]  # URL name, words, roles
# areas of work, each with its pages; one of which a role sees a single page is called like that page
TABLE: tuple[tuple[Promise, tuple[Line, ...]], ...] = (
    (_("To do"), (("my_todos", _("To do"), EVERYBODY - {Role.AUDITOR}),)),
    (
        pgettext_lazy("menu", "Evaluation"),
        (
            ("year", pgettext_lazy("menu", "Year"), LEADERS),
            ("list_plans", _("Plans"), LEADERS),
            ("list_reports", pgettext_lazy("menu", "Reports"), LEADERS | {Role.DEPUTY}),
            (
                "list_opinions",
                pgettext_lazy("menu", "Opinions"),
                frozenset({Role.ORGANISER, Role.GROUP_LEADER, Role.COLLECTOR}),
            ),
            ("my_opinions", pgettext_lazy("menu", "Opinions"), frozenset({Role.DEPUTY})),
            ("meetings", _("Meetings"), frozenset({Role.ORGANISER, Role.GROUP_LEADER, Role.TELLER})),
            ("list_items", _("Rectification"), LEADERS | {Role.DEPUTY}),
            ("list_archives", pgettext_lazy("menu", "Archive"), frozenset({Role.ORGANISER, Role.PRESIDIUM})),
        ),
    ),
    (
        pgettext_lazy("menu", "Duties"),
        (
            ("activities", _("Activities"), LEADERS),
            ("my_duty", _("My duties"), frozenset({Role.DEPUTY})),
            ("points", _("Points"), LEADERS | {Role.DEPUTY}),
            ("appraisals", _("Annual appraisal"), frozenset({Role.ORGANISER, Role.PRESIDIUM})),
        ),
    ),
    (_("Suggestions"), (("suggestions", _("Suggestions"), LEADERS | {Role.DEPUTY, Role.DEPARTMENT}),)),
    (
        _("Stations"),
        (
            ("stations", _("Stations"), LEADERS | {Role.DEPUTY, Role.KEEPER}),
            (
                "concerns",
                _("Voter opinions"),
                frozenset({Role.ORGANISER, Role.PRESIDIUM, Role.DEPUTY, Role.KEEPER, Role.DEPARTMENT}),
            ),
        ),
    ),
    (_("Deputies"), (("deputies", _("Deputies"), LEADERS | OFFICE),)),
    (_("Audit log"), (("event_log", _("Audit log"), frozenset({Role.AUDITOR})),)),  # all their work
    (_("Settings"), (("settings", _("Settings"), frozenset({Role.ADMINISTRATOR})),)),
)
# what leads to a stage that not every plan has
OF_STAGE = {"list_opinions": Stage.OPINIONS, "my_opinions": Stage.OPINIONS, "list_items": Stage.RECTIFICATION}
SEE_STAGES = {role for _area, lines in TABLE for name, _label, roles in lines if name in OF_STAGE for role in roles}
CODE = re.compile(r"/[A-Z0-9]+/")
CURRENT = SafeString(' aria-current="page"')
# beside the name of the person
PERSONAL: tuple[Line, ...] = (
    ("library", _("Library"), EVERYBODY),
    ("list_notices", _("Notifications"), EVERYBODY),
    ("public_site", _("Public pages"), frozenset({Role.ORGANISER})),
    ("figures", _("Statistics"), frozenset({Role.ORGANISER, Role.PRESIDIUM})),
    ("my_public_page", _("My public page"), frozenset({Role.DEPUTY})),
    ("event_log", _("Audit log"), frozenset({Role.ADMINISTRATOR})),
    ("settings", _("Settings"), frozenset({Role.ORGANISER})),
)


@dataclass(frozen=True)
class MenuItem:
    label: str
    url: str
    here: bool


@dataclass(frozen=True)
class Area(MenuItem):
    """Leads to the first of its pages."""

    pages: "Items[MenuItem]"


M = TypeVar("M", bound=MenuItem)


class Items(list[M]):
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


def menu_of(request: HttpRequest | None) -> Menu:
    """The items for the current membership."""
    membership = getattr(request, "membership", None)
    if request is None or membership is None:
        return Menu(Items(), Items())
    unused = stages_never_used(membership.congress_id) if membership.role in SEE_STAGES else ()
    path = CODE.sub("/-/", request.path)  # the pages of all rows have one menu
    return _menu(membership.role, frozenset(unused), path, get_language())


@lru_cache(maxsize=1024)
def _menu(role: str, unused: frozenset[str], path: str, _language: str | None) -> Menu:
    def items(lines: tuple[Line, ...]) -> Items[MenuItem]:
        return Items(
            MenuItem(str(label), url, path == url or (url != "/" and path.startswith(url)))
            for name, label, roles in lines
            if role in roles and OF_STAGE.get(name) not in unused and (url := _url(name))
        )

    main = Items(
        Area(str(label) if len(pages) > 1 else pages[0].label, pages[0].url, any(page.here for page in pages), pages)
        for label, lines in TABLE
        if (pages := items(lines))
    )
    return Menu(main, items(PERSONAL))


def _url(name: str) -> str:
    try:
        return reverse(name)
    except NoReverseMatch:
        return ""
