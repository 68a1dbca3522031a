"""A typed name means whoever holds the seat on the meeting's day, and a name that means nobody is shown."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.congress import open_term
from evaluation.base.roster.models import Deputy, Mandate
from evaluation.cycle.meeting.actions.follow import follow_seats
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.selection.matching import Matching
from evaluation.cycle.single.forms import usual_title
from evaluation.cycle.single.year_list import speakers_in
from tests.evaluation.cycle.plan.selection.test_bare_names import namesake
from tests.evaluation.cycle.single.typed import confirming, day, hold, sheet
from tests.factories import make_plan

pytestmark = pytest.mark.slow


def record(clerk, meeting, **changed):
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2), **changed))


def test_a_misspelt_name_is_shown_until_its_correction_links_it(clerk, people):
    meeting = hold(clerk, reporting="唐小希", day=day(0))
    pages = reverse("single_meeting", args=[meeting.code]), reverse("term_table")
    link = reverse("tie_names", args=[meeting.plan.code])
    assert link not in clerk.get(pages[1]).text
    record(clerk, meeting)
    [reason] = clerk.get(pages[0]).context["page"].untied
    assert "唐小希" in reason
    table = clerk.get(pages[1]).text
    assert "唐小希" in table
    assert link in table
    confirming(clerk, reverse("correct_name", args=[meeting.code]), {"was": "唐小希", "now": "唐小溪"})
    assert meeting.plan.assessments.get().mandate == people.deputy_mandate
    assert clerk.get(pages[0]).context["page"].untied == []
    assert link not in clerk.get(pages[1]).text


def test_no_name_is_called_unlinked_on_a_day_without_a_roster(clerk, people):
    meeting = hold(clerk, reporting="唐小希", day=date(2001, 5, 8))
    assert clerk.get(reverse("single_meeting", args=[meeting.code])).context["page"].untied == []


def test_a_meeting_of_the_last_term_is_entered_after_the_change_of_term(clerk, people):
    seat = people.deputy_mandate
    term = open_term(
        congress=people.town, number=seat.term.number + 1, started_on=day(-2), closing=True, by=people.insider
    )
    Mandate.objects.create(deputy=seat.deputy, term=term, level=seat.level)
    meeting = hold(clerk, reporting="唐小溪", day=day(-8))
    follow_seats()
    assert [item.assessment.mandate for item in agenda_of(meeting)] == [seat]
    record(clerk, meeting, held_on=day(-8))
    assert meeting.plan.assessments.get(result__isnull=False).mandate == seat


def test_the_proposed_title_takes_the_year_of_the_meeting(clerk):
    assert hold(clerk, title=usual_title(), day=date(2024, 12, 22)).title == "2024年代表述职评议会"


@pytest.fixture
def successor(people):
    """The only 唐小溪 in office, whom the roster tells apart from a former one."""
    seat = namesake(people.deputy_mandate, "石桥村")
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(mark="河西村")
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=day(-30))
    return seat


def test_a_name_means_the_only_namesake_in_office(clerk, people, successor):
    assert speakers_in(make_plan(people.town), [TypedName("唐小溪")])[0].mandate == successor
    about = hold(clerk, reporting="唐小溪").plan.assessments.get()
    assert (about.subject.name, about.mandate) == ("唐小溪", successor)


def test_two_spellings_are_not_linked_to_one_seat(clerk, successor):
    plan = hold(clerk, reporting="唐小溪\n唐小溪（石桥村）").plan
    assert [about.mandate for about in plan.assessments.all()] == [None, successor]


def test_a_name_is_not_guessed_because_its_other_bearer_is_listed(clerk, people):
    namesake(people.deputy_mandate, "石桥村")
    plan = hold(clerk, reporting="唐小溪（石桥村）").plan
    assert Matching(plan).proposed("唐小溪") is None
