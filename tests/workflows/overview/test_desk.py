"""The year's page and the home page lead the office to one next step."""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone
from lxml import html

from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.actions import raise_objection
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.states import ResultState
from tests.factories import make_result
from tests.menus import lines_on
from tests.people import People, sign_in
from tests.todos import refresh_all
from tests.workflows import play
from workflows.overview.year import Year
from workflows.overview.year_charts import YearCharts

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _weeks_later() -> Iterator[None]:
    with time_machine.travel("2026-12-29 09:00+08:00", tick=False):
        yield


@pytest.fixture
def on_paper(town_plan: Plan, people: People) -> Plan:
    """The clerk alone has an account."""
    town_plan.assessments.update(reviewer=None)
    Membership.objects.filter(role__in=[Role.DEPUTY, Role.GROUP_LEADER]).update(ended_at=timezone.now())
    refresh_all(Assessment)
    refresh_all(Plan)
    return town_plan


def main_buttons(people: People, address: str) -> list[str]:
    page = html.fromstring(sign_in(people.insider).get(address).text)
    return [str(button.get("href")) for button in page.find_class("primary")]


def next_step(people: People, plan: Plan) -> str:
    (button,) = main_buttons(people, reverse("year_of", args=[plan.code]))
    assert main_buttons(people, "/") == [button]
    return button


def test_both_pages_lead_through_the_year_in_the_order_of_the_work(on_paper: Plan, people: People) -> None:
    def leads_to(name: str) -> bool:
        return next_step(people, on_paper) == reverse(name, args=[on_paper.code])

    Todo.objects.filter(kind="cycle.opinions").update(due_on="2026-11-01")  # before the reports
    assert leads_to("report_sheet")
    play.reports_done(on_paper)
    assert leads_to("opinion_sheet")
    play.opinions_done(on_paper)
    for group in (people.first_group, people.second_group):
        assert next_step(people, on_paper) == f"/hold/?plan={on_paper.code}"
        play.meeting_held(on_paper, group)
    assert leads_to("telling_sheet")
    items = [add_item(assessment=about, problem="走访偏少", by=people.insider) for about in on_paper.assessments.all()]
    for about in on_paper.assessments.all():
        play.acknowledged(about)
    assert leads_to("measures_sheet")
    for item in items:
        measure = {"measure": "每月走访", "responsible": "本人", "due_on": timezone.localdate()}
        plan_item(item=item, **measure, lock_version=item.lock_version, by=play.system(on_paper))
    assert leads_to("report_upward")
    sent = {"addressee": "青禾镇人大主席团", "reported_on": timezone.localdate()}
    answer = sign_in(people.insider).post(reverse("report_upward", args=[on_paper.code]), sent)
    assert answer.url == reverse("year_of", args=[on_paper.code])
    assert leads_to("seal_bundle")


def test_once_all_are_told_the_step_asks_only_for_their_replies(on_paper: Plan, people: People) -> None:
    play.reports_done(on_paper)
    play.opinions_done(on_paper)
    play.meeting_held(on_paper)
    clerk = sign_in(people.insider)

    def asks_for_replies() -> list[bool]:
        year, sheet = (clerk.get(reverse(name, args=[on_paper.code])).text for name in ("year_of", "telling_sheet"))
        return ["登记有无异议" in year, "均已反馈" in sheet, "勾选已反馈的" not in sheet]

    assert asks_for_replies() == [False] * 3
    for about in on_paper.assessments.all():
        play.notified(about)
    assert asks_for_replies() == [True] * 3


@pytest.mark.parametrize("days_left", [0, -1])
def test_an_answer_does_not_take_the_last_day_of_the_feedback(on_paper: Plan, people: People, days_left: int) -> None:
    play.reports_done(on_paper)
    play.opinions_done(on_paper)
    play.meeting_held(on_paper)
    about, today = on_paper.assessments.all()[0], timezone.localdate()
    on_paper.schedule.update(due_on=today + timedelta(days_left))
    play.notified(about)
    raise_objection(
        result=Result.objects.get(assessment=about), text="票数有误", by=recording(people.insider, on=today)
    )
    assert Todo.objects.get(kind="outcome.answer").due_on is None


def test_whoever_has_no_account_is_left_to_a_call(on_paper: Plan, people: People) -> None:
    def offered() -> tuple[int, int, bool]:
        page = sign_in(people.insider).get(reverse("remind_people", args=[on_paper.code])).text
        return page.count("请电话通知"), page.count('name="todo"'), "发出催办" in page

    assert offered() == (2, 0, False)
    Membership.objects.filter(pk=people.deputy.pk).update(ended_at=None)
    assert offered() == (1, 1, True)


def test_the_home_page_has_one_todo_for_a_sheet(on_paper: Plan, ours: Assessment, people: People) -> None:
    play.hand_in(ours)
    todos = sign_in(people.insider).get("/").context["home"].todos
    assert [line.title for line in todos] == ["登记、审阅述职报告", "登记选民意见"]


def test_what_others_do_in_their_own_accounts_is_no_step_of_the_office(town_plan: Plan, people: People) -> None:
    address = reverse("year_of", args=[town_plan.code])
    assert main_buttons(people, address) == [reverse("remind_people", args=[town_plan.code])]
    assert reverse("report_sheet", args=[town_plan.code]) in sign_in(people.insider).get(address).text


