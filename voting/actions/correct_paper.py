"""Correct a wrongly entered paper ballot between closing and certification. The log contains the reason."""

from typing import TYPE_CHECKING

from django.db.models import F, Max
from django.views.decorators.debug import sensitive_variables

from voting.box.contents import envelope_layout
from voting.box.envelope import check_marks
from voting.box.signatures import is_signed, sign
from voting.codes import paper_tracker
from voting.database import enable_secure_delete, insert_rows
from voting.errors import CountChanged
from voting.keys import store as keys
from voting.models import ChannelCount, Poll
from voting.models.ballot import Ballot
from voting.paper.errors import CorrectionImpossible
from voting.queries.results import Ballots, opened_ballots, opened_digest
from voting.states import Channel
from voting.transitions import action, log_event, require_reason

if TYPE_CHECKING:
    from voting.count.counting import JudgedBallot
    from voting.specs import Actor

SPARE = 1_000  # further tracker numbers to search, for rows that earlier corrections added


@action
@sensitive_variables()
def correct_paper(*, poll: Poll, by: Actor, was: str, should_be: str, reason: str) -> None:
    """Replace one paper ballot that was entered as `was` by `should_be`. The poll returns to CLOSED.

    `was` is "" for a ballot that was never entered, `should_be` for one that was entered too often. Ballots from phones
    are never changed. Raises CorrectionImpossible, BadBallot, ReasonMissing, KeyMissing, CountChanged.
    """
    reason = require_reason(reason)
    if was == should_be:
        raise CorrectionImpossible
    for marks in filter(None, (was, should_be)):
        check_marks(envelope_layout(poll), marks, paper=True)
    ballots = opened_ballots(poll)
    if not is_signed(poll, "opened", opened_digest(poll, ballots)):
        raise CountChanged
    seed = keys.seed(poll.code)
    old, new = _judge(poll, was), _judge(poll, should_be)
    numbers = range(_paper_returned(poll) + SPARE)
    ids = dict(poll.questions.order_by("number").values_list("number", "pk"))
    for index, question in enumerate(ids):
        trackers = [paper_tracker(seed, question, number) for number in numbers]
        _replace(ballots, question, trackers, old.codes[index] if old else None, new.codes[index] if new else None)
    _rewrite_ballots(ballots, ids)
    _adjust(poll, old, -1)
    _adjust(poll, new, +1)
    sign(poll, "opened", opened_digest(poll, ballots))
    poll.book_sha256 = poll.totals = ""
    log_event(poll, by, "correct_paper", reason=reason, removed=bool(was), added=bool(should_be))


def _judge(poll: Poll, marks: str) -> JudgedBallot | None:
    return poll.vote_rules.judge(marks) if marks else None


def _replace(ballots: Ballots, question: int, trackers: list[str], old: int | None, new: int | None) -> None:
    """Delete the paper row with grade `old` and add one with grade `new`. `trackers`: all that paper rows can have."""
    grades = {tracker: grade for number, tracker, grade in ballots if number == question}
    if old is not None:
        wrong = min((tracker for tracker in trackers if grades.get(tracker) == old), default=None)
        if wrong is None:
            raise CorrectionImpossible
        ballots.remove((question, wrong, grades.pop(wrong)))
    if new is not None:
        ballots.append((question, next(tracker for tracker in trackers if tracker not in grades), new))


def _rewrite_ballots(ballots: Ballots, ids: dict[int, int]) -> None:
    """Write all rows again, sorted: row order and transaction ids must not tell which rows were changed together."""
    enable_secure_delete()
    Ballot.objects.filter(question__in=ids.values()).delete()
    insert_rows(Ballot, ("question_id", "tracker", "grade"), sorted((ids[number], *row) for number, *row in ballots))


def _paper_returned(poll: Poll) -> int:
    return poll.channels.filter(channel=Channel.PAPER).aggregate(n=Max("returned"))["n"] or 0


def _adjust(poll: Poll, ballot: JudgedBallot | None, by: int) -> None:
    """Add or subtract one ballot in the figures of the paper channel."""
    if ballot is None:
        return
    column = "valid" if ballot.valid else "invalid"
    row = ChannelCount.objects.filter(poll=poll, channel=Channel.PAPER)
    row.filter(**{f"{column}__gte": max(0, -by)}).update(**{column: F(column) + by, "returned": F("returned") + by})
