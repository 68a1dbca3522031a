import pytest

from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Item
from tests.factories import make_assessment, make_plan
from tests.people import People
from tests.replay import replayed


@pytest.fixture
@replayed
def assessment(people: People) -> Assessment:
    return make_assessment(make_plan(people.town), people.deputy_mandate)


@pytest.fixture
@replayed
def item(assessment: Assessment, people: People) -> Item:
    return add_item(assessment=assessment, source="question", problem="走访选民偏少", by=people.colleague)
