"""A meeting with written reports, a mixed body of voters, a missing ballot and a poor result."""

from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.base.core.models import Todo
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.plan.actions.assessments import set_delivery
from evaluation.cycle.plan.actions.editing import add_step, drop_step
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.outcomes.figures.county.account import account_of
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.test_in_the_year import year
from tests.evaluation.cycle.single.typed import answers, confirming, day, hold, pack, revise, words_in

__all__ = ["year"]
pytestmark = pytest.mark.slow


def listed(meeting):
    return [(item.subject.name, item.subject.post, item.written) for item in agenda_of(meeting)]


def shown(clerk, meeting):
    return clerk.get(reverse("revise_meeting", args=[meeting.code])).context["form"]["reporting"].value()


def counted(clerk, by, best=20, **changed):
    """31 are present; 30 ballots come back, and one is invalid."""
    meeting = hold(clerk, reporting="柳承安、石晚晴", day=day(0), **changed)
    rated = [item.assessment for item in agenda_of(meeting)]
    sheet = signed_sheet(rated, best, title=meeting.title, announced_at_meeting=True, notified_on=day(0))
    record_tally(meeting=meeting, sheet=sheet, by=by)
    return meeting


@pytest.mark.parametrize("in_year", [False, True])
@pytest.mark.parametrize("now", ["郑海韬", "郑海波", "郑海涛（东村）"])
def test_a_corrected_name_keeps_its_row(clerk, people, request, now, in_year):
    chosen = {"year": request.getfixturevalue("year").code} if in_year else {}
    meeting = hold(clerk, reporting="柳承安\n郑海涛", **chosen)
    about = Assessment.objects.get(name="郑海涛")
    set_delivery(assessment=about, delivery="written", reason="职务代表", by=people.insider)
    revise(clerk, meeting, reporting=shown(clerk, meeting).replace("郑海涛", now))
    kept = agenda_of(meeting).last().assessment
    assert (kept.pk, kept.name, kept.delivery, kept.delivery_reason) == (about.pk, now, "written", "职务代表")
    assert not meeting.attendees.filter(name="郑海涛").exists()


def test_a_name_that_is_corrected_to_one_of_the_roster_is_tied_to_that_deputy(clerk, people):
    name = people.deputy_mandate.deputy.name
    meeting = hold(clerk, reporting=f"{name[:-1]}丙")
    about = Assessment.objects.get()
    revise(clerk, meeting, reporting=name)
    assert list(Assessment.objects.values_list("pk", "mandate")) == [(about.pk, people.deputy_mandate.pk)]


def test_a_corrected_unit_keeps_its_row(clerk):
    meeting = hold(clerk, subjects="department", reporting="区住健局")
    about = Assessment.objects.get()
    revise(clerk, meeting, subjects="department", reporting="区住建局")
    assert list(Assessment.objects.values_list("pk", "department__name")) == [(about.pk, "区住建局")]


def test_a_like_name_is_asked_about_and_an_unlike_one_is_another_person(clerk):
    meeting = hold(clerk, reporting="柳承安\n郑海涛")
    about = Assessment.objects.get(name="郑海涛")
    asked = clerk.post(reverse("revise_meeting", args=[meeting.code]), answers(reporting="柳承安\n郑海波"))
    assert "将“郑海涛”更正为“郑海波”" in asked.text
    revise(clerk, meeting, reporting="柳承安\n孟知远")
    assert not Assessment.objects.filter(pk=about.pk).exists()


@pytest.mark.parametrize(
    "typed",
    [
        "柳承安\n周建国 副市长（书面述职）\n吴丽华（书面述职）",
        "柳承安（口头）、周建国（副市长，书面）、吴丽华(书面)",
        "柳承安\t口头述职\n周建国\t副市长\t书面述职\n吴丽华\t书面述职",
        "一、口头述职：柳承安\n二、书面述职代表（2人）\n周建国：副市长\n吴丽华",
    ],
)
def test_a_pasted_name_can_be_marked_as_reporting_in_writing(clerk, typed):
    meeting = hold(clerk, reporting=typed)
    assert listed(meeting) == [("柳承安", "", False), ("周建国", "副市长", True), ("吴丽华", "", True)]
    papers = pack(clerk, meeting)
    assert ("请吴丽华" in papers, "（）" in papers, "周建国、吴丽华" in papers) == (False, False, True)


