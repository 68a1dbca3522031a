"""What hangs on the wall: one scene at a time, never a partial result.

The wall asks every second whether something has happened (`live`); only then is a scene put together.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.count.corrections import corrections_behind
from evaluation.cycle.meeting.count.joint import moot_run_offs
from evaluation.cycle.meeting.count.recorded_words import corrections_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.announcement import Ballots, ResultPage, ballots_of, joint_ballots, pages_of
from evaluation.cycle.meeting.presenters.clock import Clock
from evaluation.cycle.meeting.presenters.outcome import outcomes_to_read, recorded_outcomes, to_announce
from evaluation.cycle.meeting.presenters.step_words import private_words, void_words
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    cast_and_issued,
    done_steps,
    is_absent,
    poll_of,
    rules_of,
    steps_for,
)
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.states import ClockState, MeetingState
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.meeting.wording import WORDING
from evaluation.cycle.plan.papers.facts import round_of

WITH_ATTENDANCE = frozenset({steps.SIGN_IN, steps.QUORUM, steps.SCRUTINEERS, steps.BOX})
AFTER_THE_VOTE = frozenset({steps.ANNOUNCE, steps.PLEDGE, steps.LEADERSHIP, steps.CLOSE})


@dataclass(frozen=True, slots=True)
class Speaker:
    """Who speaks: the `number`-th of `count`."""

    name: str
    title: str
    number: int
    count: int
    after: str
    clock: Clock | None


@dataclass(frozen=True, slots=True)
class Turnout:
    """已投 and 发出. With paper ballots in the hall nobody knows yet how many of those handed out go into the box."""

    cast: int
    issued: int
    paper: bool
    by_grade: bool = True


@dataclass(frozen=True, slots=True)
class Scene:
    """`kind` chooses the template's part: words, speech, vote, one or table."""

    kind: str
    words: str = ""
    figures: list[tuple[str, str]] = field(default_factory=list)
    speaker: Speaker | None = None
    turnout: Turnout | None = None
    vote_address: str = ""
    result: ResultPage | None = None
    ballots: Ballots | None = None
    is_chairs: bool = False  # the chair's words are Chinese whoever reads them


def heading_of(meeting: Meeting) -> str:
    """Whose meeting it is and its name, like the cloth over the stage; the congress once, should both name it."""
    shared = round_of(meeting.plan, (), meeting.voter_group)
    body = shared.occasion(meeting.title).removesuffix(meeting.title)
    return f"{shared.organiser if shared.by_committee else body} {meeting.title}" if body else meeting.title


def scene_of(meeting: Meeting, table: int = 0, *, signed_in: bool = False) -> Scene:
    """The scene of this moment. `table`: which of the tables of a recorded tally, from 0.

    Those are for a hall and no publication: after the day of their entry or announcement they need a sign-in.
    """
    tally = tally_of(meeting)
    in_hall = tally and timezone.localdate() in {tally.notified_on, timezone.localdate(tally.recorded_at)}
    if tally and (signed_in or in_hall) and (outcomes := recorded_outcomes(tally)):
        tables = [page for page in pages_of(outcomes) if not page.one]
        joint = joint_ballots(meeting)  # the other boxes may have been counted in another way
        is_moot = meeting.adds_to and meeting in moot_run_offs(meeting.adds_to)
        notes = (
            _("Tally corrected") if corrections_of(tally) or corrections_behind(meeting) else "",
            _("No longer counts") if is_moot else "",
            _trimmed(meeting, tables[table % len(tables)]),
        )
        words = " · ".join(filter(None, notes))
        ballots = joint or Ballots(tally.issued, tally.returned, tally.valid, tally.invalid)
        return Scene("table", words, result=tables[table % len(tables)], ballots=ballots)
    if meeting.state == MeetingState.CLOSED:
        waits = tally and in_hall and not (tally.notified_on or meeting.voter_group) and outcomes_to_read(tally)
        return Scene("words", str(WORDING[steps.ANNOUNCE].wall) if waits else _("The meeting is closed. Thank you."))
    if meeting.state in {MeetingState.PREPARING, MeetingState.CANCELLED}:
        return Scene("words", meeting.get_state_display())
    done = done_steps(meeting)
    step = next((step for step in steps_for(meeting) if step.key not in done), RunSheetStep(steps.CLOSE))
    if step.kind in AFTER_THE_VOTE and (scene := _after_the_vote(meeting, done)):
        return scene
    if void := void_words(meeting, step):
        return Scene("words", void, is_chairs=True)
    return _SCENES.get(step.kind, _words)(meeting, step)


