"""A deputy of the town who is also one of the county is one person, with one file and one line of points."""

import io
import zipfile
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.actions.congress import correct_term, take_back_term
from evaluation.base.roster.models import Mandate, Term
from evaluation.base.roster.queries.composition import composition_of
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.seats.re_election import with_re_election
from evaluation.outcomes.appraisal.papers.duty_files import all_files, duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.ledger.posting import count_year
from tests.evaluation.outcomes.points.office import adopt, enter, keep_points, points
from tests.evaluation.outcomes.points.test_quarters import show
from tests.people import sign_in


@pytest.fixture
def county(people):
    adopt(people)
    return Mandate.objects.create(deputy=people.deputy_mandate.deputy, term=people.term, level="county")


def test_the_deputys_page_opens_the_file_of_the_own_level(people, county):
    page = sign_in(people.insider).get(reverse("deputy", args=[county.deputy_id])).text
    assert f'hx-get="{reverse("duty_file", args=[people.deputy_mandate.pk])}"' in page


@pytest.mark.slow
def test_work_under_either_mandate_is_on_one_line_and_in_one_file(people, county):
    enter(people, "station_duty", day=date(2025, 2, 6))
    enter(people, "station_duty", county, day=date(2025, 2, 7))
    assert points(people) == 10
    lines = publish_quarter(quarter=show(people), by=people.insider).lines.filter(mandate__deputy=county.deputy)
    assert [(line.mandate, line.points) for line in lines] == [(people.deputy_mandate, 10)]
    assert [row.title[-4:] for row in DutyFile(people.deputy_mandate, people.insider).done] == ["（5分）"] * 2
    assert len(zipfile.ZipFile(io.BytesIO(all_files(people.insider))).namelist()) == 4


def test_lists_and_figures_count_people(people, county):
    keep_points(people)
    count_year(people.town, 2025)
    clerk = sign_in(people.insider)
    roster = clerk.get(reverse("deputies")).text
    assert "本级代表3名、其他层级代表1名" in roster
    assert "乡镇、县" in roster
    assert len(clerk.get(reverse("points"), {"year": 2025}).context["table"].rows) == 4
    assert composition_of(people.term).group[people.deputy_mandate.group.name] == 2
    assert "4人" in clerk.get(reverse("composition")).text


def test_the_towns_term_is_not_that_of_the_county(people, county):
    assert duty_file(DutyFile(county, people.insider)).mandate == "县人大代表"
    assert "县人大代表，第" not in sign_in(people.insider).get(reverse("deputy", args=[county.deputy_id])).text


@pytest.mark.slow
@pytest.mark.parametrize("keeping", [True, False])
def test_mandates_of_other_levels_go_on_after_a_change_of_term_unless_they_end_too(people, county, keeping):
    clerk, day = sign_in(people.insider), timezone.localdate() - timedelta(days=3)
    assert clerk.get(reverse("change_term")).context["form"]["keeping"].value()
    clerk.post(reverse("change_term"), {"number": 16, "started_on": day} | ({"keeping": "on"} if keeping else {}))
    new = Term.objects.get(congress=people.town, number=16)
    correct_term(term=new, started_on=day - timedelta(days=1), by=people.insider)
    serving = with_re_election(Mandate.objects.filter(not_ended(), term__congress=people.town))
    expected = {("county", None), ("district", None)} if keeping else set()
    assert set(serving.values_list("level", "is_re_elected")) == expected
    tasks = {task.key: task.is_done for task in clerk.get(reverse("term_change")).context["page"].of_term()}
    assert not tasks["roster"]
    take_back_term(term=new, by=people.insider)
    county.refresh_from_db()
    assert (county.ended_on, county.end_reason) == (None, "")


def test_a_second_mandate_is_added_by_hand_once(people):
    clerk, person = sign_in(people.insider), people.deputy_mandate.deputy
    typed = {"name": person.name, "level": "county", "started_on": "2025-03-01", "same_person": "on"}
    assert clerk.post(reverse("add_deputy"), typed).status_code == 302
    for wrong in ({}, {"name": "无此人"}, {"level": "city", "namesake": "on"}):
        assert clerk.post(reverse("add_deputy"), typed | wrong).status_code != 302
    assert list(person.mandates.values_list("level", flat=True)) == ["town", "county"]
    assert Mandate.objects.filter(term=people.term).count() == 5
