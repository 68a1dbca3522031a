"""Compares a year's scores under a draft table and the current one."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal

from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.seats.levels import one_each
from evaluation.base.table_reader.records import Reading
from evaluation.outcomes.points.counting import Entry
from evaluation.outcomes.points.ledger.facts import done_in
from evaluation.outcomes.points.queries import counted_mandates
from evaluation.outcomes.points.rules import ZERO, Table
from evaluation.outcomes.points.trial.ledger_file import ledger_of
from evaluation.outcomes.points.trial.replay import Outcome, replay
from evaluation.work.duty.models import Attendance

MOST_FACTS = 20_000  # about two seconds
People = Mapping[str, Iterable[Entry]]


@dataclass(frozen=True, slots=True)
class Move:
    """One person under both tables; `before` is None where no table is in force."""

    after: Outcome
    before: Outcome | None

    @property
    def name(self) -> str:
        return self.after.name

    @property
    def difference(self) -> Decimal:
        return self.after.points - (self.before.points if self.before else ZERO)

    @property
    def moves(self) -> bool:
        """Whether the person would be in another band."""
        before, after = self.before.band if self.before else None, self.after.band
        return before is not None and after is not None and before.title != after.title


def compare(new: Table, of_new: People, old: Table | None, of_old: People) -> list[Move]:
    """Compare everyone's scores, listing those whose band would change first."""
    before = {outcome.name: outcome for outcome in replay(old, of_old)} if old else {}
    moves = [Move(outcome, before.get(outcome.name)) for outcome in replay(new, of_new)]
    return sorted(moves, key=lambda move: (not move.moves, -abs(move.difference)))


def compare_year(congress: Congress, year: int, new: Table, old: Table | None) -> tuple[list[Move], int]:
    """Compare using a year's duty records. A large congress is sampled to keep the request fast.

    Also returns the number of deputies left out.
    """
    mandates = list(one_each(counted_mandates(congress, year)).order_by("pk").values_list("pk", flat=True))
    asked = _at_once(year, mandates)
    known = Mandate.objects.select_related("deputy").in_bulk(asked)

    def people(rules: Table) -> People:
        """Somebody who was elected again within the year is one person."""
        entries: dict[str, list[Entry]] = {}
        for mandate, done in done_in(congress, year, asked, rules).items():
            if done.entries or done.uncounted:
                entries.setdefault(known[mandate].deputy.distinct_name, []).extend(done.entries)
        return entries

    return compare(new, people(new), old, people(old) if old else {}), len(mandates) - len(asked)


def _at_once(year: int, mandates: list[int]) -> list[int]:
    """Sample deputies evenly across the roster, to stay within about `MOST_FACTS` facts."""
    facts = Attendance.objects.filter(mandate__in=mandates, activity__begins_at__year=year).count()
    every = facts // MOST_FACTS + 1
    return mandates[::every]


def compare_reading(reading: Reading, new: Table, old: Table | None) -> list[Move]:
    """Compare using a ledger that was read without errors."""
    people, known = ledger_of(reading, new).people, ledger_of(reading, old) if old else None
    if known is None or known.findings:  # the old table may not recognise the ledger's item names
        return compare(new, people, None, {})
    return compare(new, people, old, known.people)
