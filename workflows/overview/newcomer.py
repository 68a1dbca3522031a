"""Builds the home page's summary for a user who joined during the year: what is done, and by which predecessor."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import HANDED_OVER
from workflows.overview.inbox import done_by
from workflows.overview.year import Year

NEW_FOR = timedelta(days=14)


@dataclass(frozen=True, slots=True)
class Newcomer:
    """The user's predecessor, what the predecessor did last, and the stages that are complete."""

    before: Membership | None  # the predecessor
    done: list[AuditEvent]
    passed: list[dict[str, object]]


def newcomer(who: Membership, years: Sequence[Year]) -> Newcomer | None:
    """Return the summary if the user got the role in the last two weeks and after the plan was published."""
    year = years[0] if years else None
    begun = year.plan.published_at if year else None
    if year is None or begun is None or who.role not in HANDED_OVER:
        return None
    if who.since < max(begun, timezone.now() - NEW_FOR):
        return None
    handed = AuditEvent.objects.filter(
        congress=who.congress_id, action="plan.hand_over", target_type="roster.membership", target_id=who.pk
    ).last()
    before = Membership.objects.select_related("user").filter(pk=handed.facts["before"]).first() if handed else None
    passed = [stage for stage in year.stages if stage["state"] == "done"]
    return Newcomer(before, done_by(before) if before else [], passed)
