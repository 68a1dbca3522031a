"""A seed gives the story its days and its mistakes. The walk plays both in the order of the clock."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import pairwise
from random import Random

from django.utils import timezone

from evaluation.base.core.calendar import SHANGHAI
from tests.people import People
from tests.walker.winter import looking
from tests.walker.winter.mistakes import MISTAKES, Mistake, Moves
from tests.walker.winter.story import STRANDS, YEAR, Office

FIRST_DAY, DAYS = date(YEAR, 12, 10), 40
OVER = object()


@dataclass(frozen=True)
class Move:
    at: datetime
    strand: str
    step: str = ""
    mistake: Mistake | None = None

    def __str__(self) -> str:
        return f"{self.at:%m-%d %H:%M} {self.mistake or f'{self.strand}: {self.step}'}"


def _noon(day: int) -> datetime:
    return datetime.combine(FIRST_DAY + timedelta(days=day), time(12), SHANGHAI)


def story_of(seed: int) -> list[Move]:
    """Each step has a day of its own in its strand. The term changes after the deputies were rated."""
    chance, days = Random(seed), dict[str, list[int]]()  # noqa: S311 - no secret
    for strand, steps in STRANDS.items():
        counted = [days[each][STRANDS[each].index("count")] for each in ("year", "single") if strand == "term"]
        first = max(counted, default=0) + 1
        days[strand] = sorted(chance.sample(range(first, max(DAYS, first + 8)), len(steps)))
    told = STRANDS["year"].index("tell")
    days["year"][told + 1] = days["year"][told] + 1  # an objection has its period
    return [
        Move(_noon(day) + timedelta(minutes=number), strand, step)
        for number, (strand, steps) in enumerate(STRANDS.items())
        for step, day in zip(steps, days[strand], strict=True)
    ]


def mistakes_of(seed: int) -> list[Move]:
    """Each kind once, in one of its strands. Within a strand they follow each other; across strands they overlap."""
    chance, story, moves = Random(f"mistakes {seed}"), story_of(seed), []  # noqa: S311 - no secret
    drawn: dict[object, Mistake] = {}
    for each in chance.sample(MISTAKES, len(MISTAKES)):
        if not (each.made_in and (each.strand, each.made_in) in {(was.strand, was.made_in) for was in drawn.values()}):
            drawn.setdefault(each.play, each)
    for strand in STRANDS:
        chosen = [each for each in drawn.values() if each.strand == strand]
        places = {each: chance.choice(each.before) for each in chosen}
        for last, coming in pairwise([Move(_noon(0), strand), *(move for move in story if move.strand == strand)]):
            here = [each for each in chosen if places[each] == coming.step for _move in range(each.moves)]
            minutes = chance.sample(range(1, (coming.at - last.at) // timedelta(minutes=1)), len(here))
            for each, minute in zip(here, sorted(minutes), strict=True):
                moves.append(Move(last.at + timedelta(minutes=minute, seconds=30), strand, mistake=each))
    return moves


class Walk:
    """`asked`: after each step of the story, what was asked in each strand that had no mistake standing."""

    def __init__(self, people: People, go_to: Callable[[datetime], None], moves: list[Move]) -> None:
        self.go_to, self.moves = go_to, sorted(moves, key=lambda move: move.at)
        self.office = Office(people, {(move.strand, move.step): move.at.date() for move in moves if move.step})
        self.mistakes = {move.mistake for move in moves if move.mistake}
        self.standing: dict[Mistake, Moves] = {}
        self.faults: list[str] = []
        self.asked: dict[str, list[str]] = {}

    def play(self) -> dict[str, list[str]]:
        """Returns the figures and papers of the last day."""
        for number, move in enumerate(self.moves):
            self._come_to(move.at)
            try:
                self._make_despite_the_term(move)
                pages = looking.failing_pages(self.office, move.strand, number) if self.mistakes else ()
                self.faults += (f"{move}: {fault}" for fault in (*looking.dead_ends(self.office, move.strand), *pages))
            except Exception as error:
                error.add_note("\n".join(map(str, (*self.moves[: number + 1], *self.faults))))
                raise
        self._come_to(_noon(DAYS + 10))
        assert not self.standing
        return looking.figures_and_papers(self.office)

    def _come_to(self, moment: datetime) -> None:
        is_new_day = timezone.localdate() != moment.date()
        self.go_to(moment)
        if is_new_day:
            looking.a_night_passes()
        self.office.arrive()

    def _make_despite_the_term(self, move: Move) -> None:
        """Deputies whose term has ended by mistake cannot be listed or rated: that mistake is taken back first."""
        wrong_terms = [each for each in self.standing if each.strand == "term" != move.strand]
        needs_seats = move.strand in {"year", "single"} and (
            move.mistake or move.step in {"draft", "publish", "convene", "count"}
        )
        for each in wrong_terms if needs_seats else ():
            while each in self.standing:
                self._go_on(each)
        self._make(move)

    def _make(self, move: Move) -> None:
        if move.mistake:
            if move.mistake in self.mistakes - self.standing.keys() - self._done(move):
                self.standing[move.mistake] = move.mistake.play(self.office, move.strand)
            self._go_on(move.mistake)
            return
        for each in self.mistakes:
            if (each.strand, each.made_in) == (move.strand, move.step):
                self.office.misread.add(move.strand)
                self.standing[each] = each.play(self.office, move.strand)
        getattr(self.office, move.step)(move.strand)
        for strand in self.office.plans.keys() & STRANDS.keys() - {each.strand for each in self.standing}:
            if not any(each.strand == "term" for each in self.standing):
                self.asked[f"{strand}, after {move}"] = looking.asked_beside_corrections(self.office.plan(strand))

    def _done(self, move: Move) -> set[Mistake]:
        return {earlier.mistake for earlier in self.moves if earlier.at < move.at and earlier.mistake}

    def _go_on(self, mistake: Mistake) -> None:
        if mistake in self.standing and next(self.standing[mistake], OVER) is OVER:
            del self.standing[mistake]
