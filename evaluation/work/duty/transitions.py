"""Permissions and state transitions for activities and duty records."""

from functools import partial
from typing import cast

from django.db.models import Exists, Model, OuterRef, Q, QuerySet
from django.utils import timezone

from evaluation.base.core import todos
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.recording import (
    entry_of,
    happened_on,
)
from evaluation.base.core.transitions import Condition, Facts, Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, REDO, REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.work.duty import recording
from evaluation.work.duty.errors import (
    AlreadyStarted,
    AttendanceNotRecorded,
    NoLeaveAsked,
    NothingObjected,
    NotNow,
    NotTheOfficesEntry,
    ObjectedBefore,
    RecordNotNow,
    SecondPerson,
)
from evaluation.work.duty.hooks import NEEDED_TO_DELETE_ACTIVITY
from evaluation.work.duty.models import Activity, Attendance, Decision, Month, Record, WorkPlan
from evaluation.work.duty.relations import (
    adder,
    checker,
    decided_before,
    decision_taker,
    deputy_of_congress,
    holder,
    of_activity,
    oneself,
    own,
    planner,
    rechecker,
)
from evaluation.work.duty.states import ActivityState, Answer, Origin, RecordState

PLANNED, HELD, CANCELLED = ActivityState


def activities() -> QuerySet[Activity]:
    return Activity.objects.select_related("congress", "group")


def attendances() -> QuerySet[Attendance]:
    return Attendance.objects.select_related("activity__congress", "mandate__deputy")


class BeforeStart(Transition[Attendance]):
    """Possible until the activity starts or is cancelled. `needs` cannot say so, as the time moves on.

    A reply can be recorded later; the action checks the day on which it was given.
    """

    def conditions(self, by: Membership) -> list[Condition]:
        ahead = Q(activity__state=PLANNED, activity__begins_at__gt=timezone.now())
        return [
            *super().conditions(by),
            Condition(not_ended(happened_on(by), "mandate"), NotAllowed),
            Condition(~Q(activity__state=CANCELLED) if entry_of(by) else ahead, AlreadyStarted),
        ]


of_held = partial(Transition, rows=activities, who=holder, not_now=NotNow)

PLAN = Transition("duty.plan_activity", rows=Congress.objects.all, who=planner, back=Undo("duty.delete_activity"))
SET_RULES = Transition(
    "duty.set_rules", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=REPEAT
)
PUBLISH = Transition(
    "duty.publish_work_plan",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("duty.withdraw_work_plan"),
)
EDIT = of_held("duty.edit_activity", within={PLANNED}, back=REPEAT)
REMIND = of_held("duty.remind_invited", within={PLANNED}, back=NO_CHANGE)
CANCEL = of_held("duty.cancel_activity", within={PLANNED}, to=CANCELLED, back=Undo("duty.restore_activity"))
RECORD_ATTENDANCE = of_held("duty.record_attendance", within={PLANNED, HELD}, back=REPEAT)
MARK_HELD = of_held(
    "duty.mark_held", within={PLANNED}, to=HELD, back=Undo("duty.reopen_activity")
)  # once everyone's attendance is recorded
SIGN_IN = of_held("duty.sign_in", within={PLANNED}, who=deputy_of_congress, back=Correction("duty.record_attendance"))

# Attendance changes log no audit events, because there are millions of rows.
ANSWER = BeforeStart("duty.answer_invitation", rows=attendances, who=own, recorded=recording.FOR_INVITED, back=REPEAT)
DECIDE_LEAVE = Transition(
    "duty.decide_leave",
    rows=attendances,
    who=of_activity(holder),
    never=oneself,
    needs=[Condition(Q(answer=Answer.LEAVE_ASKED), NoLeaveAsked)],
    back=Undo("duty.take_back_leave_decision"),
)

OBJECT_TO_LIST = Transition(
    "duty.object_to_attendance",
    rows=attendances,
    who=own,
    needs=[Condition(Q(activity__state=HELD), AttendanceNotRecorded)],
    recorded=recording.FOR_INVITED,
    back=Correction("duty.resolve_objection"),
)
RESOLVE_OBJECTION = Transition(
    "duty.resolve_objection",
    rows=attendances,
    who=of_activity(holder),
    never=oneself,
    needs=[Condition(~Q(objection=""), NothingObjected)],
    back=Correction("duty.record_attendance"),
)


def records() -> QuerySet[Record]:
    return Record.objects.select_related("mandate__deputy__congress", "mandate__group", "month")


class OfRecord(Transition[Record]):
    """A record transition that also refreshes the to-dos for the record's month."""

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        super().log(by, about, facts)
        todos.refresh(Month, [cast("Record", about).month_id])


