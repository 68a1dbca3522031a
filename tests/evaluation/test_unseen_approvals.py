"""A page that was left open approves nothing that it did not show, and puts no entry into another row."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.forms.stale_pages import TOKEN
from evaluation.cycle.archive.models import LetterNumber
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.deciding import approve_item
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, return_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.report import actions as reporting
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.points.actions import draw_up_table
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.models import Attendance, Record, WorkPlan
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Suggestion
from tests.architecture.permissions import archive, duty
from tests.factories import make_activity, make_assessment, make_plan, make_result, make_suggestion, open_report
from tests.people import sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def clerk(people):
    return sign_in(people.insider)


@pytest.fixture
def item(people):
    """One that the deputy proposes, with its measure."""
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 20), due=30, grade="优秀", state="acknowledged", notified_at=timezone.now())
    return propose(people, add_item(assessment=about, source="self", problem="走访偏少", by=people.deputy))


def propose(people, item, measure="每周走访两次", days=20):
    item.refresh_from_db()
    proposal = {"measure": measure, "responsible": "唐小溪", "due_on": timezone.localdate() + timedelta(days=days)}
    plan_item(item=item, **proposal, lock_version=item.lock_version, by=people.deputy)
    return item


def stored(row):
    row.refresh_from_db()
    return row


def approving(clerk, item, page):
    if page == "sheet":
        return Tab(clerk, reverse("measures_sheet", args=[item.assessment.plan.code]), "day")
    return Tab(clerk, reverse("decide_problems", args=[item.assessment.code]), "day")


@pytest.mark.parametrize("page", ["one deputy", "sheet"])
def test_a_measure_that_changed_is_shown_before_it_is_approved(people, clerk, item, page):
    tab = approving(clerk, item, page)
    propose(people, item, "有空再说", 700)
    assert tab.copy().enter(TOKEN, "").press().status >= 400
    refused = tab.press()
    assert (refused.status, "有空再说" in refused.refusal, stored(item).is_proposal) == (409, True, True)
    assert (refused.press().status, stored(item).is_proposal) == (302, False)


def test_a_draft_that_is_restored_on_a_longer_sheet_approves_no_new_row_unasked(people, clerk, item):
    old_token = approving(clerk, item, "sheet")[TOKEN]
    later = add_item(assessment=item.assessment, source="self", problem="发言偏少", by=people.deputy)
    refused = approving(clerk, item, "sheet").enter(TOKEN, *old_token).press()
    assert (refused.status, "本页新增" in refused.refusal, stored(later).is_proposal) == (409, True, True)
    assert (refused.press().status, stored(later).is_proposal) == (302, False)


def test_a_row_that_came_later_is_left_alone(people, clerk, item):
    tab = approving(clerk, item, "sheet")
    later = add_item(assessment=item.assessment, source="self", problem="发言偏少", by=people.deputy)
    assert (tab.press().status, stored(item).is_proposal, stored(later).is_proposal) == (302, False, True)


def test_an_item_that_was_submitted_anew_is_not_signed_off(people, clerk, item):
    approve_item(item=item, by=people.insider)
    hand_in_item(item=item, text="已走访十户", by=people.deputy)
    tab, button = Tab(clerk, reverse("item", args=[item.code]), "words-words"), "销号"
    return_item(item=item, remarks="请附记录", by=people.insider)
    hand_in_item(item=item, text="没有记录", by=people.deputy)
    refused = tab.press(button)
    assert (refused.status, "没有记录" in refused.text, stored(item).state) == (409, True, "handed_in")
    assert (refused.press(button).status, stored(item).state) == (302, "closed")


def test_a_report_that_was_submitted_anew_is_not_accepted(people, clerk):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    about.plan.assessments.update(reviewer=None)
    report = open_report(assessment=about, by=people.insider)

    def hand_in(text):
        reporting.save_draft(report=report, text=text, lock_version=stored(report).lock_version, by=people.deputy)
        reporting.submit_report(report=report, by=people.deputy)

    hand_in("走访选民十户。")
    tab = Tab(clerk, reverse("review_report", args=[about.code]), "remarks").enter("remarks", "内容翔实")
    reporting.withdraw_report(report=report, by=people.deputy)
    hand_in("无可奉告。")
    refused = tab.press()
    assert (refused.status, "无可奉告" in refused.text, refused["remarks"]) == (409, True, ["内容翔实"])
    assert (stored(report).state, refused.press().status, stored(report).state) == ("submitted", 302, "accepted")


def test_a_suggestion_that_was_rewritten_is_not_accepted(people, clerk):
    suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    tab = Tab(clerk, reverse("move_suggestion", args=[suggestion.code, "accept"]))
    Suggestion.objects.update(proposal="请拆除路灯")
    refused = tab.press()
    assert (refused.status, "已有变动" in refused.refusal, stored(suggestion).state) == (409, True, "submitted")


def test_a_duty_record_that_changed_is_not_approved(people, clerk):
    record = Record.objects.get(code=duty.arguments(people)["count_record"]["code"])
    month = f"{record.month.first_day:%Y-%m}"
    tabs = [
        Tab(clerk, reverse("record", args=[record.code])),
        Tab(clerk, reverse("check_records", args=[month]), "record").enter("record", str(record.pk)),
    ]
    Record.objects.filter(pk=record.pk).update(title="另一件事")
    answers = [tab.press() for tab in tabs]
    assert [(answer.status, "另一件事" in answer.refusal) for answer in answers] == [(409, True)] * 2
    assert (stored(record).state, answers[1].press().status) == ("claimed", 302)
    assert stored(record).state != "claimed"


def test_leave_is_not_granted_for_another_reason_than_the_one_shown(people, clerk):
    asked = duty.arguments(people)["decide_leave"]
    tab = Tab(clerk, reverse("activity", args=[asked["code"]]), "granted")
    Attendance.objects.filter(pk=asked["number"]).update(leave_reason="不想去")
    refused = tab.press()
    assert (refused.status, "不想去" in refused.refusal, tab.reopened().press().status) == (409, True, 302)


def test_a_points_table_that_was_edited_is_not_adopted(people, clerk):
    table = draw_up_table(congress=people.town, rules=next(iter(presets().values())), by=people.insider)
    tab = Tab(clerk, reverse("adopt_points", args=[table.code]), "year")
    assert Tab(clerk, reverse("edit_points", args=[table.code]), "note").enter("note", "另有规定").press().status == 302
    refused = tab.press()
    assert (refused.status, "已有变动" in refused.refusal, stored(table).state) == (409, True, "draft")


def test_an_appraisal_whose_rules_changed_is_not_finalised(people, clerk, monkeypatch):
    for check in ("check_finalising", "check_complete"):
        monkeypatch.setattr(f"evaluation.outcomes.appraisal.actions.appraising.{check}", lambda _appraisal: None)
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    tab = Tab(clerk, reverse("confirm_appraisal", args=[appraisal.code]), TOKEN)
    rules = Tab(clerk, reverse("edit_appraisal_rules", args=[appraisal.code]), "poor_years")
    assert rules.enter("poor_years", "5").press().status == 302
    refused = tab.press()
    assert (refused.status, "已有变动" in refused.refusal, stored(appraisal).finalised_at) == (409, True, None)


def bands(tab):
    """Whether each band is ticked, by its name."""
    return {tab[f"band-{n}-title"][0]: bool(tab[f"band-{n}-talk"]) for n in range(9) if any(tab[f"band-{n}-title"])}


@pytest.mark.parametrize("is_restored", [False, True])
@pytest.mark.parametrize("page", ["appraisal", "points"])
def test_a_tick_stays_with_its_band_when_another_is_added_above(people, clerk, page, is_restored):
    if page == "appraisal":
        appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
        address = reverse("edit_appraisal_rules", args=[appraisal.code])
    else:
        rules = next(table for table in presets().values() if len(table.bands) > 2)
        address = reverse(
            "edit_points", args=[draw_up_table(congress=people.town, rules=rules, by=people.insider).code]
        )
    tab = Tab(clerk, address, "band-0-title")
    before = bands(tab)
    meant = [title for title, is_ticked in before.items() if not is_ticked][-1]
    blank, top = f"band-{len(before)}", float(tab["band-0-at_least"][0])
    assert tab.copy().enter(f"{blank}-title", "特优").enter(f"{blank}-at_least", str(top + 5)).press().status == 302
    if is_restored:  # a draft puts the old token and its changed controls into a fresh page
        tab = tab.reopened().enter(TOKEN, *tab[TOKEN])
    refused = tab.enter(f"band-{list(before).index(meant)}-talk", "on").press()
    assert (refused.status, bands(tab.reopened())) == (409, {"特优": False, **before})
    assert refused.press().status == 302
    assert bands(tab.reopened()) == {"特优": False, **before, meant: True}


def test_a_work_plan_is_not_published_with_an_activity_that_its_page_did_not_list(people, clerk):
    year = timezone.localdate(make_activity(people.insider).begins_at).year
    tab = Tab(clerk, reverse("work_plan", args=[year]))
    added = make_activity(people.insider, "session")
    refused = tab.press()
    assert (refused.status, added.title in refused.text, WorkPlan.objects.count()) == (409, True, 0)
    make_activity(people.insider, "session")
    refused = refused.press()
    assert (refused.status, WorkPlan.objects.count()) == (409, 0)
    assert (refused.press().status, WorkPlan.objects.count()) == (302, 1)


def test_a_letter_whose_words_have_changed_is_not_issued_from_the_old_page(people, clerk):
    arguments = archive.arguments(people)["letter"]
    tab = Tab(clerk, reverse("letter", kwargs=arguments), "signed_by")
    for name, value in {"signed_by": "方远", "signed_on": str(timezone.localdate()), "code": "青人发"}.items():
        tab.enter(name, value)
    Plan.objects.filter(code=arguments["code"]).update(year=2027)
    refused = tab.press()
    assert (refused.status, refused["signed_by"], LetterNumber.objects.count()) == (409, ["方远"], 0)
    assert "2027年" in refused.text.partition("已有变动")[2].partition("下载")[0]
    assert (refused.press().status, LetterNumber.objects.count()) == (302, 1)
