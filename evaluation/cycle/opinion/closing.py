"""Closes several collections on the day on which they ended, which need not be the day of typing."""

from collections.abc import Sequence
from datetime import date

from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from evaluation.base.core.audit import batched_events
from evaluation.base.core.recording import THE_OFFICE, recording
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.queries import last_heard
from evaluation.cycle.opinion.transitions import CLOSE
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.days import day_of


@transaction.atomic
def close_all(assessments: Sequence[Assessment], by: Membership, day: date | None = None) -> None:
    """Without a `day`, each ends with its last opinion; one that has none, with the last of the others of its plan.

    Only the office enters things afterwards. A group's leader closes them today. Raises DayTooEarly, DayInFuture.
    """
    with batched_events(CLOSE.name):
        for about in assessments:
            closer = by
            if by.role == Role.ORGANISER:
                closer = recording(by, on=day or _last_day(about, assessments), owner=THE_OFFICE)
            close_collection(assessment=about, by=closer)


def _last_day(about: Assessment, others: Sequence[Assessment]) -> date:
    today = timezone.localdate()
    heard = last_heard(about) or last_heard(*(other for other in others if other.plan_id == about.plan_id)) or today
    reopened = day_of(about.collectionclosings.aggregate(last=Max("reopened_at"))["last"])
    return min(max(heard, reopened or heard), today)
