"""The preview of a list of earlier reports asks about doubtful rows, and lets the clerk correct them."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import PriorReport
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.figures.importers import ReportsImporter
from evaluation.outcomes.figures.term.columns import REPORTS
from tests.evaluation.base.roster.importing.test_table_imports import confirm, undo, upload
from tests.evaluation.outcomes.figures.term.office import LIST, send
from tests.replacing import choose_all

HEAD = "2024年述职\n姓名,性别,选区,日期,应到,参评人数,满意,不满意,满意率,选民意见,小组意见,备注\n"


@pytest.mark.parametrize(
    ("row", "asked"),
    [
        ("柳承安,男,东河村,2024.10.20,45,40,,,,,,缺席", "缺席"),
        ("柳承安,男,东河村,2024年10月,45,33,—,—,,,,请假未述职", "请假未述职"),
        ("柳承安,男,东河村,2024.10.20,45,40,0,0,0%,,,住院", "0%；住院"),
        ("柳承安,男,东河村,2024.10.20,45,40,因公出差,,,,,", "因公出差"),
        ("柳承安,男,东河村,2024.10.20,45,40,,,未测评,,,", "未测评"),
        ("柳承安,男,东河村,2024.10.20,45,40,,,,本人未到会,,", "本人未到会"),
        ("柳承安,男,东河村,2024.10.20,45,40,,,,,改到明年,", "改到明年"),
        ("柳承安（请假）,男,东河村,2024.10.20,45,40,,,,,,", "请假"),
        ("柳承安,男,东河村,10月20日请假,45,40,,,,,,", "10月20日请假"),
        ("未述职人员\n柳承安,男,东河村,2024.10.20,45,40,,,,,,", "未述职人员"),
        ("第一小组\n柳承安,男,东河村,10月,45,40,,,,,,", None),
        ("柳承安,男,东河村,2024.10.20,45,40,,,,,,,外出务工", "外出务工"),
        ("柳承安,男,东河村,2024年10月20日上午,45,40,/,/,,,,无", None),
        ("柳承安,男,东河村,2024.10.20,45,40,38,2,95%,路灯不亮,,书面述职", None),
    ],
)
def test_a_row_without_a_result_and_with_unread_text_is_asked_about(row, asked):
    reading = read_records((HEAD + row).encode(), REPORTS)
    questions = [error.facts.get("question") for error in reading.errors]
    assert (questions, len(reading.records)) == (([f"value:reported:{asked}"], 0) if asked else ([], 1))


def test_a_problem_is_no_result():
    reading = read_records("姓名,年度,存在问题,备注\n柳承安,2024,联系选民少,缺席".encode(), REPORTS)
    assert [error.facts["value"] for error in reading.errors] == ["缺席"]


def test_a_vote_is_corrected_and_any_wrong_row_skipped_in_the_preview(people, signed_in):
    office = signed_in(people.insider)
    table = "年度,姓名,满意,不满意,结果\n2025,唐小溪,2O,3,\n2025,苏映荷,20,3,未述职"
    preview = upload(office, reverse("import_reports"), "table", table)
    page = office.get(preview)
    assert ['value="cell:2:name="' in page.text, 'value="cell:3:name="' in page.text] == [True, True]
    slip = page.context["page"].errors[0]
    assert slip.value == "2O"
    office.post(preview, {"answer": "cell:3:name="})
    office.post(preview, {slip.key: "20"})
    corrected = office.get(preview).context["page"].corrected
    assert [(cell.row, cell.column) for cell in corrected] == [(2, "满意"), (3, "姓名")]
    confirm(office, preview)
    assert PriorReport.objects.get().votes == [["满意", 20], ["不满意", 3]]


@pytest.mark.parametrize(("typed", "votes"), [("30", [(("满意", 30),)]), ("", [])])
def test_a_word_in_place_of_the_votes_can_be_replaced_but_not_rubbed_out(typed, votes):
    table = "姓名,日期,满意\n柳承安,2024.10.20,缺席".encode()
    (error,) = read_records(table, REPORTS).errors
    reading = read_records(table, REPORTS, {f"cell:2:{error.facts['field']}": typed})
    assert [record.values["votes"] for record in reading.records] == votes


def test_a_row_that_says_among_other_words_that_nobody_reported_is_asked_about():
    reading = read_records("姓名,年度,存在问题,整改情况\n柳承安,2024,,因产假未述职".encode(), REPORTS)
    assert [error.facts.get("question") for error in reading.errors] == ["value:reported:因产假未述职"]


@pytest.mark.slow
@pytest.mark.parametrize(("words", "choice"), [("不够经常", None), ("不多", 0), ("不多", 1)])
def test_the_office_says_whether_other_words_are_a_finished_problem(people, signed_in, words, choice):
    office, reports = signed_in(people.insider), people.deputy_mandate.prior_reports
    send(office, LIST)
    reports.update(is_settled=True, is_dropped=True)
    preview = upload(office, reverse("import_reports"), "table", LIST.replace("不够经常", words).replace("-15", "-16"))
    questions = choose_all(office, preview).value_questions
    assert len(questions) == (choice is not None)
    office.post(preview, {question.key: question.choices[choice][0] for question in questions})
    office.post(preview, {"replace": office.get(preview).context["page"].replacement.digest})
    assert (reports.get().problem, reports.get().has_open_problem) == (f"联系选民{words}", choice == 1)
    undo(office)
    assert (reports.get().problem, reports.get().has_dropped_problem) == ("联系选民不够经常", True)


def test_an_answer_about_one_wording_is_not_proposed_for_another(people, signed_in):
    send(signed_in(people.insider), LIST)
    people.deputy_mandate.prior_reports.update(is_settled=True)
    files = (LIST.replace("不够经常", "很少" * 40 + end).encode() for end in "甲乙")
    assert len({ReportsImporter(people.insider).read(file).warnings[0].facts["question"] for file in files}) == 2


@pytest.mark.parametrize(("words", "is_told"), [("1.走访少；2.路不平", True), ("1.5公里的路不平", False)])
def test_the_preview_says_that_several_problems_in_a_cell_are_one_item(people, words, is_told):
    reading = ReportsImporter(people.insider).read(LIST.replace("联系选民不够经常", words).encode())
    assert ["按一项" in reason_of(warning) for warning in reading.warnings] == [True] * is_told


@pytest.mark.parametrize(
    ("table", "reported", "asked"),
    [
        ("姓名,年度,日期,结果,备注;柳承安,2024,,,因病未述职;石晚晴,2024,,优秀,连任", ["石晚晴"], ["因病未述职"]),
        ("姓名,年度,情况;柳承安,2024,外出;石晚晴,2024,", ["石晚晴"], ["外出"]),
        ("2024年述职;姓名,日期,结果;柳承安,,;石晚晴,6月18日,", ["石晚晴"], [""]),
        ("姓名,年度,日期;柳承安,2024,请假;石晚晴,2024,", ["石晚晴"], []),
        ("序号,姓名,性别,选区,联系电话,年度;1,柳承安,男,东河村,13900000001,2024", ["柳承安"], []),
    ],
)
def test_a_row_that_shows_no_report_is_not_counted_unasked(table, reported, asked):
    reading = read_records(table.replace(";", "\n").encode(), REPORTS)
    assert [record.values["name"] for record in reading.records] == reported
    assert [error.facts["value"] for error in reading.errors] == asked


def test_the_office_says_what_a_remark_means(people, signed_in):
    office = signed_in(people.insider)
    table = "姓名,年度,结果,备注\n唐小溪,2025,,请假未述职\n苏映荷,2025,,住院未测评"
    preview = upload(office, reverse("import_reports"), "table", table)
    office.post(preview, {"column:备注": ""})
    refused, heard = office.get(preview).context["page"].value_questions
    office.post(preview, {refused.key: "未述职", heard.key: "已述职"})
    confirm(office, preview)
    assert PriorReport.objects.get().mandate == people.leader_mandate
