"""The steps of the run sheet in which the vote itself moves: its own officers act, with their PINs.

Not one transaction, on purpose: a wrong PIN must be remembered although nothing else happens, and the vote
commits for itself. Should the power fail between the vote and the line on the run sheet, the run sheet
sees how far the vote is and only the line is missing.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.errors import PracticeOnly, StepOutOfTurn, StepUnmet
from evaluation.cycle.meeting.models import Meeting, StepDone
from evaluation.cycle.meeting.queries import early_discrepancies_of, open_step, poll_of
from evaluation.cycle.meeting.run_sheet.checks import checks_for, missing
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.meeting.transitions import AGREE_SCRUTINEERS, DO_STEP
from evaluation.cycle.meeting.wording import step_label
from voting.actions.begin_trial import begin_trial, end_trial
from voting.actions.certify_poll import certify_poll
from voting.actions.close_poll import close_poll, open_released_box, release_box
from voting.actions.count_poll import count_poll
from voting.actions.end_casting import destroy_surplus, end_casting, move_paper
from voting.actions.end_casting import recount_paper as recount
from voting.actions.enrol_officer import choose_first_pins, identify_officer
from voting.actions.open_poll import open_poll
from voting.errors import SecondPersonNeeded
from voting.models import Poll
from voting.queries.figures import surplus
from voting.specs import Actor, PrintedSlips, SecondOfficer, ZeroReport
from voting.states import CHART, State
from voting.transitions import check_second


@dataclass(frozen=True, slots=True)
class OfficerPin:
    """An officer of the vote who stands at the laptop, and the PIN typed there."""

    officer_id: int
    pin: str = field(repr=False)

    @property
    def second(self) -> SecondOfficer:
        return SecondOfficer(officer_id=self.officer_id, pin=self.pin)


@dataclass(frozen=True, slots=True)
class PaperCount:
    """Paper ballots handed out and in their box, counted unread as the vote ends.

    moved   how many of those in the box were then cast with unused slips
    cast    how many slips must be used after that
    """

    issued: int = 0
    returned: int = 0
    moved: int = 0
    cast: int = 0

    def moving(self, count: int, cast: int) -> PaperCount:
        """The same once `count` more of them are cast with slips, of which `cast` are used then."""
        return replace(self, moved=self.moved + count, cast=cast)


NO_PAPER = PaperCount()


def open_vote(*, meeting: Meeting, first: OfficerPin, second: OfficerPin, by: Membership) -> StepDone:
    """Two scrutineers open the vote. Raises WrongPin, PinLocked, SecondPersonNeeded and what the vote refuses."""
    poll, actor = _identify(meeting, steps.OPEN_VOTE, by, first, second)
    open_poll(poll=poll, by=actor, second=second.second)
    return do_step(meeting=meeting, step=steps.OPEN_VOTE, by=by)


def end_vote(
    *,
    meeting: Meeting,
    first: OfficerPin,
    by: Membership,
    second: OfficerPin | None = None,
    paper: PaperCount = NO_PAPER,
) -> StepDone:
    """A scrutineer ends the casting; slips that are not used stop working.

    Raises TooFewInChannel while paper ballots are to be cast with slips; then `second` is the other one who did that.
    """
    poll, actor = _identify(meeting, steps.CLOSE_VOTE, by, first)
    if second is not None:
        move_paper(poll=poll, by=actor, second=second.second, count=paper.moved, cast=paper.cast)
    end_casting(poll=poll, by=actor, paper_issued=paper.issued, paper_returned=paper.returned - paper.moved)
    return do_step(meeting=meeting, step=steps.CLOSE_VOTE, by=by)


def end_and_count(
    *,
    meeting: Meeting,
    first: OfficerPin,
    second: OfficerPin,
    by: Membership,
    paper: PaperCount = NO_PAPER,
    destroyed: int = 0,
) -> None:
    """Two scrutineers end the casting and allow the box to be opened. It is opened at once unless it waits for paper
    ballots to be entered, for spares to be accounted for, or for key cards. Too few ballots are never
    destroyed without a further button.

    destroyed  spare slips and ballots that were destroyed in public
    Raises what `end_vote` raises; then, and for a wrong PIN of either, the vote stays open.
    """
    poll, actor = _identify(meeting, steps.CLOSE_VOTE, by, first, second)
    check_second(poll, actor, second.second, CHART["release_box"])
    if paper.moved:
        move_paper(poll=poll, by=actor, second=second.second, count=paper.moved, cast=paper.cast)
    end_casting(poll=poll, by=actor, paper_issued=paper.issued, paper_returned=paper.returned - paper.moved)
    if 0 < destroyed <= surplus(poll):  # more than there are: somebody drew meanwhile, and the count asks again
        destroy_surplus(poll=poll, by=actor, count=destroyed)
    release_box(poll=poll, by=actor, second=second.second)
    do_step(meeting=meeting, step=steps.CLOSE_VOTE, by=by)
    is_clear = all(check.met or check.by_button for check in checks_for(meeting, RunSheetStep(steps.COUNT)))
    if is_clear and not (poll.key_cards or early_discrepancies_of(meeting)):
        count_released_vote(meeting=meeting, by=by)


def recount_paper(*, meeting: Meeting, first: OfficerPin, paper: PaperCount, by: Membership) -> None:
    """A scrutineer puts right how many paper ballots lie in the box, before it is opened."""
    poll, _step = _open_step(meeting, steps.COUNT, by)
    actor = identify_officer(poll=poll, officer_id=first.officer_id, pin=first.pin)
    recount(poll=poll, by=actor, paper_issued=paper.issued, paper_returned=paper.returned)


def count_vote(
    *, meeting: Meeting, first: OfficerPin, second: OfficerPin, by: Membership, cards: Sequence[str] = ()
) -> StepDone | None:
    """Two scrutineers open the box, and the ballots are counted. Raises PaperEntriesDiffer while paper is not settled.

    `cards`: the letters of two key cards, where the plan asks for them.

    Too few ballots are destroyed unread: the round is void, no step is done, and a new round can be prepared.
    """
    poll, actor = _identify(meeting, steps.COUNT, by, first, second)
    close_poll(poll=poll, by=actor, second=second.second, cards=cards)
    return _count(meeting, poll, actor, by)


def count_released_vote(*, meeting: Meeting, by: Membership, cards: Sequence[str] = ()) -> StepDone | None:
    """`count_vote` without PINs: two scrutineers allowed it when they ended the vote. Raises BoxNotReleased."""
    poll = _ready_poll(meeting, steps.COUNT, by)
    open_released_box(poll=poll, by=organiser(by), cards=cards)
    return _count(meeting, poll, organiser(by), by)


def _count(meeting: Meeting, poll: Poll, actor: Actor, by: Membership) -> StepDone | None:
    if poll.state == State.VOID:
        return None
    count_poll(poll=poll, by=actor)
    return do_step(meeting=meeting, step=steps.COUNT, by=by)


def certify_vote(*, meeting: Meeting, first: OfficerPin, second: OfficerPin, by: Membership) -> StepDone:
    """Two scrutineers certify the count; from here on nothing is corrected. Raises Unreconciled, CountChanged."""
    poll, actor = _identify(meeting, steps.CERTIFY, by, first, second)
    certify_poll(poll=poll, by=actor, second=second.second)
    return do_step(meeting=meeting, step=steps.CERTIFY, by=by)


def open_trial(*, meeting: Meeting, by: Membership, count: int = 3) -> PrintedSlips:
    """In practice: trial slips instead of real ones, handed out on this screen only."""
    poll = _ready_poll(meeting, steps.OPEN_VOTE, by, practice=True)
    slips = begin_trial(poll=poll, by=organiser(by), count=count)
    do_step(meeting=meeting, step=steps.OPEN_VOTE, by=by)
    return slips


def end_trial_vote(*, meeting: Meeting, by: Membership) -> ZeroReport:
    """In practice: count the trial ballots and wipe them; what they said stays on the sheet until the practice ends."""
    poll = _ready_poll(meeting, steps.CLOSE_VOTE, by, practice=True)
    report = end_trial(poll=poll, by=organiser(by))
    counts = " ".join(",".join(map(str, row)) for row in report.trial_counts)
    facts: dict[str, str | int] = {"trial_cast": report.trial_cast, "trial_counts": counts}
    do_step(meeting=meeting, step=steps.CLOSE_VOTE, by=by, facts=facts)
    return report


def _identify(
    meeting: Meeting, kind: str, by: Membership, first: OfficerPin, *others: OfficerPin
) -> tuple[Poll, Actor]:
    """The vote at this step, and the first officer whose PIN was typed. Whoever had none has chosen it now."""
    poll = _ready_poll(meeting, kind, by)
    if any(other.officer_id == first.officer_id for other in others):
        raise SecondPersonNeeded
    leader = organiser(by) if AGREE_SCRUTINEERS.may(by, meeting) else None
    choose_first_pins(poll, leader, {officer.officer_id: officer.pin for officer in (first, *others)})
    return poll, identify_officer(poll=poll, officer_id=first.officer_id, pin=first.pin)


def _ready_poll(meeting: Meeting, kind: str, by: Membership, *, practice: bool = False) -> Poll:
    """The vote at its step of this kind, with nothing left to do first."""
    poll, due = _open_step(meeting, kind, by, practice=practice)
    if todo := missing(meeting, due):
        raise StepUnmet(unmet=join_clauses(todo))
    return poll


def _open_step(meeting: Meeting, kind: str, by: Membership, *, practice: bool = False) -> tuple[Poll, RunSheetStep]:
    DO_STEP.check(by, meeting)
    poll, due = poll_of(meeting), open_step(meeting)
    if poll is None or due is None or due.kind != kind:
        raise StepOutOfTurn(open=step_label(due) if due else "—")
    if meeting.practice != practice:
        raise PracticeOnly
    return poll, due
