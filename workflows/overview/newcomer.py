"""What somebody reads who came in while the year was under way: what has happened, and whose work it was."""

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
    """What somebody reads who came in while the year was under way."""

    before: Membership | None  # whose work it was
    done: list[AuditEvent]
    passed: list[dict[str, object]]


def newcomer(who: Membership, years: Sequence[Year]) -> Newcomer | None:
    """For the first two weeks of whoever was not there when the year began."""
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
