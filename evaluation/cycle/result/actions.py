"""Actions on results: creating them, telling the deputies, and handling objections."""

from datetime import date, datetime, time, timedelta

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_event_day, check_not_before, entry_of, happened_at, happened_on
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.count.joint import added_to, group_counts, open_ties, undecided
from evaluation.cycle.meeting.count.shortfalls import shortfall_words
from evaluation.cycle.meeting.errors import OthersNotCounted
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import open_step, poll_of, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.rules import NO_OPINION, says_nothing
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.errors import (
    DecisionNeeded,
    LateObjection,
    NoResultYet,
    NotCertified,
    NoText,
    NotOnTheSpot,
    OnTheSpot,
    PracticeHasNoResult,
)
from evaluation.cycle.result.grading.joint import from_joint_count
from evaluation.cycle.result.letters import record_handover
from evaluation.cycle.result.models import Objection, RemarkState, Result, VoterRemark
from evaluation.cycle.result.queries import last_day_to_object, meeting_of, results_of
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.result.transitions import (
    ACKNOWLEDGE,
    ANNOUNCE,
    ANSWER,
    FEED_BACK,
    KEEP_PRIVATE,
    MAKE_RESULTS,
    OBJECT,
    WRITE_LETTER,
)
from voting.actions.certify_poll import announce_result, check_result, keep_result_private
from voting.errors import NotPublished
from voting.models import Poll
from voting.queries.results import remarks
from voting.states import SIGNED, State


def take_over_remarks(poll: Poll, asked: dict[int, Assessment]) -> None:
    """Copy a certified poll's remarks into `VoterRemark` rows, which wait for the office to read them.

    `asked` maps each subject's number on the ballot to its assessment. No remarks are copied if too few people voted.
    """
    try:
        by_question = remarks(poll)
    except NotPublished:
        by_question = {}
    VoterRemark.objects.filter(assessment__in=asked.values()).delete()
    VoterRemark.objects.bulk_create(
        _comment(text, assessment)
        for number, assessment in asked.items()
        for text in sorted(by_question.get(number, ()))  # sorted, so that the order does not reveal who wrote them
    )


def _comment(text: str, assessment: Assessment) -> VoterRemark:
    if says_nothing(text):
        return VoterRemark(assessment=assessment, text=text, state=RemarkState.WITHHELD, state_reason=NO_OPINION)
    return VoterRemark(assessment=assessment, text=text, state=RemarkState.UNREAD)


@action(MAKE_RESULTS)
def make_results(*, meeting: Meeting, by: Membership) -> Logged[list[Result]]:
    """Turn the certified or recorded tally into results by the plan's grading rule, in the order of the agenda.

    Calling it again changes nothing. After a new round, it replaces the results that nobody has been told. For a
    meeting with `adds_to`, it makes the main meeting's results once every group of voters has been counted.

    Raises NotCertified, PracticeHasNoResult, AlreadyNotified, ResultAltered.
    """
    if meeting.practice:
        raise PracticeHasNoResult
    main_meeting, poll, tally = meeting.adds_to or meeting, poll_of(meeting), tally_of(meeting)
    if tally is None and (poll is None or poll.state not in SIGNED):
        raise NotCertified
    for voted in filter(None, map(poll_of, [main_meeting, *added_to(main_meeting)])):
        if voted.state in SIGNED:
            check_result(voted)
    had_results = results_of(main_meeting).filter(poll_code=main_meeting.poll_code).exists()
    made = from_joint_count(meeting, by)
    results = [result for result, _fresh in made]
    if not any(fresh for _result, fresh in made):
        return Logged(results, facts=None)
    if not had_results and (own := poll_of(main_meeting)):
        places = {result.assessment.code: result.assessment for result in results}
        numbered = enumerate((subject.ref for subject in own.subjects()), start=1)
        take_over_remarks(own, {number: places[ref] for number, ref in numbered if ref in places})
    source: dict[str, str | int] = (
        {"poll": poll.code, "round": poll.round} if poll else {"tally": tally.pk if tally else 0}
    )
    return Logged(results, {"results": len(made), **source})


