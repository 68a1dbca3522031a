import pytest
from hypothesis import given
from hypothesis import strategies as st

from documents.pictures.bars import bars_of
from evaluation.base.core.drawings import patterns_of

GRADES = {
    "title": "只有甲的满意票过半",
    "series": ["满意", "基本满意", "不满意"],
    "patterns": patterns_of(3),
    "rows": [("甲", [24, 4, 1]), ("乙", [0, 0, 0])],
}


def test_each_series_keeps_its_pattern_and_the_first_one_its_number() -> None:
    drawing = bars_of(GRADES)
    assert drawing.keys == [("g1", "满意"), ("g4", "基本满意"), ("g7", "不满意")]
    assert [row.value for row in drawing.rows] == ["24", "0"]
    assert [part.pattern for part in drawing.rows[0].parts] == ["g1", "g4", "g7"]
    assert drawing.rows[0].numbers == [24, 4, 1]


@given(st.lists(st.lists(st.integers(0, 5000), min_size=4, max_size=4), max_size=6))
def test_shares_of_a_whole_fill_their_bar(rows: list[list[int]]) -> None:
    chart = {"title": "t", "series": list("abcd"), "rows": [(str(index), row) for index, row in enumerate(rows)]}
    for row, drawn in zip(rows, bars_of(chart).rows, strict=True):
        assert sum(part.width for part in drawn.parts) == pytest.approx(100 if any(row) else 0, abs=0.05)
        assert all(0 <= part.x <= 100 for part in drawn.parts)


def test_plain_bars_are_measured_against_the_largest() -> None:
    drawing = bars_of({"title": "t", "rows": [("a", 40), ("b", 10), ("c", 0)]})
    assert [part.width for row in drawing.rows for part in row.parts] == [100, 25]
    assert [row.value for row in drawing.rows] == ["40", "10", "0"]


def test_progress_is_shown_with_its_total() -> None:
    drawing = bars_of({"title": "t", "series": ["已", "未"], "whole": True, "rows": [("a", [12, 3]), ("b", [0, 0])]})
    assert [row.value for row in drawing.rows] == ["12/15", "0/0"]


def test_two_charts_of_a_page_have_two_names() -> None:
    assert bars_of(GRADES).name != bars_of({**GRADES, "title": "另一张"}).name
