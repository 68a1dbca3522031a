"""A return is stored whole, and a later one replaces it."""

from dataclasses import replace
from datetime import date

import pytest

from evaluation.base.core.errors import NotAllowed
from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.models import OfficeReturn
from evaluation.outcomes.figures.returns.actions import release_return, set_returns_due, store_return, withdraw_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.queries import current_returns, day_due, visible_to
from tests.people import People

pytestmark = pytest.mark.django_db
VOTES = (("满意", 18), ("基本满意", 2), ("不满意", 0))
CONTENTS = Contents(
    "青禾镇人大",
    2026,
    meetings=2,
    levels=(LevelFigures("town", deputies=50, reported=3),),
    named=(NamedResult("青禾镇人大", "唐小溪", day=date(2026, 9, 1), votes=VOTES),),
    unnamed=(UnnamedTotal("青禾镇人大", deputies=2, is_withheld=True),),
)


def test_a_later_return_replaces_the_earlier_until_it_is_withdrawn(people: People) -> None:
    town, by = people.town, people.insider
    release_return(sender=town, contents=CONTENTS, by=by)
    later = release_return(sender=town, contents=replace(CONTENTS, meetings=3), by=by)
    release_return(sender=town, contents=replace(CONTENTS, year=2025), by=by)
    assert [each.contents.meetings for each in current_returns(town.parent, 2026)] == [3]
    withdraw_return(office_return=later, by=by)
    assert [each.contents for each in current_returns(town.parent, 2026)] == [CONTENTS]


def test_only_the_congress_above_stores_a_return(people: People) -> None:
    street = Congress.objects.create(code="street", name="溪口街道", level="town", parent=people.town)
    with pytest.raises(NotAllowed):
        store_return(sender=people.town, contents=CONTENTS, by=people.insider)
    stored = store_return(sender=street, contents=CONTENTS, by=people.insider)
    assert (stored.congress, stored.way, stored.contents.office) == (people.town, "typed", "溪口街道")
    assert list(visible_to(people.insider)) == list(OfficeReturn.objects.all())
    assert not visible_to(people.deputy)


def test_a_withheld_total_cannot_hold_votes() -> None:
    with pytest.raises(ValueError, match="withheld"):
        UnnamedTotal("青禾镇人大", deputies=2, votes=VOTES, is_withheld=True)


def test_the_day_due_is_kept_for_each_year(people: People) -> None:
    set_returns_due(congress=people.town, year=2026, due_on=date(2026, 12, 20), by=people.insider)
    assert (day_due(people.town, 2026), day_due(people.town, 2025)) == (date(2026, 12, 20), None)
