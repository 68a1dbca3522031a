"""Closing and reopening a deputy's collection or list. Shared by two stages.

The assessment is locked by the action that calls.
"""

from typing import TypeVar

from django.utils import timezone

from evaluation.base.core.recording import happened_at
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.common import reason_given
from evaluation.cycle.plan.models import Assessment, Closing
from evaluation.cycle.plan.queries import current_closing

C = TypeVar("C", bound=Closing)


def close(kind: type[C], assessment: Assessment, by: Membership) -> C | None:
    """Close it; None when it is closed already, so that a second press changes nothing."""
    if current_closing(kind, assessment):
        return None
    rows = kind._default_manager.filter(assessment=assessment)  # noqa: SLF001 - Django documents it
    return rows.create(assessment=assessment, turn=rows.count() + 1, closed_at=happened_at(by), closed_by=by)


def reopen(kind: type[C], assessment: Assessment, reason: str, by: Membership) -> C | None:
    """Open it again, with a reason; None when it is open. Raises ReasonMissing."""
    why = reason_given(reason)
    row = current_closing(kind, assessment)
    if row is not None:
        row.reopened_at, row.reopened_by, row.reason = timezone.now(), by, why
        row.save(update_fields=["reopened_at", "reopened_by", "reason"])
    return row
