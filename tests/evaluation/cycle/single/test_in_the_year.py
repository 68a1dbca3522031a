"""A published year changes, and the one page holds its meetings."""

import pytest
from django.urls import reverse

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.cycle.archive.actions.seal_bundle import report_upward
from evaluation.cycle.archive.unfinished import without_letter
from evaluation.cycle.meeting.actions.change import withdraw_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.checklist import checklist_of
from evaluation.cycle.meeting.queries import poll_of, rules_of
from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.cycle.plan.actions.assessments import add_assessment, defer_assessment, remove_assessment
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import add_step, amend_plan, drop_step, edit_plan, record_paper_stages
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.actions.publishing import unpublish_plan
from evaluation.cycle.plan.actions.single_meetings import join_year, leave_year
from evaluation.cycle.plan.errors import FrozenRule, InUse, StepInUse, VoteFixesRules
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import visible_to
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.single.actions import prepare_phones
from evaluation.cycle.single.counts import withdraw_tally
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.cycle.single.typed import NAMES, answers, confirming, day, hold, pack, paper, revise, words_in
from tests.factories import publish
from voting.models import Poll
from workflows.overview.subordinates import progress_of_subordinates
from workflows.overview.year import Year

pytestmark = pytest.mark.slow
THREE = ["好", "中", "差"]


@pytest.fixture
def year(people):
    by = people.insider
    draft = create_plan(congress=people.town, scheme="town", year=days_ago(3).year, by=by)
    choose_deputies(plan=draft, mandates=[people.deputy_mandate], by=by)
    return publish(plan=draft, reason="其余代表明年述职", by=by)


def name(mandate):
    return mandate.deputy.name


def asked(plan):
    return set(Todo.objects.filter(period=f"plan:{plan.pk}").values_list("kind", flat=True))


def count(meeting, by, **changed):
    rated = [item.assessment for item in meeting.deputies.all()]
    return record_tally(meeting=meeting, sheet=signed_sheet(rated, title=meeting.title, **changed), by=by)


def amend(plan, by, **values):
    plan.refresh_from_db()
    parameters = {key: {"value": value} for key, value in values.items()}
    return amend_plan(plan=plan, lock_version=plan.lock_version, reason="有误", parameters=parameters, by=by)


def test_a_meeting_of_the_year_takes_its_rules_and_counts_in_it(people, clerk, year):
    assert year.title in clerk.get(reverse("hold_meeting")).text
    meeting = hold(clerk, year=year.code, reporting=f"{name(people.deputy_mandate)}、柳承安")
    assert (meeting.plan, meeting.state, rules_of(meeting).announce) == (year, "ready", "private")
    assert Plan.objects.count() == 1
    page = clerk.get(reverse("meeting", args=[meeting.code]), follow=True)
    assert [step.key for step in page.context["page"].steps] == ["pack", "tally", "results"]
    assert "基本称职" in pack(clerk, meeting)
    meeting = revise(clerk, meeting, reporting=f"柳承安、{name(people.deputy_mandate)}", place="礼堂")
    assert (meeting.place, rules_of(meeting).announce) == ("礼堂", "private")
    count(meeting, people.insider)
    assert Year(year, people.insider).counts["graded"] == 2
    assert clerk.get(reverse("single_meeting", args=[meeting.code])).status_code == 200
    again = clerk.post(reverse("hold_meeting"), answers(year=year.code, reporting="柳承安"))
    assert (again.status_code, "柳承安本年度已述职" in again.text) == (422, True)


def test_calling_off_a_meeting_of_the_year_leaves_the_year_running(people, clerk, year):
    record_paper_stages(plan=year, on_paper={"drafting": days_ago(2), "review": days_ago(1)}, by=people.insider)
    meeting = hold(clerk, year=year.code, reporting=name(people.deputy_mandate))
    clerk.post(reverse("call_off_meeting", args=[meeting.code]), {"reason": "改期"})
    assert (Meeting.objects.get().state, Plan.objects.get().state) == ("cancelled", "running")
    assert asked(year) & {"cycle.ready", "cycle.meeting"} == {"cycle.ready"}


