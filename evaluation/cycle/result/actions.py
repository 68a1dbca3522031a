"""What people do with results."""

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
    """Keep the remarks of a certified vote; `asked` is who stands behind which question. Too few voters: none.

    Each waits until the office has read it.
    """
    try:
        by_question = remarks(poll)
    except NotPublished:
        by_question = {}
    VoterRemark.objects.filter(assessment__in=asked.values()).delete()
    VoterRemark.objects.bulk_create(
        _comment(text, about)
        for number, about in asked.items()
        for text in sorted(by_question.get(number, ()))  # an order that says nothing about who wrote them
    )


def _comment(text: str, about: Assessment) -> VoterRemark:
    if says_nothing(text):
        return VoterRemark(assessment=about, text=text, state=RemarkState.WITHHELD, state_reason=NO_OPINION)
    return VoterRemark(assessment=about, text=text, state=RemarkState.UNREAD)


@action(MAKE_RESULTS)
def make_results(*, meeting: Meeting, by: Membership) -> Logged[list[Result]]:
    """Turn the certified or the recorded tally into results by the plan's rule, in the order of the agenda.

    Asked again it changes nothing; after a new round it replaces results that nobody was told. A meeting that adds
    to another makes that one's results, once every group is counted.
    Raises NotCertified, PracticeHasNoResult, AlreadyNotified, ResultAltered.
    """
    if meeting.practice:
        raise PracticeHasNoResult
    first, poll, tally = meeting.adds_to or meeting, poll_of(meeting), tally_of(meeting)
    if tally is None and (poll is None or poll.state not in SIGNED):
        raise NotCertified
    for voted in filter(None, map(poll_of, [first, *added_to(first)])):
        if voted.state in SIGNED:
            check_result(voted)
    had_results = results_of(first).filter(poll_code=first.poll_code).exists()
    made = from_joint_count(meeting, by)
    results = [result for result, _fresh in made]
    if not any(fresh for _result, fresh in made):
        return Logged(results, facts=None)
    if not had_results and (own := poll_of(first)):
        places = {result.assessment.code: result.assessment for result in results}
        numbered = enumerate((subject.ref for subject in own.subjects()), start=1)
        take_over_remarks(own, {number: places[ref] for number, ref in numbered if ref in places})
    source: dict[str, str | int] = (
        {"poll": poll.code, "round": poll.round} if poll else {"tally": tally.pk if tally else 0}
    )
    return Logged(results, {"results": len(made), **source})


def _results_to_tell(meeting: Meeting, by: Membership) -> list[Result]:
    """A meeting that adds to another tells none. Raises NoResultYet, OthersNotCounted, DecisionNeeded."""
    results = make_results(meeting=meeting, by=by)
    waiting_for = [] if meeting.voter_group else [each for each in undecided(meeting) if each.kind != "group"]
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
    """Announce the certified results in the hall and on the wall. Raises NotOnTheSpot, NoResultYet.

    Results that were not made yet are made now; results announced already stay as they are.
    `announced_on`: the day, if it is entered afterwards. Raises DayTooEarly, DayInFuture.
    """
    if rules_of(meeting).announce != "on_the_spot":
        raise NotOnTheSpot
    votes = meeting, *meeting.additions.filter(run_off_seats__gt=0)  # the results hold the votes of run-offs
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
    _complete(meeting, steps.ANNOUNCE, by)
    first = meeting.adds_to if meeting.run_off_seats else None
    if first and (tally := tally_of(first)) and not (tally.notified_on or open_ties(first)):
        # the tie was the last thing that it waited for
        announce_results(meeting=first, by=by, announced_on=announced_on)
    return Logged(results, {"results": len(fresh)} if fresh else None)


def _time_announced(meeting: Meeting, day: date) -> datetime:
    """Return the earliest time on that day. Figures that were typed on it count as read out after their entry."""
    earliest = max(timezone.make_aware(datetime.combine(day, time.min)), meeting.starts_at)
    tally = tally_of(meeting)
    if tally and timezone.localdate(tally.recorded_at) == day:
        return max(earliest, tally.recorded_at) + timedelta(microseconds=1)
    return earliest


@action(KEEP_PRIVATE)
def keep_results_private(*, meeting: Meeting, by: Membership) -> Logged[list[Result]]:
    """Keep the certified results for private feedback; the host reads out the sentence that says so.

    Raises OnTheSpot, NoResultYet.
    """
    if rules_of(meeting).announce == "on_the_spot":
        raise OnTheSpot
    results = _results_to_tell(meeting, by)
    poll = poll_of(meeting)
    fresh = poll is not None and poll.state == State.CERTIFIED
    if poll is not None and fresh:
        keep_result_private(poll=poll, by=organiser(by))
    _complete(meeting, steps.PRIVATE, by)
    return Logged(results, {"results": len(results)} if fresh else None)


def _complete(meeting: Meeting, kind: str, by: Membership) -> None:
    """Tick the line of the run sheet, if it is the line that is open."""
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
        _worded(result, text)
    record_handover(result, happened_on(by))
    return Logged(result)


@action(WRITE_LETTER)
def write_letter(*, result: Result, text: str, by: Membership) -> Logged[Result]:
    """The words of the feedback letter, which may be printed before the result is told. Raises NoText."""
    return Logged(_worded(result, text))


def _worded(result: Result, text: str) -> Result:
    if not text.strip():
        raise NoText
    result.feedback_text = text.strip()
    result.save(update_fields=["feedback_text"])
    return result


@action(ACKNOWLEDGE)
def acknowledge_result(*, result: Result, by: Membership) -> Logged[Result]:
    """The deputy has taken note of the own result, or of the answer to an objection. Raises DayTooEarly."""
    answered = result.objections.exclude(answered_at=None).last()
    _check_after_being_told(by, answered.answered_at if answered else result.notified_at)
    result.acknowledged_at = happened_at(by)
    result.save(update_fields=["acknowledged_at"])
    return Logged(result)


@action(OBJECT)
def raise_objection(*, result: Result, text: str, by: Membership, admit_late: bool = False) -> Logged[Objection]:
    """The deputy objects to the own result. Raises NoText, LateObjection, DayTooEarly.

    Whoever records it may give a scan instead of the text, and may admit an objection that was made too late.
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
    objection.raised_at = happened_at(by)  # the column takes the present time when a row is made
    objection.save(update_fields=["raised_at"])
    return Logged(objection)


def _check_after_being_told(by: Membership, told: datetime | None) -> None:
    check_not_before(by, told, _("That is when the deputy was told."))


@action(ANSWER)
def answer_objection(*, result: Result, answer: str, by: Membership) -> Logged[Objection]:
    """Answer in writing; the figures stay, for nothing is corrected after certification. Raises NoText."""
    if not answer.strip():
        raise NoText
    objection = result.objections.get(answered_at=None)
    check_not_before(by, objection.raised_at, _("That is when the objection was raised."))
    objection.answer, objection.answered_at, objection.answered_by = answer.strip(), happened_at(by), by
    objection.save(update_fields=["answer", "answered_at", "answered_by"])
    return Logged(objection)
