"""What a meeting does after an action of the roster or the plan, in that action's transaction. It refuses nothing."""

import logging
from collections.abc import Sequence
from typing import Any

from django.db import DEFAULT_DB_ALIAS
from django.db.models import F, Model, Q

from evaluation.base.core.installation.schema import lacks_migrations
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Mandate, Membership, NameCorrection, RosterImport
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.seats.changes import SeatChange
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.cycle.meeting.actions.change import follow_correction
from evaluation.cycle.meeting.actions.follow import follow_list, follow_plan, follow_seats, seat_restored
from evaluation.cycle.meeting.actions.vote import renew_vote
from evaluation.cycle.meeting.attendees.departures import meetings_to_come
from evaluation.cycle.meeting.models import Meeting, MeetingChange
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.states import Changed, MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import OF_THE_BALLOT
from evaluation.cycle.plan.states import Participation

logger = logging.getLogger(__name__)
SEATS = frozenset(
    {
        "roster.end_mandate",
        "roster.resume_mandate",
        "roster.close_term",
        "roster.import_roster",
        "roster.undo_import",
        "roster.correct_term",
        "plan.publish_plan",
        "plan.restore_plan",
    }
)
ROUND = frozenset(
    {
        "plan.add_assessment",
        "plan.defer_assessment",
        "plan.withdraw_assessment",
        "plan.replace_assessment",
        "plan.rejoin_round",
    }
)


def on_event(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    for target in targets:
        if isinstance(target, NameCorrection):
            follow_correction(target)
        elif isinstance(target, Assessment) and action in ROUND:
            for meeting in meetings_to_come().filter(deputies__assessment=target):
                follow_plan(meeting)
        elif isinstance(target, Assessment) and action == "plan.set_delivery":
            _delivery_changed(target, by)
        elif isinstance(target, Mandate) and action == "roster.resume_mandate":
            seat_restored(target)
    if action == "roster.undo_import":
        undone = RosterImport.objects.filter(congress=by.congress_id).exclude(undone_at=None).latest("undone_at")
        ended = [pk for pk, fields in undone.changed.get("Mandate", {}).items() if "ended_on" in fields]
        for mandate in Mandate.objects.filter(pk__in=ended):
            seat_restored(mandate)
    if action in SEATS:
        follow_seats(by.congress_id)


def on_seat_change(change: SeatChange, **_kwargs: object) -> None:
    """A term lasts longer than was said: who left a plan or a meeting's list only because it had ended comes back."""
    regained = change.regained
    left = Assessment.objects.filter(mandate__in=regained, participation=Participation.WITHDRAWN)
    with_term = Q(pk__in=left.filter(participation_reason__in=TERM_ENDED).values("mandate"))
    member = Q(deputy__as_standingmember__isnull=False) & ~Q(pk__in=left.values("mandate"))
    for mandate in Mandate.objects.filter(with_term | member, pk__in=regained).select_related("deputy"):
        seat_restored(mandate)


def on_amendment(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """A vote that is prepared and not printed gets the new ballot."""
    if action != "plan.amend_plan" or not isinstance(plan := targets[0], Plan):
        return
    if OF_THE_BALLOT.intersection(plan.amendments.latest("pk").after.get("parameters", ())):
        for meeting in meetings_to_come().filter(plan=plan).exclude(poll_code=""):
            renew_vote(meeting, by=system_membership(plan.congress), voters_change=False)


def _delivery_changed(assessment: Assessment, by: Membership) -> None:
    events = AuditEvent.objects.filter(action="plan.set_delivery", target_type="plan.assessment")
    if events.filter(target_id=assessment.pk).latest("pk").facts["before"] == assessment.delivery:
        return  # only the reason is new
    for meeting in meetings_to_come().filter(deputies__assessment=assessment, deputies__left_at=None):
        if meeting.state == MeetingState.READY:
            agenda = list(agenda_of(meeting))
            before = [item for item in agenda if item.written != (item.assessment_id == assessment.pk)]
            after = [item for item in agenda if item.written]
            was, now = ("、".join(item.subject.name for item in items) for items in (before, after))
            MeetingChange.objects.create(meeting=meeting, what=Changed.WRITTEN, before=was, after=now, by=by)
        follow_list(meeting, system_membership(meeting.plan.congress))
        Meeting.objects.filter(pk=meeting.pk).update(lock_version=F("lock_version") + 1)


def after_upgrade(*, using: str, plan: Sequence[Any] | None = None, **_signal: object) -> None:
    """`post_migrate`: earlier versions left deputies on agendas after their mandate had ended."""
    if not plan or using != DEFAULT_DB_ALIAS:
        return
    if lacks_migrations(using):
        return  # the tables do not fit the models yet
    try:
        follow_seats()
    except Exception:
        logger.exception("Ended mandates were not applied; the sweeper tries again")
