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
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.catalogue import rectification
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.rectification.signers import OFFICE, signers_of
from tests.evaluation.cycle.rectification.deciding import fill
from tests.evaluation.cycle.rectification.test_sheets import sheet

MEASURE = {"measure-measure": "每月进站", "measure-responsible": "唐小溪", "measure-due_on": "2026-12-20"}


@pytest.fixture
def clerk(assessment, people, signed_in):
    with time_machine.travel("2027-03-10 04:00+00:00"):
        yield signed_in(people.insider)


def measures(clerk, plan):
    """Return the sheet of measures, filled in for the listed problem as a paper ledger of December has it."""
    tab = sheet(clerk, "measures", plan).enter("day", "2026-12-05").enter("due_on", "2026-12-20")
    return fill(tab, "走访选民偏少", measure="三日内答复")


def sign_offs(clerk, plan):
    """Return the sheet of progress, on which every measure is reported as done and signed off."""
    tab = sheet(clerk, "progress", plan).enter("day", "2026-12-18").enter("verdict", "signed_off")
    for item in Item.objects.all():
        fill(tab, item.problem, text="已答复")
    return tab.enter("signed_off_on", "2026-12-21")


@pytest.mark.slow
def test_a_finished_paper_ledger_is_entered_on_the_sheets_after_the_year(assessment, item, clerk):
    Plan.objects.update(state="finished")
    tab = measures(clerk, assessment.plan).enter("new0-about", "唐小溪").enter("new0-problem", "答复偏慢")
    tab.enter("new0-measure", "三日内答复")
    for day in ("", "2027-03-11"):
        refused = tab.copy().enter("day", day).press()
        assert (refused.status, "三日内答复" in refused.text, Item.objects.count()) == (422, True, 1), day
    assert tab.press().status == 302
    tab = sign_offs(clerk, assessment.plan)
    for name, day in (("day", ""), ("signed_off_on", "2026-12-17"), ("signed_off_on", "2027-03-11")):
        refused = tab.copy().enter(name, day).press()
        assert (refused.status, "已答复" in refused.text) == (422, True), (name, day)
    assert tab.press().status == 302
    assert set(Item.objects.values_list("state", "after_sealing")) == {("closed", True)}
    ledger = rectify_ledger(assessment.plan)
    assert [line.source for line in ledger.items] == ["评议意见", ""]
    assert (rectify_plan(assessment).made_on, ledger.made_on) == (date(2026, 12, 5), date(2026, 12, 21))
    page = clerk.get(reverse("item", args=[item.code])).text
    assert all(words in page for words in ("代录", "2026年12月18日"))


@pytest.mark.slow
def test_a_sign_off_on_paper_names_the_leader_and_keeps_its_scan(assessment, item, clerk):
    measures(clerk, assessment.plan).press()
    sign_offs(clerk, assessment.plan).enter("verdict", "done").press()
    scan = SimpleUploadedFile("台账.pdf", b"%PDF-1.4")
    signed = {"recorded_on": "2026-12-21", "recorded_for": 0, "recorded_scans": scan}
    assert clerk.post(reverse("sign_off_item", args=[item.code]), signed).status_code == 302
    assert (Scan.objects.count(), rectify_ledger(assessment.plan).items[0].signer) == (1, "苏映荷")
    assert "台账.pdf" in clerk.get(reverse("item", args=[item.code])).text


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
    clerk.post(reverse("close_list", args=[assessment.code]), {"problem": "调研不深"})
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
    assert measures(clerk, assessment.plan).press().status == 302
    assert sign_offs(clerk, assessment.plan).enter("close").press().status == 302
    assert rectify_ledger(assessment.plan).made_on == date(2026, 12, 21)
    add_item(assessment=assessment, problem="未联系选民", by=people.insider)
    assert rectify_ledger(assessment.plan).made_on == date(2027, 3, 10)
