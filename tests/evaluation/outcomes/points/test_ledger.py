"""The ledger adds up to the records at any time, corrections are entries, and a seal shows every change."""

from datetime import date
from decimal import Decimal
from random import Random

import pytest
from django.db import DatabaseError, transaction
from django.db.models import Sum

from evaluation.base.core.append_only import unprotected
from evaluation.outcomes.points.actions import adopt_table, draw_up_table
from evaluation.outcomes.points.counting import count
from evaluation.outcomes.points.ledger.facts import done_in
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.ledger.sealing import broken_seal, seal
from evaluation.outcomes.points.models import Entry, PointsTable, YearScore
from evaluation.outcomes.points.queries import counted_mandates, table_of
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.models import Decision, Record
from evaluation.work.duty.records.adding import record
from evaluation.work.duty.states import Reason, RecordState
from tests.people import People


def adopt(people: People, key: str = "shigu") -> PointsTable:
    table = draw_up_table(congress=people.town, rules=presets()[key], by=people.insider)
    return adopt_table(table=table, year=2026, basis="主席团通过", by=people.insider)


def did(people: People, kind: str, number: int, *, quantity: int = 1, day: date = date(2026, 5, 6)) -> Record:
    return record(
        mandate=people.deputy_mandate, kind=kind, day=day, title=kind, source=f"test:{number}", quantity=quantity
    )


def ledger(people: People) -> Decimal:
    return Entry.objects.filter(mandate=people.deputy_mandate).aggregate(sum=Sum("points"))["sum"] or Decimal(0)


def test_counting_twice_posts_once(people: People) -> None:
    adopt(people)
    did(people, "station_duty", 1)
    assert count_year(people.town, 2026) == 1
    assert count_year(people.town, 2026) == 0
    assert ledger(people) == Decimal(5)


def test_a_correction_is_a_further_entry(people: People) -> None:
    adopt(people)
    visit = did(people, "station_duty", 1, quantity=3)
    count_year(people.town, 2026)
    did(people, "station_duty", 1, quantity=1)
    count_year(people.town, 2026)
    visit.delete()
    count_year(people.town, 2026)
    assert [int(entry.points) for entry in Entry.objects.all()] == [15, -10, -5]


@pytest.mark.slow
def test_of_1100_points_claimed_630_count(people: People) -> None:
    """周春红 claimed 1,100; what belonged to her own job stays on record, without points."""
    adopt(people)
    did(people, "station_duty", 1, quantity=126)
    for number in range(94):
        work = did(people, "volunteering", number + 2)
        Record.objects.filter(pk=work.pk).update(state=RecordState.NOT_COUNTED)
        Decision.objects.create(
            record=work, by=people.insider, state_after=RecordState.NOT_COUNTED, reason=Reason.OWN_JOB
        )
    count_year(people.town, 2026)
    score = YearScore.objects.get(mandate=people.deputy_mandate)
    assert (score.claimed, score.points) == (Decimal(1100), Decimal(630))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_whatever_happens_the_ledger_equals_a_fresh_count(people: People, seed: int) -> None:
    chance = Random(seed)  # noqa: S311 - made-up records
    kinds = ["station_duty", "suggestion", "donation", "volunteering", "opinion_collected", "breach", "session"]
    adopt(people)
    for step in range(12):
        for _ in range(chance.randint(1, 5)):
            day = date(2026, chance.randint(1, 12), chance.randint(1, 28))
            did(people, chance.choice(kinds), chance.randint(1, 20), quantity=chance.randint(1, 4), day=day)
        if chance.random() < 0.3:
            Record.objects.filter(source=f"test:{chance.randint(1, 20)}").update(state=RecordState.NOT_COUNTED)
        if step == 6:
            adopt(people, "default")
        count_year(people.town, 2026)
        table = table_of(people.town, 2026)
        assert table is not None
        mandates = list(counted_mandates(people.town, 2026).values_list("pk", flat=True))
        fresh = done_in(people.town, 2026, mandates, table.rules)[people.deputy_mandate.pk]
        assert ledger(people) == count(table.rules, fresh.entries).points


def test_a_seal_shows_what_was_changed_under_it(people: People) -> None:
    adopt(people)
    for number in range(3):
        did(people, "station_duty", number)
        count_year(people.town, 2026)
        assert seal(people.town)
    assert broken_seal(people.town) is None
    second = people.town.points_seals.all()[1]
    with unprotected("points_entry"):
        Entry.objects.filter(pk=second.last_entry).update(points=50)
    assert broken_seal(people.town) == second


def test_the_database_refuses_to_change_an_entry(people: People) -> None:
    adopt(people)
    did(people, "station_duty", 1)
    count_year(people.town, 2026)
    for change in (lambda: Entry.objects.update(points=50), lambda: Entry.objects.all().delete()):
        with pytest.raises(DatabaseError, match="never changed"), transaction.atomic():
            change()
