"""Agendas, lists and ballots follow the roster and the plan, so that an ended mandate is entered once.

Nobody calls these for their own sake: `meeting.receivers.events` does after an action, and the sweeper as days pass.
"""

from dataclasses import replace

from django.db import transaction
from django.db.models import F, Max, Q, QuerySet
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core import todos
from evaluation.base.core.audit import log_event
from evaluation.base.core.installation.clock import is_date_in_doubt
from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.actions.attendees import follow_agenda, invite_attendees
from evaluation.cycle.meeting.actions.changes import keeping_changes
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.vote import renew_vote, reopen_vote_steps
from evaluation.cycle.meeting.attendees.departures import (
    belongs,
    meetings_to_come,
    place_kept,
    takes_newcomers,
    unseated_members,
    voted_on,
)
from evaluation.cycle.meeting.attendees.invitees import missing_from
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.queries import (
    agenda_of,
    deputies_without_meeting,
    poll_of,
    rated_on,
    rules_of,
    seat_day,
    slips_printed,
)
from evaluation.cycle.meeting.states import BEFORE, NOT_OVER, Presence
from evaluation.cycle.meeting.transitions import CHANGE, SET_AGENDA
from evaluation.cycle.plan.actions.assessments import rejoin_round, withdraw_assessment
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.selection.proposal import heard_on
from evaluation.cycle.plan.states import NO_YEAR, Participation, PlanState, Stage
from voting.actions.begin_trial import end_trial
from voting.actions.preparing import discard_poll, skip_subjects
from voting.models import Poll
from voting.states import BEFORE_CLOSING, State

SEAT_ENDED = "代表资格终止"  # papers print the reason, so it is Chinese


def follow_seats(congress_id: int | None = None) -> None:
    """Take deputies whose mandate has ended out of plans and off agendas; None: in every congress.

    Whoever was evaluated before stays in the plan with the result, and is only asked for nothing more.
    Actions and upgrades call it too. While the date is in doubt it is left to a later sweep.
    """
    if is_date_in_doubt():
        return
    here = Q(plan__congress=congress_id) | Q(mandate__deputy__congress=congress_id) if congress_id else Q()
    drafted = Assessment.objects.filter(here, plan__state=PlanState.DRAFT, mandate__isnull=False)
    drafted.exclude(not_ended(mandate="mandate")).exclude(plan__process__in=NO_YEAR).delete()
    active = Assessment.objects.filter(here, plan__state=PlanState.RUNNING, participation=Participation.ACTIVE)
    unseated = active.exclude(not_ended(mandate="mandate"))
    voted = AgendaItem.objects.filter(meeting__in=Meeting.objects.filter(voted_on())).values("assessment")
    for assessment in unseated.filter(result__isnull=True).exclude(pk__in=voted).select_related("plan", "mandate"):
        _withdraw(assessment)
    asked = Todo.objects.filter(subject_type="plan.assessment", role=Role.DEPUTY, subject_id__in=unseated.values("pk"))
    if subjects := set(asked.values_list("subject_id", flat=True)):
        with transaction.atomic():
            todos.refresh(Assessment, subjects)
    for meeting in _touched(Assessment.objects.filter(here) if congress_id else None):
        follow_plan(meeting)


def _withdraw(assessment: Assessment) -> None:
    plan = assessment.plan
    met_on = stages_on_paper(plan).get(Stage.MEETING)
    if plan.is_single_meeting:  # its plan is published before the meeting is made
        met_on = max(map(seat_day, plan.meetings.filter(adds_to=None)), default=heard_on(plan))
    if met_on and not assessment.subject.has_left(met_on):
        return  # evaluated on paper; the tally is still to be entered
    reason = (assessment.mandate.end_reason if assessment.mandate else "") or SEAT_ENDED
    withdraw_assessment(assessment=assessment, reason=reason, by=system_membership(assessment.plan.congress))


def _touched(among: QuerySet[Assessment] | None) -> QuerySet[Meeting]:
    """The meetings to come at which somebody has left, or has a mandate with an end date."""
    items = AgendaItem.with_left.filter(
        Q(left_at__isnull=False, assessment__participation=Participation.ACTIVE)
        | Q(left_at=None) & (Q(assessment__mandate__ended_on__isnull=False) | ~Q(assessment__participation="active"))
    )
    voters = Meeting.objects.filter(
        attendees__member__isnull=False, attendees__deputy__mandates__ended_on__isnull=False
    )
    meetings = meetings_to_come().filter(Q(pk__in=items.values("meeting")) | Q(pk__in=voters.values("pk")))
    meetings = meetings.filter(plan__state=PlanState.RUNNING).select_related("plan__congress")
    return meetings if among is None else meetings.filter(plan__in=among.values("plan"))


def seat_restored(mandate: Mandate) -> None:
    """The end was a mistake: the deputy takes part again, unless the round has voted meanwhile."""
    left = mandate.assessments.filter(plan__state=PlanState.RUNNING).select_related("plan__congress")
    for assessment in left:
        if assessment.participation != Participation.WITHDRAWN:
            todos.refresh(Assessment, [assessment.pk])
            continue
        try:
            rejoin_round(assessment=assessment, reason="恢复代表资格", by=system_membership(assessment.plan.congress))
        except Refusal:
            continue  # the deputy's page says that they stay out of this year's plan
    listed = meetings_to_come().filter(plan__congress=mandate.deputy.congress_id, attendees__member__isnull=False)
    for meeting in listed.filter(plan__state=PlanState.RUNNING).distinct():
        member = getattr(mandate.deputy, "as_standingmember", None)
        again = [person for person in missing_from(meeting) if member and person.member == member]
        if again and not slips_printed(meeting):
            by = system_membership(meeting.plan.congress)
            with keeping_changes(meeting, by):
                invite_attendees(meeting=meeting, people=again, by=by)


