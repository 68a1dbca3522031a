"""Who may do what at a meeting, when, and where it leads. What the steps of the run sheet ask besides: `checks.py`."""

from collections.abc import Sequence
from functools import partial
from typing import Any, cast

from django.db.models import Exists, F, Model, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from evaluation.base.core.audit import log_event
from evaluation.base.core.errors import NotYourself
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import NOBODY, Condition, Facts, Transition, who_may
from evaluation.base.core.undoing.way_back import NO_CHANGE, REPEAT, Correction, Undo
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.errors import BeingEvaluated, NotInPractice, PracticeOnly, WrongState
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.states import BEFORE, HELD, NOT_OVER, MeetingState
from evaluation.cycle.meeting.tellers import open_to_teller
from evaluation.cycle.plan.errors import NotItsTurn, NotUnderWay
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.relations import cases_of, of, office, oneself
from evaluation.cycle.plan.states import IN_FORCE, PlanState, Stage
from evaluation.cycle.plan.steps import in_turn

PREPARING, READY, UNDER_WAY, CLOSED, CANCELLED = MeetingState
LEADERS = (Role.ORGANISER, Role.GROUP_LEADER, Role.SYSTEM)
STAFF = (Role.ORGANISER, Role.GROUP_LEADER, Role.TELLER)


def meetings() -> QuerySet[Meeting]:
    return Meeting.with_practice.select_related("plan__congress", "group")


def leader(by: Membership) -> Q:
    """The organiser; the leader of a group at its own meetings."""
    if by.role == Role.GROUP_LEADER and by.group_id:
        return Q(plan__congress=by.congress_id, group=by.group_id)
    return office(by)


def helper(by: Membership) -> Q:
    """Whoever leads, and the tellers: a second pair of hands at the desk and beside the clock."""
    return open_to_teller(by) if by.role == Role.TELLER else leader(by)


@once_per_page
def evaluated(by: Membership) -> Q:
    """The meetings on whose agenda this person stands, in whatever role they are here now."""
    return Q(Exists(AgendaItem.objects.filter(of(oneself)(by), meeting=OuterRef("pk"))))


def records_held_meetings(by: Membership) -> bool:
    """Return whether to offer it. A group's leader who is evaluated is on the sheet of the group's meeting."""
    return leader(by) != NOBODY and not (by.role == Role.GROUP_LEADER and cases_of(by))


class AtMeeting(Transition[Meeting]):
    """What is done to a meeting, or to a person on its list, an agenda item or a remark: these have its `meeting`."""

    def row_of(self, subject: Model) -> Meeting:
        return subject if isinstance(subject, Meeting) else cast("Any", subject).meeting

    def lock(self, by: Membership, subject: Model) -> tuple[Meeting, Model]:
        meeting, _same = super().lock(by, subject)
        if isinstance(subject, Meeting):
            return meeting, meeting
        changed = type(subject)._default_manager.get(pk=subject.pk)  # noqa: SLF001 - Django documents it
        cast("Any", changed).meeting = meeting
        return meeting, changed

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        """Also update the wall. Practice is logged under a name of its own, so that it moves no process on."""
        meeting = self.row_of(about)
        Meeting.with_practice.filter(pk=meeting.pk).update(lock_version=F("lock_version") + 1)
        if meeting.practice:
            log_event(by, "meeting.practise", about, done=self.name.partition(".")[2], **facts)
        else:
            log_event(by, self.name, about, **facts)

    def people(self, by: Membership) -> list[Condition]:
        """The role comes first: only the staff is told who else can do it."""
        return super().people(by)[::-1]

    def _refuse(self, by: Membership, row: Meeting, conditions: Sequence[Condition]) -> None:
        try:
            super()._refuse(by, row, conditions)
        except NotYourself:
            raise being_evaluated(self, row) from None


def is_evaluated(by: Membership, meeting: Meeting) -> bool:
    return meetings().filter(evaluated(by), pk=meeting.pk).exists()


def being_evaluated(transition: AtMeeting, meeting: Meeting) -> BeingEvaluated:
    """The refusal for whoever is evaluated at the meeting; it names who can do it instead."""
    names = join_words(dict.fromkeys(account.user.name for account in accounts_for(transition, meeting)))
    if names:
        return BeingEvaluated(others=names)
    return BeingEvaluated(now=_("No one else can do this yet. Give a colleague the organiser role."))


