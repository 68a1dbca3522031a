"""However the figures that leave a county in a year are added and subtracted, they give no private result away.

Each deputy's votes are a power of two of their own, so a figure's bits say who is in it. Linear algebra then tries
every combination of figures at once.
"""

import io
from dataclasses import replace
from fractions import Fraction
from itertools import combinations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from openpyxl import load_workbook

from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.county.account import Account, OfficeRow
from evaluation.outcomes.figures.county.disclosure import Results, disclosure
from evaluation.outcomes.figures.county.own_year import OwnYear
from evaluation.outcomes.figures.county.papers import _year_sum
from evaluation.outcomes.figures.county.tables import summary_workbook
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult, UnnamedTotal

COUNTY = Congress(pk=1, name="云岚县人大", level="county")
TOWNS = [Congress(pk=pk, name=name, level="town") for pk, name in ((2, "青禾镇人大"), (3, "白石镇人大"))]
OFFICES, LEVELS = [*TOWNS, COUNTY], ("town", "county", "city")
PAPERS = ("summary", "report", "report on the towns", "return", "return with names", "report upward")
# so many deputies report at an office, one of its deputies is struck off, or a town changes how it lists them
CHANGE = st.tuples(
    st.sampled_from(["hears", "hears", "hears", "strikes off", "lists otherwise"]),
    st.sampled_from(OFFICES),
    st.sampled_from(LEVELS),
    st.integers(1, 4),
)
YEAR = st.lists(st.tuples(st.lists(CHANGE, min_size=1, max_size=3), st.sampled_from(PAPERS)), min_size=2, max_size=5)
MOST = 48  # deputies: Excel holds their bits exactly


class County:
    def __init__(self):
        self.heard = {office.name: [] for office in OFFICES}
        self.in_totals, self.sent, self.count = {TOWNS[1].name}, [], 0
        self.is_warned = self.withholds = False

    def change(self, what, office, level, count):
        if what == "strikes off":
            del self.heard[office.name][count - 1 : count]
        elif what == "lists otherwise":
            self.in_totals ^= {office.name}
        for _ in range(min(count, MOST - self.count) * (what == "hears")):
            votes = (("满意", 1 << self.count), ("不满意", 0))
            self.heard[office.name].append(NamedResult(office.name, f"代表{self.count}", level, votes=votes))
            self.count += 1

    def return_of(self, town):
        """An office that fills in the blank by hand also gives the total of one deputy."""
        rows = self.heard[town.name]
        if town.name not in self.in_totals:
            return Contents(town.name, 2026, named=tuple(rows))
        by_level = {level: [row for row in rows if row.level == level] for level in LEVELS}
        totals = [
            UnnamedTotal(town.name, level, len(same), (("满意", bits_of(same)), ("不满意", 0)))
            for level, same in by_level.items()
            if same
        ]
        return Contents(town.name, 2026, unnamed=tuple(totals))

    def sends(self, paper):
        """Return the figures in the paper, and those of them that are named."""
        own = self.heard[COUNTY.name]
        lower = tuple(OfficeRow(town, self.return_of(town)) for town in TOWNS)
        year = OwnYear(Contents(COUNTY.name, 2026), Results(private=own))
        account = Account(COUNTY, 2026, lower, year, None, sent=tuple(self.sent), withholds_corrections=self.withholds)
        account = replace(account, own=None) if paper == "report on the towns" else account
        leaving = account.leaving(with_names=paper == "return with names")
        if paper == "report upward":  # of one plan among the county's own
            results = Results(private=own[1:], elsewhere=own[:1])
            leaving = disclosure(Contents(COUNTY.name, 2026), results, (), self.sent, ("city",))
        self.sent.append(leaving.trace)
        self.is_warned = paper == "return with names" and leaving.is_telling
        if paper == "summary":
            return in_workbook(summary_workbook(account)), 0
        if paper in {"report", "report on the towns"}:
            return [scale.votes[0][1] for scale in _year_sum(account, [("", None)]).scales], 0
        return [bits_of([total]) for total in leaving.contents.unnamed], bits_of(leaving.contents.named)


def bits_of(rows):
    return sum(row.votes[0][1] for row in rows if row.votes)


def in_workbook(data):
    figures, column = [], None
    for row in load_workbook(io.BytesIO(data)).active.iter_rows(values_only=True):
        if "满意票" in row:
            column = row.index("满意票")
        elif column is not None and isinstance(row[column], int):
            figures.append(row[column])
        else:
            column = None
    return figures


def found_by_subtraction(figures, known, count):
    """Return the deputies, alone or in twos, whose votes are some combination of the figures and the known results."""
    basis = {}

    def rest_of(bits):
        vector = [Fraction((bits & ~known) >> place & 1) for place in range(count)]
        for pivot, row in basis.items():
            vector = [mine - vector[pivot] * theirs for mine, theirs in zip(vector, row, strict=True)]
        return vector

    def scaled(vector):
        return tuple(entry / next(filter(None, vector)) for entry in vector) if any(vector) else ()

    for figure in figures:
        if row := scaled(rest_of(figure)):
            basis[row.index(1)] = row
    rests = {deputy: rest_of(1 << deputy) for deputy in range(count) if not known >> deputy & 1}
    alone = [(deputy,) for deputy, rest in rests.items() if not any(rest)]
    opposite = {deputy: [-entry for entry in rest] for deputy, rest in rests.items()}
    return alone + [(first, second) for first, second in combinations(rests, 2) if rests[first] == opposite[second]]


def test_the_search_finds_what_two_and_three_totals_give_away():
    assert found_by_subtraction([0b0111, 0b1111], 0, 4) == [(3,)]
    assert found_by_subtraction([0b000_111_00, 0b111_000_00, 0b111_111_11], 0, 8) == [(0, 1)]
    assert found_by_subtraction([0b1111], 0b0011, 4) == [(2, 3)]
    assert found_by_subtraction([0b000_111, 0b111_111], 0, 6) == []


