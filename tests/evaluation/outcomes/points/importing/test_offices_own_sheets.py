"""A made-up office's checked ledger and attendance grid, with totals that are counted by hand under 石鼓's table."""

import io
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from openpyxl import Workbook

from evaluation.base.core.audit import log_event
from evaluation.base.roster.models import Deputy, Mandate, TableImport
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.points.importers import WHOSE_FIGURES
from evaluation.outcomes.points.ledger import posting as ledger
from evaluation.outcomes.points.ledger.freshness import sources_of
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.rules import Heading, Line
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.public.queries import deeds_of
from evaluation.work.duty.actions.activities import plan_activity
from evaluation.work.duty.actions.records import add_record, check_record, verify_record
from evaluation.work.duty.attendance.grid import grid_layout
from evaluation.work.duty.models import Activity, Attendance, DutyYear, Record
from evaluation.work.duty.queries import start_of
from tests.evaluation.outcomes.points.importing.files import open_questions
from tests.evaluation.outcomes.points.office import adopt, confirm, points
from tests.people import make_deputy, sign_in
from tests.previews import choice
from tests.tables import workbook

DOCTOR, FARMER = "张伟（县医院院长）", "张伟（石桥村主任）"
HEAD = ("姓名", "日期", "项目", "自评分", "初审分", "核定分", "审核意见", "合计")
LEDGER = {
    "第一代表小组": (
        HEAD,
        ("唐小溪", "2月3日", "走访选民", 3, 3, 3, None, 14),
        (None, "2月4日", "收集群众意见3条", 3, 3, 3),
        (None, "4月1日", "志愿服务", 5, 5, 0, "属于本职工作"),
        (None, "6月9日", "进站接待", 8, 8, 8),  # the table gives 5
        ("张伟", "1月5日", "捐款", 5, 5, 5, None, 10),
        (None, "7月5日", "捐款", 5, 5, 5),  # the table counts one a year
    ),
    "2组": (
        HEAD,
        ("张伟", "3月8日", "慰问", 5, 5, 5),
        (None, "3月9日", "走访选民", 3, 3, 3),
        (None, "小计", None, None, None, 9),  # the office added wrongly
        ("曹国庆", "9月1日", "走访选民", 3, 3, 3),
    ),
}
GRID = (
    ("2025年代表考勤表",),
    ("序号", "姓名", "代表团", "十五届人大二次会议", "视察", "履职培训", "出席次数"),
    (None, None, None, "3月5日至7日", "5月12日", "9.9"),
    (1, "唐小溪", "第一代表小组", "√", "√", "请假", 2),  # 35 + 4
    (2, "张伟", "第一代表小组", "√", "×", None, 1),  # 35 − 10
    (3, "张伟", "第二代表小组", "请假", None, "√", 1),  # 4
    (4, "曹国庆", "第二代表小组", None, "×", "√", 2),  # 4: he was elected in August
)


@pytest.fixture
def clerk(people):
    for post, group in (("县医院院长", people.first_group), ("石桥村主任", people.second_group)):
        mandate = make_deputy(people.town, people.term, "张伟", group=group)
        Deputy.objects.filter(pk=mandate.deputy_id).update(mark=post, employer_title=post)
    late = make_deputy(people.town, people.term, "曹国庆", group=people.second_group)
    Mandate.objects.filter(pk=late.pk).update(started_on=date(2025, 8, 1))
    adopt(people, "shigu")
    return sign_in(people.insider)


def upload(clerk, page, sheets):
    book, data = Workbook(), io.BytesIO()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(data)
    sent = {"table": SimpleUploadedFile("表.xlsx", data.getvalue()), "year": 2025}
    return clerk.post(reverse(page, query={"year": 2025}), sent).url


def answer(clerk, preview, choice):
    """Answer the only question, and return the new preview."""
    (question,) = open_questions(clerk.get(preview).context["page"])
    assert (choice, choice) in question.choices
    return clerk.post(preview, {question.key: choice}, follow=True).context["page"]


def shown_points(clerk):
    assert "积分计算于" in clerk.get(reverse("points"), {"year": 2025}).text
    return {
        score.mandate.deputy.distinct_name: score.points
        for score in YearScore.objects.filter(year=2025).exclude(points=0)
    }


def undo(clerk):
    return clerk.post(reverse("undo_table_import", args=[TableImport.objects.first().pk]))


