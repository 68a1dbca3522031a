"""In a list with several pages, marks travel with the form until it is saved."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.outcomes.public.models import Profile
from evaluation.work.duty.actions.attendance import record_sentence
from evaluation.work.duty.tables import TickTable
from tests.factories import make_activity, make_assessment, make_plan
from tests.people import sign_in
from tests.tabs import Tab


def tab_of(people, name, *arguments):
    return Tab(sign_in(people.insider), reverse(name, args=arguments))


def names(tab, start):
    """Of the controls in sight."""
    return [
        each.get("name")
        for each in tab.controls()
        if each.get("type") != "hidden" and each.get("name").startswith(start)
    ]


def boxes(tab, name):
    return [box.get("value") for box in tab.controls(name) if box.get("type") == "checkbox"]


@pytest.fixture
def activity(people, monkeypatch):
    monkeypatch.setattr(TickTable, "per_page", 2)
    monkeypatch.setattr("config.templatetags.ui.FEW_ROWS", 2)
    return make_activity(people.insider, hours=-4)


def marks(activity):
    rows = activity.attendances.values_list("mandate", "presence", "spoke")
    return {f"p{mandate}": presence + "+" * spoke for mandate, presence, spoke in rows}


@pytest.mark.slow
def test_attendance_marks_survive_paging_sorting_and_searching(people, activity):
    tab = tab_of(people, "tick_attendance", activity.code)
    first, second = names(tab, "p")
    tab = tab.enter(first, "partly").enter(first.replace("p", "s"), "on").press("下一页")
    last = names(tab, "p")[0]
    tab = tab.enter(last, "absent").enter("rest", "present").press("姓名").enter("q", "唐小溪").press("搜索")
    assert (tab.status, names(tab, "p")) == (200, [f"p{people.deputy_mandate.pk}"])
    assert set(marks(activity).values()) == {""}, "nothing is saved yet"
    assert tab.press("显示全部").press("保存名单").status == 302
    saved = marks(activity)
    assert (saved[first], saved[second], saved[last]) == ("partly+", "present", "absent")


@pytest.mark.slow
def test_a_mark_on_another_page_that_a_colleague_changed_too_is_a_conflict(people, activity):
    tab = tab_of(people, "tick_attendance", activity.code)
    first = names(tab, "p")[0]
    tab = tab.enter(first, "absent").press("下一页")
    record_sentence(activity=activity, by=people.insider, line="全部到会")
    refused = tab.press("保存名单")
    assert refused.status == 409
    assert activity.attendances.get(mandate=first[1:]).mandate.deputy.name in refused.refusal
    refused.press("保存名单")
    assert {name: mark for name, mark in marks(activity).items() if mark != "present"} == {first: "absent"}


@pytest.mark.slow
def test_ticks_of_those_who_report_survive_paging(people, monkeypatch):
    monkeypatch.setattr("evaluation.cycle.plan.presenters.choosing.A_PAGE", 2)
    plan = make_plan(people.town, reporting_level=["town", "county"])
    for mandate in (people.leader_mandate, people.deputy_mandate):
        make_assessment(plan, mandate)
    Plan.objects.update(state="draft")
    tab = tab_of(people, "choose_deputies", plan.code)
    kept = boxes(tab, "mandate")[1]
    tab = tab.enter("mandate", kept).press("下一页")
    added = boxes(tab, "mandate")[0]
    tab = tab.enter("mandate", added).press("上一页")
    assert sorted(tab["mandate"]) == sorted([kept, added])
    assert tab.press("保存").status == 302
    assert set(plan.assessments.values_list("mandate", flat=True)) == {int(kept), int(added)}


@pytest.mark.slow
def test_ticks_for_written_reports_survive_paging(people, monkeypatch):
    monkeypatch.setattr("evaluation.cycle.plan.views.delivery.A_PAGE", 1)
    plan = make_plan(people.town)
    first, second = (make_assessment(plan, mandate) for mandate in (people.leader_mandate, people.deputy_mandate))
    plan.assessments.filter(pk=first.pk).update(delivery="written")
    Plan.objects.update(state="draft")
    tab = tab_of(people, "choose_delivery", plan.code).enter("written").press("下一页")
    assert tab.enter("written", second.code).press().status == 302
    assert list(plan.assessments.order_by("order").values_list("delivery", flat=True)) == ["oral", "written"]


def test_a_paper_sign_in_sheet_is_saved_from_all_its_pages(people, monkeypatch):
    monkeypatch.setattr("evaluation.cycle.meeting.views.desk.ROWS_A_PAGE", 1)
    meeting = create_meeting(
        plan=make_plan(people.town), title="述职评议会", place="镇政府", starts_at=timezone.now(), by=people.insider
    )
    Meeting.objects.update(state="ready")
    first, _second = (Attendee.objects.create(meeting=meeting, name=name, votes=True) for name in ("安一", "白二"))
    tab = tab_of(people, "type_in_sheet", meeting.code)
    tab = tab.enter(f"presence-{first.code}", "leave").enter(f"reason-{first.code}", "出差").press("下一页")
    assert tab.press().refusal == ""
    assert Attendee.objects.get(pk=first.pk).leave_reason == "出差"


def test_consents_survive_paging(people, monkeypatch):
    monkeypatch.setattr("evaluation.outcomes.public.views.consents.A_PAGE", 2)
    tab = tab_of(people, "record_consents")
    tab = tab.enter(names(tab, "")[1], "0710-5550101").press("下一页")
    assert tab.enter(names(tab, "")[1], "0710-5550102").press().status == 302
    assert sorted(Profile.objects.values_list("phone", flat=True)) == ["0710-5550101", "0710-5550102"]
