"""Suggestions in a ledger: who seconded them, and which of them the list has already."""

from datetime import date

import pytest

from evaluation.appraisal.presenters.duty_file import DutyFile
from evaluation.duty.models import Record
from evaluation.duty.records.adding import record
from tests.evaluation.points.office import adopt, confirm, points, upload
from tests.people import sign_in

HEADING = ("姓名", "日期", "项目", "数量", "备注")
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


@pytest.mark.parametrize(("note", "added"), [("闭会期间建议", 3), ("闭会期间建议，另计", 6), ("不另计", 3)])
def test_the_preview_names_a_row_that_counts_less(clerk, people, note, added):
    record(mandate=people.deputy_mandate, kind="suggestion", day=date(2025, 1, 20), title="修路", source="suggestion:1")
    before = points(people)
    preview = upload(clerk, HEADING, ("唐小溪", "2025-07-08", "提出代表建议", 2, note))
    assert (f"唐小溪，2025年7月8日，{note}：有1件" in clerk.get(preview).text) == (added == 3)
    confirm(clerk, preview)
    assert points(people) - before == added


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
    record(mandate=people.deputy_mandate, kind="suggestion", day=date(2025, 1, 20), title="养老", source="suggestion:1")
    Record.objects.update(part=listed_as)
    confirm(clerk, matched(clerk, item))
    assert points(people) == total


def test_the_duty_file_lists_capped_rows_too_and_leaves_the_marker_out(clerk, people):
    notes = ("另计", "（另计）", "修路，另计", "闭会期间建议另计", "另计：养老")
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
