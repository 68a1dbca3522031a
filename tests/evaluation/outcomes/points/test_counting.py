"""Counting by a table: what an entry is worth, and which limit took something away."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from evaluation.outcomes.points.counting import OWN_JOB, Entry, count
from evaluation.outcomes.points.rules import Heading, Line, Table
from evaluation.outcomes.points.schemes import presets, table_data, table_from

NEW_YEAR = date(2026, 1, 1)


def table(*lines: Line, **options: Decimal) -> Table:
    return Table("t", "t", "t", "", "ours", (Heading("h", lines),), **options)  # type: ignore[arg-type]


def counted(rules: Table, *entries: Entry) -> list[tuple[int, str | None]]:
    return [(int(award.points), award.limited_by) for award in count(rules, entries).awards]


def test_the_latest_entry_loses_what_is_above_the_limit_of_its_line() -> None:
    rules = table(Line("station", "进站", Decimal(5), cap=Decimal(12)))
    days = [Entry("station", NEW_YEAR + timedelta(days)) for days in (20, 0, 10)]
    assert counted(rules, *days) == [(5, None), (5, None), (2, "cap")]


def test_something_counts_once_in_each_quarter() -> None:
    rules = table(Line("note", "心得", Decimal(2), once="quarter"))
    days = [Entry("note", date(2026, month, 3)) for month in (1, 3, 4)]
    assert counted(rules, *days) == [(2, None), (0, "once"), (2, None)]


def test_own_job_is_claimed_and_worth_nothing() -> None:
    rules, visit = table(Line("visit", "走访", Decimal(5))), Entry("visit", NEW_YEAR, role=OWN_JOB)
    assert count(rules, [visit]).claimed == Decimal(5)
    assert counted(rules, visit) == [(0, "own_job")]


def test_co_signer_has_the_points_of_the_role() -> None:
    led, signed = (Entry("suggestion", NEW_YEAR, role=role) for role in ("领衔", "附议"))
    assert counted(presets()["guangshui"], led, signed)[:2] == [(20, None), (15, None)]


@pytest.mark.parametrize(("suggestions", "points"), [(0, -5), (2, 5), (3, 10), (5, 20)])
def test_each_suggestion_more_or_less_than_expected_changes_the_points(suggestions: int, points: int) -> None:
    entries = [Entry("suggestion", NEW_YEAR, Decimal(suggestions))] if suggestions else []
    assert count(presets()["chunfu"], entries).points == points


def test_points_that_everybody_has_are_taken_away_down_to_nothing() -> None:
    absent = [Entry("absent", NEW_YEAR, Decimal(14)), Entry("no_suggestion", NEW_YEAR)]
    score = count(presets()["huangcheng"], absent)
    assert score.points == 30 + 0 + 20 + 0  # no suggestion in the year leaves nothing of the visits


def test_a_year_without_report_is_a_reason_to_talk() -> None:
    score = count(presets()["default"], [])
    assert [line.code for line in score.talk] == ["report_to_voters"]


@pytest.mark.parametrize("key", presets())
def test_a_table_is_the_same_after_it_was_stored(key: str) -> None:
    assert table_from(table_data(presets()[key])) == presets()[key]


@pytest.mark.parametrize("key", presets())
def test_a_table_names_each_line_once_and_says_where_it_stands(key: str) -> None:
    rules = presets()[key]
    words = [(word, line.role) for line in rules.lines for word in {line.code, line.title, *line.also}]
    assert len(words) == len(set(words))
    assert rules.source
    assert rules.completeness != "complete" or {line.origin for line in rules.lines} == {"scheme"}


@pytest.mark.slow
@given(st.data(), st.sampled_from(sorted(presets())))
def test_whatever_was_done_the_limits_hold_and_every_point_has_its_entry(data: st.DataObject, key: str) -> None:
    rules = presets()[key]
    entry = st.builds(
        Entry,
        line=st.sampled_from([line.code for line in rules.lines]),
        day=st.dates(NEW_YEAR, date(2026, 12, 31)),
        quantity=st.integers(1, 9).map(Decimal),
        role=st.sampled_from(["", OWN_JOB, "领衔", "附议"]),
    )
    score = count(rules, data.draw(st.lists(entry, max_size=30)))
    for line in rules.lines:
        reached = sum(award.points for award in score.awards if award.line is line)
        assert line.cap is None or reached <= line.cap
    for heading in rules.headings:
        reached = sum(award.points for award in score.awards if award.line in heading.lines)
        assert heading.cap is None or reached <= heading.cap
        assert heading.floor is None or reached >= heading.floor
    assert all(award.limited_by or award.points == award.claimed for award in score.awards)


@pytest.mark.parametrize(("done", "per_missing", "points"), [(3, 0, 0), (3, 4, 6), (4, 0, 10), (5, 0, 12)])
def test_a_target_is_met_by_exactly_its_number(done, per_missing, points):
    line = Line("visit", "走访", Decimal(10), expected=4, per_extra=Decimal(2), per_missing=Decimal(per_missing))
    assert line.value(Decimal(done)) == points


@pytest.mark.parametrize(("done", "is_asked"), [(1, True), (2, False), (3, False)])
def test_a_talk_is_asked_for_below_the_least_number(done, is_asked):
    line = Line("visit", "走访", Decimal(1), least=2)
    entries = [Entry("visit", NEW_YEAR + timedelta(days)) for days in range(done)]
    assert bool(count(table(line), entries).talk) is is_asked
