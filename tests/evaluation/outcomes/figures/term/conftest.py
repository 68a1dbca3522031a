"""The fixtures that the tests of a term share."""

from datetime import date

import pytest

from evaluation.base.roster.models import Mandate
from evaluation.base.roster.states import Level
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.outcomes.figures.term.office import LIST, new_term, send
from tests.factories import make_assessment, make_plan, make_result


@pytest.fixture
def office(people, signed_in):
    """A term from late in December 2020 to the middle of January 2026. 唐小溪 is elected again with two problems."""
    people.term.started_on = date(2020, 12, 21)
    people.term.save()
    office, mandate = signed_in(people.insider), people.deputy_mandate
    send(office, LIST)
    result = make_result(make_assessment(make_plan(people.town, year=2024), mandate), ("称职", 28), grade="称职")
    add_item(assessment=result.assessment, source="question", problem="调研不深", by=people.insider)
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    Mandate.objects.create(deputy=mandate.deputy, term=new_term(people), level=Level.TOWN)
    return office
