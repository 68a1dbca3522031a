"""One clerk enters what deputies and leaders did on paper; no button drops text; the papers say only what happened."""

from datetime import date

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.facts import DISCONTINUED
from evaluation.base.core.models import Recording, Scan
from evaluation.base.roster.models import Mandate
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions import add_item
from evaluation.cycle.rectification.catalogue import rectification
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.rectification.signers import OFFICE, signers_of

ROW = {
    "problem": "答复偏慢", "measure": "三日内答复", "responsible": "唐小溪", "due_on": "2026-12-20",
    "outcome": "已答复", "reported_on": "2026-12-18", "signed_off_on": "2026-12-21",
}  # fmt: skip
MEASURE = {"measure-measure": "每月进站", "measure-responsible": "唐小溪", "measure-due_on": "2026-12-20"}


@pytest.fixture
def clerk(assessment, people, signed_in):
    with time_machine.travel("2027-03-10 04:00+00:00"):
        yield signed_in(people.insider)


def row(prefix, **changed):
    return {f"{prefix}-{name}": value for name, value in (ROW | changed).items()}


@pytest.mark.slow
def test_a_finished_paper_ledger_is_entered_on_one_page_after_the_year(assessment, item, people, clerk):
    Plan.objects.update(state="finished")
    address = reverse("record_ledger", args=[assessment.code])
    assert "走访选民偏少" in clerk.get(address, follow=True).text
    assert clerk.get(address).url == reverse("measures_sheet", args=[assessment.plan.code])
    typed = {**row("new0"), **row(f"item{item.pk}", lock_version=0), "planned_on": "2026-12-05", "recorded_for": 0}
    for wrong in (
        {"new0-reported_on": ""},
        {"planned_on": ""},
        {"closed_on": "2026-12-20"},
        {"closed_on": "2027-03-11"},
    ):
        refused = clerk.post(address, typed | wrong)
        assert (refused.status_code, "三日内答复" in refused.text, Item.objects.count()) == (422, True, 1), wrong
    scan = SimpleUploadedFile("台账.pdf", b"%PDF-1.4")
    assert clerk.post(address, typed | {"closed_on": "2026-12-21", "recorded_scans": scan}).status_code == 302
    assert set(Item.objects.values_list("state", "after_sealing")) == {("closed", True)}
    assert (Scan.objects.count(), ListClosing.objects.get().recording.owner) == (1, "苏映荷")
    ledger = rectify_ledger(assessment.plan)
    assert [(line.source, line.signer) for line in ledger.items] == [("评议意见", "苏映荷"), ("", "苏映荷")]
    assert (rectify_plan(assessment).made_on, ledger.made_on) == (date(2026, 12, 5), date(2026, 12, 21))
    page = clerk.get(reverse("item", args=[item.code])).text
    assert all(words in page for words in ("代录", "2026年12月18日", "台账.pdf"))


@pytest.mark.slow
def test_each_step_is_recorded_with_its_day_and_no_button_drops_text(assessment, item, people, clerk):
    def press(name, day, **typed):
        return clerk.post(reverse(name, args=[item.code]), {"recorded_on": day, **typed})

    assert [offer.kind for offer in rectification(assessment)] == ["rectify_notice"]
    assert press("plan_item", "2026-12-05", **MEASURE, **{"measure-lock_version": 0}).status_code == 302
    typed = MEASURE | {"measure-measure": "每周进站", "measure-lock_version": 1, "progress-text": "已进站"}
    refused = press("hand_in_item", "2026-12-18", **typed, **{"suggest-title": "路灯"})
    assert (refused.status_code, all(words in refused.text for words in ("每周进站", "已进站", "路灯"))) == (422, True)
    typed |= {"suggest-title": "路灯", "suggest-proposal": "请更换"}
    assert press("hand_in_item", "2026-12-18", **typed).status_code == 302
    item.refresh_from_db()
    assert (item.state, item.measure, item.taken_up_as.state) == ("handed_in", "每周进站", "submitted")
    assert set(Recording.objects.values_list("owner_name", flat=True)) == {"唐小溪"}
    assert press("return_item", "2026-12-17", recorded_for=0, **{"words-words": "附记录"}).status_code == 422
    office, before = signers_of(item).index(OFFICE), Recording.objects.count()
    assert clerk.get(reverse("item", args=[item.code])).context["form"]["recorded_for"].value() == str(office)
    assert press("sign_off_item", "2027-03-10", recorded_for=office).status_code == 302
    assert Recording.objects.count() == before, "the office's own decision of today is no recording"


def test_a_group_leader_without_an_account_can_be_named_but_never_the_deputy(assessment):
    assessment.reviewer = None
    Mandate.objects.filter(group=assessment.group).update(group_role="leader")
    assert [owner.name for owner in signers_of(assessment)] == ["", "苏映荷"]


@pytest.mark.slow
def test_closing_a_list_keeps_a_typed_problem_and_the_clerk_can_choose_the_deputy(assessment, clerk):
    assert assessment.code in clerk.get(reverse("list_items")).text
    chosen = clerk.get(reverse("list_items"), {"deputy": assessment.code})
    assert chosen.url == reverse("list_of_items", args=[assessment.code])
    clerk.post(reverse("close_list", args=[assessment.code]), {"problem": "调研不深", "separately": "yes"})
    assert (Item.objects.get().problem, ListClosing.objects.exists()) == ("调研不深", False)
    assert rectify_notice(assessment).items[0].source == "", "nobody said where it came from"


@pytest.mark.slow
def test_a_discontinued_item_is_neither_rectified_nor_open(assessment, item, clerk):
    Mandate.objects.filter(pk=assessment.mandate_id).update(ended_on=date(2027, 1, 5))
    assert reverse("end_item", args=[item.code]) in clerk.get(reverse("item", args=[item.code])).text
    clerk.post(reverse("end_item", args=[item.code]), {"recorded_on": "2027-03-10", "measure-responsible": "唐小溪"})
    report = rectify_report(assessment)
    assert (report.closed_count, report.open_count, report.items[0].state) == (0, 0, DISCONTINUED)
    assert rectify_ledger(assessment.plan).closed_count == 0


@pytest.mark.slow
def test_the_ledger_is_no_older_than_its_newest_problem(assessment, item, people, clerk):
    typed = {**row(f"item{item.pk}", lock_version=0), "planned_on": "2026-12-05", "recorded_for": 0}
    assert clerk.post(reverse("record_ledger", args=[assessment.code]), typed).status_code == 302
    assert rectify_ledger(assessment.plan).made_on == date(2026, 12, 21)
    add_item(assessment=assessment, problem="未联系选民", by=people.insider)
    assert rectify_ledger(assessment.plan).made_on == date(2027, 3, 10)
