"""Taking back what was entered by mistake at a meeting."""

from django.db.models import ProtectedError, Q
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.errors import DeletedMeanwhile
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.attendees import follow_agenda
from evaluation.cycle.meeting.actions.changes import keeping_changes
from evaluation.cycle.meeting.actions.prepare import cancel_meeting
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.attendees.invitees import LINKS
from evaluation.cycle.meeting.errors import NotTakenBack, VoteCalled
from evaluation.cycle.meeting.models import AgendaItem, Meeting, Remark
from evaluation.cycle.meeting.queries import poll_of, vote_prepared
from evaluation.cycle.meeting.run_sheet.checks import FEWEST_SCRUTINEERS, WATCHING
from evaluation.cycle.meeting.sittings import other_sittings, whole_title
from evaluation.cycle.meeting.states import ClockState, MeetingState
from evaluation.cycle.meeting.transitions import DISMISS_OFFICER, JOIN_SITTINGS, REMOVE_REMARK, RESET_CLOCK
from voting.actions.enrol_officer import dismissable, remove_officer

JOINED = "已合并为一场会议"  # kept as the reason why the other sittings are cancelled


@action(REMOVE_REMARK)
def remove_remark(*, remark: Remark, by: Membership) -> Logged[None]:
    """Delete a line of the minutes. Raises NotTakenBack once rectification builds on it."""
    try:
        remark.delete()
    except ProtectedError:
        raise NotTakenBack(reason=_("This remark is on a rectification list. Remove it there first.")) from None
    return Logged(None, about=remark.meeting)


@action(RESET_CLOCK)
def reset_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """As if the clock had never been started."""
    used = agenda_item.used_seconds
    agenda_item.clock, agenda_item.used_seconds, agenda_item.running_since = ClockState.WAITING, 0, None
    agenda_item.save(update_fields=["clock", "used_seconds", "running_since"])
    return Logged(agenda_item, {"used": used})


@action(DISMISS_OFFICER)
def dismiss_officer(*, meeting: Meeting, officer: int, by: Membership) -> Logged[None]:
    """Take off an officer who has not acted. With fewer than two scrutineers their step is open again.

    Raises DeletedMeanwhile, NotTakenBack.
    """
    poll = poll_of(meeting)
    enrolled = poll.officers.filter(pk=officer).first() if poll else None
    if poll is None or enrolled is None:
        raise DeletedMeanwhile
    if enrolled not in dismissable(poll):
        raise NotTakenBack(reason=_("The vote has been opened, so its officers stay on record."))
    remove_officer(poll=poll, by=organiser(by), officer_id=officer)
    if poll.officers.filter(role__in=WATCHING).count() < FEWEST_SCRUTINEERS:
        meeting.steps_done.filter(step=steps.SCRUTINEERS, undone_at=None).update(undone_at=timezone.now(), undone_by=by)
    return Logged(None, {"name": enrolled.name})


@action(JOIN_SITTINGS)
def join_sittings(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Bring the agendas and lists of the other sittings here, and cancel those. Raises NotTakenBack, VoteCalled."""
    others = list(other_sittings(meeting))
    if not others:
        raise NotTakenBack(reason=_("No other sitting at this time and place is still being prepared."))
    others = [JOIN_SITTINGS.lock(by, sitting)[0] for sitting in others]
    if any(map(vote_prepared, (meeting, *others))):
        raise VoteCalled
    with keeping_changes(meeting, by, wanted=meeting.state == MeetingState.READY):
        for sitting in others:
            _move(sitting, meeting)
            cancel_meeting(meeting=sitting, reason=JOINED, by=by)
        meeting.title, meeting.state, meeting.electorate = whole_title(meeting), MeetingState.PREPARING, 0
        meeting.save(update_fields=["title", "state", "electorate"])
        follow_agenda(meeting, by=by)
    return Logged(meeting, {"sittings": len(others) + 1})


def _move(sitting: Meeting, meeting: Meeting) -> None:
    """Whoever is on both lists stays once, with the vote that either gives."""
    places = AgendaItem.with_left.filter(meeting=meeting)
    last = max(places.values_list("order", flat=True), default=0)
    for order, item in enumerate(list(sitting.deputies.all()), start=last + 1):
        if not places.filter(assessment=item.assessment_id).update(left_at=None):
            AgendaItem.objects.filter(pk=item.pk).update(meeting=meeting, order=order)
    for person in sitting.attendees.all():
        links = {name: getattr(person, f"{name}_id") for name in LINKS}
        same = meeting.attendees.filter(Q(*[pair for pair in links.items() if pair[1]], _connector=Q.OR))
        if not any(links.values()) or not same.exists():
            sitting.attendees.filter(pk=person.pk).update(meeting=meeting)
        elif person.votes:
            same.update(votes=True, staff=False)