def _results_to_tell(meeting: Meeting, by: Membership) -> list[Result]:
    """Make and return the results to be told. The list is empty for a meeting whose votes add to another's.

    Raises NoResultYet, OthersNotCounted, DecisionNeeded.
    """
    results = make_results(meeting=meeting, by=by)
    waiting_for = (
        [] if meeting.voter_group else [shortfall for shortfall in undecided(meeting) if shortfall.kind != "group"]
    )
    if waiting_for:
        raise DecisionNeeded(shortfalls=" ".join(map(shortfall_words, waiting_for)))
    if meeting.adds_to_id:
        return []
    if not results and rules_of(meeting).voter_groups:
        waiting = (count.group.name for count in group_counts(meeting) if not (count.is_whole or count.is_left_out))
        raise OthersNotCounted(names=join_words(waiting))
    if not results:
        raise NoResultYet
    return results


@action(ANNOUNCE)
def announce_results(*, meeting: Meeting, by: Membership, announced_on: date | None = None) -> Logged[list[Result]]:
    """Announce the certified results at the meeting and on the hall screen.

    Missing results are made first, and those already announced are left alone. Pass `announced_on` to record an
    announcement afterwards. Raises NotOnTheSpot, NoResultYet, DayTooEarly, DayInFuture.
    """
    if rules_of(meeting).announce != "on_the_spot":
        raise NotOnTheSpot
    votes = meeting, *meeting.additions.filter(run_off_seats__gt=0)  # the results include the run-offs
    if announced_on:
        last_vote = max((vote.starts_at for vote in votes if tally_of(vote)), default=meeting.starts_at)
        check_event_day(announced_on, last_vote, _("That is the day of the meeting."))
    day = announced_on or timezone.localdate()
    backdated = _time_announced(meeting, day) if day < timezone.localdate() else None
    results = _results_to_tell(meeting, by)
    fresh = [result for result in results if result.state == ResultState.GRADED]
    for result in fresh:
        result.state, result.notified_at, result.notified_by = ResultState.ANNOUNCED, timezone.now(), by
        if backdated:
            result.notified_at, result.notified_entered_at = backdated, timezone.now()
        result.save(update_fields=["state", "notified_at", "notified_entered_at", "notified_by"])
    poll = poll_of(meeting)
    if poll is not None and poll.state in {State.CERTIFIED, State.PRIVATE}:
        announce_result(poll=poll, by=organiser(by))
    for vote in votes:
        untold = vote.tallies.filter(correction=None, notified_on=None)
        untold.update(notified_on=day, announced_at_meeting=day == timezone.localdate(vote.starts_at))
    _complete_step(meeting, steps.ANNOUNCE, by)
    main_meeting = meeting.adds_to if meeting.run_off_seats else None
    if main_meeting and (tally := tally_of(main_meeting)) and not (tally.notified_on or open_ties(main_meeting)):
        # The main meeting's announcement was only waiting for this run-off.
        announce_results(meeting=main_meeting, by=by, announced_on=announced_on)
    return Logged(results, {"results": len(fresh)} if fresh else None)


def _time_announced(meeting: Meeting, day: date) -> datetime:
    """Return the time to store for a backdated announcement: the earliest possible on that day.

    If the tally was entered on the same day, that is just after its entry.
    """
    earliest = max(timezone.make_aware(datetime.combine(day, time.min)), meeting.starts_at)
    tally = tally_of(meeting)
    if tally and timezone.localdate(tally.recorded_at) == day:
        return max(earliest, tally.recorded_at) + timedelta(microseconds=1)
    return earliest


@action(KEEP_PRIVATE)
def keep_results_private(*, meeting: Meeting, by: Membership) -> Logged[list[Result]]:
    """Keep the certified results private, to be told to each deputy in person. The chair says so at the meeting.

    Raises OnTheSpot, NoResultYet.
    """
    if rules_of(meeting).announce == "on_the_spot":
        raise OnTheSpot
    results = _results_to_tell(meeting, by)
    poll = poll_of(meeting)
    fresh = poll is not None and poll.state == State.CERTIFIED
    if poll is not None and fresh:
        keep_result_private(poll=poll, by=organiser(by))
    _complete_step(meeting, steps.PRIVATE, by)
    return Logged(results, {"results": len(results)} if fresh else None)