def test_the_mark_is_shown_on_the_change_page_and_can_be_moved(clerk):
    meeting = hold(clerk, reporting="柳承安\n周建国：副市长（书面述职）")
    assert shown(clerk, meeting) == "柳承安\n周建国：副市长（书面述职）"
    revise(clerk, meeting, reporting="柳承安（书面述职）\n周建国：副市长")
    assert listed(meeting) == [("柳承安", "", True), ("周建国", "副市长", False)]


def test_a_meeting_that_moves_into_the_year_keeps_its_written_reports(clerk, year):
    meeting = hold(clerk, reporting="柳承安\n吴丽华（书面述职）", year="none")
    confirming(clerk, reverse("join_year", args=[meeting.code]), {"year": year.code})
    assert year.assessments.get(name="吴丽华").delivery == "written"


def test_who_votes_is_asked_outside_the_folds(clerk):
    above_the_folds = clerk.get(reverse("hold_meeting")).text.partition("<main")[2].partition("<details")[0]
    assert 'name="evaluators"' in above_the_folds
    assert 'name="voters_name"' in above_the_folds


@pytest.mark.parametrize(("called", "voters"), [("常委会组成人员和部分区人大代表", 0), ("", 0), ("选民和村干部", None)])
def test_other_people_are_not_returned_as_voters(clerk, people, called, voters):
    counted(clerk, people.insider, evaluators="others", voters_name=called)
    assert account_of(people.town, day(0).year).leaving().contents.voters == voters


def test_nobody_is_addressed_as_some_deputies(clerk):
    words = pack(clerk, hold(clerk, evaluators="others", voters_name="常委会组成人员和部分区人大代表"))
    assert ("各位常委会组成人员和区人大代表" in words, "各位常委会组成人员和部分" in words) == (True, False)


def test_the_return_says_why_a_row_has_fewer_votes_than_people(clerk, people):
    address, note = reverse("own_return"), "差额为未投票和无效票"
    assert note not in clerk.get(address).text
    counted(clerk, people.insider)
    page = clerk.get(address)
    assert note in page.text
    book = load_workbook(BytesIO(clerk.get(address, {"format": "xlsx", "warned": "1"}).getvalue()))
    assert note in str(list(book.active.values))


@pytest.mark.parametrize(
    ("base", "rate"), [("present", "实到人数的64.5%"), ("returned", "收回票数的66.7%"), ("valid", "占69")]
)
def test_page_and_report_give_one_rate_on_the_base_of_the_rule(clerk, people, base, rate):
    plan = counted(clerk, people.insider, rule="share", share="1/2", share_base=base).plan
    add_step(plan=plan, name="report_upward", by=people.insider)
    assert rate in votes_sentence(list(Result.objects.all()))
    report = words_in(clerk.get(reverse("paper", args=[plan.code, "upward"])))
    words, _of, share = rate.rpartition("的")
    assert (f"按{words}计，共" if words else "总计") in report
    assert f"占{share.removeprefix('占')}" in report


@pytest.mark.parametrize(("best", "poor"), [(20, 0), (2, 2)])
def test_a_poor_result_asks_what_follows_until_rectification_is_taken_up(clerk, people, best, poor):
    plan = counted(clerk, people.insider, best, rule="share", share="1/2").plan
    asked = Todo.objects.filter(kind="outcome.decide")
    assert asked.count() == poor
    if poor:
        page = reverse("talks", args=[plan.assessments.first().code])
        assert page in clerk.get("/").text
        assert 'value="rectification"' in clerk.get(page).text
    add_step(plan=plan, name="rectification", by=people.insider)
    assert not asked.exists()
    drop_step(plan=plan, name="rectification", by=people.insider)
    assert asked.count() == poor