def test_a_deputy_is_added_during_the_meeting_until_ballots_are_printed(people, clerk, year):
    meeting = hold(clerk, year=year.code, reporting=name(people.deputy_mandate), voting_by="phone", day=day(0))
    prepare_phones(meeting=meeting, by=people.insider)
    Meeting.objects.update(state="under_way")
    address = reverse("add_assessment", args=[year.code])
    assert address in clerk.get(reverse("plan", args=[year.code])).text
    assert clerk.post(address, {"mandate": people.leader_mandate.pk, "meeting": meeting.code}).status_code == 302
    added = year.assessments.get(mandate=people.leader_mandate)
    assert (added.report.state, added.reports_in) == ("drafting", year.year)
    assert poll_of(Meeting.objects.get()).questions.filter(ref=added.code).exists()
    Poll.objects.update(state="printed")
    assert clerk.post(address, {"name": "柳承安", "meeting": meeting.code}).status_code == 409
    assert year.assessments.count() == 2


def test_a_deferred_deputy_is_heard_after_the_round_has_voted(people, clerk, year):
    by = people.insider
    late = add_assessment(plan=year, mandate=people.leader_mandate, by=by)
    defer_assessment(assessment=late, reason="住院", by=by)
    count(hold(clerk, year=year.code, reporting=name(people.deputy_mandate)), by)
    count(hold(clerk, year=year.code, reporting=name(people.leader_mandate)), by)
    assert Result.objects.filter(assessment=late).exists()


def test_grades_change_until_ballots_are_printed(people, clerk, year):
    by = people.insider
    meeting = hold(clerk, year=year.code, reporting=name(people.deputy_mandate), voting_by="phone")
    prepare_phones(meeting=meeting, by=by)
    assert clerk.get(reverse("amend_grading", args=[year.code])).status_code == 200
    amend(year, by, scale=THREE, warnings=[])
    assert list(poll_of(Meeting.objects.get()).rules["grades"]) == THREE
    with pytest.raises(FrozenRule):
        amend(year, by, announce="on_the_spot")
    withdraw_vote(meeting=meeting, reason="改用纸票", by=by)
    count(meeting, by)
    with pytest.raises(VoteFixesRules):
        amend(year, by, scale=THREE[::2])
    assert reverse("amend_grading", args=[year.code]) not in clerk.get(reverse("plan", args=[year.code])).text


def test_a_held_meeting_joins_the_year_and_keeps_result_rule_and_privacy(people, clerk, year):
    by, deputy = people.insider, name(people.deputy_mandate)
    meeting = hold(clerk, reporting=f"{deputy}、柳承安", rule="majority", day=day(-3))
    count(meeting, by, announced_at_meeting=True, notified_on=day(0))
    before, todos = list(Result.objects.values()), asked(year)
    public = set(visible_to(people.superior))
    confirming(clerk, reverse("join_year", args=[meeting.code]), {"year": year.code})
    assert (list(Result.objects.values()), set(visible_to(people.superior))) == (before, public)
    assert Result.objects.filter(assessment__mandate=people.deputy_mandate).count() == 1
    assert (Year(year, by).counts["deputies"], Year(year, by).counts["graded"]) == (2, 2)
    [town] = [line for line in progress_of_subordinates(people.superior) if line.code == year.code]
    assert (town.deputies, town.counted, town.published) == (2, 2, 2)
    assert not asked(year) & todos
    assert "柳承安" in clerk.get(reverse("year_of", args=[year.code])).text
    assert "全年共2名代表述职" in words_in(clerk.get(reverse("paper", args=[year.code, "upward"])))
    leave_year(plan=meeting.plan, by=by)
    assert (asked(year), year.assessments.get().participation) == (todos, "active")


def test_the_page_of_the_report_upward_names_a_meeting_until_it_is_joined(people, clerk, year):
    by, address = people.insider, reverse("report_upward", args=[year.code])
    count(hold_in(clerk, year, people), by)
    meeting = hold(clerk, reporting="柳承安", day=day(-3), year="none")
    link = reverse("single_meeting", args=[meeting.code])
    assert link not in clerk.get(address).text
    count(meeting, by)
    assert link in clerk.get(address).text
    join_year(plan=meeting.plan, year=year, by=by)
    assert link not in clerk.get(address).text


