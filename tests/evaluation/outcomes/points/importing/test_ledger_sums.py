"""A ledger's row that adds up attendance gives the same points, whichever file comes first."""

import re
from datetime import date

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.points.models import Entry
from evaluation.outcomes.points.presenters.deputy import DeputyPage
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.models import Record
from evaluation.work.duty.records.row_words import months_in
from tests.evaluation.outcomes.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import Preview, undo

pytestmark = pytest.mark.slow
ME, OTHER = "唐小溪", "苏映荷"
BY_TABLE = 4  # points for an inspection; the ledger gives 5
INCLUDES, BESIDES, OWN = "含已有记录，不重复计算", "是另外的", "以台账为准"
AMONG = "已含在其中，不重复计算"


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
        ([("上半年", 2, "", 10)], BESIDES, 10 + 2 * BY_TABLE),
        ([("6月18日", 1, "视察一季度重点项目", 5)], "", 5 + BY_TABLE),
        ([("上半年", 3, "", 15)], INCLUDES, 15),
        ([("3月", "", "", 5)], INCLUDES, 5 + BY_TABLE),
        ([("2025年", "", "视察3次", 15)], "", 15),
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
    assert f"第2行{ME}（本行数量1，已有记录1条）、第3行{OTHER}（本行数量3，已有记录2条）" in question.label
    preview.answer(INCLUDES, OWN).add()
    assert points(people) == 5
    assert ME not in {name for _what, name in ledger(clerk, mine).changes}


@pytest.mark.parametrize("is_one_file", [True, False])
def test_a_period_includes_the_ledger_s_own_rows_in_it(clerk, people, is_one_file):
    *earlier, last = (ME, "4月1日", 1, "", 5), (ME, "6月30日", 3, "累计", 15), (ME, "1-11月", 4, "", 20)
    for rows in [[*earlier, last]] if is_one_file else [earlier, [last]]:
        ledger(clerk, *rows).answer(INCLUDES, OWN).add()
    assert points(people) == 20


@pytest.mark.parametrize("period", ["上半年", "全年"])
def test_a_sum_of_two_kinds_includes_both(clerk, people, period):
    rows = ("姓名", "3月12日视察", "6月18日调研"), (ME, "√", "√")
    Preview(clerk, reverse("import_attendance_grid"), rows, year=2025).add()
    ledger(clerk, (ME, period, "", "参加视察、调研2次", 10)).answer(INCLUDES, OWN).add()
    assert points(people) == 10


def test_an_item_is_matched_once_whatever_its_period_and_count(clerk):
    items = "参加调研3次", "下半年下村摸情况共2次", "下村摸情况4次"
    rows = [("姓名", "日期", "项目"), *((ME, f"{month}月9日", item) for month, item in enumerate(items, 1))]
    preview = Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows)
    assert len(preview.page.value_questions) == 1
    preview.answer("参加调研").add()
    assert list(Record.objects.order_by("day").values_list("quantity", flat=True)) == [3, 2, 4]


@pytest.mark.parametrize(
    ("item", "note", "count"),
    [
        ("视察", "视察1次、调研1次", 2),
        ("视察", "视察、调研各2次", 4),
        ("视察", "视察1次、调研2次，共3次", 3),
        ("视察", "参加3次，其中夜查1次", 3),
        ("视察", "参加3次（水库2次、河道1次）", 3),
        ("视察", "五届三次会议前第2次视察", 1),
        ("提出代表建议", "道路建议1件、路灯建议1件", 2),
        ("提出代表建议", "建议2件，办结2件", 2),
        ("收集意见", "走访选民3次", 3),
        ("收集意见3次", "", 3),
        ("收集意见", "路灯问题，协调3次", 1),
    ],
)
def test_several_counts_in_one_row(clerk, item, note, count):
    (record,) = ledger(clerk, (ME, "11月30日", "", note, ""), item=item).page.reading.records
    assert record.values["quantity"] == count


@pytest.mark.parametrize("more", [0, 1])
def test_a_period_is_proposed_as_a_sum_whose_score_is_queried_only_if_it_differs(clerk, more):
    grid(clerk).add()
    preview = ledger(clerk, (ME, "一季度", 2, "", 2 * BY_TABLE + more))
    assert INCLUDES in [question.proposed for question in preview.page.value_questions]
    assert [f"第2行{ME}" in question.label for question in preview.answer(INCLUDES).page.value_questions] == [
        True
    ] * more


