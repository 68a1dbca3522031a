"""Taking back what was entered by mistake about activities, leave, duty records and the work plan."""

import re

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.models import Notice
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty import transitions
from evaluation.work.duty.attendance.sums import sum_up, sum_up_years
from evaluation.work.duty.errors import DeputiesReplied
from evaluation.work.duty.models import Activity, Attendance, Decision, DutyRules, DutyYear, Record, WorkPlan
from evaluation.work.duty.states import ActivityState, Answer, Origin, RecordState

DECISION_TAKEN_BACK = gettext_noop("A decision on your duty record of %(day)s was taken back: %(reason)s")
PLAN_WITHDRAWN = gettext_noop("The %(year)s deputy work plan has been withdrawn")
QUANTITY_CHANGED = re.compile(r"(\d+) → \d+")  # the words of a decision that changed it


@action(transitions.DELETE_ACTIVITY)
def delete_activity(*, activity: Activity, by: Membership) -> Logged[None]:
    """Delete a duplicate or a trial, with its invitations. Raises DeputiesReplied."""
    if activity.attendances.filter(Q(answer=Answer.COMING) | ~Q(leave_reason="", objection="")).exists():
        raise DeputiesReplied
    withdraw_recordings(recordings_of(activity, activity.attendances.all()))
    delete_notices(activity.congress_id, activity.code)
    Activity.objects.filter(pk=activity.pk).delete()
    return Logged(None, {"title": activity.title})


@action(transitions.RESTORE_ACTIVITY)
def restore_activity(*, activity: Activity, by: Membership, reason: str) -> Logged[Activity]:
    """Take a cancellation back. Replies that were given still stand."""
    facts = {"reason": given_reason(reason), "cancelled_for": activity.reason}
    activity.reason = ""
    activity.lock_version += 1
    activity.save(update_fields=["reason", "lock_version"])
    return Logged(activity, facts)


@action(transitions.REOPEN_ACTIVITY)
def reopen_activity(*, activity: Activity, by: Membership, reason: str) -> Logged[Activity]:
    """It no longer counts as held, and can be edited, cancelled or deleted. The marks stay for saving again."""
    facts = {"reason": given_reason(reason)}
    Activity.objects.filter(pk=activity.pk).update(state=ActivityState.PLANNED)  # the sums below must see it
    year, listed = timezone.localdate(activity.begins_at).year, activity.attendances.values("mandate")
    DutyYear.objects.filter(year=year, mandate__in=listed).delete()
    sum_up_years(activity.congress_id, year, listed)
    return Logged(activity, facts)


@action(transitions.TAKE_BACK_LEAVE_DECISION)
def take_back_leave_decision(*, attendance: Attendance, by: Membership, reason: str) -> Logged[Attendance]:
    """The request waits for a decision again."""
    facts: Facts = {"reason": given_reason(reason), "mandate": attendance.mandate_id, "answer": attendance.answer}
    attendance.answer = Answer.LEAVE_ASKED
    attendance.save(update_fields=["answer"])
    sum_up(attendance.activity, [attendance.mandate_id])
    return Logged(attendance, facts, attendance.activity)


@action(transitions.WITHDRAW_WORK_PLAN)
def withdraw_work_plan(*, plan: WorkPlan, by: Membership, reason: str) -> Logged[None]:
    """Only the office sees the year's plan again. Its activities stay."""
    facts: Facts = {"reason": given_reason(reason), "year": plan.year}
    announce(
        congress_id=plan.congress_id,
        to=(),
        key=f"work_plan:{plan.pk}:withdrawn",
        text=PLAN_WITHDRAWN,
        facts={"year": plan.year},
        in_group=True,
    )
    WorkPlan.objects.filter(pk=plan.pk).delete()
    return Logged(None, facts)


@action(transitions.DELETE_RECORD)
def delete_record(*, record: Record, by: Membership) -> Logged[None]:
    """Delete an entry of the office's own, with its photos. The next count takes its points back."""
    withdraw_recordings(recordings_of(record))
    delete_files(record.photos.all(), "image")
    delete_notices(record.congress_id, record.code)
    Record.objects.filter(pk=record.pk).delete()
    return Logged(None, {"mandate": record.mandate_id, "kind": record.kind, "day": record.day.isoformat()})


@action(transitions.TAKE_BACK_DECISION)
def take_back_decision(*, record: Record, by: Membership, reason: str, seen: int | None = None) -> Logged[Record]:
    """Take back the latest check, refusal, withdrawal or objection. Raises ReasonMissing, ChangedMeanwhile."""
    words = given_reason(reason)
    *earlier, decision = record.decisions.all()
    if seen is not None and seen != decision.pk:
        raise ChangedMeanwhile
    changed = QUANTITY_CHANGED.fullmatch(decision.words)
    if changed and decision.state_after in {RecordState.CHECKED, RecordState.VERIFIED}:
        record.quantity = int(changed[1])
    record.state = _state_before(record, decision, earlier)
    record.save(update_fields=["state", "quantity"])
    recorded = {RecordState.WITHDRAWN: transitions.WITHDRAW.name, RecordState.DISPUTED: transitions.OBJECT.name}
    withdraw_recordings(recordings_of(record).filter(action=recorded.get(RecordState(decision.state_after), "")))
    Notice.objects.filter(congress=record.congress_id, about=f"refused:{decision.pk}").delete()
    deputies = Membership.objects.filter(deputy=record.mandate.deputy_id, role=Role.DEPUTY, ended_at=None)
    announce(
        congress_id=record.congress_id,
        to=deputies.exclude(user=by.user_id).values_list("user", flat=True),
        key=f"decision:{decision.pk}:taken_back",
        text=DECISION_TAKEN_BACK,
        outward=False,
        facts={"day": record.day, "reason": words},
        link=reverse("record", args=[record.code]),
    )
    decision.delete()
    return Logged(record, {"reason": words, "decision": decision.state_after})


def _state_before(record: Record, decision: Decision, earlier: list[Decision]) -> str:
    """Older decisions do not store it, but it follows from those before them."""
    if decision.state_before:
        return decision.state_before
    if not earlier:
        return RecordState.CLAIMED if record.origin == Origin.SELF else RecordState.VERIFIED
    state = earlier[-1].state_after
    counted_at_once = DutyRules.objects.filter(congress=record.congress_id, one_check=True).exists()
    if state == RecordState.CHECKED and (counted_at_once or decision.state_after == RecordState.DISPUTED):
        return RecordState.VERIFIED
    return state
