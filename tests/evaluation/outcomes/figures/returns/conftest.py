"""The fixtures that the tests of returns share."""

from datetime import date

import pytest

from evaluation.base.roster.models import Term
from evaluation.base.roster.states import Level
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.outcomes.figures.returns.own_sheet import VOTES, days_ago
from tests.people import make_deputy


@pytest.fixture
def sent(people):
    contents = Contents(
        people.town.name,
        days_ago(0).year,
        2,
        60,
        (LevelFigures("", 54, 4),),
        named=(NamedResult(people.town.name, "石晚晴", "district", votes=VOTES),),
        unnamed=(UnnamedTotal(people.town.name, "town", 3, VOTES, grades=(("优秀", 3),)),),
    )
    return store_return(sender=people.town, contents=contents, by=people.superior).contents


@pytest.fixture
def seat(people, year):
    term = Term.objects.create(congress=people.district, number=6, started_on=date(year - 1, 1, 10))
    return make_deputy(people.district, term, "石晚晴", level=Level.DISTRICT)
