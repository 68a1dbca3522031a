"""A short roster of a new term finds the re-elected by their seats, and keeps namesakes apart."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.comparing.preview import preview_of
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.parsing.identity import Marks
from evaluation.base.roster.presenters.preview import PreviewPage
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.taking import take
from tests.people import sign_in
from tests.tables import workbook

HEADER = ("姓名", "性别", "代表小组", "选区", "出生年月", "工作单位及职务")
EAST, WEST = ("甄同名", "女", "东片组", "东1选区"), ("甄同名", "女", "西片组", "西1选区")
SINGLE, BARE = ("贾独名", "男", "东片组", "东2选区"), ("贾无详", "男", "东片组", "东3选区")


@pytest.fixture
def elected(people):
    old = [(*EAST, "1965.01", "东村小学"), (*WEST, "1985.09", "西村卫生室"), (*SINGLE, "1970.02", "农机站"), BARE]
    take(people, workbook(HEADER, *old))
    change_term(congress=people.town, number=16, started_on=date(2026, 11, 26), by=people.insider)
    return people


def preview(people, *rows):
    return preview_of(people.town, read_for(people.town, workbook(HEADER, *rows)))


def test_the_namesake_of_the_same_seat_is_re_elected_without_a_question(elected):
    rows = [WEST, (*SINGLE, None, "新单位"), BARE]
    assert [line.what[0] for line in PreviewPage(preview(elected, *rows)).changed] == ["连任"] * 3
    take(elected, workbook(HEADER, *rows))
    assert Mandate.objects.get(term__number=16, deputy__name="甄同名").deputy.employer_title == "西村卫生室"
    assert len(preview(elected, *rows).left_alone) == 3


@pytest.mark.parametrize(
    "row",
    [
        ("贾独名", "男", "西片组", "西2选区"),
        ("贾独名", "男", "东片组", "东9选区"),
        ("贾独名", "女", "东片组", "东2选区"),
        (*SINGLE, "1990.03"),
        ("贾无详", "男", "西片组", "西2选区"),
    ],
)
def test_another_seat_sex_or_birth_is_a_question(elected, row):
    shown = preview(elected, row)
    assert (shown.unanswered, shown.steps[0].person) == (1, None)


def test_the_order_of_two_rows_does_not_decide_who_was_re_elected(elected):
    assert preview(elected, (*BARE, None, "甲厂"), (*BARE, None, "乙厂")).unanswered == 2
    newcomer, former = preview(elected, SINGLE, (*SINGLE, "1970.02")).steps
    assert (newcomer.person, former.person.name) == (None, "贾独名")


def test_a_doubtful_row_stands_beside_its_candidates_and_no_button_answers_several(elected):
    data = workbook(HEADER, ("甄同名", "女", "西片组", "西5选区"), ("贾独名", "男", "西片组", "西2选区"))
    upload = {"table": SimpleUploadedFile("名册.xlsx", data)}
    page = sign_in(elected.insider).post(reverse("import_roster"), upload, follow=True)
    _row, east, west = page.context["page"].comparisons[0].people
    assert [text for _heading, text, differs in east.cells if differs] == ["东片组", "东1选区"]
    assert (west.label, [text for _heading, text, differs in west.cells if differs]) == ("第十五届代表", ["西1选区"])
    assert 'value="person:2=2"' in page.text
    assert "person:2 person:3" not in page.text


def test_the_digests_of_repeats_that_a_release_stored_still_match():
    before = "Marks(phone='', birth_month='', sex='', unit='', trade='', group='一组')"
    assert repr(Marks(group="一组", constituency="第1选区")) == before


@pytest.mark.parametrize(
    ("row", "questions"),
    [
        ((*SINGLE, None, "电商", "否"), 1),
        ((*SINGLE, None, "电商", "是"), 0),
        ((*SINGLE, "1970.02", "电商", "否"), 0),
        ((*EAST, None, "西村卫生室", "是"), 1),
        ((*EAST, None, "镇卫生院", "是"), 1),
        ((*EAST, None, "东村小学", "是"), 0),
    ],
)
def test_the_seat_does_not_decide_for_a_newcomer_or_against_a_namesakes_job(elected, row, questions):
    shown = preview_of(elected.town, read_for(elected.town, workbook((*HEADER, "是否连任"), row)))
    assert (shown.unanswered, shown.steps[0].person is None) == (questions, bool(questions))


@pytest.mark.parametrize("said", ["是", "否"])
def test_a_question_shows_what_the_row_says_of_re_election(elected, said):
    data = workbook((*HEADER, "是否连任"), ("贾独名", "男", "西片组", "西2选区", None, None, said))
    row, former = PreviewPage(preview_of(elected.town, read_for(elected.town, data))).comparisons[0].people
    assert (row.cells[-1], former.cells[-1]) == (("是否连任", said, said == "否"), ("是否连任", "", False))


def test_a_re_elected_name_that_the_former_term_lacks_can_be_corrected(elected):
    rows = [("贾独明", *SINGLE[1:], "是"), ("柳承安", *SINGLE[1:], "否"), (*BARE, "是")]
    upload = {"table": SimpleUploadedFile("名册.xlsx", workbook((*HEADER[:4], "是否连任"), *rows))}
    office = sign_in(elected.insider)
    page = office.post(reverse("import_roster"), upload, follow=True)
    level, name = page.context["page"].warnings
    assert (name.key, name.suggested) == ("cell:2:name", ("贾独名",))
    assert "贾独明填为连任，但上一届名册中没有此人" in page.text
    answers = {"cell:2:name": "贾独明", "answer": "cell:2:name=贾独名"}
    url = reverse("table_import", args=[page.context["table"].pk])
    corrected = office.post(url, answers, follow=True).context["page"]
    assert (corrected.warnings, [line.what[0] for line in corrected.changed]) == ([level], ["连任"] * 2)


def test_re_election_is_not_doubted_without_the_former_roster(people):
    data = workbook((*HEADER[:4], "是否连任"), (*SINGLE, "是"))
    warnings = preview_of(people.town, read_for(people.town, data)).warnings
    assert [warning.code for warning in warnings] == ["level_unsaid"]


@pytest.mark.parametrize(
    ("rows", "doubted"),
    [
        ([SINGLE], True),
        ([("贾都明", *SINGLE[1:])], True),
        ([("贾都明", "女", *SINGLE[2:])], False),
        ([("贾都明", *BARE[1:])], False),
        ([SINGLE, ("贾独明", *SINGLE[1:])], False),
    ],
)
def test_a_corrected_name_is_not_added_without_a_word(elected, rows, doubted):
    take(elected, workbook(HEADER, ("贾独明", *SINGLE[1:])))
    shown = preview(elected, *rows)
    warned = sum("名册中的贾独明" in line.reason for line in PreviewPage(shown).warnings)
    assert warned + shown.unanswered == doubted


@pytest.mark.parametrize(("answer", "names"), [("1", ["郝晓燕"]), ("0", ["郝小燕", "郝晓燕"])])
def test_a_roster_that_comes_again_corrects_a_name_when_told(elected, answer, names):
    take(elected, workbook(HEADER, ("郝小燕", *EAST[1:])))
    parsed = read_for(elected.town, workbook(HEADER, ("郝晓燕", *EAST[1:])))
    assert "郝小燕" in PreviewPage(preview_of(elected.town, parsed)).comparisons[0].people[1].label
    import_roster(congress=elected.town, parsed=parsed, answers={"person:2": answer}, by=elected.insider)
    assert sorted(Mandate.objects.filter(term__number=16).values_list("deputy__name", flat=True)) == names


def test_a_former_deputy_s_mistyped_name_is_queried_without_a_column_on_re_election(elected):
    warnings = PreviewPage(preview(elected, ("贾独明", *SINGLE[1:]))).warnings
    assert ("贾独名",) in [line.suggested for line in warnings]


def test_the_preview_shows_a_returning_deputy_s_new_constituency(elected):
    (line,) = PreviewPage(preview(elected, (*SINGLE[:3], "东9选区", "1970.02"))).changed
    assert line.what == ["连任", "选区：东2选区 → 东9选区"]
