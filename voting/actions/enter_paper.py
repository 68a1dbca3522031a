"""Enter the paper ballots: each twice, by two people. The chief scrutineer resolves differences."""

from typing import TYPE_CHECKING

from django.views.decorators.debug import sensitive_variables

from voting.box.contents import envelope_layout
from voting.box.envelope import check_marks
from voting.count.counting import excess_choices
from voting.errors import BadCount
from voting.models import PaperEntry, Poll
from voting.models.paper import FIRST, RESOLVED, SECOND
from voting.paper.entries import TOTALS, PaperTotals, differences, seal_entry
from voting.paper.errors import (
    AlreadyEntered,
    BadInvalid,
    BadTotals,
    MixedEntryMethods,
    MoreThanCounted,
    NothingToResolve,
    SameTeller,
    ScoresNeedBallots,
    TooFewToEnter,
    TooManyInFavour,
    TotalsNotAllowed,
)
from voting.transitions import action, log_event, require_reason

if TYPE_CHECKING:
    from voting.specs import Actor

MAX_NUMBER = 20_000


@action
@sensitive_variables()
def enter_paper(*, poll: Poll, by: Actor, number: int, marks: str) -> int:
    """Enter ballot `number` of the batch (from 1). Returns 1 for the first entry of this ballot, 2 for the second.

    The entry is stored sealed. `marks`: see voting.count.marks.
    Raises BadBallot, BadCount, TooFewToEnter, MoreThanCounted, SameTeller, AlreadyEntered, MixedEntryMethods.
    """
    if not 1 <= number <= MAX_NUMBER:
        raise BadCount(count=number)
    _check_number(poll, number)
    check_marks(envelope_layout(poll), marks, paper=True)
    if PaperEntry.objects.filter(poll=poll, number=TOTALS).exists():
        raise MixedEntryMethods
    return _enter(poll, by, number, marks)


@action
@sensitive_variables()
def enter_totals(*, poll: Poll, by: Actor, totals: PaperTotals) -> int:
    """Enter the totals (counted in 正) instead of single ballots. Returns 1 for the first entry, 2 for the second.

    Not possible for scores, nor where one invalid row invalidates the whole ballot. Raises TotalsNotAllowed,
    TooFewToEnter, MoreThanCounted, MixedEntryMethods, BadTotals, BadInvalid, TooManyInFavour, SameTeller,
    AlreadyEntered.
    """
    if not poll.vote_rules.takes_totals:
        raise ScoresNeedBallots if poll.vote_rules.ballot.is_scored else TotalsNotAllowed
    if PaperEntry.objects.filter(poll=poll).exclude(number=TOTALS).exists():
        raise MixedEntryMethods
    _check_totals(poll, totals)
    return _enter(poll, by, TOTALS, totals.as_text())


@action
@sensitive_variables()
def retype_paper(*, poll: Poll, by: Actor, number: int, content: str | PaperTotals) -> None:
    """A teller replaces their own entry of a ballot, or of the totals (number 0). Raises NothingToResolve."""
    entry = PaperEntry.objects.filter(poll=poll, number=number, officer_id=by.officer_id).first()
    if entry is None:
        raise NothingToResolve
    seal_entry(entry, _checked_content(poll, number, content))
    entry.save()
    log_event(poll, by, "retype_paper", number=number)


@action
@sensitive_variables()
def resolve_paper_difference(*, poll: Poll, by: Actor, number: int, content: str | PaperTotals, reason: str) -> None:
    """The chief scrutineer decides by the ballot itself. Raises NothingToResolve, ReasonMissing, BadBallot."""
    reason = require_reason(reason)
    if number not in {d.number for d in differences(poll) if d.first and d.second}:
        raise NothingToResolve
    _add_entry(poll, by, number, RESOLVED, _checked_content(poll, number, content))
    log_event(poll, by, "resolve_paper_difference", number=number, reason=reason)


def _check_number(poll: Poll, number: int) -> None:
    """Raises TooFewToEnter, MoreThanCounted: the number of ballots was counted when casting ended."""
    counted, k = poll.paper_returned, poll.vote_rules.k
    if 0 < counted < k:
        raise TooFewToEnter(k=k)
    if number > counted:
        raise MoreThanCounted(counted=counted)


def _enter(poll: Poll, by: Actor, number: int, content: str) -> int:
    officers = dict(PaperEntry.objects.filter(poll=poll, number=number).values_list("turn", "officer_id"))
    if by.officer_id in officers.values():
        raise SameTeller
    turn = FIRST if FIRST not in officers else SECOND
    if turn in officers:
        raise AlreadyEntered(number=number)
    _add_entry(poll, by, number, turn, content)
    log_event(poll, by, "enter_paper" if number != TOTALS else "enter_totals", number=number, entry=turn)
    return turn


def _add_entry(poll: Poll, by: Actor, number: int, turn: int, content: str) -> None:
    entry = PaperEntry(poll=poll, number=number, turn=turn, officer_id=by.officer_id)
    seal_entry(entry, content)
    entry.save(force_insert=True)


def _checked_content(poll: Poll, number: int, content: str | PaperTotals) -> str:
    if isinstance(content, PaperTotals):
        if number != TOTALS:
            raise MixedEntryMethods
        _check_totals(poll, content)
        return content.as_text()
    if number == TOTALS:
        raise MixedEntryMethods
    check_marks(envelope_layout(poll), content, paper=True)
    return content


def _check_totals(poll: Poll, totals: PaperTotals) -> None:
    columns = len(poll.vote_rules.grades) + 2  # blank and invalid
    _check_number(poll, totals.returned)
    if totals.returned != poll.paper_returned or len(totals.rows) != poll.questions.count():
        raise BadCount(count=totals.returned)
    for number, row in enumerate(totals.rows, start=1):
        if len(row) != columns or min(row) < 0 or sum(row) != totals.returned:
            raise BadTotals(number=number, marks=sum(row), returned=totals.returned)
    blank_is_invalid = poll.vote_rules.blank_is == "invalid"
    invalid_rows = [row[-1] + (row[-2] if blank_is_invalid else 0) for row in totals.rows]
    if not 0 <= totals.invalid <= min(invalid_rows):
        raise BadInvalid
    in_favour, valid = sum(row[0] for row in totals.rows), totals.returned - totals.invalid
    if excess := excess_choices(poll.vote_rules.ballot, in_favour, valid):
        raise TooManyInFavour(votes=excess[0].left, most=excess[0].right)
