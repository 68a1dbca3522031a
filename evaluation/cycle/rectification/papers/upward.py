"""The problems of a year as its report upward tells them: in the office's words, and all of them counted."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from datetime import date
from typing import Any

from django.db.models import Min, Q, prefetch_related_objects
from django.utils import timezone

from documents.facts.upward import EarlierMeasures, MeasureRow, OpenRow
from documents.statements.problems import ITEM_UPHELD, problems_without_sign_off
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import bare
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.holding import not_ended
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.models import Dispute, Item
from evaluation.cycle.rectification.papers.items import left_open_for, reasons_given
from evaluation.cycle.rectification.problems.account import Account, accounts_of, counts_of
from evaluation.cycle.rectification.problems.following import is_wording
from evaluation.cycle.rectification.problems.sums import number_referred
from evaluation.cycle.rectification.queries import of_earlier_years, with_disputes
from evaluation.cycle.rectification.states import ItemSource, ItemState
from evaluation.cycle.rectification.transitions import PLAN, REOPEN
from evaluation.cycle.result.raised_counts import words_taken_back

NAMED_MEASURES = 8  # more open measures of earlier years than these are only counted
_OUTCOMES: dict[str, str] = {
    ItemState.CLOSED: "已办结",
    ItemState.CARRIED_OVER: "转入以后年度",
    ItemState.ENDED: "终止整改",
}


def problems_of_year(plan: Plan, day: date | None = None) -> dict[str, Any]:
    """The fields of `PresidiumReport` that are about problems. `day`: that of the report, if it is not today."""
    day = day or timezone.localdate()
    subjects = list(plan.assessments.select_related("mandate__deputy", "result").order_by("order", "pk"))
    by_subject = accounts_of(plan.assessments.all())
    accounts = [by_subject[about.pk] for about in subjects]
    counts = counts_of(accounts, number_referred(plan.assessments.all()))
    listed = sorted((item for account in accounts for item in account.approved), key=lambda item: item.pk)
    named, name_of = _fit_to_name(listed), _naming(plan, day)
    measured = sum(item.is_measured for account in accounts for item in account.items)
    still_open = tuple(
        _open_row(name_of(about), unresolved)
        for about in subjects
        if (unresolved := [item for item in by_subject[about.pk].items if item.is_open])
    )
    in_table = [(about.subject.name, by_subject[about.pk].counts) for about in subjects if hasattr(about, "result")]
    no_row = [(about.subject.name, by_subject[about.pk].counts) for about in subjects if not hasattr(about, "result")]
    days = [item.due_on for item in listed if not item.is_late_on(day)]
    measures = tuple(
        MeasureRow(
            name=name_of(about),
            problem=without_numbers(item.problem),
            measure=without_numbers(item.measure),
            due_on=item.due,
            outcome="" if measured == counts.raised - counts.referred else _outcome(item),
        )
        for about in subjects
        for item in by_subject[about.pk].approved
        if item in named
    )
    return {
        "measures": measures if any(row.measure for row in measures) else (),
        "measures_due": max(filter(None, days)) if days and all(days) else None,
        "overdue": len(listed) - len(days),
        **_planned([item for item in listed if item.measure]),
        "unplanned": sum(len(account.unplanned) for account in accounts),
        "self_found": sum(item.source == ItemSource.SELF for item in listed),
        "table_note": problems_without_sign_off(in_table, no_row),
        "problems": counts.raised,
        "closed": counts.solved,
        "measured": measured,
        "brought": sum(item.source == ItemSource.LAST_YEAR for account in accounts for item in account.items),
        "reopened": _reopened(listed),
        "earlier": _earlier_measures(plan, day, name_of),
        "disputed": counts.disputed,
        "upheld": counts.upheld,
        "merged": counts.merged,
        "not_taken_up": counts.not_taken_up,
        "undecided": counts.undecided,
        "referred_problems": counts.referred,
        "carried": counts.carried,
        "ended": counts.ended,
        "has_list": has_step(plan, Stage.RECTIFICATION) and Stage.RECTIFICATION not in plan.on_paper,
        "still_open": still_open,
        "reasons": reasons_given(accounts),
    }


def _fit_to_name(items: Sequence[Item]) -> set[Item]:
    """An item may stay on a list in the words of a charge that was referred or set aside. It is only counted."""
    unproved = words_taken_back([*{item.assessment_id for item in items}])
    return {
        item for item in items if is_wording(item.problem) and bare(item.problem) not in unproved[item.assessment_id]
    }


def _naming(plan: Plan, day: date) -> Callable[[Assessment], str]:
    """Return how the report of this day names whoever has a measure: it says so if they have left."""
    seated = set(
        Mandate.objects.filter(not_ended(day), term__congress=plan.congress_id).values_list("deputy", flat=True)
    )

    def name_of(about: Assessment) -> str:
        has_left = about.mandate is not None and about.mandate.deputy_id not in seated
        return about.subject.name + "（已不再担任代表）" * has_left

    return name_of


def _reopened(items: Iterable[Item]) -> int:
    """Count those that were done, and on which work was resumed because a voter said otherwise."""
    accepted = Dispute.objects.filter(item__in=[item.pk for item in items], reopening__action=REOPEN.name)
    return accepted.values("item").distinct().count()


def _outcome(item: Item) -> str:
    """In the words of the account."""
    if item.is_disputed:
        return "销号后群众有异议" + f"，{ITEM_UPHELD}" * (not item.awaits_ruling)
    return _OUTCOMES.get(item.state, "尚未办结")


def _earlier_measures(plan: Plan, day: date, name_of: Callable[[Assessment], str]) -> EarlierMeasures | None:
    """Count last year's items, and older ones that were still open this year, by the state that each has come to."""
    of_last_year = Q(assessment__plan__year=plan.year - 1)
    rows = Item.objects.filter(of_earlier_years(plan), of_last_year | left_open_for(plan), is_proposal=False)
    rows = with_disputes(rows.exclude(went_to__assessment__plan__year__lt=plan.year))
    years = set(rows.values_list("assessment__plan__year", flat=True))
    latest: list[Item] = []
    followed: list[Item] = []
    while carried_on := list(rows):
        followed += carried_on
        latest += [item for item in carried_on if item.state != ItemState.CARRIED_OVER]
        rows = with_disputes(Item.objects.filter(came_from__in=[item.pk for item in carried_on]))
    if not latest:
        return None
    unresolved = [item for item in latest if item.is_open and not item.is_disputed]
    prefetch_related_objects(unresolved, "assessment__mandate__deputy")
    by_name: dict[str, list[Item]] = defaultdict(list)
    for item in unresolved:
        by_name[name_of(item.assessment)].append(item)
    measures = tuple(
        MeasureRow(name=name, problem=without_numbers(item.problem), due_on=item.due)
        for name, items in by_name.items()
        for item in items
    )
    barred = {item.problem for item in {*followed} - _fit_to_name(followed)}  # a carried item keeps its words
    are_named = len(measures) <= NAMED_MEASURES and barred.isdisjoint(item.problem for item in unresolved)
    return EarlierMeasures(
        counts=Account(items=latest).counts,
        reopened=_reopened(followed),
        overdue=sum(item.is_late_on(day) for item in unresolved),
        has_older=years != {plan.year - 1},
        still_open=tuple(_open_row(name, items) for name, items in by_name.items()),
        measures=measures if are_named else (),
    )


def _planned(measured: Sequence[Item]) -> dict[str, Any]:
    """Return how many subjects drew up measures in this year, and on which day if that is one day."""
    first = Min("steps__at", filter=Q(steps__action=PLAN.name))
    items = Item.objects.filter(pk__in=[item.pk for item in measured]).annotate(first=first)
    own = items.filter(Q(came_from=None) | Q(first__isnull=False)).values_list("assessment", "first", "pk")
    days = {day_of(moment) for _about, moment, _item in own}
    return {"planned": len({row[0] for row in own}), "planned_on": days.pop() if len(days) == 1 else None}


def _open_row(name: str, unresolved: Sequence[Item]) -> OpenRow:
    days = [item.due_on for item in unresolved]
    last = max(filter(None, days)) if all(days) else None
    return OpenRow(name=name, items=len(days), due_on=last, has_earlier=len(set(days)) > 1)