@pytest.mark.parametrize(
    ("voting_by", "day", "is_counted"), [("paper", 29, True), ("paper", 30, False), ("phone", 29, False)]
)
def test_a_meeting_is_counted_here_once_it_was_held_on_paper(
    on_paper: Plan, people: People, voting_by: str, day: int, *, is_counted: bool
) -> None:
    play.reports_done(on_paper)
    play.opinions_done(on_paper)
    meeting = play.ready_meeting(on_paper)
    Meeting.objects.update(voting_by=voting_by, starts_at=timezone.now().replace(day=day))
    counting = f"{reverse('record_held_meeting')}?plan={on_paper.code}"
    assert next_step(people, on_paper) == (counting if is_counted else reverse("single_meeting", args=[meeting.code]))


def test_an_objection_comes_before_the_later_stages(
    on_paper: Plan, ours: Assessment, other: Assessment, people: People
) -> None:
    play.reports_done(on_paper)
    play.opinions_done(on_paper)
    play.meeting_held(on_paper)
    add_item(assessment=other, problem="走访偏少", by=people.insider)
    play.acknowledged(other)
    play.move_result(ours, ResultState.DISPUTED, "result.raise_objection")
    assert next_step(people, on_paper) == reverse("result", args=[ours.code])


def test_a_stage_is_not_under_way_only_because_its_days_have_passed(on_paper: Plan, people: People) -> None:
    stages = sign_in(people.insider).get(reverse("year_of", args=[on_paper.code])).context["year"].stages
    assert {stage["state"] for stage in stages[-5:]} == {"next"}


def test_the_year_offers_each_page_once_and_the_clerk_not_her_own_telephone(on_paper: Plan, people: People) -> None:
    people.town.phone = "0300-5550118"
    people.town.save()
    page = partial(sign_in(people.insider).get, reverse("year_of", args=[on_paper.code]))
    links = [*page().context["links"]().pages, *((label, line.address) for label, line in lines_on(page()).items())]
    assert len(links) == len({url for _words, url in links})
    assert ("咨询电话" in page().text, "咨询电话" in sign_in(people.presidium).get("/").text) == (False, True)
    play.reports_done(on_paper)
    play.meeting_held(on_paper)
    assert page().text.count(reverse("seal_bundle", args=[on_paper.code])) == 1


def test_every_link_that_a_stage_declares_opens(on_paper: Plan, ours: Assessment, people: People) -> None:
    clerk = sign_in(people.insider)

    def opened() -> set[str]:
        offered = clerk.get(reverse("year_of", args=[on_paper.code])).context["links"]()
        links = dict((*offered.pages, *offered.papers))
        answers = {words: clerk.get(url, follow=True) for words, url in links.items()}
        assert [words for words, answer in answers.items() if answer.status_code != 200] == []
        return {words for words, answer in answers.items() if "Content-Disposition" in answer}

    assert opened() == {"实施方案", "印发通知", "动员部署通知", "空白述职报告", "征求意见表"}
    play.reports_done(on_paper)
    play.meeting_held(on_paper)
    add_item(assessment=ours, problem="走访偏少", by=people.insider)
    assert opened() >= {"述职报告", "反馈意见书", "整改通知", "整改台账", "述职评议工作报告"}


def test_a_leader_whose_meeting_is_created_is_led_to_it_and_not_to_another(town_plan, people):
    def main_button():
        return html.fromstring(sign_in(people.colleague).get(reverse("meetings")).text).find_class("primary")[0]

    assert main_button().get("href") == reverse("create_meeting")
    play.ready_meeting(town_plan, people.second_group)
    assert main_button().get("href") == reverse("create_meeting")
    own = play.ready_meeting(town_plan, people.first_group)
    assert main_button().get("href") == reverse("meeting", args=[own.code])


def test_a_prepared_meeting_gets_its_tally_when_only_unrated_deputies_are_left(on_paper, other, people):
    on_paper.parameters["written_on_ballot"]["value"] = False
    on_paper.save()
    Assessment.objects.filter(pk=other.pk).update(delivery="written")
    meeting = play.ready_meeting(on_paper, people.first_group)
    for _also_with_a_meeting_of_their_own in range(2):
        answer = sign_in(people.insider).get(reverse("record_held_meeting"), {"plan": on_paper.code})
        assert answer.get("Location") == reverse("record_tally", args=[meeting.code])
        if not other.agenda_items.exists():
            earlier = play.ready_meeting(on_paper, people.second_group)
            Meeting.objects.filter(pk=earlier.pk).update(starts_at="2026-11-20 09:00+08:00")


def test_without_libreoffice_the_year_on_one_page_is_saved_as_a_picture(town_plan, people, monkeypatch):
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    page = html.fromstring(sign_in(people.insider).get(reverse("year_charts", args=[town_plan.code])).text)
    assert [button.get("href") for button in page.find_class("primary")] == [
        reverse("year_page", args=[town_plan.code, "svg"])
    ]


def test_whoever_is_not_rated_is_not_missing_from_the_count(town_plan, ours, other, people):
    town_plan.parameters["written_on_ballot"]["value"] = False
    town_plan.save()
    Assessment.objects.filter(pk=other.pk).update(delivery="written")
    make_result(ours, ("优秀", 28), notified_at=timezone.now())
    year = Year(Plan.objects.get(pk=town_plan.pk), people.insider)
    assert [figure["value"] for figure in year.figures[:3]] == [2, "0/2", "1/1"]
    assert YearCharts(year).progress["rows"][-1][1] == [1, 0]
