"""A ledger's row that adds up attendance gives the same points, whichever file comes first."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.appraisal.presenters.duty_file import DutyFile
from evaluation.duty.models import Record
from evaluation.duty.records.row_words import months_in
from evaluation.points.presenters.deputy import DeputyPage
from evaluation.roster.models import Mandate
from tests.evaluation.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import Preview, undo

pytestmark = pytest.mark.slow
ME, OTHER = "唐小溪", "苏映荷"
BY_TABLE = 4  # points for an inspection; the ledger gives 5
INCLUDES, BESIDES, OWN = "含考勤中的，不重复计算", "是另外的活动", "以台账为准"


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


def grid(clerk, mine=("√", "√")):
    rows = ("姓名", "3月12日视察", "6月18日视察"), (ME, *mine), (OTHER, "√", "√")
    return Preview(clerk, reverse("import_attendance_grid"), rows, year=2025)


def ledger(clerk, *rows, item="视察"):
    rows = [("项目", "姓名", "日期", "数量", "说明", "核定分"), *((item, *row) for row in rows)]
    return Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows)


@pytest.mark.parametrize("is_grid_first", [True, False])
@pytest.mark.parametrize(
    ("rows", "answer", "total"),
    [
        ([("11月30日", 3, "", 15)], INCLUDES, 15),
        ([("11月30日", "", "参加视察两次", 10)], INCLUDES, 10),
        ([("11月30日", "", "参加视察两次", 10)], BESIDES, 10 + 2 * BY_TABLE),
        ([("11月30日", "", "1-11月合计", 15)], INCLUDES, 15),
        ([("12月1日", "", "全年合计", 10)], "", 10),
        ([("12月1日", "", "第2次视察", 5)], "", 5 + 2 * BY_TABLE),
        ([("12月1日", 2, "下半年", 10)], "", 10 + 2 * BY_TABLE),
        ([("3月12日", 1, "一季度视察", 5)], "", 5 + BY_TABLE),
        ([("6月18日", 2, "视察合计", 10)], INCLUDES, 10),
        ([("7月10日", 2, "二季度", 10)], INCLUDES, 10 + BY_TABLE),
        ([("3月12日", 1, "水库", 5), ("11月30日", 2, "", 10)], INCLUDES, 15),
        ([("6月30日", 3, "累计", 15), ("11月30日", 4, "累计", 20)], INCLUDES, 20),
    ],
)
def test_a_sum_adds_only_its_surplus_and_is_asked_about_once(clerk, people, rows, answer, total, is_grid_first):
    files = [lambda: grid(clerk), lambda: ledger(clerk, *((ME, *row) for row in rows)).answer(OWN)]
    first, second = files if is_grid_first else reversed(files)
    first().add()
    preview = second()
    assert preview.page.can_add != bool(answer)
    preview.answer(answer, OWN).add()
    assert points(people) == total
    for send in files:
        again = send()
        assert (again.page.value_questions, again.changes) == ([], [])


def test_a_sum_of_one_goes_with_the_others_of_its_day_also_when_sent_alone(clerk, people):
    grid(clerk, ("√", "请假")).add()
    mine = ME, "11月30日", 1, "", 5
    preview = ledger(clerk, mine, (OTHER, "11月30日", 3, "", 15))
    (question,) = preview.answer(OWN).page.value_questions
    assert f"第2行{ME}（台账1，考勤1）、第3行{OTHER}（台账3，考勤2）" in question.label
    preview.answer(INCLUDES, OWN).add()
    assert points(people) == 5
    assert ME not in {name for _what, name in ledger(clerk, mine).changes}


def test_each_deputy_can_have_an_answer(clerk, people):
    grid(clerk).add()
    preview = ledger(clerk, *((name, "11月30日", 2, "", 10) for name in (ME, OTHER))).answer("逐人确认", OWN)
    mine, hers = preview.page.value_questions
    preview.post(**{mine.key: BESIDES, hers.key: INCLUDES}).answer(OWN).add()
    assert points(people) == 10 + 2 * BY_TABLE
    assert DeputyPage(Mandate.objects.get(deputy__name=OTHER), 2025, people.insider).points == "10"


def test_an_answer_given_with_the_grid_is_changed_with_the_ledger(clerk, people):
    row = ME, "11月30日", 2, "", 10
    ledger(clerk, row).answer(OWN).add()
    preview = grid(clerk)
    (question,) = preview.page.value_questions
    preview.answer(BESIDES).add()
    ledger(clerk, row).post(undo=question.key).answer(INCLUDES, OWN).replace()
    assert points(people) == 10


def test_undoing_the_grid_leaves_the_ledger_as_it_was(clerk):
    ledger(clerk, (ME, "11月30日", 2, "水库", 10)).answer(OWN).add()
    done = grid(clerk).answer(INCLUDES).add()
    assert Record.objects.get().title == "水库（含考勤）"
    undo(clerk, done)
    assert Record.objects.get().title == "水库"


def test_pages_show_each_activity_once_and_the_surplus_as_such(clerk, people):
    grid(clerk).add()
    points(people)
    ledger(clerk, (ME, "3月12日", 1, "水库", 6), (ME, "11月30日", 2, "河道", 12)).answer(INCLUDES, OWN).add()
    points(people)
    page = DeputyPage(people.deputy_mandate, 2025, people.insider)
    rows = [row for _title, _sum, lines in page.headings for line in lines for row in line.rows]
    assert [(row["title"], row["points"]) for row in rows] == [
        *[("视察", "+6")] * 2,
        ("河道，除已另列的外还有1项", "+6"),
    ]
    assert [title for title, _link in rows[0]["repeats"]] == ["水库"]
    assert "考勤以外另有" in clerk.get(reverse("duty_file", args=[people.deputy_mandate.pk])).text


def test_a_kind_has_one_name_for_all_deputies(clerk, people):
    adopt(people, "default")
    rows = ("姓名", "7月9日培训"), (ME, "√"), (OTHER, "√")
    Preview(clerk, reverse("import_attendance_grid"), rows, year=2025).add()
    ledger(clerk, (ME, "9月1日", 1, "", 5), item="参加学习培训").answer(OWN).add()
    files = (DutyFile(each, people.insider) for each in Mandate.objects.filter(deputy__name__in=(ME, OTHER)))
    assert len({row.kind for file in files for row in file.done}) == 1


def test_the_preview_names_years_that_come_to_more_or_less_than_the_ledger(clerk):
    grid(clerk).add()
    preview = ledger(clerk, (ME, "3月12日", 1, "", 5), (OTHER, "12月1日", 2, "全年", 10)).answer(OWN)
    assert f"年度积分与表中不同：{ME}：{5 + BY_TABLE}。" in clerk.get(preview.url).text


@pytest.mark.parametrize(
    ("title", "months"),
    [
        ("1—11月", (1, 11)),
        ("三月至十一月", (3, 11)),
        ("前三季度", (1, 9)),
        ("本季度", (10, 12)),
        ("10月份", (10, 10)),
        ("截至10月底累计", (1, 11)),
        ("3月12日视察", ()),
    ],
)
def test_the_months_that_a_row_names(title, months):
    named = months_in(title, date(2025, 11, 30))
    assert (*named[:1], *named[-1:]) == months
