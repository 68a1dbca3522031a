"""Open rectification goes on after its year is sealed and finished; a poor result and an ended mandate lead on."""

from datetime import timedelta

import pytest
from django.core.management.sql import emit_post_migrate_signal
from django.db.migrations import Migration
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.congress import close_term, correct_term, open_term, reopen_term
from evaluation.base.roster.actions.mandates import add_deputy, end_mandate, resume_mandate
from evaluation.base.roster.models import Mandate, Term
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.rectification.actions.items import end_item, hand_in_item, plan_item, reopen_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list, reopen_list
from evaluation.cycle.rectification.errors import ClosedAtSealing, StillInOffice
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import open_items
from evaluation.cycle.rectification.states import DONE
from evaluation.cycle.rectification.todos import follow_mandates
from evaluation.cycle.result.models import Result
from tests.evaluation.base.roster.taking import TANG, roster, take
from tests.factories import make_assessment, make_plan, make_result
from tests.menus import without_menu
from tests.people import sign_in
from tests.walker.position import assert_restart_changes_nothing
from tests.workflows import play
from workflows.jobs.runners.expiry import escalate_overdue
from workflows.overview.year import Year
from workflows.position import waiting
from workflows.processes import running_cycle

pytestmark = pytest.mark.slow


def settled_after_sealing(plan):
    return Item.objects.filter(assessment__plan=plan, after_sealing=True, state__in=DONE)


def planned(assessment, people, problem, days=90):
    item = add_item(assessment=assessment, problem=problem, by=people.insider)
    due_on = timezone.localdate() + timedelta(days=days)
    facts = {"measure": "每月走访", "responsible": "唐小溪", "due_on": due_on, "lock_version": 0}
    return plan_item(item=item, by=people.insider, **facts)


def signed_off(item, people):
    hand_in_item(item=item, text="已走访", by=people.deputy)
    return sign_off_item(item=item, by=people.insider)


def stage_of(plan, people):
    stages = Year(Plan.objects.get(pk=plan.pk), people.insider).stages
    return next(stage["state"] for stage in stages if stage["label"] == stage_title(Stage.RECTIFICATION))


def test_open_items_are_worked_on_after_the_year_and_closed_ones_stay_closed(town_plan, ours, other, people):
    play.reports_done(town_plan)
    play.opinions_done(town_plan)
    for group in (people.first_group, people.second_group):
        play.meeting_held(town_plan, group)
    play.notified(ours)
    play.notified(other)
    early, late = signed_off(planned(ours, people, "答复偏慢"), people), planned(ours, people, "走访偏少", days=-30)
    assert "rectification.carry_out" in play.waiting(town_plan), "within the time to object"
    close_list(assessment=other, by=people.insider)
    seal_bundle(plan=town_plan, by=people.insider, cut_off=True)
    report_upward(plan=town_plan, by=people.insider)
    assert Plan.objects.get().state == "finished"
    play.acknowledged(ours)
    play.acknowledged(other)
    assert (play.waiting(town_plan), stage_of(town_plan, people)) == (["rectification.carry_out"], "late")
    assert "落实整改并报送" in sign_in(people.deputy).get("/").text
    assert escalate_overdue() == 1
    home = sign_in(people.insider).get("/").text
    assert all(words in home for words in ("督办逾期整改事项", "落实整改并报送", "开始下一年度"))
    with pytest.raises(ClosedAtSealing):
        reopen_item(item=early, reason="误点", by=people.insider)
    with pytest.raises(ClosedAtSealing):
        reopen_list(assessment=other, reason="误点", by=people.insider)

    signed_off(late, people)
    assert (list(settled_after_sealing(town_plan)), list(open_items(town_plan))) == ([late], [])
    assert play.waiting(town_plan) == ["rectification.close"]
    close_list(assessment=ours, by=people.insider)
    assert (play.waiting(town_plan), stage_of(town_plan, people)) == ([], "done")
    assert "2026年度述职评议" not in without_menu(sign_in(people.insider).get("/"))
    reopen_item(item=late, reason="误点", by=people.insider)
    assert play.waiting(town_plan) == ["rectification.carry_out"]


def test_a_list_closed_with_open_items_lets_the_year_go_on_and_keeps_their_to_dos(town_plan, ours, other, people):
    play.reports_done(town_plan)
    play.opinions_done(town_plan)
    for about in (ours, other):
        play.meeting_held(town_plan, about.group)
    planned(ours, people, "走访偏少")
    for about in (ours, other):
        play.acknowledged(about)
    assert "rectification" in {task.flow_task.name for task in waiting(running_cycle(town_plan))}
    close_list(assessment=ours, leave_open=True, by=people.insider)
    assert [task.flow_task.name for task in waiting(running_cycle(town_plan))] == ["archive"]
    assert {"cycle.archive", "rectification.carry_out"} <= set(play.waiting(town_plan))
    assert stage_of(town_plan, people) == "done", "the scheme asks for measures, and this one is not yet due"


