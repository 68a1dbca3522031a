"""The steps of the short run sheet: each does several actions of the full one, all of them or none."""

from collections.abc import Collection, Sequence

from django.db import transaction

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.attendees import admit_voter, drop_attendee, sign_in, take_back_sign_in
from evaluation.cycle.meeting.actions.change import set_delivery
from evaluation.cycle.meeting.actions.roll import hand_out_slips, take_back_slip
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Meeting, line_of
from evaluation.cycle.meeting.proceedings.course import DID_NOT_COME
from evaluation.cycle.meeting.queries import agenda_of, is_absent, open_step, poll_of
from evaluation.cycle.meeting.states import Presence
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.states import Delivery
from voting.actions.preparing import admitted_refs

CAME, IN_WRITING, LEFT_OUT = "came", "written", "left_out"


@transaction.atomic
def start_with(*, meeting: Meeting, present: Collection[Attendee], by: Membership, extra: int = 0) -> None:
    """Exactly these people and `extra` voters are here, and the meeting begins. Raises StepUnmet without a quorum."""
    for person in meeting.attendees.filter(presence=Presence.PRESENT).exclude(pk__in=[here.pk for here in present]):
        take_back_sign_in(attendee=person, by=by)
    admitted = admitted_refs(poll) if (poll := poll_of(meeting)) and meeting.steps_done.exists() else set()
    for person in meeting.attendees.exclude(pk__in=[here.pk for here in present]):
        if person.is_numbered and person.ref in admitted:  # an earlier head count was too high
            drop_attendee(attendee=person, by=by)
    _sign_in(present, by)
    _admit(meeting, extra, by)
    do_step(meeting=meeting, step=steps.SIGN_IN, by=by)


@transaction.atomic
def name_officers(*, meeting: Meeting, people: Sequence[AgreedOfficer], by: Membership) -> None:
    """Enrol these people, which completes the step if it is theirs."""
    agree_scrutineers(meeting=meeting, people=people, by=by)
    due = open_step(meeting)
    if due is not None and due.kind == steps.SCRUTINEERS:
        do_step(meeting=meeting, step=due.key, by=by)


@transaction.atomic
def finish_reports(*, meeting: Meeting, step: str, by: Membership) -> None:
    """The person of this step and everybody after them has reported. It stops at anybody who is not checked in."""
    do_step(meeting=meeting, step=step, by=by)
    absent = {item.order for item in agenda_of(meeting) if is_absent(item)}
    while (due := open_step(meeting)) is not None and due.kind == steps.REPORT and due.order not in absent:
        do_step(meeting=meeting, step=due.key, by=by)


@transaction.atomic
def settle_absence(*, agenda_item: AgendaItem, choice: str, by: Membership) -> None:
    """Somebody who is not checked in at their turn has come after all, reports in writing, or is left out."""
    line = line_of(agenda_item.assessment, agenda_item.meeting.attendees.all())
    reason = f"请假：{line.leave_reason}" if line and line.presence == Presence.LEAVE else DID_NOT_COME
    if choice == CAME and line:
        _sign_in([line], by)
    elif choice == IN_WRITING:
        set_delivery(agenda_item=agenda_item, delivery=Delivery.WRITTEN, reason=reason, by=by)
    elif choice == LEFT_OUT and agenda_item.meeting.deputies.count() > 1:
        defer_assessment(assessment=agenda_item.assessment, reason=reason, by=by)


@transaction.atomic
def hand_out_to(*, meeting: Meeting, people: Collection[Attendee], by: Membership, extra: int = 0) -> None:
    """Exactly these people and `extra` voters hold a ballot; whoever was not checked in has come late."""
    people = [*people, *_admit(meeting, extra, by)]
    poll = poll_of(meeting)
    drawn = set(poll.roll.filter(drawn=True).values_list("ref", flat=True)) if poll else set()
    for person in meeting.attendees.all():
        if person.ref in drawn and person not in people:
            take_back_slip(attendee=person, by=by)
    _sign_in(people, by)
    hand_out_slips(meeting=meeting, people=[person for person in people if person.ref not in drawn], by=by)
    do_step(meeting=meeting, step=steps.SLIPS, by=by)


def _admit(meeting: Meeting, count: int, by: Membership) -> list[Attendee]:
    return [admit_voter(meeting=meeting, name="", by=by) for _voter in range(count)]


def _sign_in(people: Collection[Attendee], by: Membership) -> None:
    for person in people:
        if person.presence != Presence.PRESENT:
            sign_in(attendee=person, by=by)
