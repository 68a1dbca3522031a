"""How a ledger's rows are read and shown: their items, quantities and periods."""

import re
from datetime import date

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.points.ledger.titles import months_in
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.models import Record
from tests.evaluation.outcomes.points.importing.files import (
    BOTH,
    BY_TABLE,
    ME,
    OTHER,
    OWN_SCORES,
    grid,
    ledger,
    open_questions,
)
from tests.evaluation.outcomes.points.office import adopt, points
from tests.people import sign_in
from tests.replacing import Preview

pytestmark = pytest.mark.slow


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


def test_an_item_is_matched_once_whatever_its_period_and_count(clerk):
    items = "参加调研3次", "下半年下村摸情况共2次", "下村摸情况4次"
    rows = [("姓名", "日期", "项目"), *((ME, f"{month}月9日", item) for month, item in enumerate(items, 1))]
    preview = Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows)
    assert len(open_questions(preview.page)) == 1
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


def test_the_duty_file_has_the_points_that_a_year_begins_with(clerk, people):
    adopt(people, next(key for key, table in presets().items() if any(line.granted for line in table.lines)))
    grid(clerk).add()
    total = points(people)
    told = " ".join(row.title for row in DutyFile(people.deputy_mandate, people.insider).done if row.day.year == 2025)
    assert sum(map(float, re.findall(r"(-?[\d.]+)分", told))) == total


def test_a_period_stands_in_place_of_its_day(clerk, people):
    ledger(clerk, (ME, "1-6月", 2, "", 10)).answer(OWN_SCORES).add()
    ledger(clerk, (ME, "3月3日", 1, "水库", 5)).answer(OWN_SCORES).add()
    assert points(people) == 15
    assert [row.when for row in DutyFile(people.deputy_mandate, people.insider).done] == [
        date(2025, 3, 3),
        "2025年1-6月",
    ]
    assert (
        ">2025年1-6月<" in clerk.get(reverse("points_of", args=[people.deputy_mandate.pk], query={"year": 2025})).text
    )


def test_a_later_sum_for_the_year_replaces_the_earlier_one(clerk, people):
    ledger(clerk, (ME, "11月10日", 4, "全年4次", 20)).answer(OWN_SCORES).add()
    ledger(clerk, (ME, "12月20日", 5, "全年5次", 25)).answer(OWN_SCORES).replace()
    assert points(people) == 25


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
    (question,) = open_questions(ledger(clerk, (ME, "3月3日", 1, "", ""), item=item).page)
    assert question.proposed == proposed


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


def test_a_description_is_read_and_its_period_said_once(clerk):
    rows = [("姓名", "时间", "项目", "履职内容"), (ME, "1-6月", "视察", "上半年视察共6次")]
    Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows).add()
    assert Record.objects.values_list("title", "quantity").get() == ("上半年视察共6次", 6)


def test_a_running_period_is_dated_today_and_known_again_later(people):
    adopt(people, "shigu")
    row, year = (ME, "全年", 2, "", 10), 2025
    for day in (10, 20):
        with time_machine.travel(date(year, 1, day)):
            ledger(sign_in(people.insider), row).answer(OWN_SCORES).add()
    assert Record.objects.get().day == date(year, 1, 10)


def test_a_kind_has_one_name_for_all_deputies(clerk, people):
    adopt(people, "default")
    rows = ("姓名", "7月9日培训"), (ME, "√"), (OTHER, "√")
    Preview(clerk, reverse("import_attendance_grid"), rows, year=2025).add()
    ledger(clerk, (ME, "9月1日", 1, "", 5), item="参加学习培训").answer(BOTH, OWN_SCORES).add()
    files = (DutyFile(each, people.insider) for each in Mandate.objects.filter(deputy__name__in=(ME, OTHER)))
    assert len({row.kind for file in files for row in file.done}) == 1


def test_the_preview_names_years_that_come_to_more_or_less_than_the_ledger(clerk):
    grid(clerk).add()
    preview = ledger(clerk, (ME, "3月12日", 1, "", 5)).answer(BOTH, OWN_SCORES)
    assert f"年度积分与表中不同：{ME}：{5 + 2 * BY_TABLE}。" in clerk.get(preview.url).text


@pytest.mark.parametrize(
    ("title", "months"),
    [
        ("1—11月", (1, 11)),
        ("三月至十一月", (3, 11)),
        ("前三季度", (1, 9)),
        ("上半年2次、下半年1次", (1, 12)),
        ("10月份", (10, 10)),
        ("截至10月底累计", ()),
        ("3月12日视察", ()),
    ],
)
def test_the_months_that_a_row_names(title, months):
    named = months_in(title)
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