def test_sealing_names_whose_feedback_letter_the_archive_will_lack(people, clerk):
    by, openly = people.insider, {"announce": {"value": "on_the_spot"}}
    draft = create_plan(congress=people.town, scheme="town", year=days_ago(3).year, by=by)
    draft = edit_plan(plan=draft, lock_version=draft.lock_version, parameters=openly, by=by)
    choose_deputies(plan=draft, mandates=[people.deputy_mandate], by=by)
    year = publish(plan=draft, reason="其余代表明年述职", by=by)
    count(hold_in(clerk, year, people), by, announced_at_meeting=True, notified_on=day(0))
    letter = reverse("paper", args=[year.code, f"feedback_letter-{year.assessments.get().code}"])
    assert without_letter(year) == [year.assessments.get()]
    assert letter in clerk.get(reverse("seal_bundle", args=[year.code])).text
    clerk.get(letter)
    assert not without_letter(year)


def hold_in(clerk, year, people):
    return hold(clerk, reporting=name(people.deputy_mandate), day=day(0), year=year.code)


def test_the_year_asks_again_when_a_joined_meeting_is_cancelled(people, clerk, year):
    meeting = hold(clerk, reporting=name(people.deputy_mandate), day=day(0))
    count(meeting, people.insider)
    todos = asked(year)
    join_year(plan=meeting.plan, year=year, by=people.insider)
    cancel_plan(plan=meeting.plan, reason="试办", by=people.insider)
    assert (asked(year), year.assessments.get().participation) == (todos, "active")


def test_the_rule_of_a_joined_meeting_is_corrected_by_entering_its_tally_again(people, clerk, year):
    by, deputy = people.insider, name(people.deputy_mandate)
    meeting = hold(clerk, reporting=deputy, day=day(0))
    count(meeting, by)
    join_year(plan=meeting.plan, year=year, by=by)
    withdraw_tally(meeting=meeting, reason="漏设评定办法", by=by)
    assert year.assessments.get().participation == "active"
    count(revise(clerk, meeting, reporting=deputy, day=day(0), rule="majority"), by)
    assert (Result.objects.get().grade, year.assessments.get().participation) == ("满意", "elsewhere")
    assert "漏设评定办法" in paper(clerk, meeting, "result_sheet")


def test_a_meeting_that_is_still_to_come_takes_the_rules_of_the_year_it_joins(people, clerk, year):
    single = hold(clerk, reporting=name(people.deputy_mandate))
    confirming(clerk, reverse("join_year", args=[single.code]), {"year": year.code})
    moved = year.meetings.get()
    assert (moved.starts_at, rules_of(moved).announce) == (single.starts_at, "private")


def test_a_publication_is_taken_back_until_work_begins(people, clerk, year):
    by = people.insider
    todos = asked(year)
    draft = unpublish_plan(plan=year, reason="名单未定", by=by)
    assert (draft.state, asked(year)) == ("draft", set())
    publish(plan=draft, reason="其余代表明年述职", by=by)
    assert asked(year) == todos
    hold(clerk, year=year.code, reporting=name(people.deputy_mandate))
    with pytest.raises(InUse):
        unpublish_plan(plan=year, reason="名单未定", by=by)


def test_an_optional_step_is_dropped_until_it_has_entries(people, clerk):
    by, meeting = people.insider, hold(clerk, reporting="柳承安", day=day(0))
    count(meeting, by, announced_at_meeting=True, notified_on=day(0))
    plan = meeting.plan
    add_step(plan=plan, name="rectification", by=by)
    assert reverse("drop_step", args=[plan.code]) in clerk.get(reverse("single_meeting", args=[meeting.code])).text
    clerk.post(reverse("drop_step", args=[plan.code]), {"step": "rectification"})
    assert asked(plan) == set()
    add_step(plan=plan, name="rectification", by=by)
    add_item(assessment=plan.assessments.get(), problem="走访不够", by=by)
    with pytest.raises(StepInUse):
        drop_step(plan=plan, name="rectification", by=by)


