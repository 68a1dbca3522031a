"""A roster may say “区、镇代表” of somebody who holds both mandates."""

import pytest

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.roster.seats.own_terms import report_years
from evaluation.base.table_reader.cells import listed_levels
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.selection.proposal import proposed_mandates
from tests.evaluation.base.roster.taking import roster, take
from tests.people import People

BOTH = ("1", "双任人", "男", "第三代表小组", "第7选区", "区、镇代表", None, None, None)


@pytest.mark.parametrize(
    ("written", "levels"),
    [
        ("区、镇代表", ["district", "town"]),
        ("县乡两级人大代表", ["county", "town"]),
        ("市人大代表、区人大代表", ["city", "district"]),
        ("镇人大代表", []),
        ("云岚区青禾镇人大代表", []),
    ],
)
def test_levels_are_listed_only_where_no_place_is_named(written: str, levels: list[str]) -> None:
    assert listed_levels(written) == levels


def test_one_line_gives_one_deputy_two_mandates_however_often_it_is_imported(people: People) -> None:
    for _import in range(2):
        assert not take(people, roster(BOTH)).questions
    assert sorted(Deputy.objects.get(name="双任人").mandates.values_list("level", flat=True)) == ["district", "town"]


def test_a_deputy_of_two_levels_is_proposed_once(people: People) -> None:
    take(people, roster(BOTH))
    plan = create_plan(congress=people.town, scheme="town", year=report_years(people.term)[0] + 2, by=people.insider)
    both = set(Mandate.objects.filter(deputy__name="双任人"))
    assert len(both & set(proposed_mandates(plan))) == 1
