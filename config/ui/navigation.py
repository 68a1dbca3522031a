"""The menu at the top of every page, by role."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.http import HttpRequest
from django.urls import NoReverseMatch, reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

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
    label: Promise
    url: str
    here: bool


@dataclass(frozen=True)
class Area(MenuItem):
    """Leads to the first of its pages."""

    pages: list[MenuItem]


@dataclass(frozen=True)
class Menu:
    main: list[Area]
    personal: list[MenuItem]

    @property
    def beside(self) -> list[MenuItem]:
        """The other pages of the area in which the reader is."""
        return next((area.pages for area in self.main if area.here and len(area.pages) > 1), [])


def menu_of(request: HttpRequest | None) -> Menu:
    """The items for the current membership."""
    areas = ((label, list(_items(request, lines))) for label, lines in TABLE)
    main = [
        Area(label if len(pages) > 1 else pages[0].label, pages[0].url, any(page.here for page in pages), pages)
        for label, pages in areas
        if pages
    ]
    return Menu(main, list(_items(request, PERSONAL)))


def _items(request: HttpRequest | None, table: tuple[Line, ...]) -> Iterator[MenuItem]:
    membership = getattr(request, "membership", None)
    if request is None or membership is None:
        return
    seen = [(name, label) for name, label, roles in table if membership.role in roles]
    unused = stages_never_used(membership.congress_id) if any(name in OF_STAGE for name, _label in seen) else set()
    for name, label in seen:
        if OF_STAGE.get(name) not in unused and (url := _url(name)):
            yield MenuItem(label, url, request.path == url or (url != "/" and request.path.startswith(url)))


def _url(name: str) -> str:
    try:
        return reverse(name)
    except NoReverseMatch:
        return ""
