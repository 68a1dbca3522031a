"""Ending a round without a result, and ending a year that was reported upward."""

from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.common import LONG_REASON, reason_given
from evaluation.cycle.plan.errors import VoteOpen
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.transitions import CANCEL, FINISH
from voting.models import Poll
from voting.states import WITH_BALLOTS


@action(CANCEL)
def cancel_plan(*, plan: Plan, reason: str, by: Membership) -> Logged[Plan]:
    """End a draft or a round under way; everything written so far stays. Raises ReasonMissing, VoteOpen."""
    plan.cancelled_reason = reason_given(reason, LONG_REASON)
    polls = plan.meetings(manager="with_practice").values("poll_code")
    if Poll.objects.filter(code__in=polls, state__in=WITH_BALLOTS).exists():
        raise VoteOpen
    plan.lock_version += 1
    plan.save(update_fields=["cancelled_reason", "lock_version"])
    plan.assessments.update(reports_in=None)
    return Logged(plan)


@action(FINISH)
def finish_plan(*, plan: Plan, by: Membership) -> Logged[Plan]:
    """End the year; the process does it after the report upward."""
    plan.finished_at = timezone.now()
    plan.lock_version += 1
    plan.save(update_fields=["finished_at", "lock_version"])
    return Logged(plan)
