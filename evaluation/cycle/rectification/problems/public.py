"""What figures and papers say of public matters. They are problems of a year, and never of a subject."""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from django.db.models import Q

from documents.facts.matters import HandedRow
from documents.statements.problems import ProblemCounts
from documents.statements.raised import MattersHandled
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.matters.queries import Matter, public_matters
from evaluation.cycle.rectification.problems.account import Account, accounts_of
from evaluation.cycle.rectification.problems.raised import problems_that_stay
from evaluation.cycle.result.hooks import TOPICS_OF_MATTERS, UNITS_IN_CHARGE
from evaluation.cycle.result.raised.gathering import NO_SUBJECT, Raised, RaisedState, everything_raised, once_each


def accounts_and_public_counts(plans: Sequence[int]) -> tuple[dict[int, Account], ProblemCounts]:
    """Return `accounts_of` the subjects of these plans, and the counts of their public matters, from one reading."""
    subjects = Assessment.objects.filter(plan__in=plans).order_by()
    gathered = everything_raised(subjects, problems_that_stay() | Q(is_public=True), nobody_in=plans)
    public = [raised for entries in gathered.values() for raised in entries if raised.is_public]
    gathered.pop(NO_SUBJECT, None)
    own = {
        about: [raised for raised in entries if not (raised.is_collected and raised.is_public)]
        for about, entries in gathered.items()
    }
    return accounts_of(subjects, gathered=own), _public_counts(plans, public)


def _public_counts(plans: Sequence[int], entries: Sequence[Raised]) -> ProblemCounts:
    """Count each matter as one problem, solved once it is done. A public opinion in no matter counts as one too."""
    if not entries:
        return ProblemCounts()
    public = public_matters(plans, entries)
    done = sum(matter.is_done for matter in public.matters)
    return ProblemCounts(
        solved=done,
        still_open=len(public.matters) - done,
        undecided=len(public.loose),
        referred=len(once_each(filter(_is_referred, entries))),
    )


def _is_referred(raised: Raised) -> bool:
    """Return whether it was referred, before or after its year was sealed."""
    if isinstance(raised.origin, Opinion):
        return bool(raised.origin.referred_to)
    return raised.state == RaisedState.REFERRED


def matters_of_year(plan: Plan, entries: Iterable[Raised], day: date | None) -> dict[str, Any]:
    """Return the fields of the report upward on what became of a plan's public entries by `day`, or by now.

    `entries` is all that was raised in the plan.
    """
    public, until = public_matters([plan.pk], entries), day or date.max
    handed = [each for each in public.matters if each.is_handed_over and (each.row.handed_on or date.min) <= until]
    rows = [matter.row for matter in handed]
    days = {row.handed_on for row in rows}
    handled = MattersHandled(
        matters=len(public.matters),
        loose=len(public.loose),
        units=tuple(Counter(row.unit for row in rows).most_common()),
        handed_on=days.pop() if len(days) == 1 else None,
        answered=sum(_was_by(row.replied_on, until) for row in rows),
        done=sum(_was_by(row.done_on, until) for row in rows),
    )
    return {"matters": handled, "matter_rows": tuple(_handed_row(matter, until) for matter in handed)}


def _was_by(day: date | None, until: date) -> bool:
    return day is not None and day <= until


def _handed_row(matter: Matter, until: date) -> HandedRow:
    """A matter that the office has not worded speaks in a voter's sentence, so the report gives its topic alone."""
    row = matter.row
    outcome = "已办结" if _was_by(row.done_on, until) else "已答复" if _was_by(row.replied_on, until) else "办理中"
    wording = matter.wording if row.own_wording and not matter.has_lost_entry else f"{matter.count}条意见所反映的事项"
    return HandedRow(topic=row.topic, wording=wording, unit=row.unit, due_on=row.due_on, outcome=outcome)


@UNITS_IN_CHARGE.register
def _units_in_charge(assessment: Assessment, entries: Sequence[Raised]) -> dict[str, str]:
    public = public_matters([assessment.plan_id], entries)
    matters = ((raised.key, public.matter_of(raised)) for raised in entries)
    return {key: matter.row.unit for key, matter in matters if matter and matter.is_handed_over}


@TOPICS_OF_MATTERS.register
def _topics_of_matters(plan_id: int, entries: Sequence[Raised]) -> dict[str, str]:
    matters = public_matters([plan_id], entries).matters
    return {raised.key: matter.row.topic for matter in matters for raised in matter.entries}
