"""Both schemes from the first day to the last, by one definition."""

from importlib import import_module

import pytest
from django.db import connection
from django.utils import timezone
from viewflow.workflow.models import Process

from evaluation.base.core.audit import log_event
from evaluation.base.core.models import Todo
from evaluation.cycle.archive.actions.seal_bundle import report_upward
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.result.states import ResultState
from evaluation.outcomes.appraisal.commending.actions import commend
from tests.people import People
from tests.workflows import play
from tests.workflows.conftest import Committed
from workflows.overview.year import Year
from workflows.processes import cycle_of

YEAR_END = ["cycle.archive", "cycle.report_upward"]


def seal(plan: Plan) -> None:
    Bundle.objects.create(plan=plan, file="b.zip", sha256="0" * 64, size=1, sealed_by=play.system(plan))
    plan.state = PlanState.SEALED
    plan.save(update_fields=["state"])
    log_event(play.system(plan), "archive.seal_bundle", plan)


def seal_and_report(plan: Plan) -> None:
    seal(plan)
    report_upward(plan=plan, by=play.system(plan))


def test_deployment_asks_everybody_for_what_is_theirs(town_plan: Plan, people: People) -> None:
    assert play.waiting(town_plan) == ["cycle.opinions", "cycle.opinions", "report.draft", "report.draft"]
    ours = Todo.objects.get(kind="report.draft", deputy=people.deputy.deputy)
    assert str(ours.due_on) == "2026-11-20"
    leaders = Todo.objects.filter(kind="cycle.opinions").values_list("role", "group")
    assert set(leaders) == {("group_leader", people.first_group.pk), ("group_leader", people.second_group.pk)}


@pytest.mark.slow
def test_the_county_scheme_from_deployment_to_the_end(county_plan: Plan, committed: Committed) -> None:
    plan = county_plan
    assert play.waiting(plan) == ["report.draft", "report.draft"]  # no opinions in the county scheme
    with committed():
        play.reports_done(plan)
    assert play.waiting(plan) == ["cycle.ready"]
    meeting = play.ready_meeting(plan)
    assert play.waiting(plan) == ["cycle.meeting"]
    play.vote_called(meeting)
    assert play.waiting(plan) == ["cycle.count"]
    play.counted(meeting)
    assert play.waiting(plan) == ["cycle.announce"]
    with committed():
        for assessment in taking_part(plan):
            play.move_result(assessment, ResultState.ANNOUNCED, "result.announce_results")
    assert play.waiting(plan) == ["outcome.acknowledge", "outcome.acknowledge"]
    with committed():
        for assessment in taking_part(plan):
            play.acknowledged(assessment)
    assert play.waiting(plan) == sorted([*YEAR_END, "cycle.commend"])  # and no rectification
    decision = {"mandates": [], "decided_by": "主任会议", "decided_on": timezone.localdate()}
    with committed():
        commend(congress=plan.congress, year=plan.year, term=plan.term, by=play.system(plan), **decision)
    assert play.waiting(plan) == YEAR_END
    seal_and_report(plan)
    plan.refresh_from_db()
    assert plan.state == PlanState.FINISHED
    cycle = cycle_of(plan)
    assert cycle is not None
    assert cycle.status == "DONE"


@pytest.mark.slow
def test_each_group_of_the_town_goes_at_its_own_pace(
    town_plan: Plan, ours: Assessment, other: Assessment, people: People, committed: Committed
) -> None:
    plan = town_plan
    play.opinions_done(plan)
    with committed():
        play.hand_in(ours)
        play.accept(ours)
    assert play.waiting(plan) == ["cycle.ready", "report.draft"]
    play.meeting_held(plan, people.first_group)
    assert play.waiting(plan) == ["outcome.feed_back", "report.draft"]
    with committed():
        play.notified(ours)
        play.acknowledged(ours)
    assert play.waiting(plan) == ["report.draft"]
    with committed():
        play.hand_in(other)
        play.accept(other)
    play.meeting_held(plan, people.second_group)
    with committed():
        play.notified(other)
        play.acknowledged(other)
        close_list(assessment=other, by=play.system(plan))
    with committed():
        pass
    assert play.waiting(plan) == YEAR_END
    seal_and_report(plan)
    assert play.waiting(plan) == []


