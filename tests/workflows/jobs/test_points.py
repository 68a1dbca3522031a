"""Points are counted by themselves every day, and before a quarter is published."""

from datetime import timedelta

import pytest
from django.utils import timezone

from evaluation.base.core.models import Job
from evaluation.outcomes.points.actions import adopt_table, ask_to_publish, draw_up_table
from evaluation.outcomes.points.models import Quarter, YearScore
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.states import QuarterState
from evaluation.work.duty.records.adding import record
from tests.people import People
from workflows.jobs.run import run_due
from workflows.jobs.runners.points import count_every_day


@pytest.fixture(autouse=True)
def _visit(people: People) -> None:
    today = timezone.localdate()
    table = draw_up_table(congress=people.town, rules=presets()["shigu"], by=people.insider)
    adopt_table(table=table, year=today.year - 1, basis="主席团通过", by=people.insider)
    record(mandate=people.deputy_mandate, kind="station_duty", day=today, title="进站", source="test:1")


def test_every_day_is_counted_once_and_sealed_once_a_month(people: People) -> None:
    count_every_day()
    count_every_day()
    assert Job.objects.filter(kind="points.count_all").count() == 1
    run_due()
    assert YearScore.objects.get(mandate=people.deputy_mandate, year=timezone.localdate().year).points == 5
    assert people.town.points_seals.count() == 1


def test_publishing_counts_first(people: People) -> None:
    today = timezone.localdate()
    quarter = Quarter.objects.create(
        congress=people.town, year=today.year - 1, number=4, check_until=today - timedelta(days=1)
    )
    ask_to_publish(quarter=quarter, by=people.insider)
    run_due()
    quarter.refresh_from_db()
    assert quarter.state == QuarterState.PUBLISHED
    assert quarter.lines.count() == 4
