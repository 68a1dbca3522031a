"""The pages of a single meeting promise and offer only what will happen."""

import pytest
from django.urls import reverse

from evaluation.cycle.plan.actions.bare_names import add_name
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.relations import cases_of
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.one_result import ResultPage
from tests.evaluation.cycle.single.typed import day, hold
from tests.workflows.flows.test_single_meeting_flow import held, set_up


@pytest.mark.slow
def test_a_deputy_who_reports_elsewhere_is_not_left_unlinked_in_silence(clerk, people):
    name = people.deputy.deputy.name
    meetings = [hold(clerk, reporting=name, day=day(0)) for _twice in range(2)]
    first, second = (clerk.get(reverse("single_meeting", args=[meeting.code])) for meeting in meetings)
    assert "没有关联代表名册" not in first.text
    [reason] = second.context["page"].untied
    assert name in reason
    assert reason in second.text


@pytest.mark.slow
def test_names_that_the_roster_knows_and_that_are_not_linked_are_all_named(clerk, people):
    name = people.deputy.deputy.name
    meeting = hold(clerk, reporting=f"{name}、林新雨", day=day(0), from_roster="")
    known, unknown = clerk.get(reverse("single_meeting", args=[meeting.code])).context["page"].untied
    assert name in known
    assert "林新雨" in unknown
    year = create_plan(congress=people.town, scheme="town", year=meeting.plan.year, by=people.insider)
    assert (
        reverse("tie_names", args=[meeting.plan.code]) in clerk.get(reverse("choose_deputies", args=[year.code])).text
    )


@pytest.mark.slow
def test_a_bare_name_is_not_said_to_see_the_result(clerk, people):
    about = held(people.insider, announce="private").assessments.first()
    page = clerk.get(reverse("result", args=[about.code])).text
    assert "没有关联账号" in page
    assert "即可看到结果" not in page


@pytest.mark.slow
def test_the_letter_is_offered_only_once_it_exists(people):
    plan = held(people.insider, told=True)
    assert ResultPage(Result.objects.first(), meeting=plan.meetings.get(), member=people.insider).letters == []
    add_step(plan=plan, name="feedback", by=people.insider)
    assert len(ResultPage(Result.objects.first(), meeting=plan.meetings.get(), member=people.insider).letters) == 1


@pytest.mark.slow
def test_a_page_knows_that_the_clerk_is_among_the_bare_names(clerk, people, monkeypatch):
    own = add_name(set_up(people.insider), people.insider.user.name)
    assert cases_of(people.insider) == [own]
    member = clerk.get(reverse("hold_meeting")).wsgi_request.membership
    monkeypatch.setattr("evaluation.cycle.plan.relations.deputies_behind", lambda _user: [])  # as on a page
    assert cases_of(member) == [own]
