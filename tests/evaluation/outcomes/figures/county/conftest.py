"""The fixtures that the tests of a county's sum share."""

import pytest

from tests.evaluation.outcomes.figures.county.office import VOTES, County, this_year
from tests.factories import make_assessment, make_plan, make_result


@pytest.fixture
def county(people):
    return County(people)


@pytest.fixture
def private_year(people):
    """A deputy of the district and one of the town have private results."""
    plan = make_plan(people.town, year=this_year(), report_to="higher")
    for mandate in (people.other_mandate, people.deputy_mandate):
        make_result(make_assessment(plan, mandate), *VOTES, grade="优秀")
    return plan
