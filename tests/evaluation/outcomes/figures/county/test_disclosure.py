"""No figure of a return, or of the sum of returns, tells of fewer than three unnamed deputies."""

from dataclasses import replace
from itertools import combinations, product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from evaluation.outcomes.figures.county.adding import figures_added, rate_of, results_by_scale, withheld_in
from evaluation.outcomes.figures.county.disclosure import Results, disclosed, disclosure
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal

SCALES = (("满意", "不满意"), ("优秀", "称职", "不称职"))
# level, scale, whether the result is public, whether it has a grade
DEPUTY = st.tuples(st.sampled_from(["county", "town"]), st.sampled_from(SCALES), st.booleans(), st.booleans())


def results_of(office, deputies, first=0):
    """Each deputy's votes are a power of two of their own, so the bits of any figure say who is in it."""
    public, private = [], []
    for number, (level, scale, is_public, is_graded) in enumerate(deputies, first):
        votes = ((scale[0], 1 << number), *((grade, 0) for grade in scale[1:]))
        result = NamedResult(office, f"代表{number}", level, votes=votes, abstained=0, grade=scale[0] * is_graded)
        (public if is_public else private).append(result)
    return Results(public, private)


def who_is_in(rows):
    return [row.votes[0][1] for row in rows if row.votes]


def smallest_by_subtraction(figures, known):
    """The fewest deputies, but for the `known`, that are left by adding and subtracting up to three figures."""
    sets = {figure & ~known for figure in figures} - {0}
    sizes = []
    for chosen in (*combinations(sets, 1), *combinations(sets, 2), *combinations(sets, 3)):
        for signs in product((1, -1), repeat=len(chosen)):
            weights = (
                sum(sign * (one >> bit & 1) for sign, one in zip(signs, chosen, strict=True)) for bit in range(24)
            )
            sizes.append(sum(map(bool, weights)))
    return min(filter(None, sizes), default=3)


@pytest.mark.slow
@settings(max_examples=150)
@given(st.lists(DEPUTY, max_size=12), st.lists(DEPUTY, max_size=12))
def test_nothing_is_found_by_subtraction_in_two_towns_returns_their_corrections_and_the_sums(first, second):
    towns = [results_of("青禾镇", first), results_of("白石镇", second, 12)]
    without, named = ([disclosed(Contents("镇", 2026), town, levels) for town in towns] for levels in ((), ("county",)))
    everything = sum(who_is_in(row for town in towns for row in (*town.public, *town.private)))
    for received in (without, named, [*without, *named]):
        known = sum({*who_is_in(row for contents in received for row in contents.named)})
        figures = who_is_in(row for contents in received for row in contents.unnamed)
        for returns in (without, *[named] * (received != without)):
            figures += who_is_in(results_by_scale("合计", returns).values())
        assert smallest_by_subtraction(figures, known) >= 3
    for returns in (without, named):
        shown = sum(who_is_in(results_by_scale("合计", returns).values()))
        assert (everything & ~shown).bit_count() == withheld_in(returns)
        totals = [total for contents in returns for total in contents.unnamed]
        assert all(sum(dict(total.grades).values()) >= 3 for total in totals if total.grades)
    for town, contents in zip(towns, named, strict=True):
        assert set(contents.named) == {*town.public, *(row for row in town.private if row.level == "county")}
    private = [row for contents in named for row in contents.named]
    totals = [total for contents in named for total in contents.unnamed]
    to_the_city = disclosed(Contents("云岚县", 2026), Results(private=private, totals=totals), ("city",))
    assert not to_the_city.named
    assert smallest_by_subtraction(who_is_in(to_the_city.unnamed), 0) >= 3


@pytest.mark.slow
@settings(max_examples=150)
@given(
    st.lists(
        st.lists(st.tuples(st.sampled_from(["county", "town"]), st.sampled_from(SCALES[1])), max_size=5), max_size=3
    )
)
def test_no_total_and_no_difference_of_two_tells_a_lesser_grade_of_everybody_in_it(meetings):
    """A paper leaves after each meeting. That all got the best grade may be told."""
    rows, traces, figures = [], [], set()
    for level_and_grades in meetings:
        for level, grade in level_and_grades:
            votes = tuple(zip(SCALES[1], (1 << len(rows), 0, 0), strict=True))
            rows.append(NamedResult("镇", f"代表{len(rows)}", level, votes=votes, grade=grade))
        leaving = disclosure(Contents("镇", 2026), Results(private=rows), earlier=traces)
        traces.append(leaving.trace)
        figures |= {*who_is_in(leaving.by_office), *who_is_in(results_by_scale("", [leaving.contents]).values())}
    differences = {whole & ~part for whole, part in product(figures, repeat=2) if whole & part == part}
    for members in (figures | differences) - {0}:
        grades = {row.grade for bit, row in enumerate(rows) if members >> bit & 1}
        assert len(grades) > 1 or grades == {SCALES[1][0]}


def test_two_are_withheld_and_three_are_a_total():
    deputies = [("county", SCALES[0], False, True)] * 2 + [("town", SCALES[0], False, True)] * 3
    assert disclosed(Contents("镇", 2026), results_of("镇", deputies)).unnamed == (
        UnnamedTotal("镇", "town", 3, (("满意", 28), ("不满意", 0)), 0, (("满意", 3),)),
        UnnamedTotal("镇", "county", 2, is_withheld=True),
    )


def test_scales_are_not_added_even_where_they_share_a_grade():
    returns = [
        Contents(office, 2026, unnamed=(UnnamedTotal(office, votes=votes),))
        for office, votes in (("甲", (("满意", 9), ("不满意", 1))), ("乙", (("很满意", 5), ("满意", 4), ("不满意", 1))))
    ]
    assert [dict(total.votes)["满意"] for total in results_by_scale("合计", returns).values()] == [9, 4]


def test_a_figure_that_one_office_left_blank_is_no_zero_in_a_rate():
    stated = Contents("甲", 2026, levels=(LevelFigures("town", 10, 3, reported_in_term=9),), problems_raised=4)
    blank = replace(stated, levels=(LevelFigures("town", 90, 5),))
    rate = rate_of((row.reported_in_term, row.deputies) for each in (stated, blank) for row in each.levels)
    assert (rate.part, rate.whole) == (9, 10)
    added = figures_added("县", 2026, [stated, blank])
    assert added.levels == (LevelFigures("town", 100, 8),)
    assert (added.meetings, added.problems_raised, added.problems_solved) == (None, 8, None)
