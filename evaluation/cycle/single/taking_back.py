"""A trial or a duplicate goes, and a meeting that was called off or closed by mistake comes back.

A withdrawn meeting counts nowhere because it is left as a cancelled one is: without agenda, minutes or results.
"""

from collections.abc import Iterator

from django.db.models import ProtectedError, Q
from django.utils import timezone

from evaluation.base.core import todos
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.models import KeptCopy, Paper
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.follow import follow_list, take_back_vote
from evaluation.cycle.meeting.actions.practice import end_practice
from evaluation.cycle.meeting.count.joint import added_to
from evaluation.cycle.meeting.models import AgendaItem, Meeting, Remark
from evaluation.cycle.meeting.queries import deputies_without_meeting, poll_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.meeting.transitions import CANCEL
from evaluation.cycle.plan import transitions as plan_transitions
from evaluation.cycle.plan.actions.ending import cancel_plan, erase_plan, restore_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions.mistakes import discard
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.result.grading.withdrawing import Line
from evaluation.cycle.result.models import Withdrawal, Withdrawn
from evaluation.cycle.single.counts import check_not_rated_again, set_tally_aside, without_count
from evaluation.cycle.single.errors import BuiltUpon, MeetingIsOnRecord, RatedAgain
from evaluation.cycle.single.transitions import DELETE, RESTORE, RESUME, WITHDRAW
from voting.states import BEFORE_OPENING

DELETED = "会议已删除"  # kept as the reason why a prepared vote is void


def has_own_plan(meeting: Meeting) -> bool:
    return meeting.plan.is_single_meeting and not meeting.adds_to_id


@action(DELETE)
def delete_meeting(*, meeting: Meeting, by: Membership) -> Logged[None]:
    """Delete a meeting of which nothing was told or signed; a single one goes with its plan.

    Raises MeetingIsOnRecord.
    """
    plan, is_whole = meeting.plan, has_own_plan(meeting)
    logged: Facts = {"meeting": meeting.pk, "title": meeting.title, "day": str(timezone.localdate(meeting.starts_at))}
    if is_whole and plan.state == PlanState.RUNNING:
        _drop_vote(meeting, DELETED, by)
        cancel_plan(plan=plan, reason=DELETED, by=by)  # ends its process, and a review waits for it no longer
    try:
        for each in (*meeting.additions.all(), meeting):
            _erase(each, by)
        if is_whole:
            erase_plan(plan)
    except ProtectedError:
        raise MeetingIsOnRecord from None
    return Logged(None, logged, plan.congress if is_whole else plan)


def _drop_vote(meeting: Meeting, reason: str, by: Membership) -> None:
    """The practice, and slips that were never used."""
    practice = Meeting.with_practice.filter(practice_of=meeting).first()
    if practice and meeting.plan.state == PlanState.RUNNING:
        end_practice(meeting=practice, by=by)
    if (poll := poll_of(meeting)) and poll.state in BEFORE_OPENING:
        take_back_vote(meeting, poll, reason=reason, by=by)


def _erase(meeting: Meeting, by: Membership) -> None:
    _drop_vote(meeting, DELETED, by)
    KeptCopy.objects.filter(meeting_code=meeting.code).delete()
    delete_files([*Paper.objects.filter(meeting_code=meeting.code), *meeting.kits.all()])
    withdraw_recordings(recordings_of(meeting))
    delete_notices(meeting.plan.congress_id, meeting.code)
    for each in (*Meeting.with_practice.filter(practice_of=meeting), meeting):
        _clear_agenda(each)
        each.steps_done.all().delete()
        each.attendees.all().delete()
        Meeting.with_practice.filter(pk=each.pk).delete()


def _clear_agenda(meeting: Meeting) -> None:
    places = AgendaItem.with_left.filter(meeting=meeting)
    assessments = list(places.values_list("assessment", flat=True))
    Remark.objects.filter(agenda_item__meeting=meeting).delete()
    meeting.speeches.all().delete()
    places.delete()
    todos.refresh(Assessment, assessments)


@action(WITHDRAW)
def withdraw_meeting(*, meeting: Meeting, reason: str, by: Membership) -> Logged[Meeting]:
    """From now on it counts nowhere, and its people can report at another. Sealed bundles stay as they are.

    Raises ReasonMissing, BuiltUpon.
    """
    why = given_reason(reason)
    check_not_rated_again(meeting)
    try:
        for each in (meeting, *added_to(meeting)):
            _withdraw(each, why, by)
    except ProtectedError:
        raise BuiltUpon from None
    if has_own_plan(meeting):
        _cancel(meeting.plan, why, by)
    return Logged(meeting, {"reason": why})


