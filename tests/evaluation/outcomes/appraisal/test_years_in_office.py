"""Base points stand only in the years of a mandate, and the duty file lists those that its table of years has."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
import time_machine
from django.db.models import Sum

from evaluation.base.roster.actions.mandates import correct_first_day, end_mandate, resume_mandate
from evaluation.base.roster.models import Mandate, Term
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.ledger.sealing import broken_seal, seal
from evaluation.outcomes.points.models import Entry, YearScore
from evaluation.outcomes.points.schemes import presets
from tests.evaluation.outcomes.points.office import adopt, enter


@pytest.fixture
def office(people):
    with time_machine.travel("2027-01-14T10:00:00+08:00"):
        adopt(people, replace(presets()["shigu"], base=Decimal(35)), year=2026)
        for year in (2026, 2027):
            count_year(people.town, year)
        yield people


def posted(office):
    return dict(Entry.objects.filter(mandate=office.deputy_mandate).values_list("year").annotate(Sum("points")))


def scored(office):
    return dict(YearScore.objects.filter(mandate=office.deputy_mandate).values_list("year", "points"))


def told(office):
    """The years with base points in the list, and those with points in the table."""
    page = DutyFile(Mandate.objects.get(pk=office.deputy_mandate.pk), office.insider)
    return [row.day.year for row in page.done if row.kind == "基础分"], [one.year for one in page.years if one.points]


@pytest.mark.parametrize(("day", "left"), [(date(2026, 12, 31), 0), (date(2027, 1, 1), 35), (date(2027, 1, 2), 35)])
def test_a_departure_entered_late_takes_back_the_next_year_until_it_is_undone(office, day, left):
    seal(office.town)
    end_mandate(mandate=office.deputy_mandate, ended_on=day, reason="调离", by=office.insider)
    assert (posted(office), 2027 in scored(office)) == ({2026: 35, 2027: left}, bool(left))
    assert (count_year(office.town, 2027), broken_seal(office.town)) == (0, None)
    resume_mandate(mandate=office.deputy_mandate, by=office.insider)
    assert posted(office) == scored(office) == {2026: 35, 2027: 35}


def test_base_points_are_of_a_year_and_of_no_day(office):
    (row,) = DutyFile(office.deputy_mandate, office.insider).done
    assert (row.kind, row.period) == ("基础分", "2026年")


def test_a_first_day_moved_later_takes_back_the_year_before(office):
    correct_first_day(mandate=office.deputy_mandate, started_on=date(2027, 1, 5), by=office.insider)
    assert (posted(office), scored(office)) == ({2026: 0, 2027: 35}, {2027: 35})


def test_stored_points_of_a_year_without_the_mandate_are_not_told_and_go_with_the_next_count(office):
    enter(office, "station_duty", office.leader_mandate, date(2027, 1, 6))
    Mandate.objects.filter(pk=office.deputy_mandate.pk).update(ended_on=date(2026, 6, 20))
    assert told(office) == ([2026], [2026])
    count_year(office.town, 2027)
    assert (posted(office), scored(office)) == ({2026: 35, 2027: 0}, {2026: 35})


@pytest.mark.parametrize("began", [date(2021, 11, 1), date(2024, 11, 1)], ids=["marginal year", "midterm"])
def test_base_points_are_listed_once_their_year_has_points(office, began):
    Term.objects.filter(pk=office.term.pk).update(started_on=began)
    assert told(office) == ([2026], [2026])
    enter(office, "station_duty", day=date(2027, 1, 6))
    assert told(office) == ([2026, 2027], [2026, 2027])
