"""Suggestions in a ledger: who seconded them, and which of them the list has already."""

import re
from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.work.duty.models import Record
from evaluation.work.duty.records.adding import record
from tests.evaluation.outcomes.points.office import adopt, confirm, points, upload
from tests.people import sign_in
from tests.replacing import Preview

HEADING = ("姓名", "日期", "项目", "数量", "备注")
LISTED, FURTHER = "含已登记的，不重复计算", "是另外提出的"
pytestmark = pytest.mark.slow


@pytest.fixture
def clerk(people):
    adopt(people, "default")
    return sign_in(people.insider)


def matched(clerk, *items):
    """The preview, with every unknown item taken for a suggestion."""
    preview = upload(clerk, HEADING, *(("唐小溪", "2025-07-08", item, 1, "修路") for item in items))
    findings = clerk.get(preview).context["page"].reading.findings.all
    clerk.post(preview, {each.facts["question"]: "提出代表建议" for each in findings if "question" in each.facts})
    return preview


def listed(mandate, month=1):
    record(mandate=mandate, kind="suggestion", day=date(2025, month, 20), title="修路", source=f"{mandate.pk}:{month}")


def ledger(clerk, day="07-08", names=("唐小溪",), count=2):
    rows = ((name, f"2025-{day}", "提出代表建议", count, "闭会期间建议") for name in names)
    return Preview(clerk, reverse("import_ledger", query={"year": 2025}), [HEADING, *rows])


@pytest.mark.parametrize(("answer", "total"), [(LISTED, 6), (FURTHER, 9)])
@pytest.mark.parametrize("ledger_came_first", [False, True])
def test_a_row_long_after_a_listed_one_is_asked_about_once(clerk, people, answer, total, ledger_came_first):
    if ledger_came_first:
        ledger(clerk).add()
    listed(people.deputy_mandate)
    preview = ledger(clerk).replacing() if ledger_came_first else ledger(clerk)
    (question,) = preview.page.value_questions
    assert "第2行唐小溪已登记2025年1月20日“修路”" in question.label
    assert not preview.page.can_add
    preview.answer(answer)
    (preview.replace if ledger_came_first else preview.add)()
    assert points(people) == total
    again = ledger(clerk)
    assert (again.page.value_questions, again.changes) == ([], [])
    assert not any("另计" in row.title for row in DutyFile(people.deputy_mandate, people.insider).done)


def test_a_further_one_stays_so_when_its_day_is_corrected_and_counts_once_when_it_is_listed(clerk, people):
    listed(people.deputy_mandate)
    ledger(clerk, count=1).answer(FURTHER).add()
    ledger(clerk, "07-09", count=1).answer(FURTHER).replace()
    assert points(people) == 6
    listed(people.deputy_mandate, month=7)
    assert points(people) == 6


def test_a_row_near_a_listed_one_is_only_named(clerk, people):
    for month in (1, 7):
        listed(people.deputy_mandate, month)
    preview = ledger(clerk, count=1)
    assert "第2行唐小溪已登记2025年7月20日“修路”，日期相近" in clerk.get(preview.url).text
    preview.add()
    assert points(people) == 6


def test_rows_of_one_day_and_wording_share_a_question_unless_the_office_parts_them(clerk, people):
    other = Mandate.objects.get(deputy__name="苏映荷")
    for mandate in (people.deputy_mandate, other):
        listed(mandate)
    preview = ledger(clerk, "12-31", ("唐小溪", "苏映荷"))
    assert len(preview.page.value_questions) == 1
    first, second = preview.answer("逐人确认").page.value_questions
    preview.post(**{first.key: FURTHER, second.key: LISTED}).add()
    assert points(people) == 9
    assert Record.objects.get(mandate=other, origin="ledger").title == "闭会期间建议"


def test_an_answer_for_one_deputy_is_none_for_another(clerk, people):
    for mandate in (people.deputy_mandate, Mandate.objects.get(deputy__name="苏映荷")):
        listed(mandate)
    ledger(clerk).answer(LISTED).add()
    (question,) = ledger(clerk, names=("唐小溪", "苏映荷")).page.value_questions
    assert ("苏映荷" in question.label, "唐小溪" in question.label) == (True, False)