@pytest.mark.slow
@pytest.mark.parametrize(("choice", "first", "doctor"), [("以台账为准", 14, 10), ("以积分表为准", 11, 5)])
def test_the_office_says_once_whose_figures_count_and_the_preview_is_what_is_saved(
    people, clerk, choice, first, doctor
):
    preview = upload(clerk, "import_ledger", LEDGER)
    page = clerk.get(preview).context["page"]
    assert not page.errors
    assert [(total.name, total.theirs, total.ours) for total in page.differing] == [
        ("唐小溪", "14", "11"),
        (DOCTOR, "10", "5"),
        (FARMER, "9", "8"),
    ]
    assert page.differing[2].why == "表中各行相加为8分"
    assert "第一代表小组 7" in page.differing[1].why
    clerk.post(preview, {"confirm": page.digest})
    assert not Record.objects.exists()
    previewed = {total.name: int(total.ours) for total in answer(clerk, preview, choice).reading.totals}
    confirm(clerk, preview)
    assert shown_points(clerk) == previewed == {"唐小溪": first, DOCTOR: doctor, FARMER: 8, "曹国庆": 3}
    refused = Record.objects.get(kind="volunteering")
    assert (refused.state, refused.own_points, refused.decisions.get().reason) == ("not_counted", 5, "own_job")
    assert sum(deeds_of(people.deputy_mandate, people.town, 2025).values()) == 1 + 3 + 1
    confirm(clerk, upload(clerk, "import_ledger", LEDGER))
    assert Record.objects.count() == 9


@pytest.mark.slow
def test_grid_and_ledger_together_give_the_hand_count_at_once_and_the_grid_can_be_undone(clerk):
    preview = upload(clerk, "import_ledger", LEDGER)
    answer(clerk, preview, "以台账为准")
    confirm(clerk, preview)
    for _again in range(2):
        preview = upload(clerk, "import_attendance_grid", {"考勤": GRID})
        page = answer(clerk, preview, "未邀请")
        assert [(total.name, total.theirs, total.ours) for total in page.differing] == [("曹国庆", "2", "1")]
        confirm(clerk, preview)
    assert list(Activity.objects.values_list("kind", "state", "half_days", "invited", "came")) == [
        ("session", "held", 6, 3, 2),
        ("inspection", "held", 1, 2, 1),
        ("training", "held", 1, 3, 2),
    ]
    assert shown_points(clerk) == {"唐小溪": 14 + 39, DOCTOR: 10 + 25, FARMER: 8 + 4, "曹国庆": 3 + 4}
    clerk.post(reverse("undo_table_import", args=[TableImport.objects.all()[1].pk]))
    assert (Activity.objects.count(), DutyYear.objects.count()) == (0, 0)
    assert shown_points(clerk) == {"唐小溪": 14, DOCTOR: 10, FARMER: 8, "曹国庆": 3}


@pytest.mark.slow
def test_a_ledger_that_counts_in_place_of_the_grid_keeps_its_checked_score(clerk):
    grid = {"考勤": [("姓名", "3月5日人代会", "5月1日视察"), ("唐小溪", "√", "√")]}
    confirm(clerk, upload(clerk, "import_attendance_grid", grid))
    ledger = {"台账": [("姓名", "日期", "项目", "得分"), ("唐小溪", "3月5日", "参加人代会", 30)]}
    preview = upload(clerk, "import_ledger", ledger)
    clerk.post(preview, {WHOSE_FIGURES: "以台账为准"})
    (total,) = answer(clerk, preview, "只计台账").agreeing
    assert (total.theirs, total.ours) == ("30", "30"), "the ledger is compared with its own rows"
    confirm(clerk, preview)
    assert shown_points(clerk) == {"唐小溪": 34}


@pytest.mark.slow
def test_a_column_goes_to_the_activity_that_the_system_has_and_asks_for_what_it_lacks(people, clerk):
    at = start_of(date(2025, 5, 12))
    planned = plan_activity(
        congress=people.town,
        by=people.insider,
        kind="inspection",
        title="视察水利",
        place="水库",
        begins_at=at,
        ends_at=at,
        notes="",
        in_plan=True,
        groups=[people.first_group],
    )
    rows = [("姓名", "视察（5月12日）", "观摩"), ("唐小溪", "√", "√"), ("苏映荷", "未邀请", "×"), (DOCTOR, "请假", "√")]
    preview = upload(clerk, "import_attendance_grid", {"考勤": rows})
    (day,) = clerk.get(preview).context["page"].errors
    clerk.post(preview, {day.key: "6月1日"})
    answer(clerk, preview, "调研")
    confirm(clerk, preview)
    assert list(Activity.objects.values_list("title", "kind", "state", "invited", "came")) == [
        ("视察水利", "inspection", "held", 2, 1),
        ("观摩", "research", "held", 3, 2),
    ]
    undo(clerk)
    assert list(Activity.objects.values_list("pk", "state", "invited", "came")) == [(planned.pk, "planned", 3, 0)]
    assert not Attendance.objects.exclude(presence="").exists()