def test_nobody_prepares_the_meeting_of_a_group_whose_only_deputy_is_deferred(people, year):
    by = people.insider
    add_assessment(plan=year, name="柳承安", by=by)
    record_paper_stages(plan=year, on_paper={"drafting": days_ago(2), "review": days_ago(1)}, by=by)
    of_group = Todo.objects.filter(kind="cycle.ready", group=people.first_group)
    assert of_group.exists()
    defer_assessment(assessment=year.assessments.get(mandate=people.deputy_mandate), reason="住院", by=by)
    assert not of_group.exists()


def test_reports_reviewed_on_paper_are_not_missed_at_the_meeting(people, clerk, year):
    record_paper_stages(plan=year, on_paper={"drafting": days_ago(2), "review": days_ago(1)}, by=people.insider)
    meeting = hold(clerk, year=year.code, reporting=name(people.deputy_mandate))
    reports = checklist_of(meeting).items[1]
    assert (reports.done, reports.missing) == (True, [])


def test_the_line_of_the_year_shows_real_days_and_an_open_poster(people, clerk, year, settings, tmp_path):
    settings.MEDIA_ROOT, by = tmp_path, people.insider
    amend(year, by, channels=["web"])
    make_poster(plan=year, assessment=year.assessments.get(), by=by)
    held = days_ago(3)
    count(hold(clerk, year=year.code, reporting=name(people.deputy_mandate)), by, held_on=held)
    report_upward(plan=year, addressee="临江区人大常委会", reported_on=days_ago(1), by=by)
    stages = Year(Plan.objects.get(), by)
    shown = dict(zip(stages.listed, stages.stages, strict=True))
    assert (shown["meeting"]["state"], shown["meeting"]["when"]) == ("done", held)
    assert (shown["reporting"]["state"], shown["reporting"]["when"]) == ("done", days_ago(1))
    assert shown["opinions"]["state"] == "now"


@pytest.mark.parametrize("stated", [None, 40])
def test_the_launch_has_the_day_that_the_office_stated_or_none(people, year, stated):
    day = stated and days_ago(stated)
    if day:
        record_paper_stages(plan=year, on_paper={"deployment": day}, by=people.insider)
    launch = Year(Plan.objects.get(), people.insider).stages[0]
    assert (launch["state"], launch["when"]) == ("done", day)


def test_a_leader_who_was_added_by_mistake_reviews_the_group_again(people, year):
    added = add_assessment(plan=year, mandate=people.leader_mandate, by=people.insider)
    assert year.assessments.get(mandate=people.deputy_mandate).reviewer is None
    remove_assessment(assessment=added, by=people.insider)
    assert year.assessments.get().reviewer == people.colleague


@pytest.mark.parametrize("typed", ["张伟（东坪村会计）", "张伟(东坪村会计)", "张伟 东坪村会计", "张伟：东坪村会计"])
def test_a_namesake_is_known_by_the_post_that_the_page_proposes(people, clerk, year, typed):
    for mandate, post in ((people.deputy_mandate, "西岭村医"), (people.other_mandate, "东坪村会计")):
        Deputy.objects.filter(pk=mandate.deputy_id).update(name="张伟", employer_title=post)
    mark_namesakes(people.town)
    add_assessment(plan=year, mandate=people.other_mandate, by=people.insider)
    refused = clerk.post(reverse("hold_meeting"), answers(year=year.code, reporting="张伟"))
    assert "张伟（东坪村会计）、张伟（西岭村医）" in refused.text
    meeting = hold(clerk, year=year.code, reporting=f"柳承安\n{typed}")
    assert [item.assessment.mandate for item in meeting.deputies.all()] == [None, people.other_mandate]
    shown = clerk.get(reverse("revise_meeting", args=[meeting.code])).context["form"]["reporting"].value()
    meeting = revise(clerk, meeting, reporting=shown, place="礼堂")
    assert (meeting.place, meeting.deputies.last().assessment.mandate) == ("礼堂", people.other_mandate)
    meeting = revise(clerk, meeting, reporting=shown, voters="\n".join([*NAMES[1:], typed]))
    assert [person.votes for person in meeting.attendees.filter(name__startswith="张伟")] == [True]


def test_a_vote_on_projects_is_not_offered_to_the_year(clerk, year):
    assert "year" in clerk.get(reverse("hold_meeting")).context["form"].fields
    assert "year" not in clerk.get(reverse("hold_meeting"), {"for": "projects"}).context["form"].fields
