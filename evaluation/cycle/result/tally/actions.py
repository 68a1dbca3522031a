"""Actions that record and correct a vote that was counted by hand."""

from dataclasses import replace
from datetime import date

from django.db.models import Max, ProtectedError, Q, QuerySet
from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_event
from evaluation.base.core.errors import ChangedMeanwhile, NotYourself, ReasonMissing
from evaluation.base.core.recording import recording
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.wording import labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.cycle.meeting.actions.change import beside_the_count, change_meeting, hand_on_particulars
from evaluation.cycle.meeting.actions.follow import take_back_vote
from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.meeting.attendees.guests import guests_of
from evaluation.cycle.meeting.models import (
    DETAIL_NAMES,
    AgendaItem,
    Fault,
    Meeting,
    RecordedRow,
    RecordedTally,
    details_of,
)
from evaluation.cycle.meeting.queries import agenda_of, deputies_without_meeting, group_holding, left_out_of, poll_of
from evaluation.cycle.meeting.recorded import (
    AS_RECORDED,
    HAND_COUNT,
    NAMES,
    gives_way,
    hour_is_known,
    proposed_title,
    row_columns,
    rows_of,
    sheet_totals,
    tally_of,
    title_for,
)
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.states import MeetingState, Presence
from evaluation.cycle.plan.actions.assessments import defer_assessment, set_delivery
from evaluation.cycle.plan.actions.choosing import report_in_year
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.relations import oneself
from evaluation.cycle.plan.states import Delivery, Participation, PlanState, Stage
from evaluation.cycle.result.actions import make_results
from evaluation.cycle.result.grading.from_count import WITHDRAWN, notify_deputy
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.queries import IN_PUBLIC
from evaluation.cycle.result.tally.decisions import decide_with_correction
from evaluation.cycle.result.tally.errors import (
    AlreadyRecorded,
    CannotLeaveOut,
    NothingCorrected,
    RatedElsewhere,
    SheetRefused,
    VoteWasOpened,
)
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy, SignedSheet, mistakes_in
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY, FILE_SIGNED_TALLY, RECORD_TALLY
from evaluation.cycle.result.tally.typing_mistakes import changed_subjects, fault_of, figures_before
from voting.models import Poll
from voting.states import State

_MISTYPED = "录入有误"


@atomic_action
def record_held_meeting(*, plan: Plan, sheet: SignedSheet, by: Membership) -> RecordedTally:
    """Create a meeting that was already held, and record its tally.

    Raises the refusals of `create_meeting` and `record_tally`.
    """
    heard = _reporting_subjects(sheet)
    group = group_holding(plan, heard)
    if sheet.title == proposed_title(plan):  # the default title was kept, so add the group or constituency to it
        sheet = replace(sheet, title=title_for(plan, group, heard))
    meeting = create_meeting(
        plan=plan, title=sheet.title, place=sheet.place, starts_at=sheet.starts_at, group=group, by=by
    )
    return record_tally(meeting=meeting, sheet=sheet, by=by)


@action(RECORD_TALLY)
def record_tally(*, meeting: Meeting, sheet: SignedSheet, by: Membership, fault: str = "") -> Logged[RecordedTally]:
    """Close the meeting with the totals of its signed tally sheet, and make the results. A prepared poll is dropped.

    If an earlier entry was withdrawn, `fault` says what was wrong with it, as in `correct_tally`.

    Raises VoteWasOpened, AlreadyRecorded, SheetRefused, NotYourself, RatedElsewhere, CannotLeaveOut, AlreadyNotified.
    """
    check_recordable(meeting)
    _check_sheet(meeting, sheet, by)
    poll = poll_of(meeting)
    if poll is not None and poll.state != State.VOID:
        take_back_vote(meeting, poll, reason=HAND_COUNT, by=by)
    former = meeting.tallies.last()  # if there is one, it was withdrawn
    again = {"corrects": former, "reason": former.withdrawn_because, "fault": fault_of(fault, former)} if former else {}
    tally = _store_tally(
        meeting, sheet, by, voided_poll=_last_opened(poll) or (former.voided_poll if former else ""), **again
    )
    _mark_guests(meeting, sheet)
    # Delete the remarks left by a poll that was certified and then voided.
    VoterRemark.objects.filter(assessment__in=meeting.deputies.values("assessment")).delete()
    return Logged(
        tally, {"deputies": len(sheet.deputies), "day": str(sheet.held_on), "poll": poll.code if poll else ""}
    )