def test_the_duty_file_has_the_points_that_a_year_begins_with(clerk, people):
    adopt(people, next(key for key, table in presets().items() if any(line.granted for line in table.lines)))
    grid(clerk).add()
    total = points(people)
    told = " ".join(row.title for row in DutyFile(people.deputy_mandate, people.insider).done if row.day.year == 2025)
    assert sum(map(float, re.findall(r"(-?[\d.]+)分", told))) == total


def test_a_period_includes_a_row_that_comes_later_and_stands_in_place_of_its_day(clerk, people):
    ledger(clerk, (ME, "1-6月", 2, "", 10)).answer(OWN).add()
    ledger(clerk, (ME, "3月3日", 1, "水库", 5)).answer(AMONG, OWN).add()
    assert points(people) == 10
    assert [row.when for row in DutyFile(people.deputy_mandate, people.insider).done] == [
        date(2025, 3, 3),
        "2025年1-6月",
    ]
    assert (
        ">2025年1-6月<" in clerk.get(reverse("points_of", args=[people.deputy_mandate.pk], query={"year": 2025})).text
    )


@pytest.mark.parametrize("period", ["上半年", "全年"])
def test_a_forgotten_row_can_be_added_to_a_sum_and_stays_so(clerk, people, period):
    rows = (ME, period, "", "视察2次", 10), (ME, "3月3日", 1, "水库", 5)
    first = ledger(clerk, rows[0]).answer(OWN)
    assert ("日期", period) in first.page.rows[0][1]
    first.add()
    ledger(clerk, rows[1]).answer(BESIDES, OWN).add()
    assert points(people) == 15
    whole = ledger(clerk, *rows)
    assert (whole.page.value_questions, whole.changes) == ([], [])


@pytest.mark.parametrize("order", ["together", "longer first", "shorter first"])
@pytest.mark.parametrize("shorter", ["一季度", "二季度"])
@pytest.mark.parametrize(("answers", "total"), [((INCLUDES, AMONG), 15), ((BESIDES,), 25)])
def test_two_periods_follow_the_answer_in_any_order(clerk, people, order, shorter, answers, total):
    rows = [(ME, "1-6月", 3, "", 15), (ME, shorter, 2, "水库", 10)]
    files = {"together": [rows], "longer first": zip(rows), "shorter first": zip(rows[::-1])}
    imports = [ledger(clerk, *file).answer(*answers, OWN).add() for file in files[order]]
    assert points(people) == total
    whole = ledger(clerk, *rows).replacing(*imports).answer(*answers)
    assert (whole.page.changes.unchanged + whole.page.changes.counts["changed"], whole.page.changes.totals) == (2, [])


def test_a_later_sum_for_the_year_replaces_the_earlier_one(clerk, people):
    ledger(clerk, (ME, "11月10日", 4, "全年4次", 20)).answer(OWN).add()
    ledger(clerk, (ME, "12月20日", 5, "全年5次", 25)).answer(OWN).replace()
    assert points(people) == 25


def test_a_corrected_sum_is_not_asked_whether_it_includes_itself(clerk):
    ledger(clerk, (ME, "三季度", 3, "", ""), (ME, "8月1日", 1, "", "")).answer(INCLUDES).add()
    preview = ledger(clerk, (ME, "三季度", 4, "", "")).post(undo="value:sum:2025-09-30 视察“三季度视察”")
    assert not [question for question in preview.page.value_questions if (AMONG, AMONG) in question.choices]


def test_a_subtotal_with_rows_after_it_agrees(clerk):
    rows = [(ME, "3月3日", "视察", 4), ("小计", "", "", 4), (ME, "5月3日", "视察", 4)]
    preview = Preview(clerk, reverse("import_ledger", query={"year": 2025}), [("姓名", "日期", "项目", "得分"), *rows])
    assert [(total.theirs, total.ours) for total in preview.page.reading.totals] == [("8", "8")]


@pytest.mark.parametrize(
    ("item", "proposed"),
    [
        ("参加乡村振兴调研", "参加调研"),
        ("未参加乡村调研", ""),
        ("下村调研并走访", ""),
        ("提出建议《关于路灯的建议》", "提出代表建议"),
    ],
)
def test_an_item_is_proposed_only_for_taking_part_in_one_kind(clerk, item, proposed):
    (question,) = ledger(clerk, (ME, "3月3日", 1, "", ""), item=item).page.value_questions
    assert question.proposed == proposed


@pytest.mark.parametrize(
    ("first", "later", "total"),
    [
        (("12月10日", 4, "全年4次", 20), ("12月20日", 1, "扫雪", 5), 25),
        (("三季度", 3, "", 15), ("9月30日", 1, "水库", 5), 15),
    ],
)
def test_a_supplement_beside_a_sum(clerk, people, first, later, total):
    ledger(clerk, (ME, *first)).answer(OWN).add()
    ledger(clerk, (ME, *later)).answer(AMONG, OWN).add()
    assert points(people) == total