def test_an_upgrade_gives_a_finished_year_its_to_dos(people):
    plan = make_plan(people.town)
    mandates = people.deputy_mandate, people.other_mandate, people.leader_mandate
    with_item, poor, good = (make_assessment(plan, mandate) for mandate in mandates)
    scale = plan.parameters["scale"]["value"]
    for about, grade in ((with_item, scale[0]), (poor, scale[-1]), (good, scale[0])):
        make_result(about, grade=grade, state="acknowledged", notified_at=timezone.now())
    with_item.items.create(problem="走访偏少", source="self", state="under_way")
    Plan.objects.update(state="finished")
    Todo.objects.all().delete()
    emit_post_migrate_signal(0, False, "default", plan=[(Migration("a migration", "plan"), False)])  # noqa: FBT003
    assert set(Todo.objects.values_list("kind", "subject_id")) == {
        ("rectification.carry_out", with_item.pk),
        ("rectification.list_problems", poor.pk),
        ("rectification.plan_items", poor.pk),
    }
    add_item(assessment=poor, problem="联系选民不够", by=people.insider)
    assert "rectification.list_problems" not in play.waiting(plan)


def test_a_poor_result_is_the_offices_next_step_once_the_deputy_is_told(town_plan, ours, people):
    play.meeting_held(town_plan, people.first_group)
    Result.objects.update(grade=town_plan.parameters["scale"]["value"][-1])
    play.move_result(ours, "graded", "result.sort_remarks")
    assert "较差" not in sign_in(people.deputy).get("/").text
    play.notified(ours)
    lines = sign_in(people.insider).get("/").context["home"].todos
    assert [line.about for line in lines if "列出整改事项" in line.title] == ["唐小溪"]


def test_the_roster_of_a_new_term_keeps_the_items_of_the_re_elected_at_once(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    planned(about, people, "走访偏少")
    Plan.objects.update(state="finished")
    about.plan.assessments.update(reviewer=people.insider)
    Term.objects.update(ended_on=timezone.localdate() - timedelta(1))
    Term.objects.create(congress=people.town, number=99, started_on=timezone.localdate())
    follow_mandates()
    assert play.waiting(about.plan) == ["rectification.end_items"]
    take(people, roster(TANG))
    assert play.waiting(about.plan) == ["rectification.carry_out"]


def test_an_ended_mandate_leaves_no_item_stranded(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    item = planned(about, people, "走访偏少")
    Plan.objects.update(state="finished")
    with pytest.raises(StillInOffice):
        end_item(item=item, by=people.insider)
    end_mandate(mandate=about.mandate, ended_on=timezone.localdate(), reason="辞职", by=people.insider)
    assert play.waiting(about.plan) == ["rectification.end_items"]
    resume_mandate(mandate=about.mandate, by=people.insider)
    assert play.waiting(about.plan) == ["rectification.carry_out"]

    Term.objects.update(ended_on=timezone.localdate())
    following = Term.objects.create(congress=people.town, number=99, started_on=timezone.localdate())
    again = Mandate.objects.create(deputy=about.mandate.deputy, term=following, level=about.mandate.level)
    follow_mandates()
    assert play.waiting(about.plan) == ["rectification.carry_out"], "elected again"
    again.delete()
    follow_mandates()
    assert play.waiting(about.plan) == ["rectification.end_items"]
    ended = end_item(item=item, by=people.insider)
    assert (ended.state, ended.steps.last().words) == ("ended", "代表任期届满")
    assert list(settled_after_sealing(about.plan)) == [ended]


def test_a_change_of_term_and_a_deputy_added_by_hand_are_followed_at_once(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    today, by = timezone.localdate(), people.insider
    planned(about, people, "走访偏少")
    Plan.objects.update(state="finished")
    close_term(term=about.mandate.term, ended_on=today, by=by)
    assert play.waiting(about.plan) == ["rectification.end_items"]
    term = open_term(congress=people.town, number=99, started_on=today + timedelta(5), by=by)
    assert play.waiting(about.plan) == ["rectification.carry_out"], "the old term lasts until the eve"
    correct_term(term=term, started_on=today, by=by)
    assert play.waiting(about.plan) == ["rectification.end_items"]
    add_deputy(congress=people.town, name=about.mandate.deputy.name, level=about.mandate.level, same_person=True, by=by)
    assert play.waiting(about.plan) == ["rectification.carry_out"], "elected again"


def test_an_evaluated_deputy_is_asked_again_when_a_term_was_closed_by_mistake(town_plan, ours, people):
    play.meeting_held(town_plan, people.first_group)
    play.notified(ours)
    asked = Todo.objects.filter(subject_type="plan.assessment", subject_id=ours.pk, kind="outcome.acknowledge")
    assert asked.exists()
    term = close_term(term=ours.mandate.term, ended_on=timezone.localdate(), by=people.insider)
    assert not asked.exists()
    reopen_term(term=term, by=people.insider)
    assert asked.exists()
    assert_restart_changes_nothing([town_plan.pk])
