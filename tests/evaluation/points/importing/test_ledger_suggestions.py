"""Suggestions in a ledger: who seconded them, and which of them the list has already."""

from datetime import date

import pytest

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
    assert (f"唐小溪（{note}，1件）" in clerk.get(preview).text) == (added == 3)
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
