"""Suggestions in a ledger: how many they are, and who seconded them."""

import pytest
from django.urls import reverse

from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.work.duty.models import Record
from tests.evaluation.outcomes.points.office import adopt, confirm, points, upload
from tests.people import sign_in
from tests.replacing import Preview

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


def ledger(clerk):
    row = "唐小溪", "2025-07-08", "提出代表建议", 2, "闭会期间建议"
    return Preview(clerk, reverse("import_ledger", query={"year": 2025}), [HEADING, row])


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


def test_the_duty_file_lists_capped_rows_too(clerk, people):
    notes = ("", "", "修路", "闭会期间建议", "养老")
    rows = (("唐小溪", f"2025-07-0{day}", "提出代表建议", 1, note) for day, note in enumerate(notes, 1))
    confirm(clerk, upload(clerk, HEADING, *rows))
    points(people)
    titles = [row.title for row in DutyFile(people.deputy_mandate, people.insider).done]
    assert titles == [*["提出代表建议（3分）"] * 2, "修路（3分）", "闭会期间建议（3分）", "养老（项目封顶）"]
