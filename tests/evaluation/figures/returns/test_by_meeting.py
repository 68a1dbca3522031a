"""An office fills in a whole blank for each meeting. They add up if the clerk says so, and none counts twice."""

from dataclasses import replace
from datetime import date

import pytest

from evaluation.figures.returns.actions import store_return
from evaluation.figures.returns.adding import added, may_be_another_meeting
from evaluation.figures.returns.contents import Contents, LevelFigures, UnnamedTotal
from evaluation.figures.returns.models import ReturnFile
from evaluation.figures.returns.queries import current_returns
from evaluation.roster.states import Role
from tests.evaluation.figures.returns.test_in_parts import KEEP, REPLACE, choices_of, named, votes
from tests.evaluation.figures.returns.test_way_in import drop, save, year  # noqa: F401
from tests.people import join, make_user, sign_in

# ruff: noqa: F811 - imported fixtures
ADD = "另一次评议会，两份相加"
TOWN = "青禾镇人大"


def total(deputies, good, grades):
    return UnnamedTotal(TOWN, "district", deputies, (("满意", good), ("基本满意", 3), ("不满意", 0)), grades=grades)


JUNE = Contents(
    TOWN, 2026, 1, 30, (LevelFigures("district", 12, 3, 3, 0, 5),), unnamed=(total(3, 87, (("满意", 3),)),),
    problems_raised=4, problems_solved=1,
)  # fmt: skip
NOVEMBER = Contents(
    TOWN, 2026, 1, 25, (LevelFigures("district", 11, 4, 3, 1, 9),),
    unnamed=(total(3, 72, (("满意", 2), ("基本满意", 1))),), problems_raised=2, problems_solved=2,
)  # fmt: skip
YEAR = Contents(
    TOWN, 2026, 2, 55, (LevelFigures("district", 11, 7, 6, 1, 9),), problems_raised=6, problems_solved=3,
    unnamed=(
        UnnamedTotal(
            TOWN, "district", 6, (("满意", 159), ("基本满意", 6), ("不满意", 0)), grades=(("满意", 5), ("基本满意", 1))
        ),
    ),
)  # fmt: skip


def by_name(contents, *names, day=None):
    rows = tuple(replace(named(name, counts=votes(20)), day=day) for name in names)
    return replace(contents, named=rows, unnamed=())


def test_what_happened_adds_up_and_what_stands_does_not():
    assert added(JUNE, NOVEMBER) == YEAR
    assert added(NOVEMBER, JUNE).levels[0].reported_in_term == 9


def test_a_figure_that_one_meeting_lacks_is_unknown_and_so_is_a_term_smaller_than_the_year():
    short = replace(NOVEMBER, voters=None, levels=(LevelFigures("district", None, 4, 4, None, 4),))
    whole = added(JUNE, short)
    assert (whole.voters, whole.levels) == (None, (LevelFigures("district", 12, 7, 7, 0, None),))


def test_a_deputy_counts_once_and_one_report_is_never_two_meetings():
    june, again = by_name(JUNE, "石晚晴", day=date(2026, 6, 1)), by_name(NOVEMBER, "石晚晴", day=date(2026, 11, 1))
    assert added(june, again).levels == (LevelFigures("district", 11, 6, None, None, 9),)
    assert added(june, by_name(NOVEMBER, "石晚晴")) is None


def test_withheld_results_stay_apart_from_the_others():
    withheld = UnnamedTotal(TOWN, "district", 1, is_withheld=True)
    assert added(JUNE, replace(NOVEMBER, unnamed=(withheld,))).unnamed == (*JUNE.unnamed, withheld)


def test_neither_one_corrected_figure_nor_the_year_so_far_is_taken_for_a_meeting():
    assert [may_be_another_meeting(later, JUNE) for later in (NOVEMBER, replace(JUNE, voters=31), YEAR)] == [
        True,
        False,
        False,
    ]


@pytest.mark.slow
@pytest.mark.parametrize("has_names", [False, True])
def test_a_later_meeting_is_asked_about_and_added_only_once(people, year, has_names):
    june, november = (replace(each, year=year) for each in (JUNE, NOVEMBER))
    if has_names:
        june, november = by_name(june, "岑雨禾", "闻书远"), by_name(november, "路听松")
    client = sign_in(people.superior)
    save(client, drop(client, 六月=june))
    preview = drop(client, 十一月=november)
    key, choices = choices_of(preview)
    assert (choices[0], "评议会场次2，参加选民人次55，区级本年述职人数7" in preview.text) == (ADD, True)
    assert "全年累计数" not in preview.text
    save(client, preview, **{key: ADD})
    assert current_returns(people.district, year).get().contents == added(june, november)
    for again in (june, november):
        assert ADD not in drop(client, 重发=again).text
        assert KEEP in choices_of(drop(client, 重发=again))[1]


@pytest.mark.slow
def test_a_meeting_that_was_replaced_by_mistake_can_still_be_added(people, year):
    for contents in (JUNE, NOVEMBER):
        store_return(sender=people.town, contents=replace(contents, year=year), by=people.superior)
    assert choices_of(drop(sign_in(people.superior), 六月=replace(JUNE, year=year)))[1] == [ADD, KEEP, REPLACE]


@pytest.mark.slow
def test_meetings_that_are_dropped_together_add_up_and_both_files_stay(people, year):
    client = sign_in(people.superior)
    preview = drop(client, 六月=replace(JUNE, year=year), 十一月=replace(NOVEMBER, year=year))
    key, choices = choices_of(preview)
    save(client, preview, **{key: choices[0]})
    assert current_returns(people.district, year).get().contents == replace(YEAR, year=year)
    assert ReturnFile.objects.filter(waits_for=None).count() == 2


@pytest.mark.slow
def test_a_clerk_cannot_come_by_their_own_result_by_adding(people, year):
    store_return(sender=people.town, contents=by_name(replace(JUNE, year=year), "石晚晴"), by=people.superior)
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    assert choices_of(drop(sign_in(herself), 十一月=replace(NOVEMBER, year=year)))[1] == [KEEP, REPLACE]
