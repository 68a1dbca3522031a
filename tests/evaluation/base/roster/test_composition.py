"""The composition that 通城县 published of its 1,147 deputies comes out of a roster that adds up to it."""

from itertools import chain, repeat

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.roster.presenters.composition import parts_of
from evaluation.base.roster.queries.composition import composition_of
from evaluation.base.roster.states import Level, Sex
from tests.people import People


def each[T](*counts: tuple[T, int]) -> list[T]:
    """Every value as often as it is counted."""
    return list(chain.from_iterable(repeat(value, count) for value, count in counts))


def test_the_composition_of_a_whole_county(people: People) -> None:
    people.term.mandates.update(ended_on=people.term.started_on)
    sexes = each((Sex.MALE, 745), (Sex.FEMALE, 402))
    parties = each(("中共党员", 857), ("群众", 290))
    # the report counts two classes, and says nothing of the 99 who are in neither
    categories = each(("负责人", 252), ("工人、农民及其他人员", 796), ("", 99))
    levels = each((Level.PROVINCE, 2), (Level.CITY, 56), (Level.COUNTY, 245), (Level.TOWN, 844))
    again = each((True, 324), (False, 823))
    made = Deputy.objects.bulk_create(
        Deputy(congress=people.town, name=f"代表{n}", sex=sex, party=party, category=category)
        for n, (sex, party, category) in enumerate(zip(sexes, parties, categories, strict=True))
    )
    Mandate.objects.bulk_create(
        Mandate(deputy=deputy, term=people.term, level=level, re_elected=re_elected)
        for deputy, level, re_elected in zip(made, levels, again, strict=True)
    )
    found = {
        part.title: [(one.words, one.count, one.share) for one in part.lines]
        for part in parts_of(composition_of(people.term))
    }
    assert found["性别"] == [("男", 745, "65%"), ("女", 402, "35%")]
    assert [line[1:] for line in found["政治面貌"]] == [(857, "74.7%"), (290, "25.3%")]
    # the report cuts 69.398 off at 69.3; ours is rounded
    assert set(found["类别"]) == {("负责人", 252, "22%"), ("工人、农民及其他人员", 796, "69.4%"), ("未填", 99, "8.6%")}
    assert [line[1] for line in found["层级"]] == [2, 56, 245, 844]
    assert ("连任", 324, "28.2%") in found["连任情况"]