@pytest.mark.slow
@pytest.mark.parametrize("reports_first", [True, False])
def test_the_year_ends_in_either_order_while_rectification_is_open(
    town_plan: Plan, ours: Assessment, other: Assessment, people: People, *, reports_first: bool
) -> None:
    plan = town_plan
    play.opinions_done(plan)
    play.reports_done(plan)
    for about, group in ((ours, people.first_group), (other, people.second_group)):
        assert not set(YEAR_END) & set(play.waiting(plan))
        play.meeting_held(plan, group)
        add_item(assessment=about, problem="走访偏少", by=people.insider)
        play.notified(about)
        play.acknowledged(about)
    open_items = ["rectification.plan_items"] * 2
    assert play.waiting(plan) == [*YEAR_END, *open_items]
    steps = [lambda: seal(plan), lambda: report_upward(plan=plan, by=people.insider)]
    steps.pop(reports_first)()
    assert play.waiting(plan) == [YEAR_END[not reports_first], *open_items]
    line = [stage["state"] == "done" for stage in Year(Plan.objects.get(), people.insider).stages]
    assert line[-3:] == [False, not reports_first, reports_first]
    steps.pop()()
    assert (play.waiting(plan), Plan.objects.get().state) == (open_items, PlanState.FINISHED)


@pytest.mark.slow
def test_a_collection_that_nobody_closed_holds_nothing_up(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    with committed():
        play.hand_in(ours)
        play.accept(ours)
    assert play.waiting(town_plan) == ["cycle.opinions", "cycle.opinions", "cycle.ready", "report.draft"]
    play.meeting_held(town_plan, people.first_group)
    assert play.waiting(town_plan) == ["cycle.opinions", "outcome.feed_back", "report.draft"]  # the other group's


@pytest.mark.slow
def test_what_was_done_early_is_not_asked_for_again(county_plan: Plan, committed: Committed) -> None:
    play.meeting_held(county_plan)  # before the reports are in the system
    with committed():
        play.reports_done(county_plan)
    assert play.waiting(county_plan) == ["cycle.announce"]


@pytest.mark.slow
def test_an_objection_is_answered_before_the_year_goes_on(
    town_plan: Plan, ours: Assessment, people: People, committed: Committed
) -> None:
    play.opinions_done(town_plan)
    with committed():
        play.hand_in(ours)
        play.accept(ours)
    play.meeting_held(town_plan, people.first_group)
    play.notified(ours)
    result = play.move_result(ours, ResultState.DISPUTED, "result.raise_objection")
    objection = result.objections.create(text="票数有误", raised_by=people.deputy)
    assert "outcome.answer" in play.waiting(town_plan)
    objection.answer, objection.answered_at = "已复核", ours.made_at
    objection.answered_by = people.colleague
    objection.save()
    play.move_result(ours, ResultState.ANSWERED, "result.answer_objection")
    assert "outcome.acknowledge_reply" in play.waiting(town_plan)
    play.acknowledged(ours)
    assert not [kind for kind in play.waiting(town_plan) if kind.startswith("outcome.")]


def test_the_process_of_a_plan_is_found_by_an_index(db: None) -> None:
    (add_index,) = import_module("workflows.migrations.0001_initial").Migration.operations
    with connection.cursor() as cursor:
        cursor.execute(add_index.sql)  # the tables of the tests come from the models
        found = connection.introspection.get_constraints(cursor, Process._meta.db_table).values()
    assert ["seed_object_id", "seed_content_type_id"] in [one["columns"] for one in found if one["index"]]
