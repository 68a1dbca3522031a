"""A year whose scheme names no review, feedback, report upward or archive."""

import pytest
from django.urls import reverse

from evaluation.base.core.models import Todo
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.stages import STAGES_ON_OFFER
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.report import actions
from evaluation.cycle.report.errors import NotNow
from evaluation.cycle.report.models import DutyReport, ReportReview
from tests.factories import make_assessment, make_plan, publish
from tests.menus import lines_on
from tests.people import sign_in
from tests.tabs import Tab
from tests.workflows import play

pytestmark = pytest.mark.django_db


@pytest.fixture
def report(people):
    plan = make_plan(people.town, "county", demanded=[], objections=False)
    actions.open_reports(assessments=[make_assessment(plan, people.deputy_mandate)], by=people.insider)
    plan.assessments.update(reviewer=None)
    return DutyReport.objects.get()


def submitted(report, people):
    report.refresh_from_db()
    draft = actions.save_draft(report=report, text="走访选民。", lock_version=report.lock_version, by=people.deputy)
    return actions.submit_report(report=draft, by=people.deputy)


def test_a_report_counts_once_it_is_in_and_can_still_be_returned(report, people):
    report = submitted(report, people)
    assert (report.state, report.accepted.text, ReportReview.objects.exists()) == ("accepted", "走访选民。", False)
    assert not Todo.objects.filter(kind="report.review").exists()
    assert actions.return_report(report=report, remarks="请补充。", by=people.insider).state == "returned"


def test_the_deputy_can_withdraw_it_unless_somebody_accepted_it(report, people):
    withdrawn = actions.withdraw_report(report=submitted(report, people), by=people.deputy)
    assert (withdrawn.state, withdrawn.accepted, withdrawn.text) == ("drafting", None, "走访选民。")
    report.assessment.plan.parameters["demanded"]["value"] = ["review"]
    report.assessment.plan.save()
    accepted = actions.accept_report(report=submitted(report, people), by=people.insider)
    with pytest.raises(NotNow):
        actions.withdraw_report(report=accepted, by=people.deputy)


@pytest.mark.slow
def test_the_sheet_asks_for_no_outcome_and_records_no_review(report, people):
    tab = Tab(sign_in(people.insider), reverse("report_sheet", args=[report.assessment.plan.code]), "received")
    assert tab.controls("decision")[0].get("type") == "hidden"
    answer = tab.enter("received", "paper").press()
    assert (answer.status, DutyReport.objects.get().state, ReportReview.objects.exists()) == (302, "accepted", False)


def test_a_plan_that_was_stored_before_these_rules_demands_every_stage_and_offers_letters(report):
    assert not has_step(report.assessment.plan, Stage.FEEDBACK)
    stored = {
        key: entry for key, entry in presets()["county"].parameters.items() if key not in {"demanded", "offers_letters"}
    }
    rules = Rules.of(stored)
    assert ([rules.demands(stage) for stage in STAGES_ON_OFFER], rules.has(Stage.FEEDBACK)) == ([True] * 3, True)


@pytest.mark.slow
def test_the_next_year_is_proposed_once_only_offers_are_left(people, committed):
    plan = create_plan(congress=people.town, scheme="county", year=2026, by=people.insider)
    plan.parameters["reporting_level"]["value"] = ["town", "district"]
    plan.parameters["commends"]["value"] = False
    plan.save()
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    with committed():
        plan = publish(plan=plan, by=people.insider)
    clerk, about = sign_in(people.insider), plan.assessments.get()
    play.hand_in(about)
    assert "开始下一年度" not in clerk.get("/").text
    play.meeting_held(plan)
    play.move_result(about, "announced", "result.announce_results")
    year = clerk.get(reverse("year_of", args=[plan.code]))
    assert lines_on(year)["上报归档"].note == "按需办理"
    assert reverse("seal_bundle", args=[plan.code]) in year.text
    assert (play.waiting(plan), "开始下一年度" in clerk.get("/").text) == ([], True)
