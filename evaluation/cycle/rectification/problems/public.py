"""What figures and papers say of public matters. They are problems of a year, and never of a subject."""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date

from django.db.models import Q

from documents.statements.problems import ProblemCounts
from documents.statements.raised import MattersHandled
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.matters.queries import public_matters
from evaluation.cycle.result.hooks import UNITS_IN_CHARGE
from evaluation.cycle.result.raised.gathering import Raised, RaisedState, about_nobody, everything_raised, once_each


def public_counts(plans: Sequence[int]) -> ProblemCounts:
    """Count each matter as one problem, solved once it is done. A public opinion in no matter counts as one too."""
    gathered = everything_raised(Assessment.objects.filter(plan__in=plans).order_by(), Q(is_public=True))
    entries = [raised for of_one in (*gathered.values(), about_nobody(plans)) for raised in of_one if raised.is_public]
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


def matters_handled(plan: Plan, entries: Iterable[Raised], day: date | None) -> MattersHandled:
    """Return what became of a plan's public entries by `day`, or by now. `entries` is all that was raised in it."""
    public, until = public_matters([plan.pk], entries), day or date.max
    handed = [matter.row for matter in public.matters if matter.is_handed_over]
    handed = [row for row in handed if (row.handed_on or date.min) <= until]
    days = {row.handed_on for row in handed}
    return MattersHandled(
        matters=len(public.matters),
        loose=len(public.loose),
        units=tuple(Counter(row.unit for row in handed).most_common()),
        handed_on=days.pop() if len(days) == 1 else None,
        answered=sum(bool(row.replied_on and row.replied_on <= until) for row in handed),
        done=sum(bool(row.done_on and row.done_on <= until) for row in handed),
    )


@UNITS_IN_CHARGE.register
def _units_in_charge(assessment: Assessment, entries: Sequence[Raised]) -> dict[str, str]:
    public = public_matters([assessment.plan_id], entries)
    matters = ((raised.key, public.matter_of(raised)) for raised in entries)
    return {key: matter.row.unit for key, matter in matters if matter and matter.is_handed_over}
