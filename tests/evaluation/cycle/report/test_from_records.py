"""Verified records become a draft: sentences under the content items, and no sentence that nobody wrote."""

from datetime import date

import pytest

from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.report.from_records import BELONGS, LEFT_OPEN, VerifiedRecord, with_left_open, with_records
from evaluation.cycle.report.open_points import left_open
from evaluation.work.duty.kinds import DutyKind
from tests.factories import make_assessment, make_plan
from tests.people import People

SESSION = VerifiedRecord(DutyKind.SESSION, "人代会", date(2026, 3, 27), "镇人代会")
SPEECH = VerifiedRecord(DutyKind.SPEECH, "审议发言", date(2026, 3, 27), "镇人代会")
OPINIONS = VerifiedRecord(DutyKind.OPINION_COLLECTED, "收集群众意见", date(2026, 5, 6), "柳湾村意见", 12)
TOWN = presets()["town"].content_items


def test_deeds_stand_as_sentences_with_day_and_title_under_their_item() -> None:
    text = with_records("", TOWN, [OPINIONS, SPEECH, SESSION])
    assert text.splitlines() == [
        TOWN[2],
        "2026年3月27日，我出席了“镇人代会”。2026年3月27日，我在“镇人代会”上作了审议发言。",
        "",
        TOWN[5],
        "2026年5月6日，我收集群众意见（柳湾村意见），共12条。",
    ]


def test_many_deeds_are_counted_and_the_latest_are_told() -> None:
    visits = [
        VerifiedRecord(DutyKind.VISIT_VOTERS, "走访选民", date(2026, month, 1), f"{month}组") for month in range(1, 8)
    ]
    sentences = with_records("", TOWN, visits).splitlines()[1].split("。")
    assert sentences[:2] == ["我共走访选民7次", "2026年3月1日，我走访选民（3组）"]


def test_who_only_signed_a_suggestion_is_not_said_to_have_raised_it_alone() -> None:
    signed = VerifiedRecord(DutyKind.SUGGESTION, "建议", date(2026, 3, 27), "关于修路的建议", part="co_signer")
    assert "我联名提出了建议《关于修路的建议》" in with_records("", TOWN, [signed])


def test_what_the_deputy_wrote_stays_and_nothing_is_put_in_twice() -> None:
    written = f"一、{TOWN[2]}：\n我按时参加了会议。\n"
    text = with_records(written, TOWN, [SESSION])
    assert text == f"一、{TOWN[2]}：\n2026年3月27日，我出席了“镇人代会”。\n我按时参加了会议。\n"
    assert with_records(text, TOWN, [SESSION]) == text


def test_what_is_open_from_last_year_stands_on_top_once() -> None:
    text = with_left_open("一、按时参加会议\n", ["整改：走访偏少。"])
    assert text.splitlines() == [LEFT_OPEN, "整改：走访偏少。", "", "一、按时参加会议"]
    assert with_left_open(text, ["整改：走访偏少。"]) == text
    assert with_left_open(text, ["整改：发言偏少。"]).splitlines()[:3] == [
        LEFT_OPEN,
        "整改：发言偏少。",
        "整改：走访偏少。",
    ]


def test_problems_and_promises_of_last_year_are_left_open(people: People) -> None:
    last, now = (make_assessment(make_plan(people.town, year=year), people.deputy_mandate) for year in (2025, 2026))
    Item.objects.create(assessment=last, source="opinion", problem="走访偏少", measure="每月走访十户。")
    Item.objects.create(assessment=last, source="opinion", problem="发言偏少", state="closed")
    assert left_open(now) == ["整改：走访偏少；措施：每月走访十户。"]


def test_what_no_item_asks_about_is_left_out() -> None:
    absent = VerifiedRecord(DutyKind.ABSENT, "无故缺席", date(2026, 3, 27), "镇人代会")
    assert with_records("", TOWN, [absent]) == ""
    assert with_records("", ["其他情况"], [SESSION]) == ""


@pytest.mark.parametrize("scheme", ["county", "town"])
def test_each_sort_of_deed_has_an_item_in_both_schemes(scheme: str) -> None:
    items = presets()[scheme].content_items
    for kinds, _words in BELONGS:
        assert with_records("", items, [VerifiedRecord(kinds[0], "次", date(2026, 5, 6), "活动")]), kinds[0]
