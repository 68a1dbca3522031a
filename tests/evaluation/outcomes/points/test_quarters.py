"""Every deputy checks the own line before a quarter is published; the sheet then stays as it is."""

from contextlib import nullcontext
from datetime import date, timedelta
from decimal import Decimal

import pytest
import time_machine
from django.utils import timezone

from evaluation.base.core.models import Job, Notice, Todo
from evaluation.base.roster.models import Mandate
from evaluation.outcomes.points.actions import (
    adopt_table,
    ask_to_publish,
    draw_up_table,
    publish_quarter,
    show_quarter,
)
from evaluation.outcomes.points.errors import NoTable, QuarterNotOver, QuarterPublished, QuarterShown, StillChecking
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import Entry, PointsTable, Quarter, YearScore
from evaluation.outcomes.points.papers import points_sheet
from evaluation.outcomes.points.queries import lines_of, quarters_visible_to
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.records.adding import record
from tests.people import People

YEAR = 2025  # is over on every day of a test


@pytest.fixture
def quarter(people: People) -> Quarter:
    table = draw_up_table(congress=people.town, rules=presets()["default"], by=people.insider)
    adopt_table(table=table, year=YEAR, basis="主席团通过", by=people.insider)
    for month in (2, 5):
        record(
            mandate=people.deputy_mandate,
            kind="station_duty",
            day=date(YEAR, month, 6),
            title="进站",
            source=f"test:{month}",
        )
    count_year(people.town, YEAR)
    return show(people)


def show(people: People, number: int = 1, year: int = YEAR) -> Quarter:
    until = timezone.localdate() + timedelta(days=7)
    return show_quarter(congress=people.town, year=year, number=number, check_until=until, by=people.insider)


def test_deputies_are_asked_to_check_and_the_office_to_publish(quarter: Quarter, people: People) -> None:
    asked = set(Notice.objects.values_list("user", flat=True))
    assert asked == {people.deputy.user_id, people.other_deputy.user_id, people.colleague.user_id}
    [todo] = Todo.objects.filter(kind="points.publish_quarter")
    assert todo.due_on == quarter.publish_from
    assert not quarters_visible_to(people.deputy).exists()


def test_nothing_is_published_while_deputies_check(quarter: Quarter, people: People) -> None:
    with pytest.raises(StillChecking):
        ask_to_publish(quarter=quarter, by=people.insider)
    assert not Job.objects.filter(kind="points.publish").exists()


def test_the_sheet_holds_the_quarter_and_stays(quarter: Quarter, people: People) -> None:
    quarter = publish_quarter(quarter=quarter, by=people.insider)
    count_year(people.town, YEAR)
    lines = {line.mandate.deputy.name: line for line in lines_of(quarter)}
    assert lines["唐小溪"].points == Decimal(5)
    assert lines["唐小溪"].rank is None
    assert len(lines) == 4
    assert quarter.seal is not None
    assert quarter.seal.last_entry == Entry.objects.latest("pk").pk
    assert quarters_visible_to(people.deputy).get() == quarter
    assert not Todo.objects.filter(kind="points.publish_quarter").exists()
    with pytest.raises(QuarterPublished):
        publish_quarter(quarter=quarter, by=people.insider)


def test_the_last_quarter_names_the_bands_of_the_year(quarter: Quarter, people: People) -> None:
    last = publish_quarter(quarter=show(people, 4), by=people.insider)
    line = last.lines.get(mandate=people.deputy_mandate)
    assert line.points == Decimal(10)
    assert line.band == "待改进"


def test_a_quarter_is_shown_once_when_it_is_over_and_counted(quarter: Quarter, people: People) -> None:
    with pytest.raises(QuarterShown):
        show(people)
    with pytest.raises(NoTable):
        show(people, year=YEAR - 1)
    with pytest.raises(QuarterNotOver):
        show(people, 4, timezone.localdate().year)


def test_an_office_may_choose_ranks_and_who_has_the_same_shares_one(quarter: Quarter, people: People) -> None:
    for table in PointsTable.objects.all():
        table.data["ranks"] = True
        table.save()
    lines = lines_of(publish_quarter(quarter=quarter, by=people.insider))
    assert [line.rank for line in lines] == [1, 2, 2, 2]
    assert lines[0].mandate == people.deputy_mandate
    sheet = points_sheet(lines[0].quarter)
    assert (sheet.band_heading, sheet.rows[0].band) == ("名次", "第1名")


@pytest.mark.parametrize(("day", "is_over"), [("06-29", False), ("06-30", False), ("07-01", True)])
def test_a_quarter_is_over_after_its_last_day(quarter, people, day, is_over):
    with time_machine.travel(f"{YEAR}-{day} 09:00+08:00"), nullcontext() if is_over else pytest.raises(QuarterNotOver):
        assert show(people, 2).number == 2


@pytest.mark.parametrize("after", [-1, 0, 1])
def test_deputies_have_all_of_the_last_day_to_check(quarter, people, after):
    day = quarter.check_until + timedelta(after)
    with time_machine.travel(f"{day} 09:00+08:00"), nullcontext() if after > 0 else pytest.raises(StillChecking):
        assert ask_to_publish(quarter=quarter, by=people.insider).kind == "points.publish"


@pytest.mark.parametrize(("began", "has_band"), [((6, 30), True), ((7, 1), True), ((7, 2), False)])
def test_a_band_needs_six_months_of_service(quarter, people, began, has_band):
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(started_on=date(YEAR, *began))
    count_year(people.town, YEAR)
    last = publish_quarter(quarter=show(people, 4), by=people.insider)
    assert bool(YearScore.objects.get(mandate=people.deputy_mandate, year=YEAR).band) is has_band
    assert bool(last.lines.get(mandate=people.deputy_mandate).band) is has_band


@pytest.mark.parametrize(("name_order", "words"), [("pinyin", "姓名拼音"), ("strokes", "姓氏笔画")])
def test_the_sheet_names_its_order_and_has_no_empty_column(quarter, people, name_order, words):
    quarter = publish_quarter(quarter=quarter, by=people.insider)
    quarter.congress.name_order = name_order
    sheet = points_sheet(quarter)
    assert (sheet.order, sheet.last_column) == (f"按代表小组和{words}排列，不按积分排名", ())


@pytest.mark.parametrize(("day", "is_named"), [((3, 30), True), ((3, 31), True), ((4, 1), False)])
def test_the_sheet_says_who_had_left_by_the_end_of_the_quarter(quarter, people, day, is_named):
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=date(YEAR, *day))
    sheet = points_sheet(publish_quarter(quarter=quarter, by=people.insider))
    assert sheet.left == f"唐小溪的代表资格已于2025年{day[0]}月{day[1]}日终止。" * is_named
