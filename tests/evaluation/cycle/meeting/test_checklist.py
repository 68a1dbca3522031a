"""The page of a meeting until the hall opens: what is done, and one thing that comes next."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.meeting.actions.prepare import missing_for, set_hall_address
from evaluation.cycle.meeting.actions.run_sheet import turn_wall
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.presenters.checklist import HALL, PAPERS, PEOPLE, REPORTS, SLIPS, checklist_of
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.states import ReportState
from tests.evaluation.cycle.meeting.hall import Hall
from tests.people import People

Make = Callable[..., Hall]
SignedIn = Callable[..., Client]


@pytest.mark.slow
def test_one_thing_comes_after_another_until_the_hall_can_open(hall: Make) -> None:
    here = hall("county")
    assert checklist_of(here.meeting).open == PEOPLE
    here.prepare()
    here.meeting.state = "preparing"
    here.meeting.save()
    assert checklist_of(here.meeting).open == REPORTS
    for assessment in here.assessments:
        DutyReport.objects.update_or_create(assessment=assessment, defaults={"state": ReportState.ACCEPTED})
    assert checklist_of(here.meeting).open == PAPERS
    here.meeting.state = "ready"
    here.meeting.save()
    assert checklist_of(here.meeting).open == HALL
    set_hall_address(meeting=here.meeting, address="http://192.168.1.5:8000", by=here.by)
    assert checklist_of(here.fresh()).open == SLIPS
    call_vote(meeting=here.meeting, by=here.by)
    assert checklist_of(here.meeting).open == SLIPS, "prepared, but nothing is printed yet"
    here.fresh()
    here.print()
    assert checklist_of(here.fresh()).open == ""


def test_the_title_says_how_long_there_is_and_how_much_to_do(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall("county"), signed_in(people.insider)
    page = browser.get(reverse("meeting", args=[here.meeting.code])).content.decode()
    assert "<h1>明天开会 还差5步</h1>" in page
    assert page.count("primary") == 1, "one red act"
    here.meeting.starts_at = timezone.now() + timedelta(days=5)
    here.meeting.save()
    assert "还有5天开会" in browser.get(reverse("meeting", args=[here.meeting.code])).content.decode()


def test_reports_that_are_late_are_not_called_done(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall("county").prepare()
    page = signed_in(people.insider).get(reverse("meeting", args=[here.meeting.code])).content.decode()
    assert "部分未通过" in page


@pytest.mark.slow
def test_the_host_sees_whose_result_stands_on_the_wall(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall("county").to_certified("00", "00", "01", "12", "01")
    turn_wall(meeting=here.meeting, page=2, by=here.by)
    page = signed_in(people.insider).get(reverse("run_sheet", args=[here.meeting.code])).content.decode()
    assert f'<p class="now">{here.place(2).deputy.distinct_name}代表：' in page
    assert page.count('<p class="now">') == 1


@pytest.mark.parametrize("voters", [4, 5, 6])
def test_a_secret_vote_needs_five_voters(hall, voters):
    here = hall().prepare()
    kept = here.meeting.attendees.filter(votes=True).values_list("pk", flat=True)[:voters]
    here.meeting.attendees.exclude(pk__in=list(kept)).update(votes=False)
    assert len(missing_for(here.fresh())) == (voters < 5)