def _complete_step(meeting: Meeting, kind: str, by: Membership) -> None:
    """Complete the current step of the run sheet, if it is of this kind."""
    meeting.refresh_from_db()
    due = open_step(meeting) if meeting.state == MeetingState.UNDER_WAY else None
    if due is not None and due.kind == kind:
        do_step(meeting=meeting, step=kind, by=by)


@action(FEED_BACK)
def feed_back(*, result: Result, text: str, by: Membership) -> Logged[Result]:
    """Tell the deputy the result in private, with any evaluation in words (评议意见). Raises DayTooEarly."""
    meeting = meeting_of(result.assessment)
    counted = min(meeting.starts_at, result.made_at) if meeting else None
    check_not_before(by, counted, _("That is the day of the meeting."))
    result.notified_at, result.notified_entered_at, result.notified_by = happened_at(by), timezone.now(), by
    result.save(update_fields=["notified_at", "notified_entered_at", "notified_by"])
    if text.strip():
        _save_feedback_text(result, text)
    record_handover(result, happened_on(by))
    return Logged(result)


@action(WRITE_LETTER)
def write_letter(*, result: Result, text: str, by: Membership) -> Logged[Result]:
    """Save the text of the feedback letter, so that it can be printed before the result is told. Raises NoText."""
    return Logged(_save_feedback_text(result, text))


def _save_feedback_text(result: Result, text: str) -> Result:
    if not text.strip():
        raise NoText
    result.feedback_text = text.strip()
    result.save(update_fields=["feedback_text"])
    return result


@action(ACKNOWLEDGE)
def acknowledge_result(*, result: Result, by: Membership) -> Logged[Result]:
    """Record that the deputy has seen their result, or the answer to their objection. Raises DayTooEarly."""
    answered = result.objections.exclude(answered_at=None).last()
    _check_after_being_told(by, answered.answered_at if answered else result.notified_at)
    result.acknowledged_at = happened_at(by)
    result.save(update_fields=["acknowledged_at"])
    return Logged(result)


@action(OBJECT)
def raise_objection(*, result: Result, text: str, by: Membership, admit_late: bool = False) -> Logged[Objection]:
    """Record the deputy's objection to their result. Raises NoText, LateObjection, DayTooEarly.

    Somebody who records it on the deputy's behalf may attach a scan instead of a text, and may admit a late objection.
    """
    entry = entry_of(by)
    if not text.strip() and not (entry and entry.scans):
        raise NoText
    _check_after_being_told(by, result.notified_at)
    last = last_day_to_object(result)
    if last is not None and happened_on(by) > last and not (entry and admit_late):
        advice = _("If the office deals with it all the same, tick the box for that and save again.") if entry else ""
        raise LateObjection(day=date_format(last, "DATE_FORMAT"), now=advice)
    result.acknowledged_at = None
    result.save(update_fields=["acknowledged_at"])
    objection = Objection.objects.create(result=result, text=text.strip(), raised_by=by)
    objection.raised_at = happened_at(by)  # `auto_now_add` ignores a value passed to `create`
    objection.save(update_fields=["raised_at"])
    return Logged(objection)


def _check_after_being_told(by: Membership, told: datetime | None) -> None:
    check_not_before(by, told, _("That is when the deputy was told."))


@action(ANSWER)
def answer_objection(*, result: Result, answer: str, by: Membership) -> Logged[Objection]:
    """Record the written answer to an objection. The result's figures do not change. Raises NoText."""
    if not answer.strip():
        raise NoText
    objection = result.objections.get(answered_at=None)
    check_not_before(by, objection.raised_at, _("That is when the objection was raised."))
    objection.answer, objection.answered_at, objection.answered_by = answer.strip(), happened_at(by), by
    objection.save(update_fields=["answer", "answered_at", "answered_by"])
    return Logged(objection)