def accounts_for(transition: AtMeeting, meeting: Meeting) -> list[Membership]:
    """The accounts that may do this at the meeting."""
    accounts = Membership.objects.filter(congress=meeting.plan.congress_id, role__in=STAFF, user__is_active=True)
    return who_may(list(accounts.select_related("user").order_by("role", "pk")), transition, meeting)


OPEN_YEAR = Condition(Q(plan__state=PlanState.RUNNING), NotUnderWay)
NOT_CANCELLED = Condition(Q(plan__state__in=IN_FORCE), NotUnderWay)  # also after sealing
OPEN_OR_HELD = Condition(OPEN_YEAR.holds | (Q(state=CLOSED) & NOT_CANCELLED.holds), NotUnderWay)
REAL = Condition(Q(practice_of=None), PracticeOnly)
COPY = Condition(Q(practice_of__isnull=False), NotInPractice)
IN_TURN = Condition(COPY.holds | in_turn(Stage.MEETING).holds, NotItsTurn)

leading = partial(AtMeeting, rows=meetings, who=leader, never=evaluated, not_now=WrongState, needs=[OPEN_YEAR])
leading_for_real = partial(leading, needs=[OPEN_YEAR, REAL])
helping = partial(leading, who=helper)

# before the meeting
SET_AGENDA = leading("meeting.set_agenda", within=BEFORE, back=REPEAT)
FILL_ATTENDEES = leading("meeting.fill_attendees", within=BEFORE, back=Correction("meeting.drop_attendee"))
INVITE_ATTENDEES = leading("meeting.invite_attendees", within=NOT_OVER, back=Correction("meeting.drop_attendee"))
DROP_ATTENDEE = leading("meeting.drop_attendee", within=NOT_OVER, back=Correction("meeting.invite_attendees"))
ADMIT_VOTER = leading_for_real("meeting.admit_voter", within=NOT_OVER, back=Correction("meeting.set_entitled"))
SET_ENTITLED = leading("meeting.set_entitled", within=NOT_OVER, back=REPEAT)
RESOLVE_NAMESAKES = leading("meeting.resolve_namesakes", within=NOT_OVER, back=Correction("meeting.change_namesakes"))
CHANGE_NAMESAKES = leading("meeting.change_namesakes", within=NOT_OVER, back=REPEAT)
SET_HALL_ADDRESS = leading("meeting.set_hall_address", within=NOT_OVER, back=REPEAT)
CHANGE = leading_for_real("meeting.change_meeting", within={*NOT_OVER, CLOSED}, needs=[OPEN_OR_HELD, REAL], back=REPEAT)
SETTLE_CHANGES = leading_for_real("meeting.settle_changes", within=NOT_OVER, back=NO_CHANGE)
SPLIT = leading_for_real("meeting.split_meeting", within=BEFORE, back=Correction("meeting.join_sittings"))
JOIN_SITTINGS = leading_for_real("meeting.join_sittings", within=BEFORE, back=Correction("meeting.split_meeting"))
ADD_VOTE = leading_for_real("meeting.add_vote", within={*NOT_OVER, CLOSED}, back=Undo("meeting.delete_meeting"))
SET_DELIVERY = leading_for_real("meeting.set_delivery", within=NOT_OVER, back=REPEAT)
CORRECT_NAME = leading_for_real(
    "meeting.correct_name", within={*NOT_OVER, CLOSED}, needs=[OPEN_OR_HELD, REAL], back=REPEAT, locks=["plan"]
)
MAKE_READY = leading(
    "meeting.make_ready", within={PREPARING}, to=READY, needs=[OPEN_YEAR, IN_TURN], back=Undo("meeting.reopen_meeting")
)
REOPEN = leading_for_real("meeting.reopen_meeting", within={READY}, to=PREPARING, back=Correction("meeting.make_ready"))
CANCEL = leading_for_real(
    "meeting.cancel_meeting", within=NOT_OVER, to=CANCELLED, back=Correction("meeting.restore_meeting")
)
START_PRACTICE = leading_for_real("meeting.start_practice", within=BEFORE, back=Undo("meeting.end_practice"))
END_PRACTICE = leading(
    "meeting.end_practice", within=NOT_OVER, needs=[OPEN_YEAR, COPY], back=Correction("meeting.start_practice")
)

