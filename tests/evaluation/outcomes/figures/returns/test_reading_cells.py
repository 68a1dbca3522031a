"""A cell of a return is read whole or named, and the workbook reads its own lines without a finding."""

import pytest

from evaluation.base.table_reader.findings import Severity
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    LevelFigures,
    NamedResult,
    UnnamedTotal,
)
from evaluation.outcomes.figures.returns.reading.files import Batch, Dropped, findings_of
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.returns.workbook import filled_workbook, workbook_parts

TOWN, VOTES = "青禾镇人大", (("优秀", 60), ("称职", 30))


def read(contents, notes=(), answers=None):
    file = Dropped("统计表.xlsx", filled_workbook(contents, notes=notes), answers=answers or {})
    (reading,) = Batch([file], Offices([TOWN]), 2026).readings
    return reading.returns[0].contents, findings_of(reading)


@pytest.mark.parametrize(
    ("column", "text", "value"),
    [
        (columns.DELIVERY, "会议书面述职", WRITTEN),
        (columns.DELIVERY, "口头+书面", ORAL),
        (columns.DELIVERY, "未参加会议", None),
        (columns.LEVEL, "青禾镇人大代表", "town"),
        (columns.LEVEL, "社区代表", None),
        (columns.LEVEL, "县政协委员", None),
        (columns.GRADES_GIVEN, "优秀两人\n一般一人", (("优秀", 2), ("一般", 1))),
    ],
)
def test_a_part_of_a_cell_decides_nothing(column, text, value):
    assert column.read(text) == value


def test_a_word_that_may_be_no_grade_is_asked_about():
    contents = Contents(TOWN, 2026, named=(NamedResult(TOWN, "唐小溪", "town", votes=VOTES, grade="甲等"),))
    _held, (finding,) = read(contents)
    answered, findings = read(contents, answers={finding.facts["question"]: "是等次"})
    assert (finding.column, answered.named[0].grade, findings) == ("等次", "甲等", [])


def test_too_few_grades_are_named_and_hold_nothing_up():
    total = UnnamedTotal(TOWN, "town", 5, VOTES, grades=(("优秀", 3),))
    _contents, (finding,) = read(Contents(TOWN, 2026, unnamed=(total,)))
    assert (finding.severity, finding.column) == (Severity.WARNING, "各等次人数")


def test_part_four_has_a_total_and_the_workbooks_own_lines_are_no_findings():
    totals = (
        UnnamedTotal(TOWN, "county", 3, VOTES, 0, (("优秀", 2), ("称职", 1))),
        UnnamedTotal(TOWN, "town", 3, VOTES, 1, (("优秀", 3),)),
        UnnamedTotal(TOWN, "", 2, is_withheld=True),
    )
    contents = Contents(TOWN, 2026, levels=(LevelFigures("county", 9, 4), LevelFigures("town", 9, 4)), unnamed=totals)
    assert workbook_parts(contents)[4].rows[-1][:6] == ["合计", 8, 120, 60, 1, "优秀：5人；称职：1人"]
    assert read(contents, ["合计不含结果不予公开的2名代表。"]) == (contents, [])


def test_results_of_a_level_that_is_left_blank_exceed_nothing():
    levels, total = (LevelFigures("county", 9, 1), LevelFigures("town")), UnnamedTotal(TOWN, "town", 5, VOTES)
    assert read(Contents(TOWN, 2026, levels=levels, unnamed=(total,)))[1] == []
