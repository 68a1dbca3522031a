"""What voters write on the ballot reaches the deputy, and tells nobody who wrote it."""

from collections.abc import Callable
from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from documents.papers import render
from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.actions import acknowledge_result, announce_results
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.raised.gathering import problems_raised
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.rectification.deciding import sheet_about
from tests.evaluation.cycle.result.raised.town import pass_comment_on, row_of
from tests.golden.reading_back import lines_of
from tests.tabs import Tab

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]


def told(hall: Hall, *remarks: str) -> Result:
    """The first deputy's result, announced; each remark was written on a ballot of its own."""
    hall.to_speeches().speak().hand_out().do("slips")
    open_vote(meeting=hall.meeting, first=hall.keys[0], second=hall.keys[1], by=hall.by)
    for number in range(6):
        hall.cast("00", after=number, remarks={0: remarks[number]} if number < len(remarks) else None)
    hall.count().certify()
    announce_results(meeting=hall.meeting, by=hall.by)
    return Result.objects.get(assessment=hall.place().assessment)


def letter(result: Result) -> str:
    return "\n".join(lines_of(render(feedback_letter(result))))


def test_a_ballot_comment_reaches_page_and_letter_once_the_office_has_read_it(
    hall: Callable[..., Hall], signed_in: Callable[[Membership], Client]
) -> None:
    here = hall("county", ballot_remarks=True)
    result = told(here, "希望继续关注校园周边交通安全")
    page, deputy = reverse("result", args=[result.assessment.code]), signed_in(here.people.deputy)
    asked = Todo.objects.filter(kind="outcome.read_remarks", subject_id=result.assessment_id)
    assert "校园周边" not in letter(result) + deputy.get(page).text
    assert ("尚待审阅" in letter(result), "未予转告" in letter(result)) == (False, False)
    assert asked.exists()
    shown = signed_in(here.people.insider).get(reverse("opinion_sheet", args=[here.plan.code])).text
    assert "校园周边" in shown
    pass_comment_on(VoterRemark.objects.get(), here.people.insider)
    assert "希望继续关注校园周边交通安全" in letter(result)
    assert "希望继续关注校园周边交通安全" in deputy.get(page).text
    assert not asked.exists()


def test_a_remark_that_names_somebody_waits_for_the_office(
    hall: Callable[..., Hall], signed_in: Callable[[Membership], Client]
) -> None:
    here = hall("county", ballot_remarks=True)
    somebody = "委员03"
    result = told(here, f"{somebody}反映的路灯问题请跟进", "多到村里走走")
    assert somebody not in letter(result)
    page = reverse("result", args=[result.assessment.code])
    assert somebody not in signed_in(here.people.deputy).get(page).content.decode()
    office = signed_in(here.people.insider)
    tab = Tab(office, reverse("opinion_sheet", args=[here.plan.code]), "page_token")
    assert f"<mark>{somebody}</mark>" in tab.response.text
    walk, naming = (row_of(VoterRemark.objects.get(text__contains=words)) for words in ("多到村里走走", "路灯问题"))
    tab.enter(f"{walk}-nature", "履职问题").enter(f"{walk}-passes", "on")
    tab.enter(f"{naming}-outcome", "不转告").enter(f"{naming}-reason", "涉及他人")
    assert tab.press().status == 302
    assert problems_raised([result.assessment]) == {result.assessment_id: ["多到村里走走"]}
    assert ("多到村里走走" in letter(result), somebody in letter(result), "未予转告" in letter(result)) == (
        True,
        False,
        False,
    )


def test_a_problem_written_on_a_ballot_may_become_an_item(
    hall: Callable[..., Hall], signed_in: Callable[[Membership], Client]
) -> None:
    """The letter names it among the problems, so the list of rectification offers it and the deputy is asked."""
    here = hall("county", ballot_remarks=True, stages=["rectification"])
    here.plan.schedule.create(stage="rectification", starts_on=date(2026, 12, 1), due_on=date(2026, 12, 31))
    result = told(here, "多到村里走走")
    pass_comment_on(VoterRemark.objects.get(), here.people.insider, "problem")
    acknowledge_result(result=result, by=here.people.deputy)
    asked = Todo.objects.filter(kind="rectification.plan_items", subject_id=result.assessment_id)
    assert asked.exists()
    office, listed = signed_in(here.people.insider), reverse("list_of_items", args=[result.assessment.code])
    assert "多到村里走走" in office.get(listed).content.decode()
    sheet_about(result.assessment, here.people.insider).press()
    assert Item.objects.get(assessment=result.assessment).source == "remark"


def test_the_letter_has_no_part_for_opinions_when_none_was_given(hall: Callable[..., Hall]) -> None:
    assert "二、" not in letter(told(hall("county", ballot_remarks=True)))
