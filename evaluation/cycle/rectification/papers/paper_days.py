"""A notice or a plan tells what was listed or planned on its day. What comes later gets a further one."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date

from django.utils.timezone import localdate

from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.transitions import APPROVE, PLAN


@dataclass(frozen=True, slots=True)
class PaperDays:
    """`notices`: the IDs of the items in each. `plans`: the day of each; None if all measures came from last year."""

    notices: list[list[int]]
    plans: list[date | None]
    actions: set[str]  # of all steps
    has_own: bool  # whether any listed item began in this year


def paper_days(assessment: Assessment) -> PaperDays:
    """One query. What was carried over, or entered after work on it had begun, is in the first notice."""
    rows = assessment.items.order_by("pk", "steps__pk")
    steps: dict[int, list[tuple[str, date]]] = defaultdict(list)
    listed: dict[int, date | None] = {}
    has_measure = has_own = False
    for pk, is_proposal, is_of_office, measure, earlier, made_at, action, at in rows.values_list(
        "pk", "is_proposal", "is_of_office", "measure", "came_from", "made_at", "steps__action", "steps__at"
    ):
        has_measure |= bool(measure)
        steps[pk] += [(action, localdate(at))] if action else []
        if not is_proposal:
            has_own |= not earlier
            is_undated = earlier or any(day < localdate(made_at) for _action, day in steps[pk])
            approvals = (day for step, day in steps[pk] if step == APPROVE.name and not is_of_office)
            listed[pk] = None if is_undated else next(approvals, localdate(made_at))
    days = sorted(set(filter(None, listed.values()))) or [date.min] * bool(listed)
    planned = sorted({day for of_one in steps.values() for action, day in of_one if action == PLAN.name})
    return PaperDays(
        notices=[[pk for pk, on in listed.items() if (on or days[0]) == day] for day in days],
        plans=([*planned] or [None]) if has_measure else [],
        actions={action for of_one in steps.values() for action, _day in of_one},
        has_own=has_own,
    )
