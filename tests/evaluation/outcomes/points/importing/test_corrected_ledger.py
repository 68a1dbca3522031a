"""A corrected ledger or grid replaces the earlier one."""

from dataclasses import replace
from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import TableImport
from evaluation.base.table_reader.namesakes import Namesake
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.actions import enter_points, publish_quarter
from evaluation.outcomes.points.ledger import entering
from evaluation.outcomes.points.ledger.sealing import broken_seal, seal
from evaluation.outcomes.points.models import Entry
from evaluation.outcomes.points.presenters.deputy import DeputyPage
from evaluation.work.duty.actions.attendance import record_sentence
from evaluation.work.duty.actions.records import strike_record
from evaluation.work.duty.actions.taking_back import delete_record
from evaluation.work.duty.attendance.grid import grid_layout
from evaluation.work.duty.attendance.near_days import SAME
from evaluation.work.duty.models import Activity, Attendance, DutyYear, Record
from tests.evaluation.outcomes.points.importing.files import RECORDS
from tests.evaluation.outcomes.points.office import adopt, enter, points
from tests.evaluation.outcomes.points.test_quarters import show
from tests.people import sign_in
from tests.replacing import Preview, undo
from tests.tables import csv_of
from workflows.jobs.run import run_due

pytestmark = pytest.mark.slow
HEAD, ME = ("姓名", "日期", "项目", "核定分"), "唐小溪"
FIRST = [
    (ME, "5月1日", "进站接待", 5),
    (ME, "5月8日", "走访选民", 3),
    (ME, "6月1日", "慰问", 5),
    (ME, "7月1日", "捐款", 5),
]
CORRECTED = [(ME, "5月1日", "进站接待", 3), (ME, "5月9日", "走访选民", 3), FIRST[3]]
SESSION = [(ME, "1月22日", "参加人代会", 35)]


@pytest.fixture
def clerk(people):
    adopt(people, "shigu")
    return sign_in(people.insider)


def ledger(clerk, rows, name="台账.csv"):
    return Preview(clerk, reverse("import_ledger", query={"year": 2025}), [HEAD, *rows], name=name)


def grid(clerk, *rows):
    return Preview(clerk, reverse("import_attendance_grid"), rows, year=2025)


def test_a_lowered_score_a_corrected_day_and_a_deleted_row_lower_the_total_by_counter_entries(people, clerk):
    first = ledger(clerk, FIRST).add()
    enter(people, "station_duty", day=date(2025, 10, 1))
    assert points(people) == 18 + 5
    seal(people.town)
    posted = list(Entry.objects.values_list("pk", "points"))
    preview = ledger(clerk, CORRECTED, "台账（改）.csv").answer("以台账为准")
    assert preview.changes == [("删除", ME), ("修改", ME), ("修改", ME)]
    assert preview.page.changes.totals == [(ME, "23", "16")]
    assert [(total.theirs, total.ours) for total in preview.page.reading.totals] == [("11", "11")]
    second = preview.replace()
    assert (points(people), broken_seal(people.town)) == (16, None)
    assert list(Entry.objects.values_list("pk", "points"))[: len(posted)] == posted
    assert (undo(clerk, first), undo(clerk, second), points(people)) == (409, 302, 23)
    assert (undo(clerk, first), points(people)) == (302, 5)


def test_the_choice_of_the_ledger_s_own_scores_holds_for_its_correction(people, clerk):
    ledger(clerk, CORRECTED).answer("以台账为准").add()
    ledger(clerk, [(ME, "5月1日", "进站接待", 4), *CORRECTED[1:]]).replace()
    assert (points(people), Record.objects.count()) == (12, 3)


def test_what_was_entered_or_struck_by_hand_stays(people, clerk):
    ledger(clerk, FIRST).add()
    strike_record(record=Record.objects.get(day=date(2025, 5, 1)), by=people.insider, reason="no_evidence")
    by_hand = enter_points(mandate=people.deputy_mandate, line="station_duty", day=date(2025, 9, 1), by=people.insider)
    preview = ledger(clerk, FIRST[:2])
    assert preview.changes == [("删除", ME), ("删除", ME), ("保持不变", ME)]
    preview.replace()
    assert (points(people), Record.objects.get(pk=by_hand.pk).state) == (3 + 5, "verified")


def test_a_file_of_the_same_name_is_added_and_the_clerk_can_tick_several_imports(people, clerk):
    may, june = ledger(clerk, FIRST[:2]).add(), ledger(clerk, FIRST[2:]).add()
    assert points(people) == 18
    preview = ledger(clerk, FIRST[:1]).post(instead=may.pk)
    assert preview.page.changes.offered == [(may, True), (june, False)]
    assert preview.page.changes.totals == [(ME, "18", "15")]
    preview.post(replaces=["", may.pk, june.pk], replace=preview.page.digest)
    assert points(people) == 18, "what other ticks do is seen first"
    assert preview.post(replaces=["", may.pk], instead="").page.can_add
    preview.replacing(may, june).replace()
    assert points(people) == 5