# the vote
CALL_VOTE = leading("meeting.call_vote", within=HELD, back=Correction("meeting.withdraw_vote"))
WITHDRAW_VOTE = leading_for_real("meeting.withdraw_vote", within=NOT_OVER, back=Correction("meeting.call_vote"))
AGREE_SCRUTINEERS = leading_for_real(
    "meeting.agree_scrutineers", within=HELD, back=Correction("meeting.dismiss_officer")
)
DISMISS_OFFICER = leading_for_real("meeting.dismiss_officer", within=HELD, back=Correction("meeting.agree_scrutineers"))
HAND_OUT_SLIPS = helping("meeting.hand_out_slips", within=HELD, back=Correction("meeting.take_back_slip"))
TAKE_BACK_SLIP = helping("meeting.take_back_slip", within=HELD, back=Correction("meeting.hand_out_slips"))

# the desk
SIGN_IN = helping("meeting.sign_in", within=HELD, back=Correction("meeting.take_back_sign_in"))
TAKE_BACK_SIGN_IN = helping("meeting.take_back_sign_in", within=HELD, back=Correction("meeting.sign_in"))
RECORD_LEAVE = helping("meeting.record_leave", within=NOT_OVER, back=Correction("meeting.sign_in"))
TYPE_IN_SHEET = helping("meeting.type_in_sheet", within=HELD, back=Correction("meeting.take_back_sign_in"))

# the run sheet, the clock and the minutes
# the steps of the vote follow its own chart, whose way back is a void round; the run sheet says so beforehand
DO_STEP = helping("meeting.do_step", within=HELD, back=Correction("meeting.undo_step"))
UNDO_STEP = helping("meeting.undo_step", within=HELD, back=Correction("meeting.do_step"))
TURN_WALL = helping("meeting.turn_wall", within={UNDER_WAY}, back=REPEAT)
CLOSE = leading_for_real(
    "meeting.close_meeting", within={UNDER_WAY}, to=CLOSED, back=Correction("meeting.resume_meeting")
)
START_CLOCK = helping("meeting.start_clock", within={UNDER_WAY}, back=Correction("meeting.reset_clock"))
RESET_CLOCK = helping("meeting.reset_clock", within={UNDER_WAY}, back=Correction("meeting.start_clock"))
PAUSE_CLOCK = helping("meeting.pause_clock", within={UNDER_WAY}, back=Correction("meeting.start_clock"))
STOP_CLOCK = helping("meeting.stop_clock", within={UNDER_WAY}, back=Correction("meeting.start_clock"))
CHANGE_REMARK = helping("meeting.change_remark", within={UNDER_WAY, CLOSED}, back=REPEAT)
minuting = partial(helping, within={UNDER_WAY, CLOSED})  # minutes are completed after the meeting, too
ADD_REMARK = minuting("meeting.add_remark", back=Undo("meeting.remove_remark"))
REMOVE_REMARK = minuting("meeting.remove_remark", back=Correction("meeting.add_remark"))
speaking = partial(helping, within={*NOT_OVER, CLOSED})  # a leader's demands may be typed beforehand
ADD_SPEECH = speaking("meeting.add_speech", back=Undo("meeting.remove_speech"))
CHANGE_SPEECH = speaking("meeting.change_speech", back=REPEAT)
REMOVE_SPEECH = speaking("meeting.remove_speech", back=Correction("meeting.add_speech"))

# what belongs to no meeting yet
CREATE: Transition[Plan] = Transition(
    "meeting.create_meeting",
    rows=Plan.objects.all,
    who=lambda by: Q(congress=by.congress_id) if by.role in LEADERS else NOBODY,
    needs=[Condition(Q(state=PlanState.RUNNING), NotUnderWay)],
    back=Undo("meeting.delete_meeting"),
)
WORD_HOST: Transition[Congress] = Transition(
    "meeting.word_host",
    rows=Congress.objects.all,
    who=lambda by: Q(pk=by.congress_id) if by.role == Role.ORGANISER else NOBODY,
    back=REPEAT,
)
