"""What the clerk types on the sheet has been read, and is released with one save."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import closing_of, summary, waiting
from evaluation.cycle.result.papers.raised import opinion_summary
from tests.factories import make_assessment, make_plan
from tests.tabs import Tab

pytestmark = pytest.mark.slow
TANG, OTHER = "唐小溪", "阿依古丽·买买提"
COLUMNS = ("about", "text", "nature", "channel", "day")


@pytest.fixture
def about(people):
    plan = make_plan(people.town, channels=["visit", "forum"])
    first, _second = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    return first


@pytest.fixture
def filled(about, people, signed_in):
    def fill(*rows, by=people.insider):
        tab = Tab(signed_in(by), reverse("opinion_sheet", args=[about.plan.code]), "day")
        tab.enter("day", "2026-11-08").enter("channel", "visit")
        for number, row in enumerate(rows):
            for column, typed in zip(COLUMNS, row, strict=False):
                tab.enter(f"new{number}-{column}", typed)
        return tab

    return fill


def test_rows_are_released_as_stated_with_the_values_for_all_unless_changed(about, filled):
    saved = filled((TANG, "帮助子女入学", "表扬"), (OTHER, "路灯不亮", "履职问题", "座谈会", "2026年11月9日")).press()
    assert saved.response["Location"] == reverse("year_of", args=[about.plan.code])
    assert list(Opinion.objects.values_list("state", "is_praise", "is_problem", "channel", "heard_on")) == [
        ("kept", True, False, "visit", date(2026, 11, 8)),
        ("kept", False, True, "forum", date(2026, 11, 9)),
    ]
    assert closing_of(about) is None


def test_one_of_no_stated_kind_waits_and_is_asked_about_next(about, filled):
    saved = filled((TANG, "多办讲座"), (TANG, "路灯不亮", "履职问题")).press()
    assert saved.response["Location"] == reverse("opinion_sheet", args=[about.plan.code])
    assert [opinion.text for opinion in waiting()] == ["多办讲座"]


def test_typed_rows_are_passed_on_unless_they_have_a_mark(about, filled):
    filled((TANG, "栾桂芳说戏少", "履职问题"), (TANG, "他收了红包", "履职问题"), (TANG, "唐书记热心", "表扬")).press()
    assert summary(about) == [("唐书记热心", 1)]
    assert [opinion.text for opinion in waiting()] == ["栾桂芳说戏少", "他收了红包"]


def test_a_row_that_is_stored_already_is_asked_about_once(filled):
    filled((TANG, "路灯不亮", "履职问题")).press()
    asked = filled((TANG, "路灯不亮", "履职问题")).press()
    assert ("已有相同的意见" in asked.text, Opinion.objects.count()) == (True, 1)
    asked.press()
    assert Opinion.objects.count() == 2


def test_all_faults_are_marked_at_once_and_nothing_is_saved_or_lost(about, filled, people):
    sheet = filled(
        (OTHER, "路灯不亮", "履职问题"),
        ("无此人", "常停水", "履职问题"),
        (OTHER, "", "履职问题", "电话"),
        (TANG, "多办讲座", "表扬"),
        (OTHER, "路不平", "履职问题", "", "2999-01-01"),
    )
    close_collection(assessment=about, by=people.insider)
    refused = sheet.press()
    assert refused.root.xpath("//tbody[@data-faulty]/@id") == ["new1", "new2", "new3", "new4"]
    assert (Opinion.objects.count(), refused["new3-text"]) == (0, ["多办讲座"])


def test_the_channel_for_all_is_asked_for_once_and_only_if_a_row_has_none(filled):
    refused = filled((TANG, "路灯不亮", "履职问题"), (TANG, "路不平", "履职问题")).enter("channel", "").press()
    assert refused.root.xpath("//*[@aria-invalid]/@name") == ["channel"]
    assert filled((TANG, "路灯不亮", "履职问题", "走访")).enter("channel", "").press().status == 302


def test_nobody_enters_opinions_about_themselves(filled, people):
    both = Membership.objects.create(user=people.deputy.user, congress=people.town, role=Role.ORGANISER)
    refused = filled((TANG, "很热心", "表扬"), by=both).press()
    assert (refused.root.xpath("//tbody[@data-faulty]/@id"), Opinion.objects.count()) == (["new0"], 0)


@pytest.mark.parametrize("rows", [[], [(TANG, "路灯不亮", "履职问题")]])
def test_the_same_save_can_close_the_collection(about, filled, rows):
    sheet = filled(*rows)
    assert sheet.enter("closes", "on").press().status == 302
    assert (bool(closing_of(about)), len(summary(about))) == (True, len(rows))
    assert sheet.reopened().root.xpath("//tbody[@data-new]") == []


def test_the_blank_forms_of_all_are_one_file_beside_the_sheet(filled):
    sheet = filled()
    (address,) = sheet.root.xpath("//a[text()='空白征求意见表']/@href")
    assert "2%E4%BB%BD%EF%BC%89.docx" in sheet.client.get(address)["Content-Disposition"]


@pytest.mark.parametrize(("typed", "days"), [("", [12, 14]), ("2026-11-20", [20, 20])])
def test_a_collection_entered_late_ends_with_its_last_opinion_or_on_the_day_given(about, filled, typed, days):
    sheet = filled((TANG, "路灯不亮", "履职问题", "", "2026-11-12"), (OTHER, "路不平", "履职问题", "", "2026-11-14"))
    sheet.enter("day", str(timezone.localdate())).enter("closes", "on")
    (sheet.enter("closed_on", typed) if typed else sheet).press()
    assert [opinion_summary(one).made_on for one in about.plan.assessments.all()] == [date(2026, 11, n) for n in days]


def test_a_collection_does_not_end_before_its_last_opinion(about, filled):
    refused = filled((TANG, "路灯不亮", "履职问题")).enter("closes", "on").enter("closed_on", "2026-11-01").press()
    assert ("最后一条意见" in refused.refusal, Opinion.objects.count(), closing_of(about)) == (True, 0, None)


def test_closing_all_from_the_list_takes_the_day_of_the_last_opinion_too(about, filled):
    sheet = filled((TANG, "路灯不亮", "履职问题"))
    sheet.press()
    sheet.client.post(reverse("close_collections"))
    assert {opinion_summary(one).made_on for one in about.plan.assessments.all()} == {date(2026, 11, 8)}