def test_a_replacement_is_not_undone_under_a_later_import_that_brought_its_rows_back(people, clerk):
    ledger(clerk, FIRST).add()
    shorter = ledger(clerk, FIRST[:1]).replace()
    again = ledger(clerk, FIRST).add()
    assert [undo(clerk, done) for done in (shorter, again, shorter)] == [409, 302, 302]
    assert points(people) == 18


def test_a_preview_that_a_later_decision_outdated_saves_nothing(people, clerk):
    ledger(clerk, FIRST).add()
    stale = ledger(clerk, FIRST[:1]).replacing()
    strike_record(record=Record.objects.get(day=date(2025, 6, 1)), by=people.insider, reason="no_evidence")
    assert (stale.replace().saved_at, points(people)) == (None, 13)


def test_a_published_quarter_is_named_and_keeps_its_points(people, clerk):
    ledger(clerk, FIRST).add()
    quarter = publish_quarter(quarter=show(people, 2), by=people.insider)
    preview = ledger(clerk, FIRST[:1]).replacing()
    assert ["已公布" in note for note in preview.page.replacement.notes] == [True]
    preview.replace()
    assert (quarter.lines.get(mandate=people.deputy_mandate).points, points(people)) == (13, 5)


def test_a_long_replacement_takes_effect_all_at_once(people, clerk, monkeypatch):
    ledger(clerk, FIRST).add()
    for module in (entering, actions):
        monkeypatch.setattr(module, "AT_ONCE", 2)
    ledger(clerk, CORRECTED).answer("以台账为准").replace()
    assert points(people) == 18
    run_due()
    assert points(people) == 11


def test_a_quantity_is_rounded_half_up(clerk):
    rows = [("姓名", "日期", "项目", "数量"), (ME, "5月1日", "进站接待", "1.1250")]
    Preview(clerk, reverse("import_ledger", query={"year": 2025}), rows).add()
    assert str(Record.objects.get().amount) == "1.13"


def test_a_corrected_grid_moves_one_activity_removes_another_and_keeps_a_later_entry(people, clerk):
    first = grid(clerk, ("姓名", "1月20日人代会", "5月12日视察"), (ME, "√", "√"), ("苏映荷", "√", "√")).add()
    record_sentence(activity=Activity.objects.get(kind="session"), by=people.insider, line="苏映荷请假")
    preview = grid(clerk, ("姓名", "1月21日至22日人代会"), (ME, "√"), ("苏映荷", "√")).answer("同一次活动")
    assert "删除" not in dict(preview.changes), "the activity without a column stays until the clerk says otherwise"
    preview.answer("删除")
    assert ("保持不变", "苏映荷") in preview.changes
    assert preview.page.changes.totals == [(ME, "2", "1"), ("苏映荷", "1", "0")]
    done = preview.replace()
    assert list(Activity.objects.values_list("begins_at__day", "half_days", "state", "came")) == [(21, 4, "held", 1)]
    assert (Attendance.objects.filter(answer="excused").count(), points(people)) == (1, 35)
    assert DutyYear.objects.get(mandate=people.deputy_mandate).half_days == 4
    assert (undo(clerk, done), points(people)) == (302, 39)
    assert list(Activity.objects.values_list("begins_at__day", "came")) == [(20, 1), (12, 2)]
    assert TableImport.objects.get(pk=first.pk).replaced_by is None


@pytest.mark.parametrize("kind", ["ledger", "grid"])
def test_the_year_of_a_file_decides_what_it_replaces_whichever_year_s_page_took_it(clerk, kind):
    if kind == "ledger":
        ledger(clerk, FIRST).add()
        preview = Preview(clerk, reverse("import_ledger"), [("2025年积分台账",), HEAD, *FIRST[1:]])
    else:
        grid(clerk, ("姓名", "5月18日调研"), (ME, "出席")).add()
        rows = [("2025年考勤表",), ("姓名", "5月18日调研"), (ME, "缺席")]
        preview = Preview(clerk, reverse("import_attendance_grid"), rows, year=2026)
    assert (len(preview.changes), preview.replace().target) == (1, "2025")


def test_a_ledger_that_was_filed_under_the_next_year_is_still_offered(clerk):
    TableImport.objects.filter(pk=ledger(clerk, FIRST).add().pk).update(target="2026")
    assert ledger(clerk, FIRST[1:]).changes == [("删除", ME)]


def test_the_last_file_s_answer_is_proposed_but_not_taken_unseen(clerk):
    rows = ("姓名", "5月18日调研"), (ME, "出席"), ("苏映荷", "")
    grid(clerk, *rows).answer("未邀请").add()
    preview = grid(clerk, *rows)
    assert not preview.page.reading.is_settled
    assert '<option value="未邀请" selected>' in clerk.get(preview.url).text


def test_leave_that_was_entered_by_hand_is_listed_against_the_grid_s_absence(people, clerk):
    rows = ("姓名", "5月18日调研"), (ME, "缺席"), ("苏映荷", "出席")
    grid(clerk, *rows).add()
    Attendance.objects.filter(mandate=people.deputy_mandate).update(answer="excused")
    preview = grid(clerk, *rows)
    assert preview.changes == [("保持不变", ME)]
    preview.replace()
    assert Attendance.objects.get(mandate=people.deputy_mandate).answer == "excused"


