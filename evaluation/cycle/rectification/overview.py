"""Rectification at a glance: by year, by group and by lower congress, as a table and a chart."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any
from urllib.parse import urlencode

from django.db.models import Q, QuerySet, Value
from django.http import HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy
from django.views.decorators.http import require_safe

from documents.statements.problems import ProblemCounts, total_of
from evaluation.base.core.tables import Column, NumberColumn, Table, render_list
from evaluation.base.core.views import only_for, year_asked
from evaluation.base.roster.lower_offices import WORKS_HERE
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import problems_put_off
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.sums import Sums, sums_by
from evaluation.cycle.rectification.queries import (
    DUE_WITHIN,
    FOLLOWED,
    lists_visible_to,
    open_earlier_problems,
    standings,
)

YEARS = 5  # the latest with a plan; earlier ones are shown as long as they have an open item
READERS = (Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER)
# Other people read figures of so few deputies that a referral among them would point at somebody.
KNOW_OF_REFERRALS = (Role.ORGANISER, Role.PRESIDIUM)
PATTERNS = ("g1", "g0", "sand", "gx", "g4", "g2", "g5")


@dataclass(frozen=True, slots=True)
class Standing:
    """The problems of a year, a group or a congress. `due` and `overdue` are among those still open.

    `asked`: the filter of the list of items that shows the same; empty where the reader may see only figures.
    """

    label: str
    counts: ProblemCounts
    due: int = 0
    overdue: int = 0
    asked: dict[str, object] = field(default_factory=dict)
    repeated: int = 0  # carried over from another row of the same table


def standings_by(
    lists: QuerySet[Assessment], path: str, *, label: str = "", with_referred: bool = True
) -> dict[Any, Standing]:
    """By the value at `path` of these assessments. The number of queries does not depend on how many they are.

    `label` is the path of the value's name, if it is to have one. Named values keep the order of the assessments.
    """
    shown = standings(timezone.localdate())
    repeated = Q(came_from__in=Item.objects.filter(assessment__in=lists.order_by()).order_by())
    sums = sums_by(
        lists, path, with_referred=with_referred, due=shown["due"], overdue=shown["overdue"], repeated=repeated
    )
    names = lists.values_list(path, label) if label else lists.order_by().values_list(path, Value(""))
    return {value: _standing(name or "", sums[value]) for value, name in names.distinct()}


def _standing(label: str, sums: Sums) -> Standing:
    return Standing(
        label, sums.counts, sums.matching["due"], sums.matching["overdue"], repeated=sums.matching["repeated"]
    )


def _named(standing: Standing, label: object, **asked: object) -> Standing:
    return replace(standing, label=str(label), asked=asked)


def by_year(reader: Membership) -> list[Standing]:
    lists = lists_visible_to(reader).exclude(plan__state=PlanState.DRAFT)
    still_open = Item.objects.filter(standings(timezone.localdate())["open"], assessment__in=lists.order_by())
    years = {*still_open.order_by().values_list("assessment__plan__year", flat=True).distinct()}
    years |= {*lists.order_by("-plan__year").values_list("plan__year", flat=True).distinct()[:YEARS]}
    rows = standings_by(
        lists.filter(plan__year__in=years), "plan__year", with_referred=reader.role in KNOW_OF_REFERRALS
    )
    return [_named(rows[year], year, year=year) for year in sorted(rows, reverse=True)]


def of_groups(reader: Membership, lists: QuerySet[Assessment], ungrouped: str) -> list[Standing]:
    ordered = lists.order_by("group__order", "group")
    rows = standings_by(ordered, "group", label="group__name", with_referred=reader.role in KNOW_OF_REFERRALS)
    return [_named(row, row.label or ungrouped, group=pk or 0) for pk, row in rows.items()]


def by_group(reader: Membership, year: int) -> list[Standing]:
    lists = lists_visible_to(reader).filter(plan__year=year).exclude(plan__state=PlanState.DRAFT)
    return [_named(row, row.label, year=year, **row.asked) for row in of_groups(reader, lists, _("Not in a group"))]


def by_congress(congresses: Sequence[Congress], year: int) -> list[Standing]:
    """Figures only. A congress that has entered nothing is listed too, so that the gap shows."""
    lists = Assessment.objects.filter(plan__congress__in=congresses, plan__year=year, plan__state__in=FOLLOWED)
    rows = standings_by(lists, "plan__congress")
    return [_named(rows.get(congress.pk, Standing("", ProblemCounts())), congress.name) for congress in congresses]


def chart_of(rows: Sequence[Standing], head: object) -> dict[str, Any]:
    """A bar for each, of all its problems."""
    total, overdue = total_of(row.counts for row in rows), sum(row.overdue for row in rows)
    words = _("Problems raised: %(raised)s. Still open: %(open)s, overdue: %(overdue)s, disputed: %(disputed)s")
    raised = total.raised - sum(row.repeated for row in rows)
    title = words % {"raised": raised, "open": total.still_open, "overdue": overdue, "disputed": total.disputed}
    otherwise = (
        (_("; carried over: %s"), total.carried - (total.raised - raised)),
        (_("; discontinued: %s"), total.ended),
        (_("; not taken up: %s"), total.not_taken_up),
        (_("; referred: %s"), total.referred),
    )
    title += "".join(clause % count for clause, count in otherwise if count > 0)
    if total.undecided:
        title += _("; awaiting a decision: %(undecided)s") % {"undecided": total.undecided}
    if raised != total.raised:
        title += _("; carried over and counted once: %s") % (total.raised - raised)
    names = (_("Rectified"), _("On schedule"), _("Due soon"), _("Overdue"), _("Disputed"), _("Undecided"))
    rest = _("Ended otherwise")
    parts = [_parts(row) for row in rows]
    used = [place for place, numbers in enumerate(zip(*parts, strict=True)) if not place or any(numbers)]
    return {
        "title": title,
        "head": head,
        "series": [(*names, rest)[place] for place in used],
        "patterns": [PATTERNS[place] for place in used],
        "whole": True,
        "rows": [
            (row.label, [numbers[place] for place in used])
            for row, numbers in zip(rows, parts, strict=True)
            if any(numbers)
        ],
    }


def _parts(row: Standing) -> list[int]:
    counts = row.counts
    named = [counts.solved, counts.still_open - row.due - row.overdue, row.due, row.overdue]
    named += [counts.disputed, counts.undecided]
    return [*named, counts.raised - sum(named)]


class ItemsColumn(NumberColumn):
    """A number that leads to just that many items."""

    def __init__(self, verbose_name: Any, show: str, **options: Any) -> None:
        super().__init__(verbose_name, **options)
        self.show = show

    def render(self, value: int, record: Standing) -> object:  # type: ignore[override]  # called by name
        if not value or not record.asked:
            return value
        address = f"{reverse('list_items')}?{urlencode({'show': self.show, **record.asked})}"
        return format_html('<a href="{}">{}</a>', address, value)

    def value(self, value: int) -> int:
        return value


class StandingsTable(Table):
    list_key = "rectification.standings"
    title = gettext_lazy("Rectification at a glance")
    looks = "cards brief named"
    label = Column(gettext_lazy("Scope"))
    raised = NumberColumn(gettext_lazy("Problems raised"), accessor="counts__raised")
    solved = NumberColumn(gettext_lazy("Rectified"), accessor="counts__solved")
    still_open = ItemsColumn(pgettext_lazy("items", "Open"), "open", accessor="counts__still_open")
    due = ItemsColumn(gettext_lazy("Due soon"), "due")
    overdue = ItemsColumn(gettext_lazy("Overdue"), "overdue")
    disputed = ItemsColumn(gettext_lazy("Disputed"), "disputed", accessor="counts__disputed")
    not_taken_up = NumberColumn(gettext_lazy("Not taken up"), accessor="counts__not_taken_up")
    referred = NumberColumn(pgettext_lazy("opinion", "Referred"), accessor="counts__referred")
    undecided = NumberColumn(gettext_lazy("Undecided"), accessor="counts__undecided")
    otherwise = NumberColumn(gettext_lazy("Carried over or discontinued"))

    def render_otherwise(self, record: Standing) -> int:
        return record.counts.carried + record.counts.ended


@require_safe
@only_for(*READERS)
def rectification_overview(request: MemberRequest) -> HttpResponse:
    """`?by=year|group|congress`; the last two of `?year=`, or of the latest year."""
    reader = request.membership
    is_above = reader.role != Role.GROUP_LEADER
    lower = list(reader.congress.subordinates.filter(WORKS_HERE).order_by("code")) if is_above else []
    ways = {"year": _("For each year"), "group": _("For each group")} | (
        {"congress": _("For each lower congress")} if lower else {}
    )
    way = request.GET.get("by", "") if request.GET.get("by") in ways else "year"
    lists = Assessment.objects.filter(plan__congress__in=lower) if way == "congress" else lists_visible_to(reader)
    followed = lists.filter(plan__state__in=FOLLOWED).order_by("-plan__year")
    years = [] if way == "year" else list(followed.values_list("plan__year", flat=True).distinct())
    year = years[0] if years and "year" not in request.GET else year_asked(request)
    rows = by_year(reader) if way == "year" else by_group(reader, year) if way == "group" else by_congress(lower, year)
    context = {"ways": ways, "way": way, "years": years, "year": year, "days": DUE_WITHIN}
    context["earlier"] = open_earlier_problems(reader).count()
    context["put_off"] = problems_put_off(reader).count()
    context["drawn"] = chart_of(rows, _("Scope"))
    table = StandingsTable(rows, exclude=() if any(row.counts.referred for row in rows) else ("referred",))
    return render_list(request, table, "rectification/overview.html", context)