@pytest.mark.parametrize(
    ("rows", "answer", "added"),
    [
        ([("02-11", 1, "《关于石桥维修的建议》")], "", []),
        ([("02-11", 1, "关于修缮石桥的建议")], LISTED, []),
        ([("02-11", 1, "关于维修木桥的建议")], FURTHER, ["关于维修木桥的建议"]),
        ([("02-09", 1, "关于维修木桥的建议"), ("02-11", 1, "关于维修石桥的建议")], "", ["关于维修木桥的建议"]),
        ([("02-11", "", "关于清塘的建议、关于养老的建议")], "", ["关于清塘的建议"]),
        ([("02-11", 2, "《关于维修石桥的建议》《关于养老的建议》")], "", []),
        ([("01-31", 1, "1月份提出建议1件")], "", ["代表建议1件，台账未逐件写明标题"]),
        ([("02-14", 1, "垃圾清运")], FURTHER, ["垃圾清运"]),
        ([("03-05", 1, "垃圾清运")], FURTHER, ["垃圾清运"]),
        ([("11-30", 3, "关于养老的建议等3件")], LISTED, ["代表建议1件，台账未逐件写明标题"]),
        ([("06-03", 1, "关于清塘的建议"), ("11-30", 3, "全年共3件")], LISTED, ["关于清塘的建议"]),
        ([("02-10", 2, ""), ("11-30", 3, "全年合计")], LISTED, ["代表建议1件，台账未逐件写明标题"]),
    ],
)
def test_what_a_ledger_adds_to_the_list(clerk, people, rows, answer, added):
    for title in ("关于维修石桥的建议", "关于养老的建议"):
        record(mandate=people.deputy_mandate, kind="suggestion", day=date(2025, 2, 10), title=title, source=title)
    Record.objects.update(part="lead")
    rows = [("唐小溪", f"2025-{day}", "提出代表建议", count, note) for day, count, note in rows]
    preview = Preview(clerk, reverse("import_ledger", query={"year": 2025}), [HEADING, *rows])
    assert len(preview.page.value_questions) == bool(answer)
    preview.answer(answer).add()
    assert points(people) == 3 * (2 + len(added))
    file = DutyFile(people.deputy_mandate, people.insider)
    told = [title for year in file.years for title in year.proposals]
    assert sorted(told) == sorted(["关于维修石桥的建议", "关于养老的建议", *added])
    assert len({row.kind for row in file.done}) == 1


@pytest.mark.parametrize(
    ("rows", "total"),
    [
        ([("01-22", 1, "", 5)], 5),
        ([("01-22", 1, "", 1)], 1),
        ([("11-30", 4, "全年共4件", 20)], 20),
        ([("01-20", 1, "", 5), ("06-15", 2, "闭会期间建议", 10)], 15),
        ([("01-20", 1, "", 5), ("06-15", 1, "关于清塘的建议", 5), ("11-30", 3, "全年合计", 15)], 15),
    ],
)
def test_a_ledgers_own_score_holds_for_what_is_listed_and_the_duty_file_adds_up(clerk, people, rows, total):
    listed(people.deputy_mandate)
    rows = [("唐小溪", f"2025-{day}", "提出代表建议", *rest) for day, *rest in rows]
    preview = Preview(clerk, reverse("import_ledger", query={"year": 2025}), [(*HEADING, "核定分"), *rows])
    preview.answer(LISTED, "以台账为准").add()
    assert points(people) == total
    told = " ".join(row.title for row in DutyFile(people.deputy_mandate, people.insider).done)
    assert sum(map(int, re.findall(r"(-?\d+)分", told))) == total
    assert not re.search("件，数量|补差", told)
    page = clerk.get(reverse("points_of", args=[people.deputy_mandate.pk], query={"year": 2025}))
    assert ("另有记载，只计一次" in page.text) == (rows[0][3] == 1)