@pytest.mark.parametrize(("way", "presence"), [("add", "present"), ("replace", "absent")])
def test_an_empty_cell_of_a_grid_changes_an_entry_only_when_the_grid_replaces(people, clerk, way, presence):
    head = "姓名", "5月18日调研"
    grid(clerk, head, (ME, "出席"), ("苏映荷", "出席")).add()
    getattr(grid(clerk, head, (ME, ""), ("苏映荷", "出席")).answer("缺席"), way)()
    assert Attendance.objects.get(mandate=people.deputy_mandate).presence == presence


def test_a_deputy_s_lines_show_the_corrected_day_and_no_leave_that_was_corrected(people, clerk):
    grid(clerk, ("姓名", "5月18日调研", "8月6日视察"), (ME, "出席", "请假")).add()
    points(people)
    grid(clerk, ("姓名", "5月19日调研", "8月6日视察"), (ME, "出席", "出席")).answer(SAME).replace()
    points(people)
    page = DeputyPage(people.deputy_mandate, 2025, people.insider)
    lines = [line for _title, _sum, own in page.headings for line in own]
    days = [row["day"] for line in lines for row in line.rows if row["day"].month > 1]
    assert sorted(days) == [date(2025, 5, 19), date(2025, 8, 6)]


def test_a_group_on_its_first_row_alone_tells_namesakes_apart():
    wangs = [Namesake(f"王伟（{group}）", {"group": [group]}) for group in ("青山街道", "人民街道")]
    layout = replace(grid_layout(2025), namesakes={"王伟": wangs})

    def names(*groups):
        rows = zip(groups, (ME, "王伟", "吴兰", "刘红", "王伟"), "√√√√√", strict=True)
        reading = read_records(csv_of(("代表小组", "姓名", "5月18日调研"), *rows), layout)
        return [record.values["name"] for record in reading.records][1::3]

    assert names("青山街道", "", "", "人民街道", "") == [wang.printed for wang in wangs]
    assert names("青山街道", "", "青山街道", "人民街道", "") == [None, None]


def test_one_groups_grid_leaves_the_other_group_and_shows_what_it_overwrites(people, clerk):
    head, names = ("姓名", "1月20日人代会", "5月12日视察"), (ME, "苏映荷", "温向阳", "阿依古丽·买买提")
    grid(clerk, head, *((name, "出席", "缺席") for name in names)).add()
    Attendance.objects.filter(mandate=people.deputy_mandate).update(presence="present")
    preview = grid(clerk, head, (ME, "出席", "缺席"), (names[1], "出席", "出席"))
    assert sorted(row.name for row in preview.page.overwritten) == [ME, names[1]]
    preview.add()
    assert sorted(Attendance.objects.values_list("presence", flat=True)) == ["absent"] * 3 + ["present"] * 5


@pytest.mark.parametrize("way", ["add", "replace"])
@pytest.mark.parametrize(("answer", "total"), [("不再导入", 15), ("重新导入", 18)])
def test_a_row_that_somebody_deleted_returns_only_if_the_office_says_so(people, clerk, way, answer, total):
    ledger(clerk, FIRST[:3]).add()
    delete_record(record=Record.objects.get(day=date(2025, 5, 8)), by=people.insider)
    getattr(ledger(clerk, FIRST).answer(answer), way)()
    assert points(people) == total


def test_a_part_of_a_grid_renames_no_activity(clerk):
    grid(clerk, ("姓名", "5月12日视察河道"), (ME, "缺席"), ("苏映荷", "出席")).add()
    grid(clerk, ("姓名", "5月12日视察"), (ME, "出席")).answer("视察河道").add()
    assert Activity.objects.values_list("title", "came").get() == ("视察河道", 2)


def test_a_row_that_does_not_count_is_no_work_in_the_duty_file(people, clerk):
    grid(clerk, ("姓名", "1月22日人代会"), (ME, "√")).add()
    ledger(clerk, [*SESSION, FIRST[0]]).answer(RECORDS).add()
    assert points(people) == 35 + 5
    (work,) = (words for year in DutyFile(people.deputy_mandate, people.insider).years for words in year.work)
    assert "站" in work
    assert work.endswith("（1次）")


def test_undoing_a_grid_of_an_earlier_release_restores_the_rows_that_it_changed(clerk):
    ledger(clerk, SESSION).add()
    done, row = grid(clerk, ("姓名", "1月20日人代会"), (ME, "√")).add(), Record.objects.get()
    done.undo |= {"ledger": {row.pk: "2025-01-22"}, "sums": {row.pk: row.title}}  # as 0.6.0 stored it
    done.save()
    Record.objects.update(day=date(2025, 1, 20), title=f"{row.title}（合计）")
    assert undo(clerk, done) == 302
    assert Record.objects.values_list("day", "title").get() == (row.day, row.title)