@action(CORRECT_TALLY)
def correct_tally(
    *, meeting: Meeting, corrects: int, sheet: SignedSheet, reason: str, by: Membership, fault: str = ""
) -> Logged[RecordedTally]:
    """Record a corrected tally sheet. `corrects` is the primary key of the entry that the user saw, which is kept.

    `fault` is one of `Fault`. A typing mistake needs no reason, and papers mention it only if wrong figures were given
    out. Adding scans or changing details outside the count (`beside_the_count`) is not a correction, and needs no
    reason either.

    Raises ChangedMeanwhile, NothingCorrected, ReasonMissing, and the refusals of `record_tally`.
    """
    former = tally_of(meeting)
    if former is None or former.pk != corrects:
        raise ChangedMeanwhile
    before, have_guests_changed = sheet_of(former), _mark_guests(meeting, sheet)
    columns = beside_the_count(meeting, sheet.title)
    beside = {name: getattr(sheet, name) for name in columns if getattr(sheet, name) != getattr(before, name)}
    texts = {name: getattr(before, name) for name in columns - {"starts_at"}}
    if replace(sheet, scans=(), held_at=before.held_at, **texts) == before:
        if not (sheet.scans or beside or have_guests_changed):
            raise NothingCorrected
        change_meeting(meeting=meeting, by=by, **beside)
        _attach_scans(meeting, sheet, by)
        return Logged(former, facts=None)
    reason = clean_text(reason, 200) or (_MISTYPED if fault in {Fault.TYPING, Fault.GIVEN_OUT} else "")
    if not reason:
        raise ReasonMissing
    _check_sheet(meeting, sheet, by)
    decide_with_correction(meeting, sheet, by)
    changed = changed_subjects(before, sheet)
    fault = fault_of(fault, former, changed)
    facts: Facts = {
        "corrects": former.pk,
        "fault": str(fault),
        "reason": reason,
        # Readers of the log may not see private results. For those, only `corrects` leads to the old figures.
        "before": figures_before(former, changed) if rules_of(meeting.plan).announce == IN_PUBLIC else "",
        "day_before": str(timezone.localdate(meeting.starts_at)),
        "day": str(sheet.held_on),
    }
    tally = _store_tally(
        meeting, sheet, by, corrects=former, reason=reason, fault=fault, voided_poll=former.voided_poll
    )
    return Logged(tally, facts)


def _mark_guests(meeting: Meeting, sheet: SignedSheet) -> bool:
    """Record which guests stayed away, and return whether that changed anything."""
    if sheet.guests_away is None:
        return False
    guests, is_away = guests_of(meeting), Q(pk__in=sheet.guests_away)
    missed = guests.filter(is_away, presence=Presence.EXPECTED).update(presence=Presence.ABSENT)
    came = guests.filter(~is_away, presence=Presence.ABSENT).update(presence=Presence.EXPECTED)
    return bool(missed or came)


def check_recordable(meeting: Meeting) -> None:
    """Check that the meeting has no tally yet and no opened poll. Raises AlreadyRecorded, VoteWasOpened."""
    if tally_of(meeting) is not None:
        raise AlreadyRecorded
    if not gives_way(poll_of(meeting)):
        raise VoteWasOpened


def may_be_rated(meeting: Meeting, day: date = date.min) -> QuerySet[Assessment]:
    """Return the assessments that may have a row on the meeting's tally sheet.

    These are all who could be on its agenda, and all who already have a row. `day` is the day of the meeting; without
    it, no mandate counts as ended.
    """
    recorded = RecordedRow.objects.filter(
        tally__meeting=meeting.pk, tally__correction=None, tally__withdrawn_because=""
    ).values("assessment")
    others = Q(pk__in=recorded) | Q(pk__in=_left_afterwards(meeting, day).values("pk"))
    others |= Q(pk__in=left_out_of(meeting).values("pk"))
    return (deputies_without_meeting(meeting, day) | Assessment.objects.filter(others)).filter(plan=meeting.plan_id)


def _left_afterwards(meeting: Meeting, day: date) -> QuerySet[Assessment]:
    """Return the deputies who left after the meeting. Their leaving may have been entered before its tally sheet."""
    if day == date.min:
        planned = schedule_of(meeting.plan).get(Stage.MEETING, (day,))[0]
        day = timezone.localdate(meeting.starts_at) if meeting.pk else planned
    left = meeting.plan.assessments.filter(
        not_ended(day, "mandate"), participation=Participation.WITHDRAWN, result=None
    )
    left = left.exclude(not_ended(mandate="mandate"))
    return left.filter(group=meeting.group_id) if meeting.group_id else left


