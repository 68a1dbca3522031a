"""Somebody who sits in two congresses is one person on the list and in the report, and one report does for both."""

from datetime import date

import pytest

from documents.statements.upward import next_steps, parts
from evaluation.archive.papers.year import presidium_report
from evaluation.plan.presenters.choosing import Choosing
from evaluation.plan.selection.proposal import covered, eligible, left_off
from evaluation.result.tally.actions import record_held_meeting
from evaluation.roster.models import Mandate, PriorReport, Term
from tests.evaluation.result.sheets import days_ago, signed_sheet
from tests.factories import make_assessment, make_plan

YEAR = days_ago(0).year


@pytest.fixture
def seats(people):
    """By level, those of one of the town's four deputies. It is the fourth year of the term."""
    Term.objects.filter(pk=people.term.pk).update(started_on=date(YEAR - 3, 1, 10))
    own = people.deputy_mandate
    return {
        "town": own,
        "district": Mandate.objects.create(deputy=own.deputy, term=own.term, group=own.group, level="district"),
    }


def _reported(people, mandate):
    plan = _plan(people)
    record_held_meeting(plan=plan, sheet=signed_sheet([make_assessment(plan, mandate)]), by=people.insider)
    return presidium_report(plan)


def _plan(people):
    plan = make_plan(people.town, year=YEAR)
    plan.term = Term.objects.get(pk=people.term.pk)
    plan.save()
    return plan


def test_the_list_offers_the_person_once_with_the_seat_above(people, seats):
    offered = Choosing(_plan(people), people.insider).mandates
    assert [seat for seat in offered if seat in seats.values()] == [seats["district"]]


@pytest.mark.parametrize("level", ["town", "district"])
def test_the_other_seat_of_somebody_on_the_list_is_not_left_off(people, seats, level):
    plan = _plan(people)
    make_assessment(plan, seats[level])
    others = set(people.term.mandates.exclude(deputy=seats[level].deputy))
    assert {row.mandate for row in left_off(plan)} == others
    assert set(eligible(plan)) == {seats[level], *others}


@pytest.mark.parametrize("level", ["town", "district"])
def test_an_earlier_report_counts_for_both_seats(people, seats, level):
    PriorReport.objects.create(mandate=seats[level], year=YEAR - 1)
    plan = _plan(people)
    assert not {row.mandate for row in left_off(plan)} & set(seats.values())
    assert covered(plan, people.first_group.pk) == [(people.first_group.name, 1, 2)]


@pytest.mark.slow
def test_the_report_counts_people(people, seats):
    PriorReport.objects.create(mandate=people.leader_mandate, year=YEAR - 1)
    report = _reported(people, seats["district"])
    assert "人大代表4名。本年度述职1名，占代表总数的四分之一" in str(parts(report))
    assert "安排其余2名代表述职。" in next_steps(report)


@pytest.mark.slow
@pytest.mark.parametrize(("years_in", "is_known"), [(0, True), (3, False)])
def test_the_report_plans_for_the_rest_only_where_earlier_years_are_known(people, years_in, is_known):
    Term.objects.filter(pk=people.term.pk).update(started_on=date(YEAR - years_in, 1, 1))
    assert ("安排其余" in next_steps(_reported(people, people.deputy_mandate))) == is_known
