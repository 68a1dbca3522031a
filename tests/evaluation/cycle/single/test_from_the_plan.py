"""Opened from a year or a review, the one page is filled in with whoever has still to report."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, VoterRep
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.tally.actions import record_tally
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.review.reviews import running_review
from tests.evaluation.cycle.single.typed import NAMES, day, pack
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.slow


@pytest.fixture
def year(people):
    plan = make_plan(people.town, year=day(-6).year)
    plan.schedule.filter(stage="meeting").update(starts_on=day(-5), due_on=day(5))
    for mandate in (people.deputy_mandate, people.other_mandate, people.leader_mandate):
        make_assessment(plan, mandate)
    return plan


def opened(plan):
    return f"{reverse('hold_meeting')}?plan={plan.code}"


def send(clerk, address, **typed):
    """The page as it is filled in, with a day and a place."""
    shown = {name: value for name, value in clerk.get(address).context["form"].initial.items() if value is not None}
    return clerk.post(address, shown | {"day": day(-1), "place": "村委会", "voters": "30"} | typed)


def heard(meeting):
    return [item.assessment.mandate for item in meeting.deputies.all()]


def test_each_group_is_proposed_in_turn_and_its_tally_is_asked_for(people, clerk, year):
    page = clerk.get(send(clerk, opened(year)).url)
    assert page.context["page"].following.name == people.second_group.name
    page = clerk.get(send(clerk, page.context["page"].following.url).url)
    assert page.context["page"].following is None
    first, second = year.meetings.order_by("pk")
    assert (first.group, heard(first)) == (people.first_group, [people.deputy_mandate, people.leader_mandate])
    assert (second.group, heard(second)) == (people.second_group, [people.other_mandate])
    assert people.second_group.name in second.title
    tallies = [reverse("record_tally", args=[meeting.code]) for meeting in (first, second)]
    assert clerk.get(f"{reverse('record_held_meeting')}?plan={year.code}").url == tallies[0]
    assert tallies[1] in clerk.get(tallies[0]).text
    record_tally(
        meeting=first, sheet=signed_sheet([item.assessment for item in first.deputies.all()]), by=people.insider
    )
    assert tallies[1] in clerk.get(reverse("results", args=[first.code])).text


def test_all_can_be_heard_in_one_meeting(clerk, year):
    together = clerk.get(opened(year)).context["parts"][-1]
    send(clerk, together.url)
    assert (year.meetings.get().group, year.meetings.get().deputies.count()) == (None, 3)


def test_a_title_that_was_left_follows_the_names(people, clerk, year):
    send(clerk, opened(year), reporting=people.other_mandate.deputy.name)
    assert people.second_group.name in year.meetings.get().title


def test_the_voters_of_the_group_vote_unless_others_are_entered(people, clerk, year):
    VoterRep.objects.update(is_active=False)
    assert "voters" in send(clerk, opened(year), voters="").context["form"].errors
    for name in NAMES:
        VoterRep.objects.create(congress=people.town, name=name, group=people.first_group)
    VoterRep.objects.create(congress=people.town, name="别组人", group=people.second_group)
    assert "名册中的6人" in clerk.get(opened(year)).text
    send(clerk, opened(year), voters="")
    assert {person.voter.name for person in year.meetings.get().attendees.filter(votes=True)} == set(NAMES)


def test_only_a_past_day_outside_the_plan_is_questioned(clerk, year):
    assert "confirmed" in send(clerk, opened(year), day=day(-6)).context["form"].errors
    assert send(clerk, opened(year), day=day(-5)).status_code == 302


def test_nobody_is_asked_which_namesake_when_only_one_reports(people, clerk, year):
    year.assessments.filter(mandate=people.other_mandate).delete()
    for mandate, post in ((people.deputy_mandate, "西岭村医"), (people.other_mandate, "东坪村会计")):
        Deputy.objects.filter(pk=mandate.deputy_id).update(name="张伟", employer_title=post)
    mark_namesakes(people.town)
    assert clerk.get(opened(year)).context["form"].initial["reporting"].startswith("张伟（西岭村医）")
    assert send(clerk, opened(year), reporting="张伟").status_code == 302
    assert heard(year.meetings.get()) == [people.deputy_mandate]


@pytest.mark.parametrize(("scheme", "is_asked"), [("county", True), ("town", False)])
def test_who_comments_is_asked_where_the_plan_has_a_leader_comment(people, clerk, scheme, is_asked):
    assert ("点评领导" in clerk.get(opened(make_plan(people.town, scheme))).text) == is_asked


def test_a_year_that_ended_meanwhile_keeps_what_was_typed(clerk, year):
    shown = clerk.get(opened(year)).context["form"].initial
    Plan.objects.update(state=PlanState.CANCELLED)
    page = clerk.post(opened(year), shown | {"day": day(1), "place": "石桥礼堂", "voters": "30"})
    assert (page.status_code, "石桥礼堂" in page.text, Meeting.objects.exists()) == (409, True, False)


def test_the_first_meeting_of_a_review_gets_the_pack(people, clerk):
    review = running_review(people.insider)
    assert opened(review) in clerk.get(reverse("review", args=[review.code])).text
    page = clerk.get(send(clerk, opened(review), day=day(0)).url)
    meeting = review.meetings.get()
    assert [step.key for step in page.context["page"].steps] == ["pack", "tally", "results"]
    assert reverse("review", args=[review.code]) in page.text
    assert "镇水利站" in pack(clerk, meeting)
    assert (
        send(clerk, reverse("revise_meeting", args=[meeting.code]), day=day(0), reporting="镇卫生院").status_code == 302
    )
    assert (meeting.deputies.count(), review.assessments.count()) == (1, 2)


QUESTION = "是否只由本选区的选民测评"


def _mix_constituencies(people):
    people.leader_mandate.constituency = people.town.constituencies.create(name="东岭选区")
    people.leader_mandate.save()


def test_the_first_meeting_for_two_constituencies_answers_the_question(people, clerk, year):
    year.parameters["by_constituency"] = {"value": False, "source": "local", "basis": ""}
    year.save()
    assert QUESTION not in clerk.get(opened(year)).text
    _mix_constituencies(people)
    assert QUESTION in clerk.get(opened(year)).text
    send(clerk, opened(year))
    assert heard(year.meetings.get()) == [people.deputy_mandate, people.leader_mandate]
    assert QUESTION not in clerk.get(opened(year)).text


def test_voters_who_rate_only_their_own_deputies_get_a_meeting_for_each_constituency(people, clerk):
    _mix_constituencies(people)
    plan = make_plan(people.town, by_constituency=False)
    for mandate in (people.deputy_mandate, people.leader_mandate):
        make_assessment(plan, mandate)
    page = clerk.post(reverse("rate_by_constituency", args=[plan.code]), follow=True)
    assert [part.name for part in page.context["parts"]] == ["第1选区", "东岭选区"]
    assert QUESTION not in page.text