@pytest.mark.parametrize(("note", "includes"), [("全年参加视察3次", True), ("全年第3次视察", False)])
def test_a_years_total_of_activities_includes_those_on_record(clerk, people, note, includes):
    for month in (4, 9):
        record(
            mandate=people.deputy_mandate, kind="inspection", day=date(2025, month, 8), title="河", source=f"{month}"
        )
    row = ("唐小溪", "2025-11-30", "视察", note, 12)
    heading = ("姓名", "日期", "项目", "备注", "核定分")
    Preview(clerk, reverse("import_ledger", query={"year": 2025}), [heading, row]).answer("以台账为准").add()
    points(people)
    told = [row.title for row in DutyFile(people.deputy_mandate, people.insider).done]
    assert (told == ["河（4分）", "河（4分）", f"{note}，除已另列的外还有1项（4分）"]) == includes
    assert (f"{note}（12分）" in told) != includes


def test_the_page_of_points_gives_a_rows_quantity(clerk, people):
    ledger(clerk).add()
    points(people)
    page = clerk.get(reverse("points_of", args=[people.deputy_mandate.pk], query={"year": 2025}))
    assert "闭会期间建议（2件）" in page.text


@pytest.mark.parametrize(
    ("item", "part"), [("附议建议", "co_signer"), ("联名提建议", "co_signer"), ("领衔或联名提建议", "")]
)
def test_the_items_words_give_the_part(clerk, item, part):
    confirm(clerk, matched(clerk, item))
    assert Record.objects.get().part == part


@pytest.mark.parametrize("is_of_earlier_release", [False, True])
def test_seconded_rows_are_known_again(clerk, is_of_earlier_release):
    confirm(clerk, matched(clerk, "附议建议", "提出代表建议"))
    if is_of_earlier_release:
        Record.objects.update(role="", part="")
    preview = matched(clerk, "附议建议", "提出代表建议", "进站接待群众")
    confirm(clerk, preview)
    assert Record.objects.filter(kind="suggestion", state="verified").count() == 2


@pytest.mark.parametrize(
    ("item", "listed_as", "total"),
    [
        ("领衔提出建议", "co_signer", 6),
        ("附议建议", "lead", 6),
        ("领衔提出建议", "lead", 3),
        ("提出代表建议", "co_signer", 3),
    ],
)
def test_one_that_was_led_is_not_one_that_was_seconded(clerk, people, item, listed_as, total):
    record(mandate=people.deputy_mandate, kind="suggestion", day=date(2025, 7, 5), title="养老", source="suggestion:1")
    Record.objects.update(part=listed_as)
    confirm(clerk, matched(clerk, item))
    assert points(people) == total


def test_the_duty_file_lists_capped_rows_too(clerk, people):
    notes = ("", "", "修路", "闭会期间建议", "养老")
    rows = (("唐小溪", f"2025-07-0{day}", "提出代表建议", 1, note) for day, note in enumerate(notes, 1))
    confirm(clerk, upload(clerk, HEADING, *rows))
    points(people)
    titles = [row.title for row in DutyFile(people.deputy_mandate, people.insider).done]
    assert titles == [*["提出代表建议（3分）"] * 2, "修路（3分）", "闭会期间建议（3分）", "养老（项目封顶）"]


@pytest.mark.parametrize("note", ["关于路灯的建议", "人代会"])
def test_a_row_without_a_role_leaves_the_seconded_ones_to_their_row(clerk, people, note):
    for title, part in {"修路": "co_signer", "路灯": "lead", "水渠": "co_signer"}.items():
        record(mandate=people.deputy_mandate, kind="suggestion", day=date(2025, 3, 12), title=title, source=title)
        Record.objects.filter(title=title).update(part=part)
    rows = (
        ("唐小溪", "2025-03-12", "提出代表建议", 1, note, ""),
        ("唐小溪", "2025-03-13", "提出代表建议", 2, "", "附议"),
    )
    confirm(clerk, upload(clerk, (*HEADING, "角色"), *rows))
    assert points(people) == 9
    assert sum("附议" in row.title for row in DutyFile(people.deputy_mandate, people.insider).done) == 2
