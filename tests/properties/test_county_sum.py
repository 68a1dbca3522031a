"""A county's sum equals a plain model of the manual's rules, for made-up terms. `SUM_RUNS=500` tries more."""

import os
from dataclasses import dataclass, field
from datetime import date
from random import Random

import pytest
from django.utils import timezone

from evaluation.base.roster.models import Congress, Mandate, PriorReport, Term
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.questions import questions_about
from evaluation.outcomes.figures.county.tables import figures_by_level, gaps_in, offices_table, total_of
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult
from evaluation.outcomes.figures.term.account import TermAccount
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy

pytestmark = pytest.mark.slow
RUNS, SEED = int(os.environ.get("SUM_RUNS", "40")), os.environ.get("SUM_SEED", "1")
DEPUTIES = range(9)
VOTES = (("优秀", 20), ("称职", 8))


@dataclass
class Return:
    """What a town states for a year. `named` are the county's deputies, by number, whom it lists with votes."""

    county: LevelFigures
    town: LevelFigures
    named: list[int]
    confirmed: list[int]


@dataclass
class MadeUpTerm:
    left: list[int]
    imported: list[int]  # reported last year, by the county's list of earlier reports
    heard_by_county: list[int]
    last_year: dict[str, Return] = field(default_factory=dict)
    this_year: dict[str, Return] = field(default_factory=dict)


def make_up_term(random: Random, towns: list[str]) -> MadeUpTerm:
    slips = random.choice([0, 0.1, 0.3])  # how often a town leaves something out

    def some(most):
        return random.sample(DEPUTIES, random.randint(0, most))

    def or_blank(figure):
        return None if random.random() < slips else figure

    term = MadeUpTerm(left=some(2), imported=some(2), heard_by_county=some(3))
    for town in towns:
        so_far = set()
        for returns in (term.last_year, term.this_year):
            if random.random() < 0.25 and (returns is term.last_year or returns):
                continue
            named = some(4)
            so_far.update(named)
            reported, in_term = (len(people) + (random.random() < slips) for people in (named, so_far))
            county = LevelFigures(
                "district", or_blank(random.randint(6, 9)), or_blank(reported), None, None, or_blank(in_term)
            )
            own = [or_blank(random.randint(*span)) for span in ((40, 50), (0, 9), (9, 40))]
            confirmed = [number for number in named if random.random() >= slips]
            returns[town] = Return(county, LevelFigures("town", own[0], own[1], None, None, own[2]), named, confirmed)
    return term


def added(figures):
    """Return the sum of the figures that are stated, and whether they all are."""
    stated = [figure for figure in figures if figure is not None]
    return sum(stated) if stated else None, len(stated) == len(figures)


def model_of_county_level(term: MadeUpTerm):
    """Return the deputies, this year's reports as `added` does, the term's by name, and whether some lack a name."""
    in_office = set(DEPUTIES) - set(term.left)
    rows = [sent.county.reported for sent in term.this_year.values()]
    rows += [len(term.heard_by_county)] if term.heard_by_county else []
    places = [number for sent in term.this_year.values() if sent.county.reported for number in sent.confirmed]
    places += term.heard_by_county
    deduction = [len(set(places)) - len(places)] if places else []

    returns = [*term.last_year.items(), *term.this_year.items()]
    confirmed = {(town, number) for town, sent in returns for number in sent.confirmed}
    named_by_towns = {number for _town, number in confirmed}
    by_name = named_by_towns | {*term.imported, *term.heard_by_county}
    lacks_names = any(sent.county.reported != len(sent.confirmed) for _town, sent in returns)
    unnamed_in_term = sum(
        max((sent.county.reported_in_term or 0) - sum(office == town for office, _number in confirmed), 0)
        for town, sent in term.this_year.items()
    )
    lacks_names |= unnamed_in_term > len(set(term.imported) - named_by_towns)
    return len(in_office), added(rows + deduction), len(by_name & in_office), lacks_names


def enter(term: MadeUpTerm, people, year: int) -> Term:
    county, clerk = people.district, people.superior
    roster = Term.objects.create(congress=county, number=5, started_on=date(year - 2, 1, 10))
    seats = [make_deputy(county, roster, f"代表{number}", level="district") for number in DEPUTIES]
    plan = make_plan(county, year=year)
    for number in term.heard_by_county:
        make_result(make_assessment(plan, seats[number]), *VOTES)
    for number in term.imported:
        PriorReport.objects.create(mandate=seats[number], year=year - 1)
    for of_year, returns in ((year - 1, term.last_year), (year, term.this_year)):
        for town, sent in returns.items():
            named = tuple(NamedResult(town, f"代表{number}", "district", votes=VOTES) for number in sent.named)
            contents = Contents(town, of_year, 1, 30, (sent.county, sent.town), named, (), 2, 1)
            stored = store_return(sender=Congress.objects.get(name=town), contents=contents, by=clerk)
            answers = {(stored.pk, sent.named.index(number)): seats[number].pk for number in sent.confirmed}
            confirm_deputies(congress=county, answers=answers, by=clerk)
    leavers = Mandate.objects.filter(pk__in=[seats[number].pk for number in term.left])
    leavers.update(ended_on=date(year, 1, 1), end_reason="resigned")
    return roster


def shown(figures, name):
    return getattr(figures, name), name not in figures.partial


def upward(figure):
    value, is_whole = figure
    return value if is_whole else None


@pytest.mark.parametrize("run", range(RUNS))
def test_the_sum_equals_the_plain_model(people, run):
    year = timezone.localdate().year
    Congress.objects.create(name="北山镇人大", code="beishan", level="town", parent=people.district)
    towns = [office.name for office in people.district.subordinates.order_by("pk")]
    term = make_up_term(Random(f"{SEED}/{run}"), towns)  # noqa: S311 - seeded
    roster = enter(term, people, year)
    account = account_of(people.district, year)
    levels, sent_up = figures_by_level(account), {row.level: row for row in account.leaving().contents.levels}

    deputies, reported, in_term, lacks_names = model_of_county_level(term)
    county = levels["district"]
    assert (county.deputies, shown(county, "reported"), county.in_term) == (deputies, reported, in_term)
    assert (county.is_least, county.coverage is None) == (lacks_names, lacks_names)
    row = sent_up["district"]
    assert (row.deputies, row.reported) == (deputies, upward(reported))
    assert row.reported_in_term == (None if lacks_names else in_term)
    table = TermAccount(roster, people.superior)
    assert (len(table.serving), table.covered) == (deputies, in_term)
    assert questions_about(account) or not lacks_names

    for name, stated in (("deputies", "deputies"), ("reported", "reported"), ("in_term", "reported_in_term")):
        figure = added([getattr(sent.town, stated) for sent in term.this_year.values()])
        assert (shown(levels["town"], name), getattr(sent_up["town"], stated)) == (figure, upward(figure))
    for town, sent in term.this_year.items():
        has_blank = None in (sent.county.reported, sent.town.deputies, sent.town.reported, sent.town.reported_in_term)
        assert any(town.removesuffix("人大") in gap for gap in gaps_in(account)) == has_blank

    *column, _total = (int(str(row[5] or 0).rstrip("*")) for row in offices_table(account).rows)
    assert sum(column) == (total_of(account).reported or 0)
    ratings = len(term.heard_by_county) + sum(len(sent.named) for sent in term.this_year.values())
    assert len(account.results.private) == ratings