def sheet_of(tally: RecordedTally) -> SignedSheet:
    """Rebuild the `SignedSheet` from the meeting's current recorded tally."""
    meeting, rows = tally.meeting, rows_of(tally)
    begins = timezone.localtime(meeting.starts_at)
    return SignedSheet(
        title=meeting.title,
        held_on=begins.date(),
        held_at=begins.time().replace(second=0, microsecond=0) if hour_is_known(meeting) else None,
        place=meeting.place,
        **details_of(meeting),
        deputies=tuple(RatedDeputy(row.assessment, row.assessment.delivery) for row in rows),
        totals=sheet_totals(tally, rows),
        unrated=tuple(
            item.assessment for item in agenda_of(meeting).exclude(assessment__in=tally.rows.values("assessment"))
        ),
        electorate=meeting.electorate if rules_of(meeting.plan).voters_share else 0,
        scrutineers=tuple(filter(None, tally.scrutineers.split(NAMES))),
        tellers=tuple(filter(None, tally.tellers.split(NAMES))),
        chief=tally.chief,
        announced_at_meeting=tally.announced_at_meeting,
        notified_on=tally.notified_on,
        times_typed=tally.times_typed,
    )


def _last_opened(poll: Poll | None) -> str:
    """Return the code of the last round that was opened for voting, or "" if there was none."""
    while poll is not None and not poll.events.filter(action="open_poll").exists():
        poll = poll.previous
    return poll.code if poll else ""


def _store_tally(meeting: Meeting, sheet: SignedSheet, by: Membership, **facts: object) -> RecordedTally:
    texts = ("title", "place", *DETAIL_NAMES)
    hand_on_particulars(meeting, {name: getattr(sheet, name) for name in (*texts, "starts_at")})
    for name in texts:
        setattr(meeting, name, getattr(sheet, name))
    meeting.starts_at, meeting.state, meeting.poll_code = sheet.starts_at, MeetingState.CLOSED, ""
    meeting.electorate = sheet.electorate or meeting.electorate
    meeting.save(update_fields=[*texts, "starts_at", "state", "poll_code", "electorate"])
    # the meeting is over, so nothing needs reprinting
    meeting.changes.filter(settled_at=None).update(settled_at=timezone.now())
    _set_agenda(meeting, sheet, by)
    tally = RecordedTally.objects.create(
        meeting=meeting,
        **{name: getattr(sheet.totals, name) for name in ("due", "present", "issued", "returned", "invalid")},
        tellers=NAMES.join(sheet.tellers),
        scrutineers=NAMES.join(sheet.scrutineers),
        chief=sheet.chief,
        announced_at_meeting=sheet.announced_at_meeting,
        notified_on=sheet.notified_on,
        times_typed=sheet.times_typed,
        recorded_by=by,
        **facts,
    )
    rows = zip(sheet.deputies, row_columns(sheet.totals, rules_at(meeting).ballot), strict=True)
    RecordedRow.objects.bulk_create(
        RecordedRow(tally=tally, assessment=deputy.assessment, order=order, **columns)
        for order, (deputy, columns) in enumerate(rows, start=1)
    )
    make_results(meeting=meeting, by=by)
    _attach_scans(meeting, sheet, by)
    return tally


def _reporting_subjects(sheet: SignedSheet) -> list[Assessment]:
    """Return everybody who reported at the meeting, whether or not they were rated."""
    return [*(deputy.assessment for deputy in sheet.deputies), *sheet.unrated]


def _check_sheet(meeting: Meeting, sheet: SignedSheet, by: Membership) -> None:
    rated = _reporting_subjects(sheet)
    if Assessment.objects.filter(oneself(by), pk__in=[assessment.pk for assessment in rated]).exists():
        raise NotYourself
    fitting = set(may_be_rated(meeting, sheet.held_on).values_list("pk", flat=True))
    for assessment in rated:
        if assessment.pk not in fitting:
            raise RatedElsewhere(name=assessment.subject.name)
    if mistakes := mistakes_in(sheet, meeting.plan, rules_at(meeting)):
        sentences = (
            labelled(mistake.deputy.subject.name, mistake.message) if mistake.deputy else mistake.message
            for mistake in mistakes
        )
        raise SheetRefused(mistakes="\n".join(sentences))