def _trimmed(meeting: Meeting, page: ResultPage) -> str:
    """Why a score may lie above all of its parts. A trial drops nothing."""
    trim = 0 if meeting.practice else rules_of(meeting).ballot.trim
    if not trim:
        return ""
    said = _("The %(count)s highest and %(count)s lowest are dropped") % {"count": trim}
    standing = page.placed[0].standing if page.one else None
    if standing is None or standing.groups:
        return said
    words = _("The score is the mean of %(kept)s out of %(valid)s. The parts are means of all.")
    return f"{said} · {words % {'kept': max(standing.scored - 2 * trim, 0), 'valid': standing.scored}}"


def _attending(meeting: Meeting) -> list[tuple[str, str]]:
    figures = attendance_of(meeting)
    return [(_("People expected"), str(figures.due)), (_("People present"), str(figures.present))]


def _words(meeting: Meeting, step: RunSheetStep) -> Scene:
    figures = _attending(meeting) if step.kind in WITH_ATTENDANCE else []
    return Scene("words", str(WORDING[step.kind].wall), figures)


def _speech(meeting: Meeting, step: RunSheetStep) -> Scene:
    agenda = list(agenda_of(meeting))
    number = next(index for index, item in enumerate(agenda, start=1) if item.order == step.order)
    item, later = agenda[number - 1], agenda[number : number + 1]
    waits = item.clock == ClockState.WAITING
    doing = _("Next to report") if waits else _("Reporting now")
    if item.written:
        doing = item.assessment.get_delivery_display()
    elif waits and not meeting.practice and is_absent(item):
        doing = _("Not here yet")
    speaker = Speaker(
        name=item.subject.name,
        title=item.subject.post_beside_name,
        number=number,
        count=len(agenda),
        after=later[0].subject.name if later else "",
        clock=None if item.written else Clock.of(item, rules_of(meeting).minutes_limit),
    )
    return Scene("speech", doing, speaker=speaker)


def _vote(meeting: Meeting, _step: RunSheetStep) -> Scene:
    poll = poll_of(meeting)
    cast, issued = cast_and_issued(poll)
    paper = poll is not None and bool(poll.printed_paper) and not meeting.practice
    turnout = Turnout(cast, issued, paper, by_grade=rules_of(meeting).ballot.kind == "grade")
    return Scene("vote", turnout=turnout, vote_address=meeting.hall_address)


def _after_the_vote(meeting: Meeting, done: Iterable[str]) -> Scene | None:
    """The page that the clerk has turned to, from the announcement to the end; the whole table if it was none."""
    if steps.PRIVATE in done:
        return Scene("words", private_words(meeting), is_chairs=True)
    if not meeting.wall_page and steps.ANNOUNCE not in done:
        return None
    outcomes = to_announce(meeting)
    if not outcomes:
        return None
    pages = pages_of(outcomes)
    page = pages[min(meeting.wall_page or len(outcomes) + 1, len(pages)) - 1]
    return Scene(
        "one" if page.one else "table", _trimmed(meeting, page), result=page, ballots=ballots_of(meeting, outcomes)
    )


# steps at which the wall shows more than words
_SCENES: dict[str, Callable[[Meeting, RunSheetStep], Scene]] = {
    steps.REPORT: _speech,
    steps.CLOSE_VOTE: _vote,
    steps.PRIVATE: lambda meeting, _step: Scene("words", private_words(meeting), is_chairs=True),
}