@pytest.mark.parametrize("repeated", [0, 1])
def test_a_supplement_outlasts_the_correction_of_the_ledger(clerk, people, repeated):
    def sent(name, *rows):
        rows = [("姓名", "日期", "项目"), *((*row, "视察") for row in rows)]
        return Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows, name=name)

    kept = [(OTHER, f"{month}月9日") for month in range(1, 7)]
    sent("台账.csv", *kept, (ME, "8月9日")).add()
    sent("补充.csv", *kept[:repeated], (ME, "11月6日")).add()
    sent("台账2.csv", *kept, (OTHER, "8月9日")).replace()
    assert Record.objects.get(mandate=people.deputy_mandate, state="verified").day == date(2025, 11, 6)


def test_a_running_half_year_can_include_a_quarter_that_is_imported_later(people):
    adopt(people, "shigu")
    for day, row in (10, (ME, "下半年", 5, "", 25)), (28, (ME, "四季度", 3, "", 15)):
        with time_machine.travel(date(2025, 12, day)):
            ledger(sign_in(people.insider), row).answer(AMONG, OWN).add()
    assert points(people) == 25


def test_a_description_is_read_and_its_period_said_once(clerk):
    rows = [("姓名", "时间", "项目", "履职内容"), (ME, "1-6月", "视察", "上半年视察共6次")]
    Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows).add()
    assert Record.objects.values_list("title", "quantity").get() == ("上半年视察共6次（合计）", 6)


def test_a_running_period_is_dated_today_and_known_again_later(people):
    adopt(people, "shigu")
    row, year = (ME, "全年", 2, "", 10), 2025
    for day in (10, 20):
        with time_machine.travel(date(year, 1, day)):
            ledger(sign_in(people.insider), row).answer(OWN).add()
    assert Record.objects.get().day == date(year, 1, 10)


@pytest.mark.parametrize(("days", "absences"), [(["6月17日"], 1), (["6月17日", "6月18日"], 2), (["7月1日"], 2)])
def test_an_absence_a_day_off_is_deducted_once(clerk, people, days, absences):
    grid(clerk, ("√", "缺席")).add()
    ledger(clerk, *((ME, day, 1, "", -5) for day in days), item="无故缺席").answer(OWN).add()
    points(people)
    assert (
        Entry.objects.filter(mandate=people.deputy_mandate, claimed__lt=0).exclude(limited_by="twice").count()
        == absences
    )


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
    assert Record.objects.get().title == "水库（合计）"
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
        ("上半年2次、下半年1次", (1, 12)),
        ("本季度", (10, 12)),
        ("10月份", (10, 10)),
        ("截至10月底累计", (1, 11)),
        ("3月12日视察", ()),
    ],
)
def test_the_months_that_a_row_names(title, months):
    named = months_in(title, date(2025, 11, 30))
    assert (*named[:1], *named[-1:]) == months


def test_a_ledger_finds_its_year_once_its_columns_are_known(clerk):
    rows = ("姓名", "日期", "干了啥"), (ME, "2025-11-06", "视察")
    preview = Preview(clerk, reverse("import_ledger", query={"year": 2026}), rows)
    assert preview.post(**{"column:干了啥": "item"}).add().target == "2025"


def test_in_january_the_appraisal_proposes_the_year_that_has_the_points(clerk, people):
    ledger(clerk, (ME, "11月6日", 1, "", "")).add()
    for day, year in ("2026-01-05", 2025), ("2026-11-05", 2026):
        with time_machine.travel(day):
            assert sign_in(people.insider).get("/appraisals/").context["form"].initial["year"] == year


@pytest.mark.parametrize("resent", ["甲.csv", "乙.csv"])
def test_a_ledger_that_is_sent_again_does_not_replace_the_same_clerk_s_other_one(clerk, resent):
    def sent(name, rows):
        rows = [("姓名", "日期", "项目"), *((*row, "视察") for row in rows)]
        return Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows, name=name)

    days = {"甲.csv": 2, "乙.csv": 20}
    files = {name: [(ME, "11月6日"), *((OTHER, f"{m}月{day}日") for m in range(1, 6))] for name, day in days.items()}
    sent("甲.csv", files["甲.csv"]).add()
    sent("乙.csv", files["乙.csv"]).add()
    sent(resent, files[resent][:-1]).replace()
    assert Record.objects.filter(state="verified").count() == 10
