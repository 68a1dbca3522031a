"""The run sheet as data: which steps a meeting has, in which order. Pure: no Django, no clock.

Around the plan's own sequence (听取述职报告, 评议或提问, 民主测评, 领导点评) stand the steps of every vote.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Literal

Announce = Literal["on_the_spot", "private"]

SIGN_IN = "sign_in"
QUORUM = "quorum"
SCRUTINEERS = "scrutineers"
BOX = "box"
INVESTIGATION = "investigation"
REPORT = "report"
QUESTIONS = "questions"
SLIPS = "slips"
OPEN_VOTE = "open_vote"
CLOSE_VOTE = "close_vote"
COUNT = "count"
CERTIFY = "certify"
ANNOUNCE = "announce"
PRIVATE = "private"
PLEDGE = "pledge"
LEADERSHIP = "leadership"
CLOSE = "close"

# in which the vote's own officers act, with their PINs
BY_OFFICERS = frozenset({OPEN_VOTE, CLOSE_VOTE, COUNT, CERTIFY})
# in which somebody addresses the whole hall
SPEECHES = frozenset({INVESTIGATION, PLEDGE, LEADERSHIP})
# what the hall has seen of the vote is never taken back
NEVER_UNDONE = frozenset({OPEN_VOTE, CLOSE_VOTE, COUNT, CERTIFY, ANNOUNCE, PRIVATE, CLOSE})


@dataclass(frozen=True, slots=True)
class RunSheetStep:
    """One line of the run sheet. `order` is the deputy's place on the agenda, 0 where no deputy is meant."""

    kind: str
    order: int = 0

    @property
    def key(self) -> str:
        """What goes on record: the kind, and for a deputy the place on the agenda ("report:3")."""
        return f"{self.kind}:{self.order}" if self.order else self.kind

    @property
    def can_be_undone(self) -> bool:
        return self.kind not in NEVER_UNDONE

    @property
    def can_be_skipped(self) -> bool:
        """A deputy who fell ill this morning does not stop the meeting; a reason goes on record."""
        return self.kind in {REPORT, QUESTIONS, *SPEECHES}


def steps_of(
    sequence: Sequence[str], orders: Iterable[int], announce: Announce, *, leadership: bool
) -> list[RunSheetStep]:
    """The steps of a meeting.

    sequence    the plan's own order of "report", "questions", "vote" and `SPEECHES`
    orders      places on the agenda
    leadership  whether the plan foresees remarks of the leadership, should the sequence not name them
    """
    places = list(orders)
    body = list(_body(sequence, places, announce))
    if leadership and not any(step.kind == LEADERSHIP for step in body):
        body.append(RunSheetStep(LEADERSHIP))
    return [
        RunSheetStep(SIGN_IN),
        RunSheetStep(QUORUM),
        RunSheetStep(SCRUTINEERS),
        RunSheetStep(BOX),
        *body,
        RunSheetStep(CLOSE),
    ]


def shortened(every: Iterable[RunSheetStep]) -> list[RunSheetStep]:
    """The short run sheet: the check-in also checks the quorum, and the opening the box."""
    return [step for step in every if step.kind not in {QUORUM, BOX}]


def without_passed(every: Sequence[RunSheetStep], done: Collection[str]) -> list[RunSheetStep]:
    """Leave out questions and speeches that have no record although the meeting has gone on beyond them."""
    reached = max((place for place, step in enumerate(every) if step.key in done), default=0)
    return [
        step
        for place, step in enumerate(every)
        if place > reached or step.key in done or step.kind not in {QUESTIONS, *SPEECHES}
    ]


def _body(sequence: Sequence[str], places: list[int], announce: Announce) -> Iterator[RunSheetStep]:
    for part in sequence:
        if part == REPORT:
            yield from (RunSheetStep(REPORT, order) for order in places)
        elif part == "vote":
            outcome = RunSheetStep(ANNOUNCE if announce == "on_the_spot" else PRIVATE)
            yield from (
                RunSheetStep(SLIPS),
                RunSheetStep(OPEN_VOTE),
                RunSheetStep(CLOSE_VOTE),
                RunSheetStep(COUNT),
                RunSheetStep(CERTIFY),
                outcome,
            )
        elif part in {QUESTIONS, *SPEECHES}:
            yield RunSheetStep(part)
