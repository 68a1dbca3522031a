"""Stores the traces of the papers with results that have left an office, and marks those that were not passed on."""

from collections.abc import Sequence

from django.db.models import QuerySet

from evaluation.base.core.transitions import Logged, Transition, action
from evaluation.base.core.undoing.way_back import Correction
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.sum_of_returns import restore_sent, set_unsent_aside
from evaluation.cycle.plan.from_above import plan_sent_down
from evaluation.outcomes.figures.county.traces import Trace
from evaluation.outcomes.figures.models import SentTrace, UnsentDownloads

MARK_UNSENT = Transition(
    "figures.mark_unsent",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Correction("figures.unmark_unsent"),
)
UNMARK_UNSENT = Transition(
    "figures.unmark_unsent",
    rows=UnsentDownloads.objects.select_related("congress").all,
    who=staff(Role.ORGANISER),
    back=Correction(MARK_UNSENT.name),
)


def _passed_on(congress: Congress, year: int) -> QuerySet[SentTrace]:
    return SentTrace.objects.filter(congress=congress, year=year, unsent=None)


def traces_of(congress: Congress, year: int) -> tuple[Trace, ...]:
    return tuple(_passed_on(congress, year).values_list("trace", flat=True))


def keep_trace(congress: Congress, year: int, trace: Trace, earlier: Sequence[Trace]) -> None:
    if any(trace.values()) and trace not in earlier:
        SentTrace.objects.create(congress=congress, year=year, trace=trace)


@action(MARK_UNSENT)
def mark_unsent(*, congress: Congress, year: int, by: Membership) -> Logged[UnsentDownloads]:  # noqa: ARG001
    """Mark the year's downloads so far as not passed on. They then hold nothing back, and are not sealed as sent."""
    plan = plan_sent_down(congress, year)
    unsent = UnsentDownloads.objects.create(congress=congress, year=year, papers=set_unsent_aside(plan) if plan else [])
    count = _passed_on(congress, year).update(unsent=unsent)
    return Logged(unsent, {"year": year, "count": count}, about=congress)


@action(UNMARK_UNSENT)
def unmark_unsent(*, unsent: UnsentDownloads, by: Membership) -> Logged[None]:  # noqa: ARG001
    """Take the mark back: those downloads count as passed on again."""
    congress, year = unsent.congress, unsent.year
    if plan := plan_sent_down(congress, year):
        restore_sent(plan, unsent.papers)
    unsent.delete()
    return Logged(None, {"year": year}, about=congress)
