"""An office draws its table up, tries it on last year and adopts it."""

from datetime import date
from decimal import Decimal
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.tables import Sheet, to_xlsx
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.points.actions import adopt_table, draw_up_table, edit_table
from evaluation.outcomes.points.errors import DraftExists, NotADraft
from evaluation.outcomes.points.forms.tables import RulesForm
from evaluation.outcomes.points.models import PointsTable
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.trial.comparing import compare_reading, compare_year
from evaluation.outcomes.points.trial.ledger_file import ledger_layout
from evaluation.work.duty.records.adding import record
from tests.people import People, sign_in


@pytest.fixture
def draft(people: People) -> PointsTable:
    return draw_up_table(congress=people.town, rules=presets()["default"], by=people.insider)


def typed(table: PointsTable, **changes: Any) -> dict[str, Any]:
    """What the page sends when only `changes` are typed."""
    form = RulesForm(rules=table.rules, lock_version=table.lock_version)
    fields = {name: form[name].value() for name in form.fields}
    return {name: value for name, value in {**fields, **changes}.items() if value is not None and value is not False}


def edited(table: PointsTable, **changes: Any) -> RulesForm:
    return RulesForm(typed(table, **changes), rules=table.rules, lock_version=table.lock_version)


def test_a_page_sent_back_untouched_changes_nothing(draft: PointsTable) -> None:
    form = edited(draft)
    assert form.is_valid(), form.errors
    assert form.cleaned_data["rules"] == draft.rules


def test_what_the_office_changes_is_its_own_rule(draft: PointsTable, people: People) -> None:
    form = edited(
        draft, **{"station_duty-points": "4", "donation-gone": "on", "new_kind": "lecture", "new_points": "3"}
    )
    assert form.is_valid(), form.errors
    edit_table(table=draft, by=people.insider, **form.cleaned_data)
    lines = {line.code: line for line in PointsTable.objects.get().rules.lines}
    assert lines["station_duty"].points == Decimal(4)
    assert lines["station_duty"].origin == "local"
    assert lines["suggestion"].origin == "ours"
    assert "donation" not in lines
    assert lines["lecture"].counts == ("lecture",)


def test_two_clerks_do_not_overwrite_each_other(draft: PointsTable, people: People) -> None:
    edit_table(table=draft, rules=draft.rules, lock_version=0, by=people.insider)
    with pytest.raises(ChangedMeanwhile):
        edit_table(table=draft, rules=draft.rules, lock_version=0, by=people.insider)


def test_an_adopted_table_counts_from_its_year_and_stays_as_it_is(draft: PointsTable, people: People) -> None:
    adopt_table(table=draft, year=2026, basis="主席团通过", by=people.insider)
    assert table_of(people.town, 2025) is None
    assert table_of(people.town, 2027) == draft
    with pytest.raises(NotADraft):
        edit_table(table=draft, rules=draft.rules, lock_version=0, by=people.insider)


def test_there_is_one_draft_at_a_time(draft: PointsTable, people: People) -> None:
    with pytest.raises(DraftExists):
        draw_up_table(congress=people.town, rules=presets()["shigu"], by=people.insider)


def test_a_new_table_is_tried_on_last_years_records(people: People) -> None:
    for number in range(20):
        record(
            mandate=people.deputy_mandate,
            kind="opinion_collected",
            day=date(2025, 5, 1 + number),
            title="路灯",
            source=f"test:{number}",
            quantity=4,
        )
    [move], left_out = compare_year(people.town, 2025, presets()["shigu"], presets()["default"])
    assert left_out == 0
    assert move.before is not None
    assert (move.name, move.before.points, move.after.points) == ("唐小溪", Decimal(8), Decimal(80))


def test_who_moves_under_a_new_table_stands_first() -> None:
    heading = ("姓名", "日期", "项目", "数量", "角色")
    rows = [("甲某某", "2025-05-01", "进站接待", 3, ""), ("乙某某", "2025-05-01", "进站接待", 12, "")]
    new = presets()["default"]
    old = PointsTable(data={**PRESET_WITHOUT_LIMIT}).rules
    reading = read_records(to_xlsx([Sheet("台账", heading, rows)]), ledger_layout(new))
    assert not reading.errors
    moves = compare_reading(reading, new, old)
    assert [(move.name, move.moves) for move in moves] == [("乙某某", True), ("甲某某", False)]


PRESET_WITHOUT_LIMIT = {
    "key": "old", "name": "旧表", "name_en": "Old", "source": "", "completeness": "ours",
    "headings": [{"title": "联系", "lines": [{"code": "station_duty", "title": "进站接待", "points": "5"}]}],
    "bands": [{"title": "合格", "at_least": "60"}, {"title": "待改进"}],
}  # fmt: skip


@pytest.mark.slow
def test_groups_are_scored_on_a_page_from_a_ledger(people: People) -> None:
    rows = [("第一代表小组", "2026-03-27", "活动记录规范", 1), ("第二代表小组", "2026-03-27", "无人打理", 1)]
    for lines, said in ((rows[:1], "5分"), (rows, "无人打理")):
        data = to_xlsx([Sheet("台账", ("小组", "日期", "项目", "数量"), lines)])
        clerk = sign_in(people.insider)
        preview = clerk.post(reverse("points_of_groups"), {"table": SimpleUploadedFile("a.xlsx", data)}).url
        answer = clerk.post(preview, {"confirm": clerk.get(preview).context["page"].digest}, follow=True)
        assert said in answer.content.decode()
