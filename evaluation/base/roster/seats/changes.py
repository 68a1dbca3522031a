"""Whatever moves the first or last day of a mandate tells the later modules, which put right what follows from it."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.roster.errors import SeatBackwards
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.seats.holding import NO_TENURE, Seat, Tenure, seats_of
from evaluation.base.roster.signals import seats_changed, seats_settled


@dataclass(frozen=True, slots=True)
class Move:
    """`before` is NO_TENURE for a new mandate, `after` for one that is about to be deleted."""

    before: Tenure
    after: Tenure

    def gains(self, day: date) -> bool:
        return self.after.covers(day) and not self.before.covers(day)

    def touches(self, day: date) -> bool:
        return (self.before.covers(day), self.before.reaches(day)) != (self.after.covers(day), self.after.reaches(day))

    def touches_year(self, year: int) -> bool:
        first, last = date(year, 1, 1), date(year, 12, 31)
        spans = [(max(tenure.first, first), min(tenure.end, last)) for tenure in (self.before, self.after)]
        return spans[0] != spans[1] and any(begins <= ends for begins, ends in spans)


@dataclass(frozen=True, slots=True)
class SeatChange:
    """Both maps are by mandate ID. `seats` are all that the congress has now; `deputies` those whose days moved."""

    congress_id: int
    moves: dict[int, Move]
    seats: dict[int, Seat]
    deputies: set[int]

    @property
    def leaving(self) -> list[int]:
        """The mandates that are about to be deleted."""
        return [pk for pk in self.moves if pk not in self.seats]

    @property
    def regained(self) -> list[int]:
        """The mandates that had ended, and are held again today."""
        today = timezone.localdate()
        return [pk for pk, move in self.moves.items() if move.gains(today) and move.before.first <= today]


@contextmanager
def changing_seats(congress_id: int, *, leaving: Collection[int] = (), checking: bool = False) -> Iterator[None]:
    """Around a change of days. `leaving`: mandates that will be deleted afterwards, so nothing should stay on them.

    `checking`: report every mandate, so that lists which were wrong already are put right too.
    Raises SeatBackwards if the change makes a seat end before it begins.
    """
    before = seats_of(congress_id)
    yield
    after = seats_of(congress_id)
    gone = set(leaving)
    seats = {pk: seat for pk, seat in after.items() if pk not in gone}
    every = {pk: Move(*(side[pk].tenure if pk in side else NO_TENURE for side in (before, seats))) for pk in after}
    moves = {pk: move for pk, move in every.items() if checking or move.before != move.after}
    for pk, move in moves.items():
        if move.after.is_backwards and not move.before.is_backwards:
            name = Deputy.objects.get(pk=after[pk].deputy_id).distinct_name
            raise SeatBackwards(name=name, first=date_format(move.after.first), last=date_format(move.after.end))
    if moves:
        change = SeatChange(congress_id, moves, seats, {after[pk].deputy_id for pk in moves})
        seats_changed.send(SeatChange, change=change)
        seats_settled.send(SeatChange, change=change)


def release_seats(congress_id: int, mandates: Collection[int]) -> None:
    """Before mandates are deleted: their mere invitations go."""
    with changing_seats(congress_id, leaving=mandates):
        pass
