"""A single meeting asks for nothing but itself, and each later step is one button."""

import re
import sys
from datetime import timedelta
from io import BytesIO

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone
from docx import Document

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.meeting.actions.prepare import cancel_meeting
from evaluation.cycle.plan.actions.bare_names import add_name
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.actions.editing import add_step, amend_plan
from evaluation.cycle.plan.actions.publishing import publish_plan
from evaluation.cycle.plan.actions.single_meetings import create_meeting_plan, revise_meeting_plan
from evaluation.cycle.plan.errors import (
    InvalidPlan,
    NoSuchStep,
    NotItsTurn,
    OnlyForAYear,
    StepNotOffered,
    VoteFixesRules,
)
from evaluation.cycle.plan.models import Plan, PlanStep
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.menus import addresses_in_menu, areas_on, lines_on, without_menu
from tests.workflows import play
from workflows.management.upgrading import refresh_todos
from workflows.overview.subordinates import progress_of_subordinates

TITLE = "石桥村述职评议会"
LATER = ["feedback", "rectification", "archive", "report_upward"]


def set_up(by, **rules):
    plan = create_meeting_plan(congress=by.congress, title=TITLE, day=timezone.localdate(), rules=rules, by=by)
    for name in ("路无册", "田有年"):
        add_name(plan, name)
    return publish_plan(plan=plan, by=by)


def held(by, *, told=False, best=20, **rules):
    plan = set_up(by, **rules)
    sheet = signed_sheet(list(plan.assessments.all()), best, notified_on=timezone.localdate() if told else None)
    record_held_meeting(plan=plan, sheet=sheet, by=by)
    return Plan.objects.get(pk=plan.pk)


def papers(plan):
    return {entry.kind for entry in entries(plan)}


def test_it_asks_only_for_the_meeting(people):
    plan = set_up(people.insider)
    assert (play.waiting(plan), DutyReport.objects.count(), papers(plan)) == (["singlemeeting.prepare"], 0, set())
    meeting = play.ready_meeting(plan)
    assert list(Todo.objects.values_list("kind", "due_on")) == [("singlemeeting.count", timezone.localdate())]
    with pytest.raises(NotItsTurn):
        add_step(plan=plan, name="archive", by=people.insider)
    cancel_meeting(meeting=meeting, reason="改期", by=people.insider)
    assert play.waiting(plan) == []


@pytest.mark.slow
@pytest.mark.parametrize(("announce", "told"), [("on_the_spot", True), ("on_the_spot", False), ("private", False)])
def test_with_the_result_nothing_is_pending_unless_a_poor_one_is_known(people, signed_in, announce, told):
    plan = held(people.insider, announce=announce, told=told, best=20 if told else 2)
    assert not Todo.objects.exists()
    assert not papers(plan) & {"implementation_plan", "mobilisation_notice", "feedback_letter", "presidium_report"}
    with time_machine.travel(timezone.now() + timedelta(days=40)):
        home = signed_in(people.insider).get("/")
    assert (home.context["home"].years, home.context["home"].todos) == ([], [])
    assert "逾期" not in home.content.decode()


@pytest.mark.slow
def test_each_later_step_is_one_button(people, signed_in):
    plan, client = held(people.insider, told=True), signed_in(people.insider)
    for refused in (seal_bundle, report_upward):
        with pytest.raises(NoSuchStep):
            refused(plan=plan, by=people.insider)
    asked = []
    for place, (name, todos) in enumerate(
        zip(
            LATER,
            ([], [], ["singlemeeting.archive"], ["singlemeeting.report_upward"]),
            strict=True,
        )
    ):
        page = client.get(reverse("archive", args=[plan.code])).content.decode()
        assert re.findall(r'<button name="step" value="(\w+)"', page) == LATER[place:]
        for _twice in range(2):
            assert client.post(reverse("add_step", args=[plan.code]), {"step": name}, follow=True).status_code == 200
        assert play.waiting(plan) == sorted(asked := asked + todos)
    assert not Todo.objects.exclude(due_on=None).exists(), "no deadline is made up"
    assert {"feedback_letter", "presidium_report"} <= papers(plan)
    letters = re.findall(r'href="([^"]*feedback_letter[^"]*)"', page)
    assert [client.get(letter).status_code for letter in letters] == [200, 200]
    report = Document(BytesIO(client.get(reverse("paper", args=[plan.code, "upward"])).getvalue()))
    text = "".join(paragraph.text for paragraph in report.paragraphs)
    assert "收回30张" in text
    assert not re.search("实施方案|未提出", text), "it had no plan, and nobody noted what was raised"
    seal_bundle(plan=plan, by=people.insider)
    report_upward(plan=plan, by=people.insider)
    assert (Plan.objects.get().state, play.waiting(plan)) == (PlanState.FINISHED, [])


@pytest.mark.slow
@pytest.mark.parametrize("step", ["feedback", "rectification"])
@pytest.mark.parametrize(
    ("announce", "asked"), [("private", ["outcome.feed_back"] * 2), ("on_the_spot", ["singlemeeting.announce"])]
)
def test_a_step_that_needs_the_results_to_be_known_asks_for_that_first(people, step, announce, asked):
    plan = held(people.insider, announce=announce)
    add_step(plan=plan, name=step, by=people.insider)
    assert list(Todo.objects.values_list("kind", "due_on")) == [(kind, None) for kind in asked]


