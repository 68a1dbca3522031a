"""A share for each year is proposed although the scheme names no number of years."""

from evaluation.plan.selection.proposal import eligible, proposed_mandates
from evaluation.roster.models import Term
from tests.factories import make_plan


def test_the_first_year_of_a_term_gets_its_share_and_not_everybody(people):
    plan = make_plan(people.town, coverage={"every_years": 0, "once_a_term": True, "share_a_year": "3/10"})
    Term.objects.update(started_on=f"{plan.year}-01-01")
    people.term.mandates.update(group=None)
    plan.term = Term.objects.get(pk=people.term.pk)
    assert (len(proposed_mandates(plan)), eligible(plan).count()) == (2, 4)
