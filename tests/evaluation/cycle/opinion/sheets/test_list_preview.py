"""The preview of a list of opinions says everything at once, and asks for what the list lacks."""

from datetime import date, timedelta

import pytest
from django.http import QueryDict
from django.template.loader import render_to_string
from django.utils import timezone

from evaluation.base.roster.forms.table_answers import answers_given
from evaluation.base.roster.importing.differences import repeats_among
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.presenters.table_import import ImportPage
from evaluation.base.roster.wording import reason_of
from evaluation.cycle.opinion.importers import OpinionsImporter
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage
from tests.evaluation.base.roster.parsing.test_office_tables import rows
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
    begins = min(schedule_of(Plan.objects.get())[Stage.OPINIONS][0], timezone.localdate())
    days = [timezone.localdate() + timedelta(days=days) for days in (-1, 0, 1)]
    days += [begins - timedelta(days=days) for days in (183, 365)]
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
    assert [word for word, _label in question.choices] == ["走访", "座谈", "问卷"]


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


def imported(people, about, text):
    importer = OpinionsImporter(people.insider, about.plan.code)
    reading = importer.read(xlsx(rows(text)))
    assert not reading.errors
    importer.save(reading)
    return [opinion.nature for opinion in about.opinions.all()]


@pytest.mark.slow
def test_an_explicit_no_is_no_problem_and_an_empty_cell_says_nothing(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    said = ["路灯不亮|是", "夜里摸黑|", "路灯可以再添几盏|否", "路灯新装的|否", "看病态度好|否", "机耕路修得好|"]
    lines = [f"{about.subject.name}|走访|2026-01-05|{words}" for words in said]
    natures = imported(people, about, ";".join([f"{HEAD}|是否问题", *lines]))
    assert natures == ["problem", "undecided", "other", "other", "other", "undecided"]


def test_what_stands_under_praise_is_praise(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    table = f"代表|方式|日期|肯定意见|存在问题;{about.subject.name}|走访|2026-01-05|装了路灯|路灯不亮"
    assert imported(people, about, table) == ["praise", "problem"]


@pytest.mark.slow
@pytest.mark.parametrize("mark", ["东山村村民（种粮）", "1975-03", "教师、 会计", "组长", "合作社（筹", "A区(东)"])
def test_the_plain_name_means_the_only_one_in_the_plan_and_the_printed_name_is_accepted(people, mark):
    deputy = people.deputy_mandate.deputy
    deputy.mark = mark
    deputy.save()
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    lines = [f"{name}|走访|2026-01-05|{name}好" for name in (deputy.name, deputy.distinct_name)]
    assert len(imported(people, about, ";".join([HEAD, *lines]))) == 2
    importer = OpinionsImporter(people.insider, about.plan.code)
    reading = importer.read(xlsx(rows(f"{HEAD};别人|走访|2026-01-05|好")), {"cell:2:name": deputy.distinct_name})
    assert (reading.errors, reading.records[0].values["name"]) == ([], deputy.distinct_name)


def test_namesakes_in_one_plan_are_told_apart_row_by_row(people):
    plan = make_plan(people.town)
    for mandate, mark in ((people.deputy_mandate, "东山村"), (people.leader_mandate, "西山村")):
        Deputy.objects.filter(pk=mandate.deputy_id).update(name="王建国", mark=mark)
        make_assessment(plan, mandate)
    table = f"{HEAD};王建国|走访|2026-01-05|路灯;王建国|走访|2026-01-05|校车"
    reading = OpinionsImporter(people.insider, plan.code).read(xlsx(rows(table)))
    assert {*ImportPage(reading, {}, {}).errors[0].suggested} == {"王建国（东山村）", "王建国（西山村）"}
    assert answers_given(QueryDict("cell:2:name=王建国（东山村）"), reading) == {"cell:2:name": "王建国（东山村）"}


def test_one_correction_or_one_press_serves_the_same_slip_in_the_column(read, people):
    name = people.deputy.deputy.name
    reading = read(f"{HEAD};别字|走访|哪天|路灯;别字|走访|哪天|校车;别字|走访|某日|停水;外人|走访|2026-01-05|垃圾")
    page = render_to_string("roster/findings.html", {"findings": ImportPage(reading, {}, {}).errors})
    assert f'value="cell:2:name={name}"' in page
    assert answers_given(QueryDict(f"answer=cell:2:name={name}"), reading) == {
        f"cell:{row}:name": name for row in (2, 3, 4)
    }
    assert answers_given(QueryDict("cell:3:day=1月5日&cell:2:name=甲&cell:4:name=乙"), reading) == {
        "cell:2:day": "1月5日",
        "cell:3:day": "1月5日",
        "cell:2:name": "甲",
        "cell:4:name": "乙",
    }
    assert answers_given(QueryDict("answer=cell:2:name="), reading) == {"cell:2:name": ""}


def test_a_row_that_says_there_is_no_opinion_is_skipped_with_a_warning(read):
    nothing, said = ["无", "无。", "没意见", "暂无意见。", "没有什么意见和建议"], ["没有路灯", "没意见，就是路不平"]
    reading = read(";".join([HEAD, *(f"本人|走访|{timezone.localdate()}|{text}" for text in nothing + said)]))
    assert [record.values["text"] for record in reading.records] == said
    assert [warning.facts["value"] for warning in reading.warnings if warning.code == "content_none"] == nothing


def test_the_preview_does_not_show_an_empty_cell_as_no_problem(read):
    lines = (f"本人|走访|{timezone.localdate()}|报销慢{cell}|{cell}" for cell in ("是", "否", ""))
    reading = read(";".join([f"{HEAD}|是否问题", *lines]))
    assert [record.values["is_problem"] for record in reading.records] == [True, False, None]


def test_a_cell_that_denies_a_problem_is_no_opinion(read):
    cells = ("无问题", "未发现", "暂未发现明显问题和不足", "没有发现问题。", "未发现路灯有人修")
    lines = (f"本人|走访|2026-11-17|办事公道|{cell}" for cell in cells)
    reading = read(";".join(["代表|方式|日期|肯定意见|存在问题", *lines]))
    assert [record.values["text"] for record in reading.records] == [*["办事公道"] * 5, "未发现路灯有人修"]
    assert {warning.column for warning in reading.warnings if warning.code == "content_none"} == {"存在问题"}


@pytest.mark.parametrize(
    ("details", "is_repeat"),
    [("走访|东山村", True), ("走访|", True), ("走访|西河村", False), ("座谈会|东山村", False), ("座谈会|", False)],
)
def test_the_same_words_from_another_place_or_channel_are_no_repeat(read, people, details, is_repeat):
    importer = OpinionsImporter(people.insider, Plan.objects.get().code)
    table = "代表|日期|意见|方式|地点;本人|2026-11-17|水压低|"
    importer.save(read(f"{table}走访|东山村"))
    again = read(table + details)
    assert repeats_among(*importer.rows_to_compare(again, []), overwrites=False).count == is_repeat
    importer.save(again)
    assert Opinion.objects.count() == 2 - is_repeat