def _set_agenda(meeting: Meeting, sheet: SignedSheet, by: Membership) -> None:
    """Make the agenda match the tally sheet. Existing items keep their `order`, by which the run sheet knows them."""
    deputies = [*sheet.deputies, *(RatedDeputy(assessment, Delivery.WRITTEN) for assessment in sheet.unrated)]
    for agenda_item in meeting.deputies.exclude(assessment__in=[deputy.assessment for deputy in deputies]):
        _leave_out(agenda_item)
    rated = [deputy.assessment for deputy in sheet.deputies]
    for result in Result.objects.filter(tally__meeting=meeting).exclude(assessment__in=rated):
        _withdraw(result, by)
    on_sheet = [deputy.assessment for deputy in deputies]
    _reinstate(meeting, on_sheet)
    if meeting.plan.is_single_meeting and not meeting.adds_to_id:  # no later meeting will rate the others
        active = meeting.plan.assessments.filter(participation=Participation.ACTIVE, result=None)
        for assessment in active.exclude(pk__in=[about.pk for about in on_sheet]):
            _defer(assessment, meeting, by)
    places = AgendaItem.with_left.filter(meeting=meeting)
    for order, deputy in enumerate(deputies, start=(places.aggregate(last=Max("order"))["last"] or 0) + 1):
        if not places.filter(assessment=deputy.assessment).update(left_at=None):
            AgendaItem.objects.create(meeting=meeting, assessment=deputy.assessment, order=order)
        if not Assessment.objects.filter(pk=deputy.assessment.pk, delivery=deputy.delivery).exists():
            _set_delivery(deputy, meeting, by)


def _defer(assessment: Assessment, meeting: Meeting, by: Membership) -> None:
    """Defer a deputy who is not on the tally sheet.

    A sealed plan refuses the action, so its row is updated directly.
    """
    if meeting.plan.state == PlanState.RUNNING:
        defer_assessment(assessment=assessment, reason=AS_RECORDED, by=by)
    else:
        row = Assessment.objects.filter(pk=assessment.pk)
        row.update(participation=Participation.DEFERRED, participation_reason=AS_RECORDED, reports_in=None)


def _set_delivery(deputy: RatedDeputy, meeting: Meeting, by: Membership) -> None:
    if meeting.plan.state == PlanState.RUNNING:
        set_delivery(assessment=deputy.assessment, delivery=deputy.delivery, reason=AS_RECORDED, by=by)
    else:
        Assessment.objects.filter(pk=deputy.assessment.pk).update(delivery=deputy.delivery, delivery_reason=AS_RECORDED)


def _reinstate(meeting: Meeting, on_sheet: list[Assessment]) -> None:
    """Reactivate the deputies on the tally sheet who had been left out or withdrawn. Raises ReportsTwice."""
    withdrawn = meeting.plan.assessments.filter(
        Q(participation=Participation.WITHDRAWN) | Q(pk__in=left_out_of(meeting).values("pk")),
        pk__in=[about.pk for about in on_sheet],
    )
    if returning := list(withdrawn):
        withdrawn.update(participation=Participation.ACTIVE, participation_reason="")
        report_in_year(meeting.plan, returning)


def _leave_out(agenda_item: AgendaItem) -> None:
    """Take a deputy off the agenda. The row is kept if the minutes have remarks or steps that may refer to it."""
    if agenda_item.remarks.exists() or agenda_item.meeting.steps_done.exists():
        agenda_item.left_at = timezone.now()
        agenda_item.save(update_fields=["left_at"])
    else:
        agenda_item.delete()


def _withdraw(result: Result, by: Membership) -> None:
    assessment = result.assessment
    try:
        result.delete()
    except ProtectedError:
        raise CannotLeaveOut(name=assessment.subject.name) from None
    log_event(by, "result.withdraw_result", assessment)
    if result.notified_at:
        notify_deputy(assessment, f"result.withdrawn:{result.tally_id}", WITHDRAWN)


def _attach_scans(meeting: Meeting, sheet: SignedSheet, by: Membership) -> None:
    """Store the scans of the tally sheet. Call this last, so that a refusal leaves no file behind."""
    if sheet.scans:
        file_signed_tally(meeting=meeting, by=recording(by, on=sheet.held_on, scans=sheet.scans))


@action(FILE_SIGNED_TALLY)
def file_signed_tally(*, meeting: Meeting, by: Membership) -> Logged[Meeting]:
    """Log the filing of a tally sheet's scans. They are stored with the recording that `by` carries."""
    return Logged(meeting)