def gives_nothing_away(year, *, withholds=False):
    county, figures, named = County(), [], 0
    county.withholds = withholds
    for changes, paper in year:
        for change in changes:
            county.change(*change)
        in_totals, by_name = county.sends(paper)
        if county.is_warned:  # she has chosen to send the names, knowing what they tell
            assert not withholds
            break
        figures, named = [*figures, *in_totals], named | by_name
    for known in (0, named):
        assert found_by_subtraction(figures, known, county.count) == []


@settings(max_examples=120, deadline=None)
@given(YEAR)
def test_no_subtraction_between_the_papers_of_a_year_finds_one_or_two_deputies(year):
    gives_nothing_away(year)


@settings(max_examples=60, deadline=None)
@given(YEAR)
def test_an_office_that_always_withholds_corrections_tells_nothing_by_its_names_either(year):
    gives_nothing_away(year, withholds=True)


def hears(count, level):
    return "hears", TOWNS[0], level, count


STRIKES, SWITCHES = ("strikes off", TOWNS[0], "town", 1), ("lists otherwise", TOWNS[0], "town", 1)
SWITCHED = {
    "two earlier totals": [[hears(8, "town")], [STRIKES, hears(4, "county")], [SWITCHES]],
    "levels that were together": [[hears(1, "county"), hears(4, "town")], [SWITCHES, hears(5, "city")]],
    "names after a total": [[SWITCHES, hears(4, "city")], [STRIKES, SWITCHES], "names"],
    "a total after names": [[hears(1, "city")], "names", [SWITCHES, hears(2, "city")]],
    "as many as were named": [[hears(4, "city")], "names", [SWITCHES, STRIKES, hears(1, "city")]],
    "there and back": [[hears(4, "town")], [STRIKES, hears(4, "county"), SWITCHES], [SWITCHES]],
    "names, a total, a list": [[hears(2, "city")], "names", [SWITCHES, hears(3, "city")], [SWITCHES, hears(2, "city")]],
    "a list that holds again": [[hears(3, "town"), hears(1, "county")], [hears(4, "town"), SWITCHES], [SWITCHES]],
    "a list that is divided by level later": [
        [SWITCHES, hears(3, "town"), hears(1, "county")],
        [SWITCHES, hears(4, "county")],
        [hears(4, "town")],
    ],
}


@pytest.mark.parametrize("steps", SWITCHED.values(), ids=SWITCHED)
def test_nor_when_a_town_changes_between_a_list_and_totals(steps):
    gives_nothing_away([([], "return with names") if step == "names" else (step, "return") for step in steps])


GROWN = {
    "together, then apart": [[hears(3, "town"), hears(1, "county")], [hears(3, "county")], [hears(4, "town")]],
    "apart, together, apart": [[hears(5, "county")], [hears(3, "town"), hears(1, "county")], [hears(3, "county")]],
    "beside one that stays": [[hears(4, "county")], [hears(3, "town"), hears(4, "county")], [STRIKES] * 3],
}


@pytest.mark.parametrize("withholds", [False, True])
@pytest.mark.parametrize("steps", GROWN.values(), ids=GROWN)
def test_nor_when_the_totals_of_a_town_grow_and_leave_now_together_and_now_by_level(steps, withholds):
    gives_nothing_away([([SWITCHES], "return"), *((step, "return") for step in steps)], withholds=withholds)


@pytest.mark.parametrize(("first", "later"), [([], [SWITCHES]), ([SWITCHES], [SWITCHES, hears(3, "county")])])
def test_a_town_that_changes_between_them_still_counts_where_nothing_can_be_worked_out(first, later):
    county = County()
    for changes in ([hears(4, "town"), hears(3, "county"), *first], later):
        for change in changes:
            county.change(*change)
        figures, _nobody = county.sends("return")
        assert sum(figures) == bits_of(county.heard[TOWNS[0].name])


@pytest.mark.parametrize(("struck_off", "found"), [(0, []), (1, [(0,)]), (2, [(0, 1)]), (3, [])])
def test_the_clerk_is_warned_just_where_names_would_leave_one_or_two_of_an_earlier_total(struck_off, found):
    county = County()
    county.change("hears", COUNTY, "city", 6)
    figures, _nobody = county.sends("summary")
    for _deputy in range(struck_off):
        county.change("strikes off", COUNTY, "city", 1)
    _none, named = county.sends("return with names")
    assert (found_by_subtraction(figures, named, county.count), county.is_warned) == (found, bool(found))


@pytest.mark.parametrize("struck_off", [1, 2])
def test_new_names_that_would_tell_are_withheld_if_the_clerk_chooses_so(struck_off):
    county = County()
    county.withholds = True
    county.change("hears", COUNTY, "city", 6)
    before, _nobody = county.sends("summary")
    for _deputy in range(struck_off):
        county.change("strikes off", COUNTY, "city", 1)
    after, named = county.sends("return with names")
    assert (named, county.is_warned, found_by_subtraction([*before, *after], 0, county.count)) == (0, False, [])


@settings(max_examples=40, deadline=None)
@given(st.lists(CHANGE, max_size=8))
def test_a_first_summary_holds_every_town_that_heard_three_of_the_countys_and_its_own_deputies(changes):
    county = County()
    for change in changes:
        county.change(*change)
    shown = max(county.sends("summary")[0], default=0)
    for rows in county.heard.values():
        together = [row for row in rows if row.level != "city"]
        assert shown & bits_of(together) == (bits_of(together) if len(together) >= 3 else 0)
