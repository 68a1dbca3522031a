"""Everybody's first page and the year at a glance."""

from collections.abc import Callable, Iterator
from datetime import date, timedelta
from http import HTTPStatus

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate, now

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import copy_plan, create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.report.actions import return_report
from tests.factories import make_activity, make_result, publish
from tests.people import People
from tests.workflows import play
from tests.workflows.conftest import Committed
from workflows.kinds import kinds
from workflows.overview.home import HomePage, TodoLine
from workflows.overview.inbox import TodoRow, collections_of, todos_of
from workflows.overview.year import Year

SignedIn = Callable[[Membership], Client]


@pytest.fixture(autouse=True)
def _november() -> Iterator[None]:
    with time_machine.travel("2026-11-18 09:00+08:00", tick=False):
        yield


@pytest.mark.slow
def test_a_deputy_sees_the_report_and_its_deadline(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    page = signed_in(people.deputy).get("/").content.decode()
    ours = town_plan.assessments.get(mandate=people.deputy_mandate)
    assert f"/reports/{ours.code}/write/" in page


def test_a_draft_that_waits_is_named_on_the_home_page(people: People, signed_in: SignedIn) -> None:
    """Copied or new, its scheme is chosen: nobody is asked to choose one again."""
    draft = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    page = signed_in(people.insider).get("/").content.decode()
    assert draft.title in page
    assert "选定样式" not in page


@pytest.mark.slow
def test_next_years_draft_is_named_while_this_year_runs(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    draft = copy_plan(plan=town_plan, year=2027, by=people.insider)
    address = f"/plans/{draft.code}/"
    assert address in signed_in(people.insider).get("/").content.decode()
    assert address in signed_in(people.colleague).get("/").content.decode()
    assert address not in signed_in(people.deputy).get("/").content.decode()


@pytest.mark.slow
def test_opinions_that_are_all_collected_are_done_while_reports_are_reviewed(town_plan: Plan, people: People) -> None:
    """They are collected beside the reports: the line said “not begun” of what was over."""
    play.opinions_done(town_plan)
    assert Todo.objects.filter(kind="report.draft").exists()
    states = {str(stage["label"]): stage["state"] for stage in Year(town_plan, people.insider).stages}
    assert states[stage_title(Stage.OPINIONS)] == "done"
    assert states[stage_title(Stage.MEETING)] == "next"


@pytest.mark.slow
def test_a_stage_that_somebody_has_passed_is_not_called_unbegun(
    town_plan: Plan, ours: Assessment, people: People
) -> None:
    return_report(report=play.hand_in(ours), remarks="缺少不足之处", by=people.colleague)
    states = {str(stage["label"]): stage["state"] for stage in Year(town_plan, people.insider).stages}
    assert (states[stage_title(Stage.DRAFTING)], states[stage_title(Stage.REVIEW)]) == ("now", "now")
    assert states[stage_title(Stage.MEETING)] == "next"


def test_the_stage_line_goes_on_while_a_result_without_a_stage_of_its_own_is_acknowledged(
    county_plan: Plan, people: People
) -> None:
    """The county announces on the spot: no stage of feedback, yet the deputies have a result to acknowledge."""
    play.reports_done(county_plan)
    play.meeting_held(county_plan)
    for about in county_plan.assessments.all():
        play.notified(about)
    assert set(play.waiting(county_plan)) == {"outcome.acknowledge"}
    year = Year(county_plan, people.insider)
    seen = {stage["state"] for stage in year.stages[:3]}
    assert (seen, year.stages[-1]["state"]) == ({"done"}, "next")


@pytest.mark.slow
def test_a_report_that_was_returned_is_asked_for_in_other_words(
    ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    again, browser = "按审阅意见修改述职报告并重新提交", signed_in(people.deputy)
    assert again not in browser.get("/").content.decode()
    return_report(report=play.hand_in(ours), remarks="缺少不足之处", by=people.colleague)
    assert again in browser.get("/").content.decode()
    play.hand_in(ours)
    assert again not in browser.get("/").content.decode()


@pytest.mark.slow
def test_each_sees_only_what_is_asked_of_them(town_plan: Plan, ours: Assessment, people: People) -> None:
    play.hand_in(ours)
    asked = {who: [m.kind for m in todos_of(who)] for who in (people.colleague, people.other_leader, people.deputy)}
    assert asked[people.colleague] == ["cycle.opinions", "report.review"]
    assert asked[people.other_leader] == ["cycle.opinions"]
    assert asked[people.deputy] == []
    for nobody in (people.stranger, people.superior, people.teller, people.presidium):
        assert not todos_of(nobody)


@pytest.mark.slow
def test_what_waits_in_another_role_is_one_click_away(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    """A leader who reports too has one list; the button opens the page in the role that may see it."""
    roles = [people.colleague, people.colleague_as_deputy]
    (line,) = HomePage(people.colleague_as_deputy, roles, localdate()).todos
    assert line.member == people.colleague
    browser = signed_in(people.colleague_as_deputy)
    assert f'name="membership" value="{people.colleague.pk}"' in browser.get("/").content.decode()
    answer = browser.post("/role/", {"membership": people.colleague.pk, "next": line.url}, follow=True)
    assert (answer.status_code, answer.wsgi_request.path) == (HTTPStatus.OK, line.url)


def test_who_has_nothing_to_do_sees_whom_they_wait_for(
    town_plan: Plan, ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    """A report that is handed in waits for its reviewer: the page never says that there is nothing."""
    people.colleague.user.phone = "0300-555 0144"
    people.colleague.user.save()
    play.hand_in(ours)
    page = signed_in(people.deputy).get("/").content.decode()
    assert "待他人办理" in page
    assert people.colleague.user.name in page
    assert "0300-555 0144" in page


def test_reports_are_counted_for_whoever_waits_for_them(town_plan: Plan, ours: Assessment, people: People) -> None:
    play.hand_in(ours)
    reports = next(one for one in HomePage(people.insider, [people.insider], localdate()).waiting if one.done)
    assert (reports.done, reports.missing) == (1, 1)
    assert [person.name for person in reports.shown] == ["阿依古丽·买买提"]


def test_of_two_years_under_way_the_earlier_comes_first(town_plan: Plan, people: People) -> None:
    following = copy_plan(plan=town_plan, year=2027, by=people.insider)
    Plan.objects.filter(pk=following.pk).update(state=PlanState.RUNNING)
    assert [year.plan.year for year in HomePage(people.insider, [people.insider], localdate()).years] == [2026, 2027]
    [report] = HomePage(people.deputy, [people.deputy], localdate()).todos
    assert "2026" in report.about


@pytest.mark.parametrize("role", ["teller", "presidium", "superior"])
def test_before_the_year_is_over_everybody_sees_what_comes(
    town_plan: Plan, people: People, signed_in: SignedIn, role: str
) -> None:
    page = signed_in(getattr(people, role)).get("/").content.decode()
    assert any(words in page for words in ("下一环节", "待他人办理", "下级人大"))


@pytest.mark.slow
def test_the_collection_about_a_leader_is_asked_of_the_organiser(people: People, committed: Committed) -> None:
    """A leader who reports gathers opinions about the others of the group alone, where the plan lets them."""
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    plan = edit_plan(plan=plan, lock_version=0, parameters={"peers_review": {"value": True}}, by=people.insider)
    choose_deputies(plan=plan, mandates=[people.leader_mandate, people.deputy_mandate], by=people.insider)
    with committed():
        publish(plan=plan, by=people.insider)
    of_leader, of_deputy = plan.assessments.order_by("order")

    def asked(who: Membership) -> bool:
        return todos_of(who).filter(kind="cycle.opinions").exists()

    assert asked(people.colleague)
    assert asked(people.insider)
    close_collection(assessment=of_deputy, by=people.colleague)
    assert not asked(people.colleague)
    close_collection(assessment=of_leader, by=people.insider)
    assert not asked(people.insider)
    assert "cycle.opinions" not in play.waiting(plan)


@pytest.mark.slow
def test_a_collector_is_told_about_whom_to_write_and_by_when(
    town_plan: Plan, ours: Assessment, people: People, signed_in: SignedIn
) -> None:
    """No process waits for a single opinion; the collection runs until whoever leads has closed it."""
    client = signed_in(people.collector)
    page = client.get("/").content.decode()
    assert f"/opinions/add/?assessment={ours.pk}" in page
    assert "唐小溪" in page
    assert "阿依古丽" not in page, "another group's"
    last = town_plan.schedule.get(stage="opinions").due_on
    assert f"{last.month}月{last.day}日" in page
    assert "本周没有" not in page
    assert people.collector in [
        line.member for line in HomePage(people.colleague, [people.collector], localdate()).todos
    ]
    assert [c.late for c in collections_of(people.collector, last)] == [False]
    assert [c.late for c in collections_of(people.collector, last + timedelta(days=1))] == [True]
    close_collection(assessment=ours, by=people.colleague)
    page = client.get("/").content.decode()
    assert "/opinions/add/" not in page
    for other in (people.colleague, people.deputy, people.stranger):
        assert collections_of(other) == []


@pytest.mark.slow
def test_every_step_leads_to_a_page_that_opens(ours: Assessment, people: People, signed_in: SignedIn) -> None:
    """The link on the first page is followed, not sent as a form."""
    browser = signed_in(people.insider)
    of_one, of_round = (Todo.objects.filter(kind=kind)[0] for kind in ("report.draft", "cycle.opinions"))
    views = []
    for name in kinds():
        todo, subject = (of_round, ours.plan) if name.startswith("cycle.") else (of_one, ours)
        todo.kind = name
        views.append(TodoRow(todo, subject.code, "").url)
    assert len(views) > 10
    assert [view for view in views if browser.get(view).status_code == HTTPStatus.METHOD_NOT_ALLOWED] == []


def test_the_presidium_begins_with_the_picture_of_the_year(
    town_plan: Plan, people: People, signed_in: SignedIn
) -> None:
    page = signed_in(people.presidium).get("/").content.decode()
    assert "份报告中0份已审阅通过" in page
    assert f"/year/{town_plan.code}/pictures/" in page


@pytest.mark.slow
def test_while_a_year_runs_the_home_page_never_says_nothing(
    town_plan: Plan, people: People, signed_in: SignedIn
) -> None:
    for member in (people.teller, people.presidium, people.administrator, people.other_leader, people.collector):
        page = signed_in(member).get("/").content.decode()
        assert "暂无待办事项" not in page, member


def test_an_invitation_is_answered_on_the_home_page_by_one_press(people: People, signed_in: SignedIn) -> None:
    activity = make_activity(people.insider, days=3)
    deputy = signed_in(people.deputy)
    address = reverse("answer_invitation", args=[activity.code])
    assert f'action="{address}"' in deputy.get("/").content.decode()
    assert deputy.post(address, {"comes": "yes", "next": "/"}).headers["Location"] == "/"
    assert f'action="{address}"' not in deputy.get("/").content.decode()
    assert activity.attendances.get(mandate=people.deputy_mandate).answer == "coming"


def test_the_same_thing_about_several_people_is_one_line(people: People, town_plan: Plan) -> None:
    home = HomePage(people.insider, [people.insider], localdate())
    day = localdate()
    home.todos = [  # what the rows would give
        TodoLine("审阅述职报告", f"/{number}/", people.insider, name, day) for number, name in enumerate("甲乙丙丁")
    ]
    (line,) = home.later
    assert [name for name, _url in line.links] == ["乙", "丙", "丁"]
    assert not home.folded


@pytest.mark.parametrize(
    ("left", "late", "soon"),
    [(-1, True, True), (0, False, True), (1, False, True), (6, False, True), (7, False, True), (8, False, False)],
)
def test_a_todo_is_near_for_a_week_and_late_after_its_day(left, late, soon):
    today = date(2026, 11, 20)
    line = TodoRow(Todo(due_on=today + timedelta(left)), "", "", today)
    assert (line.late, line.soon) == (late, soon)


@pytest.mark.slow
def test_a_leaders_own_report_is_outstanding_like_any_other(people, committed):
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    choose_deputies(plan=plan, mandates=[people.deputy_mandate, people.leader_mandate], by=people.insider)
    with committed():
        publish(plan=plan, by=people.insider)
    home = HomePage(people.colleague, [people.colleague_as_deputy], localdate())
    assert [(each.done, each.missing) for each in home.waiting if each.done is not None] == [(0, 2)]


def test_feedback_that_some_have_had_goes_on_while_others_await_their_meeting(ours: Assessment, people: People) -> None:
    make_result(ours, ("称职", 28), notified_at=now())
    states = {stage["label"]: stage["state"] for stage in Year(Plan.objects.get(), people.insider).stages}
    assert (states[stage_title(Stage.FEEDBACK)], states[stage_title(Stage.RECTIFICATION)]) == ("now", "next")
