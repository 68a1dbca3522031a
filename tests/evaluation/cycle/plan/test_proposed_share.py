"""A share for each year is proposed although the scheme names no number of years."""

from collections import Counter
from fractions import Fraction

import pytest
from django.urls import reverse

from evaluation.base.roster.coverage import Candidate, Rule, propose
from evaluation.base.roster.models import Mandate, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.selection.proposal import eligible, proposed_mandates
from tests.factories import make_plan
from tests.people import make_deputy, sign_in


def test_the_first_year_of_a_term_gets_its_share_and_not_everybody(people):
    plan = make_plan(people.town, coverage={"every_years": 0, "once_a_term": True, "share_a_year": "3/10"})
    Term.objects.update(started_on=f"{plan.year}-01-01")
    people.term.mandates.update(group=None)
    plan.term = Term.objects.get(pk=people.term.pk)
    assert (len(proposed_mandates(plan)), eligible(plan).count()) == (2, 4)


@pytest.fixture
def of_county(people):
    """A plan that asks a third of the six county deputies among fifteen, in the first year of the term."""
    coverage = {"every_years": 0, "once_a_term": True, "share_a_year": "1/3", "share_level": "district"}
    plan = make_plan(people.town, coverage=coverage, reporting_level=["district", "town"])
    Term.objects.update(started_on=f"{plan.year}-01-01")
    people.term.mandates.update(group=None, level="town")
    for number in range(11):
        make_deputy(people.town, people.term, f"代表{number}", level="town" if number < 5 else "district")
    plan.term = Term.objects.get(pk=people.term.pk)
    return plan


def test_a_share_of_one_level_is_counted_and_chosen_among_its_deputies(people, of_county):
    choosing = Choosing(of_county, people.insider)
    ((_group, about, choices),) = choosing.groups
    assert "共15名代表，本届已述职0名。按方案的比例每年2名（比例按区人大代表计）；" in about
    assert [choice.mandate.level for choice in choices if choice.checked] == ["town", "district", "district"]


def test_whoever_reports_in_another_seat_counts_for_the_share_too(people, of_county):
    own = people.deputy_mandate
    Mandate.objects.create(deputy=own.deputy, term=own.term, level="district")
    Mandate.objects.filter(pk=own.pk).update(group=people.first_group)
    choosing = Choosing(of_county, people.insider)
    assert {group.group: group.target for group in choosing.proposal.groups} == {people.first_group.name: 1, "": 2}


def test_the_share_of_one_level_displaces_nobody_who_is_due():
    due, later = Candidate(1, "", 2024, in_share=False), [Candidate(key, "", 2026) for key in (2, 3, 4)]
    assert propose([due, *later], year=2026, rule=Rule(share=Fraction(2, 3))).chosen == (1, 2, 3)


@pytest.mark.parametrize("levels", [["district"], ["district", "town"]])
def test_the_list_says_why_it_lacks_the_offices_own_deputies(people, levels):
    plan = make_plan(people.town, reporting_level=levels)
    Plan.objects.update(state="draft")
    make_deputy(people.town, people.term, "区里的", level="district")
    page = sign_in(people.insider).get(reverse("choose_deputies", args=[plan.code])).text
    assert ("本级人大代表不在本方案的述职范围内" in page) == ("town" not in levels)


@pytest.fixture
def of_two_levels(people):
    """A plan that asks a third of three groups, each with eight town and two district deputies."""
    coverage = {"every_years": 3, "once_a_term": True, "share_a_year": "1/3"}
    plan = make_plan(people.town, coverage=coverage, reporting_level=["district", "town"])
    Term.objects.update(started_on=f"{plan.year}-01-01")
    people.term.mandates.update(level="city")
    for name in ("东片", "南片", "西片"):
        group = people.town.groups.create(name=name)
        for number, level in enumerate(["town"] * 8 + ["district"] * 2):
            make_deputy(people.town, people.term, f"{name}代表{number}", level=level, group=group)
    plan.term = Term.objects.get(pk=people.term.pk)
    return plan


def test_each_level_gets_its_third_and_a_leader_sees_the_same_list(of_two_levels):
    proposed = proposed_mandates(of_two_levels)
    assert Counter(mandate.level for mandate in proposed) == {"town": 8, "district": 2}
    for group in {mandate.group_id for mandate in proposed}:
        assert proposed_mandates(of_two_levels, group) == [seat for seat in proposed if seat.group_id == group]