def follow_plan(meeting: Meeting) -> None:
    """Bring one meeting's agenda, list and unprinted vote up to date. Printed ballots are left to the office."""
    if not any(_behind(meeting)):
        return
    with transaction.atomic():
        locked = meetings_to_come().select_for_update(no_key=True).filter(pk=meeting.pk).first()
        if locked is None:
            return
        leaving, returning, _members = _behind(locked)
        by = system_membership(locked.plan.congress)
        with keeping_changes(locked, by):
            for item in leaving:
                item.left_at = timezone.now()
                item.save(update_fields=["left_at"])
                _seat_successor(locked, item)
            for item in returning:
                item.left_at, item.order = None, _free_place(locked, item.order)
                item.save(update_fields=["left_at", "order"])
            follow_list(locked, by)
        Meeting.objects.filter(pk=locked.pk).update(lock_version=F("lock_version") + 1)
        log_event(by, "meeting.follow_plan", locked, left=len(leaving), returned=len(returning))


def _behind(meeting: Meeting) -> tuple[list[AgendaItem], list[AgendaItem], bool]:
    """Who has to leave the agenda, who returns to it, and whether a voter has to leave the list."""
    items = list(AgendaItem.with_left.filter(meeting=meeting).select_related("assessment__mandate__term"))
    leaving = [item for item in items if item.left_at is None and not belongs(item, meeting)]
    back = [item for item in items if item.left_at and belongs(item, meeting) and place_kept(item.assessment) == item]
    return leaving, back, unseated_members(meeting).exists() and not slips_printed(meeting)


def _seat_successor(meeting: Meeting, item: AgendaItem) -> None:
    """Whoever replaces a deputy in the plan takes the place on the agenda, too."""
    successor = deputies_without_meeting(meeting).filter(pk=item.assessment.replaced_by_id or 0).first()
    if successor is None or not takes_newcomers(meeting) or meeting.deputies.filter(assessment=successor).exists():
        return
    elsewhere = successor.subject.constituency_id != item.subject.constituency_id
    if not (elsewhere and rules_of(meeting).own_constituency_only):
        order = _free_place(meeting, item.order if meeting.state in BEFORE else 0)
        AgendaItem.objects.create(meeting=meeting, assessment=successor, order=order)


def seat_newcomer(meeting: Meeting, assessment: Assessment, *, by: Membership) -> bool:
    """Give somebody who was added to the plan the last place on the agenda. False where that is not possible."""
    meeting, _same = replace(CHANGE, within=NOT_OVER).lock(by, meeting)
    if meeting.deputies.filter(assessment=assessment).exists():  # back in the place that was kept
        return True
    areas = {item.subject.constituency_id for item in agenda_of(meeting)} | {assessment.subject.constituency_id}
    fits = deputies_without_meeting(meeting).filter(pk=assessment.pk).exists()
    if not fits or slips_printed(meeting) or (len(areas) > 1 and rules_of(meeting).own_constituency_only):
        return False
    places = AgendaItem.with_left.filter(meeting=meeting)
    place = {"order": _free_place(meeting, 0) if places.exists() else 1, "left_at": None}
    with keeping_changes(meeting, by):
        AgendaItem.with_left.update_or_create(meeting=meeting, assessment=assessment, defaults=place)
        follow_list(meeting, by)
    Meeting.objects.filter(pk=meeting.pk).update(lock_version=F("lock_version") + 1)
    log_event(by, SET_AGENDA.name, meeting, deputies=meeting.deputies.count())
    return True


def _free_place(meeting: Meeting, wanted: int) -> int:
    """The wanted place on the agenda if nobody has it, else the last."""
    if wanted and not meeting.deputies.filter(order=wanted).exists():
        return wanted
    return int(AgendaItem.with_left.filter(meeting=meeting).aggregate(last=Max("order"))["last"]) + 1


def follow_list(meeting: Meeting, by: Membership) -> None:
    """After a change of the agenda: the list of people and the vote. Once it is printed, phones skip who has left."""
    poll = poll_of(meeting)
    if poll is not None and poll.state == State.PREPARED and not rated_on(meeting).exists():
        take_back_vote(meeting, poll, reason="没有参加测评的述职代表", by=by)
    if not slips_printed(meeting):
        members = list(unseated_members(meeting).values_list("pk", flat=True))
        meeting.attendees.filter(pk__in=members).update(votes=False, member=None)
        meeting.attendees.filter(pk__in=members).exclude(presence=Presence.PRESENT).delete()
    if meeting.attendees.exists():
        follow_agenda(meeting, by=by)
    else:
        renew_vote(meeting, by=by, voters_change=False)
    if poll is not None and poll.state in BEFORE_CLOSING and slips_printed(meeting) and poll.credentials.exists():
        on_agenda = meeting.deputies.values("assessment__code")
        left = set(poll.questions.exclude(ref__in=on_agenda).values_list("ref", flat=True))
        skip_subjects(poll=poll, by=organiser(by), refs=left)


def take_back_vote(meeting: Meeting, poll: Poll, *, reason: str, by: Membership) -> None:
    """Void a poll that was never opened. It was no round, so the next one is the first, unless there was one before."""
    if poll.state == State.TRIAL:
        end_trial(poll=poll, by=organiser(by))
    discard_poll(poll=poll, by=organiser(by), reason=reason)
    reopen_vote_steps(meeting, by)
    if poll.previous_id is None:
        meeting.poll_code = ""
        meeting.save(update_fields=["poll_code"])
