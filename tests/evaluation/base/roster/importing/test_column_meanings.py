"""A preview shows the rows under the file's own headings, and the clerk can change what any column means."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Deputy, KnownAnswer, KnownColumn, PriorReport
from evaluation.base.roster.parsing import ReadOptions, read_table
from evaluation.base.table_reader.layouts import Column, Layout
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.sheets import open_file
from evaluation.cycle.result.sheets.questions import UNKNOWN
from evaluation.cycle.result.sheets.reader import read_count_file
from evaluation.outcomes.figures.term.columns import REPORTS
from evaluation.work.duty.attendance.grid import grid_layout
from tests.evaluation.base.roster.importing.test_table_imports import confirm, upload
from tests.previews import choice, meanings_shown, rows_shown
from tests.table_habits import xlsx

PLAIN = Layout("plain", (Column("name", ("姓名",)), Column("place", ("地点",))))


def page_at(browser, preview):
    return browser.get(preview).context["page"]


def choose(browser, preview, **meanings):
    """Send the form as a browser does, with every choice in it, and return the page that follows."""
    page = page_at(browser, preview)
    form = {column.question: column.choices[0][0] for column in page.as_read.columns}
    for heading, meaning in meanings.items():
        form |= choice(page, heading, meaning)
    return browser.post(preview, form, follow=True).context["page"]


@pytest.mark.parametrize(
    ("table", "answer"),
    [
        ("姓名,地点,会场\n柳承安,东河村,礼堂", "column:会场"),
        ("姓名,地点,地点\n柳承安,东河村,礼堂", "column:地点#2"),
        ("姓名,地点\n柳承安,东河村,礼堂", "column:第3列"),
    ],
)
def test_a_chosen_column_prevails_over_the_one_with_the_usual_word(table, answer):
    before = read_records(table.encode(), PLAIN)
    assert f"column:{before.findings.excerpts[0].columns[2].key}" == answer
    after = read_records(table.encode(), PLAIN, {answer: "place"})
    assert [record.values["place"] for record in (*before.records, *after.records)] == ["东河村", "礼堂"]
    assert [column.field for column in after.findings.excerpts[0].columns] == ["name", None, "place"]


@pytest.mark.slow
def test_a_recognised_column_is_given_another_meaning_or_none(people, signed_in):
    office = signed_in(people.insider)
    table = "序号,代表,哪一年,结果,复评,存在问题\n1,唐小溪,2025年度,满意,基本满意,联系选民少"
    preview = upload(office, reverse("import_reports"), "table", table)
    assert meanings_shown(page_at(office, preview)) == {
        "代表": "姓名",
        "哪一年": "未识别",
        "结果": "评议结果",
        "复评": "未识别",
        "存在问题": "存在问题",
        "序号": "不导入",
    }
    page = choose(office, preview, 哪一年="年度", 复评="评议结果", 存在问题="不导入")
    assert rows_shown(page) == [
        {"代表": "唐小溪", "哪一年": "2025", "结果": "满意", "复评": "基本满意", "序号": "", "存在问题": ""}
    ]
    assert KnownAnswer.objects.count() == len(["哪一年", "复评", "存在问题"]), "an untouched choice is no answer"
    confirm(office, preview)
    assert list(PriorReport.objects.values_list("year", "grade", "problem")) == [(2025, "基本满意", "")]


@pytest.mark.slow
def test_the_later_choice_takes_a_meaning_from_the_earlier(people, signed_in):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_reports"), "table", "姓名,年度,初评,复评\n唐小溪,2025,满意,基本满意")
    choose(office, preview, 初评="评议结果")
    page = choose(office, preview, 复评="评议结果")
    assert (meanings_shown(page)["初评"], page.reading.records[0].values["grade"]) == ("不导入", "基本满意")


@pytest.mark.slow
@pytest.mark.parametrize("route", ["import_reports", "import_roster"])
def test_a_column_of_names_can_be_chosen_where_none_is_known_and_after_it_was_declined(people, signed_in, route):
    office = signed_in(people.insider)
    preview = upload(office, reverse(route), "table", "谁,党派,年度,结果\n唐小溪,群众,2025,满意")
    for meaning, is_refused in (("姓名", False), ("不导入", True), ("姓名", False)):
        page = choose(office, preview, 谁=meaning)
        assert (meanings_shown(page)["谁"], bool(page.errors)) == (meaning, is_refused)


@pytest.mark.slow
@pytest.mark.parametrize(("route", "meaning"), [("import_reports", "存在问题"), ("import_roster", "民族")])
def test_what_a_column_without_a_heading_means_is_not_remembered(people, signed_in, route, meaning):
    office = signed_in(people.insider)
    preview = upload(office, reverse(route), "table", "姓名,党派,年度\n唐小溪,群众,2025,汉族")
    assert meanings_shown(choose(office, preview, 第4列=meaning))["第4列"] == meaning
    assert (KnownAnswer.objects.count(), KnownColumn.objects.count()) == (0, 0)


@pytest.mark.slow
def test_a_rosters_changed_column_is_seen_before_it_is_saved(people, signed_in):
    office = signed_in(people.insider)
    table = "镇人大代表名册\n姓名,身份证号,党派,结构\n柳承安,990101196805010011,群众,汉族"
    preview = upload(office, reverse("import_roster"), "table", table)
    shown = office.get(preview)
    assert "990101" not in shown.text
    office.post(preview, {"confirm": shown.context["preview"].digest, **choice(shown.context["page"], "结构", "民族")})
    assert not Deputy.objects.filter(name="柳承安").exists()
    office.post(preview, {"confirm": office.get(preview).context["preview"].digest})
    assert Deputy.objects.values_list("ethnicity", "category").get(name="柳承安") == ("汉族", "")
    assert read_for(people.town, table.encode()).deputies()[0].ethnicity == "汉族"


def test_a_rosters_declined_column_is_not_read_as_a_remark():
    table = "镇人大代表名册\n姓名,性别,备注\n柳承安,男,2024年已述职".encode()
    readings = (read_table(table, ReadOptions(columns=columns)) for columns in ({}, {"备注": ""}))
    assert [reading.deputies()[0].reported for reading in readings] == [(2024,), ()]


def test_a_declined_column_of_the_attendance_table_is_no_activity():
    table = "姓名,3月5日人代会,5月12日视察\n柳承安,√,√".encode()
    (record,) = read_records(table, grid_layout(2025), {"column:5月12日视察": ""}).records
    assert [cell.event.title for cell in record.values["marks"]] == ["人代会"]


@pytest.mark.parametrize(("title", "year"), [("2025年述职情况", []), ("述职情况", ["年度"])])
def test_the_list_of_earlier_reports_asks_about_a_day_that_may_have_lost_its_nought(title, year):
    table = xlsx([[title], ["姓名", "日期", *year], ["柳承安", 1.2, *[2025] * len(year)]])
    assert [(error.code, error.row) for error in read_records(table, REPORTS).errors] == [("day_unclear", 3)]
    corrected = read_records(table, REPORTS, {"cell:3:day": "1月20日"})
    assert (corrected.errors, corrected.records[0].values["day"]) == ([], date(2025, 1, 20))


@pytest.mark.parametrize("is_of_people", [True, False])
def test_a_bare_number_is_never_a_name(is_of_people):
    layout = Layout("plain", PLAIN.columns, people=is_of_people)
    reading = read_records(xlsx([["姓名", "地点"], [46, "东河村"]]), layout)
    assert ([error.code for error in reading.errors], reading.records[0].values["name"]) == (["number_for_name"], None)


def test_a_tally_gains_no_subject_from_a_bare_number():
    count = read_count_file(open_file(xlsx([["姓名", "满意", "不满意"], ["柳承安", 9, 1], [46, 8, 2]])), UNKNOWN, {})
    assert [record.values["name"] for record in count.totals[0].records] == ["柳承安"]
    assert [finding.code for finding in count.findings.all] == ["number_for_name"]
