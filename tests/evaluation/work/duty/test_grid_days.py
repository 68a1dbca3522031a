"""Days that stand as numbers above the columns of an attendance table."""

from datetime import date

import pytest

from evaluation.base.table_reader.records import read_records
from evaluation.work.duty.attendance.grid import grid_layout
from tests.tables import workbook

pytestmark = pytest.mark.slow


def test_a_number_that_may_have_lost_its_nought_is_no_day_until_the_clerk_gives_one():
    table = workbook(("姓名", "人代会", "视察", "培训"), ("日期", 1.20, 5.15, 10.10), ("唐小溪", "√", "√", "√"))

    def events(answers=None):
        [record] = read_records(table, grid_layout(2026), answers).records
        return [cell.event for cell in record.values["marks"]]

    asked = events()
    assert [(event.title, event.first) for event in asked] == [
        ("人代会", None),
        ("视察", date(2026, 5, 15)),
        ("培训", None),
    ]
    assert events({f"cell:{asked[0].row}:day": "1月20日"})[0].first == date(2026, 1, 20)