class SecondReview(OfRecord):
    """A review that must be done by someone other than the first checker."""

    def people(self, by: Membership) -> list[Condition]:
        return [*super().people(by), Condition(~decided_before(by), SecondPerson)]


CLAIMED, CHECKED, VERIFIED, NOT_COUNTED, DISPUTED, WITHDRAWN = RecordState
OBJECTIONS = Decision.objects.filter(record=OuterRef("pk"), state_after=DISPUTED)
of_record = partial(OfRecord, rows=records, not_now=RecordNotNow)
second_look = partial(SecondReview, rows=records, not_now=RecordNotNow, who=rechecker, never=oneself)

ADD = Transition(
    "duty.add_record",
    rows=Mandate.objects.select_related("deputy__congress").all,
    who=adder,
    recorded=recording.FOR_NEW_RECORD,
    back=Undo("duty.delete_record", "duty.withdraw_record"),
)
WITHDRAW = of_record(
    "duty.withdraw_record",
    who=own,
    within={CLAIMED},
    to=WITHDRAWN,
    recorded=recording.FOR_CLAIMANT,
    back=Undo("duty.take_back_decision"),
)
CHECK = of_record(
    "duty.check_record", who=checker, never=oneself, within={CLAIMED}, to=CHECKED, back=Undo("duty.take_back_decision")
)
REFUSE = of_record(
    "duty.refuse_record",
    who=checker,
    never=oneself,
    within={CLAIMED},
    to=NOT_COUNTED,
    back=Undo("duty.take_back_decision"),
)
COUNT_AT_ONCE = of_record(  # where the office has decided that one check is enough
    "duty.count_after_one_check",
    who=checker,
    never=oneself,
    within={CHECKED},
    to=VERIFIED,
    needs=[Condition(Q(congress__duty_rules__one_check=True), SecondPerson)],
    back=Correction("duty.take_back_decision"),
)
VERIFY = second_look(
    "duty.verify_record", within={CHECKED, DISPUTED}, to=VERIFIED, back=Undo("duty.take_back_decision")
)
REJECT = second_look(
    "duty.reject_record", within={CHECKED, DISPUTED}, to=NOT_COUNTED, back=Undo("duty.take_back_decision")
)
STRIKE = of_record(
    "duty.strike_record",
    who=rechecker,
    never=oneself,
    within={VERIFIED},
    to=NOT_COUNTED,
    back=Undo("duty.take_back_decision"),
)
OBJECT = of_record(
    "duty.object_to_record",
    who=own,
    within={VERIFIED, NOT_COUNTED},
    to=DISPUTED,
    recorded=recording.FOR_CLAIMANT,
    needs=[Condition(~Q(Exists(OBJECTIONS)), ObjectedBefore)],
    back=Undo("duty.take_back_decision"),
)

# -- mistakes
DELETE_ACTIVITY = of_held(
    "duty.delete_activity",
    within={PLANNED, CANCELLED},
    hooked=NEEDED_TO_DELETE_ACTIVITY,
    back=Correction("duty.plan_activity"),
)
RESTORE_ACTIVITY = of_held(
    "duty.restore_activity",
    within={CANCELLED},
    to=PLANNED,
    back=Correction("duty.cancel_activity"),
)
REOPEN_ACTIVITY = of_held("duty.reopen_activity", within={HELD}, to=PLANNED, back=Correction("duty.record_attendance"))
TAKE_BACK_LEAVE_DECISION = Transition(
    "duty.take_back_leave_decision",
    rows=attendances,
    who=of_activity(holder),
    never=oneself,
    needs=[Condition(Q(answer__in=[Answer.EXCUSED, Answer.NOT_EXCUSED]) & ~Q(leave_reason=""), NoLeaveAsked)],
    back=Correction("duty.decide_leave"),
)
WITHDRAW_WORK_PLAN = Transition(
    "duty.withdraw_work_plan",
    rows=WorkPlan.objects.all,
    who=staff(Role.ORGANISER),
    back=Correction("duty.publish_work_plan"),
)
_typed_by_office = Q(origin__in=[Origin.OFFICE, Origin.LEDGER]) & ~Q(state=WITHDRAWN) & ~Q(Exists(OBJECTIONS))
DELETE_RECORD = of_record(
    "duty.delete_record",
    who=rechecker,
    never=oneself,
    needs=[Condition(_typed_by_office, NotTheOfficesEntry)],
    back=Correction("duty.add_record"),
)
TAKE_BACK_DECISION = of_record("duty.take_back_decision", who=decision_taker, back=REDO)
