"""Somebody who sits in two congresses is one person on the list and in the report, and one report does for both."""

from datetime import date

import pytest

from documents.speaking import in_chinese
from documents.statements.upward import next_steps, parts
from evaluation.base.roster.models import Mandate, PriorReport, Term
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.selection.proposal import covered, eligible, left_off
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.figures.term.account import TermAccount
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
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


@pytest.mark.parametrize("level", ["town", "district"])
def test_the_terms_table_and_the_duty_file_say_that_it_counts_for_both(people, seats, level):
    PriorReport.objects.create(mandate=seats["town"], year=YEAR - 1)
    PriorReport.objects.create(mandate=people.leader_mandate, year=YEAR - 1)
    account = TermAccount(Term.objects.get(pk=people.term.pk), people.insider, level=level)
    with in_chinese():
        account.fill(account.rows)
        cells = {row.mandate for row in account.rows if "兼任代表，各级均计入" in row.report_in(YEAR - 1)}
        row = next(row for row in account.rows if row.mandate == seats[level])
        in_the_file = {year for year, told in row.years.items() if "兼任代表，各级均计入" in told.evaluation.words}
    assert cells == {seats[level]}
    assert in_the_file == {YEAR - 1}


@pytest.mark.slow
@pytest.mark.parametrize(("has_reported", "aside"), [(True, "（不含已离任的1名）"), (False, "")])
def test_the_terms_count_says_whom_it_leaves_out(people, seats, has_reported, aside):
    PriorReport.objects.create(mandate=people.leader_mandate, year=YEAR - 1)
    gone = people.term.mandates.exclude(deputy__in=[people.leader_mandate.deputy, seats["town"].deputy]).first()
    Mandate.objects.filter(pk=gone.pk).update(ended_on=date(YEAR - 1, 6, 1), end_reason="resigned")
    if has_reported:
        PriorReport.objects.create(mandate=gone, year=YEAR - 2)
    assert f"本届以来累计已有2名代表述职{aside}，占66.7%。" in str(parts(_reported(people, seats["district"])))
