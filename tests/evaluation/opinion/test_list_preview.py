"""The preview of a list of opinions says everything at once, and asks for what the list lacks."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from evaluation.opinion.importers import OpinionsImporter
from evaluation.roster.presenters.table_import import ImportPage
from evaluation.roster.wording import reason_of
from tests.evaluation.roster.test_office_tables import rows
from tests.factories import make_assessment, make_plan
from tests.table_habits import xlsx

HEAD = "代表|方式|日期|意见"


@pytest.fixture
def read(people):
    about = make_assessment(make_plan(people.town, channels=["visit", "forum"]), people.deputy_mandate)
    name = about.subject.name

    def read(text, answers=None):
        data = xlsx(rows(text.replace("本人", name).replace("别字", f"{name[:-1]}某")))
        return OpinionsImporter(people.insider, about.plan.code).read(data, answers)

    return read


def test_a_day_to_come_is_refused_and_one_long_ago_is_doubted(read):
    days = [*(timezone.localdate() + timedelta(days=days) for days in (-1, 0, 1)), "2025-01-01", "2024-12-31"]
    reading = read(";".join([HEAD, *(f"本人|走访|{day}|路灯{day}" for day in days)]))
    assert [(error.row, error.facts["field"]) for error in reading.errors] == [(4, "day")]
    assert [(warning.row, warning.code) for warning in reading.warnings] == [(6, "day_early")]


def test_all_faults_of_a_row_come_at_once_with_what_would_be_right(read, people):
    reading = read(f"{HEAD};别字|电话|哪天|路灯;本人|微信|2026-01-05|校车")
    reasons = {error.facts["field"]: reason_of(error) for error in reading.errors if error.row == 2}
    assert reasons.keys() == {"name", "channel", "day"}
    assert people.deputy.deputy.name in reasons["name"]
    assert "小组" not in reasons["name"]
    assert "走访" in reasons["channel"]
    [question] = ImportPage(reading, {}, {}).value_questions
    assert [word for word, _label in question.choices] == ["走访", "座谈"]


def test_missing_columns_are_asked_for_once_and_the_rows_are_accounted_for(read):
    table = "代表姓名|肯定意见;本人|常来村里;本人|办事快"
    reading = read(table)
    assert [line.key for line in ImportPage(reading, {}, {}).errors] == ["cell:1:channel", "cell:1:day"]
    assert [skipped.row for skipped in reading.findings.skipped] == [2, 3]
    reading = read(table, {"cell:1:channel": "座谈", "cell:1:day": "2026-01-05"})
    assert not reading.errors
    assert [record.values["channel"] for record in reading.records] == ["forum", "forum"]


@pytest.mark.parametrize(("title", "day"), [("2026年", date(2026, 1, 5)), ("2025—2026年", None), ("", None)])
def test_a_day_without_a_year_takes_the_only_one_of_the_title(read, title, day):
    reading = read(f"{title}征求意见表;{HEAD};本人|走访|1月5日|路灯")
    assert reading.records[0].values["day"] == day
    assert [warning.code for warning in reading.warnings] == ["year_from_title"] * bool(day)
