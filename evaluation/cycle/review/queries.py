"""Who reads what of a review."""

from datetime import date

from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import assessments, plans_seen_by
from evaluation.cycle.plan.relations import deputy, interested, of, oneself, reviewer
from evaluation.cycle.plan.states import Process
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.states import WITH_TEXT

OVERSEERS = frozenset({Role.ORGANISER, Role.PRESIDIUM})


def reviews_visible_to(by: Membership) -> QuerySet[Plan]:
    own = plans_seen_by(by).filter(process=Process.REVIEW, congress=by.congress_id)
    return own if by.role in OVERSEERS else own.none()


def subjects_visible_to(by: Membership) -> QuerySet[Assessment]:
    """The office and the presidium open all of their congress; a named reviewer and a unit their own."""
    whose = Q(plan__congress=by.congress_id) if by.role in OVERSEERS else reviewer(by) | deputy(by)
    return assessments().filter(whose, plan__process=Process.REVIEW)


def visible_to(by: Membership) -> QuerySet[RecordedStep]:
    """The investigation's report and the reason for closing are not for the subject, in whatever role."""
    steps = RecordedStep.objects.filter(assessment__in=subjects_visible_to(by))
    unread = of(oneself if by.role == Role.PRESIDIUM else interested)(by)
    return steps.exclude(Q(step__in=WITH_TEXT) & unread)


def meeting_days(subjects: list[Assessment]) -> dict[int, date]:
    """Assessment → the day of the last meeting that has it on its agenda."""
    places = AgendaItem.objects.filter(assessment=OuterRef("pk"), meeting__practice_of=None)
    last = places.exclude(meeting__state=MeetingState.CANCELLED).order_by("-meeting__starts_at")
    rows = Assessment.objects.filter(pk__in=[about.pk for about in subjects])
    starts = rows.values_list("pk", Subquery(last.values("meeting__starts_at")[:1]))
    return {pk: timezone.localdate(moment) for pk, moment in starts if moment}