@pytest.mark.slow
def test_namesakes_that_the_file_does_not_tell_apart_are_asked_about_once(clerk):
    rows = [("张伟", f"5月{day}日", "走访选民") for day in range(1, 13)]
    months = {"5月": [HEAD[:3], *rows[:6]], "6月": [HEAD[:3], *rows[6:]]}
    preview = upload(clerk, "import_ledger", months)
    answer(clerk, preview, FARMER)
    confirm(clerk, preview)
    assert shown_points(clerk) == {FARMER: 36}
    assert clerk.get(upload(clerk, "import_ledger", months)).context["page"].value_questions


@pytest.mark.slow
def test_two_rows_of_namesakes_in_a_list_are_two_people_and_no_repeat(clerk):
    preview = upload(clerk, "import_attendance_grid", {"考勤": [("姓名", "5月1日视察"), ("张伟", "√"), ("张伟", "√")]})
    errors = clerk.get(preview).context["page"].errors
    assert [(error.row, set(error.suggested)) for error in errors] == [(2, {DOCTOR, FARMER}), (3, {DOCTOR, FARMER})]
    clerk.post(preview, {errors[0].key: DOCTOR, errors[1].key: FARMER})
    confirm(clerk, preview)
    assert Activity.objects.get().came == 2


@pytest.mark.parametrize(
    "header",
    [
        [("姓名", "小组活动（3月5日）", "小组活动（6月5日）")],
        [("姓名", "3/5 小组活动", "2025.6.5小组活动")],
        [(None, "3月5日", "六月五日"), ("姓名", "小组活动", "小组活动")],
        [("姓名", "小组活动", "小组活动"), ("日期", date(2025, 3, 5), date(2025, 6, 5))],
    ],
)
def test_the_days_of_a_grid_are_found_wherever_its_header_has_them(header):
    reading = read_records(workbook(*header, ("唐小溪", "△", "1"), ("注：△请假",)), grid_layout(2025))
    assert not reading.errors
    cells = reading.records[0].values["marks"]
    assert [(cell.event.title, cell.event.first, cell.entry.presence) for cell in cells] == [
        ("小组活动", date(2025, 3, 5), "leave"),
        ("小组活动", date(2025, 6, 5), "present"),
    ]


@pytest.mark.slow
def test_a_deputy_s_page_recounts_and_a_long_list_says_that_it_is_behind(people, clerk, monkeypatch):
    ledger.count_year(people.town, 2025)
    add_record(mandate=people.deputy_mandate, by=people.insider, kind="breach", day=date(2025, 5, 6), title="通报")
    monkeypatch.setattr(ledger, "WHILE_WAITING", 1)
    assert "此后登记的内容尚未计入" in clerk.get(reverse("points"), {"year": 2025}).text
    score = clerk.get(reverse("points_of", args=[people.deputy_mandate.pk]), {"year": 2025}).context["page"].score
    assert (score.points, score.veto) == (-10, "违反纪律被通报")


def test_the_ways_back_that_change_what_scores_outdate_a_count(people):
    for action in ("plan.restore_plan", "plan.untie_name", "meeting.restore_meeting", "library.take_back_reading"):
        counted = sources_of(people.town.pk, 2025)
        log_event(people.insider, action, people.town)
        assert sources_of(people.town.pk, 2025) != counted, action


@pytest.mark.slow
def test_a_deputy_scores_themselves_on_the_office_s_own_line_and_the_table_counts_after_both_checks(people):
    own = Heading("本地项目", (Line("flood", "参加防汛值守", Decimal(6), by_hand=True),))
    adopt(people, replace(presets()["shigu"], headings=(*presets()["shigu"].headings, own)))
    deputy, today = sign_in(people.deputy), timezone.localdate()
    assert "参加防汛值守（" in deputy.get(reverse("add_record"), {"is": "duty"}).text
    deputy.post(
        reverse("add_record"), {"kind": "other:flood", "title": "守堤", "day": today, "quantity": 1, "own_points": 8}
    )
    record = Record.objects.get()
    shown = dict(sign_in(people.insider).get(reverse("record", args=[record.code])).context["page"].facts)
    assert (shown["自评分"], shown["积分项目"][:6], points(people, year=today.year)) == ("8", "参加防汛值守", 0)
    verify_record(record=check_record(record=record, by=people.colleague), by=people.insider)
    assert points(people, year=today.year) == 6


@pytest.mark.slow
def test_neither_the_day_a_grid_was_drawn_up_nor_its_other_columns_become_an_activity(clerk):
    rows = [("制表日期：2026年1月5日",), ("姓名", "5月1日视察", "联络员", "是否驻会"), ("唐小溪", "√", "何清", "是")]
    preview = upload(clerk, "import_attendance_grid", {"考勤": rows})
    (error,) = clerk.get(preview).context["page"].errors
    clerk.post(preview, choice(clerk.get(preview).context["page"], error.column, "不导入"))
    confirm(clerk, preview)
    assert Activity.objects.get().begins_at == start_of(date(2025, 5, 1))