def _withdraw(meeting: Meeting, reason: str, by: Membership) -> None:
    _drop_vote(meeting, reason, by)
    set_tally_aside(meeting, reason)
    meeting.state, meeting.cancelled_reason = MeetingState.CANCELLED, reason
    meeting.save(update_fields=["state", "cancelled_reason"])
    items = _discard_problems(meeting)
    lines = [*_minutes(meeting), *without_count(meeting, by), *items]
    _clear_agenda(meeting)
    withdraw_recordings(recordings_of(meeting))
    Withdrawal.objects.create(meeting=meeting, what=Withdrawn.MEETING, reason=reason, lines=lines, by=by)


def _minutes(meeting: Meeting) -> Iterator[Line]:
    for place in meeting.deputies.select_related("assessment__mandate__deputy").prefetch_related("remarks"):
        yield place.assessment_id, f"议程：{place.subject.name}"
        for remark in place.remarks.all():
            answer = f" 答复：{remark.answer}" if remark.answer else ""
            yield place.assessment_id, f"{remark.raised_by}发言：{remark.text}{answer}"
    for speech in meeting.speeches.all():
        yield 0, f"{speech.speaker}讲话" + (f"：{speech.text}" if speech.text else "")


def _discard_problems(meeting: Meeting) -> list[Line]:
    """Those that the meeting raised. A year keeps what came from opinions, the deputy or last year."""
    raised = Q(remark__agenda_item__meeting=meeting)
    if has_own_plan(meeting):
        raised = Q(assessment__plan=meeting.plan_id)
    elif not meeting.adds_to_id:
        raised |= Q(written__assessment__in=meeting.deputies.values("assessment"))
    Decision.objects.filter(raised).delete()
    lines = []
    for item in Item.objects.filter(raised).select_related("assessment__mandate__deputy"):
        measure = f" 措施：{item.measure}" if item.measure else ""
        lines.append((item.assessment_id, f"{item.assessment.subject.name}：整改事项：{item.problem}{measure}"))
        discard(item)
    return lines


def _cancel(plan: Plan, reason: str, by: Membership) -> None:
    """As `cancel_plan`, which a sealed plan refuses."""
    plan.state, plan.cancelled_reason, plan.lock_version = PlanState.CANCELLED, reason, plan.lock_version + 1
    plan.save(update_fields=["state", "cancelled_reason", "lock_version"])
    plan.assessments.update(reports_in=None)
    plan_transitions.CANCEL.log(by, plan, {})
    todos.refresh(KeptCopy, plan.copies_kept.values_list("pk", flat=True))


@action(RESTORE)
def restore_meeting(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """With its agenda, but for those who have another meeting by now. Raises ReportsTwice, NotRestorable."""
    cancelling = AuditEvent.objects.filter(action=CANCEL.name, target_type="meeting.meeting", target_id=meeting.pk)
    before = event.facts if (event := cancelling.order_by("pk").last()) else {}
    has_begun, reason = meeting.steps_done.filter(undone_at=None).exists(), meeting.cancelled_reason
    usual = MeetingState.READY if meeting.plan.is_single_meeting else MeetingState.PREPARING  # releases logged none
    meeting.state = MeetingState.UNDER_WAY if has_begun else before.get("was", usual)
    meeting.cancelled_reason = ""
    meeting.save(update_fields=["state", "cancelled_reason"])
    if has_own_plan(meeting) and meeting.plan.state == PlanState.CANCELLED:
        meeting.plan = restore_plan(plan=meeting.plan, by=by)
    candidates = meeting.plan.assessments.all() if meeting.adds_to_id else deputies_without_meeting(meeting)
    free = {about.code: about for about in candidates}
    codes = before.get("agenda", "").split() or (list(free) if has_own_plan(meeting) else [])
    places = map(int, before["places"].split()) if before.get("places") else range(1, len(codes) + 1)
    back = AgendaItem.objects.bulk_create(
        AgendaItem(meeting=meeting, assessment=free[code], order=order)
        for code, order in zip(codes, places, strict=True)
        if code in free
    )
    if len(back) < len(codes):
        _drop_vote(meeting, "议程有变动", by)
        follow_list(meeting, by)
    if not back and not has_begun:
        meeting.state = MeetingState.PREPARING
        meeting.save(update_fields=["state"])
    return Logged(meeting, {"cancelled_reason_was": reason, "left_out": len(codes) - len(back)})


@action(RESUME)
def resume_meeting(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """The run sheet is open again at its last step; the closing stays on record. Raises RatedAgain."""
    later = AgendaItem.objects.filter(
        assessment__in=meeting.deputies.values("assessment"), meeting__practice_of=None, meeting__adds_to=None
    )
    if (
        not meeting.adds_to_id
        and later.filter(pk__gt=max(meeting.deputies.values_list("pk", flat=True), default=0)).exists()
    ):
        raise RatedAgain
    meeting.steps_done.filter(step=steps.CLOSE, undone_at=None).update(undone_at=timezone.now(), undone_by=by)
    return Logged(meeting)