@pytest.mark.slow
def test_a_sealed_meeting_owes_no_report_and_can_still_make_one(people):
    plan = held(people.insider, announce="private")
    add_step(plan=plan, name="archive", by=people.insider)
    seal_bundle(plan=plan, by=people.insider)
    assert (Plan.objects.get().get_state_display(), play.waiting(plan)) == ("已封存", [])
    for name in ("feedback", "count", ""):
        with pytest.raises(StepNotOffered):
            add_step(plan=plan, name=name, by=people.insider)
    add_step(plan=plan, name="report_upward", by=people.insider)
    report_upward(plan=plan, by=people.insider)
    assert Plan.objects.get().state == PlanState.FINISHED


@pytest.mark.slow
def test_rules_change_until_there_is_a_vote(people):
    plan, later = set_up(people.insider), timezone.localdate() + timedelta(days=400)
    change = {"title": "改名", "day": later, "by": people.insider}
    with pytest.raises(InvalidPlan):
        revise_meeting_plan(plan=plan, rules={"scale": ["好"]}, **change)
    plan = revise_meeting_plan(plan=plan, rules={"scale": ["好", "差"], "announce": "private"}, **change)
    assert (plan.year, rules_of(plan).scale, Todo.objects.get().due_on) == (later.year, ("好", "差"), later)
    assert set(plan.steps.values_list("name", flat=True)) == {"prepare", "count", "tell", *LATER}
    play.meeting_held(plan)
    with pytest.raises(VoteFixesRules):
        revise_meeting_plan(plan=plan, rules={"scale": ["优", "劣"]}, **change)
    with pytest.raises(OnlyForAYear):
        copy_plan(plan=plan, year=2030, by=people.insider)


@pytest.mark.slow
def test_meetings_beside_a_year_are_not_its_plan(town_plan, people, signed_in):
    asked = play.waiting(town_plan)
    meetings = [held(people.insider, told=True) for _each in range(2)]
    client = signed_in(people.insider)
    assert [year.plan for year in client.get("/").context["home"].years] == [town_plan]
    assert client.get(reverse("year")).url == reverse("year_of", args=[town_plan.code])
    for page in ("list_plans", "list_archives", "create_meeting", "record_held_meeting"):
        assert TITLE not in without_menu(client.get(reverse(page))), page
    assert town_plan.code in [below.code for below in progress_of_subordinates(people.superior)]
    assert play.waiting(town_plan) == asked
    codes = []
    for plan in meetings:
        add_step(plan=plan, name="report_upward", by=people.insider)
        report_upward(plan=plan, by=people.insider)
        codes += [row.code.rsplit("-", 2)[1] for row in index_rows(plan)]
    assert codes == ["RDH1", "RDH2"], "档号 of the year's own papers have RD"


@pytest.mark.slow
def test_the_menu_of_an_office_with_meetings_alone_is_short_and_hides_nothing(people, signed_in):
    congress = Congress.objects.create(code="xiaohe", name="小河镇人大", level="town")
    people.insider.user.memberships.update(ended_at=timezone.now())
    clerk = Membership.objects.create(user=people.insider.user, congress=congress, role="organiser")

    def menu():
        home = signed_in(clerk).get("/")
        return [*areas_on(home), *lines_on(home)], addresses_in_menu(home.wsgi_request)

    _labels, everything = menu()
    plan = held(clerk)
    labels, addresses = menu()
    assert labels == ["我的事项", "更多", "评议会议", "文书"]
    of_other_stages = ("list_reports", "list_opinions", "list_results", "list_items", "list_archives")
    assert everything - addresses == {reverse(name) for name in of_other_stages}
    add_step(plan=plan, name="archive", by=clerk)
    labels, with_archive = menu()
    assert ("上报归档" in labels, with_archive - addresses) == (
        True,
        {reverse("list_archives"), reverse("archive", args=[plan.code])},
    )


def test_an_amendment_writes_the_steps_anew(town_plan, people):
    assert "cycle.opinions" in play.waiting(town_plan)
    stages = {"stages": {"value": ["feedback", "rectification"]}}
    amend_plan(plan=town_plan, lock_version=town_plan.lock_version, parameters=stages, reason="从简", by=people.insider)
    assert not town_plan.steps.filter(stage="opinions").exists()
    assert play.waiting(town_plan) == ["report.draft"] * 2


@pytest.mark.parametrize(("every", "printed"), [(1, "  Updating to-dos: plan 1 of 1\n"), (2, "")])
def test_upgrading_many_plans_shows_progress(town_plan, monkeypatch, capsys, every, printed):
    monkeypatch.setattr("workflows.management.upgrading.REPORT_EVERY", every)
    refresh_todos(using="default", plan=["a migration"], stdout=sys.stdout)
    assert capsys.readouterr().out == printed


def test_a_plan_from_before_there_were_steps_gets_them_on_upgrading(town_plan):
    rows = PlanStep.objects.values_list("name", "order", "waits_for")
    written, asked = list(rows.all()), play.waiting(town_plan)
    PlanStep.objects.all().delete()
    refresh_todos(using="default", plan=["a migration"])
    assert (list(rows.all()), play.waiting(town_plan)) == (written, asked)
    waits = {name: waits_for for name, _order, waits_for in written}
    assert "opinions" not in waits["ready"]
    assert "opinions" in waits["feedback"]
    assert not {"rectification", "archive"} & waits["report_upward"].keys()
