"""A town's deputy counts for the town after leaving office, and when the county hears them itself."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.tables import offices_table, offices_under_share, shares_unknown
from evaluation.outcomes.figures.returns.contents import LevelFigures
from evaluation.outcomes.succession.actions.seats import record_by_election
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import County, newcomer, papers
from tests.factories import make_plan

pytestmark = pytest.mark.slow
HOMES = {"青禾镇": (0, 3, 4, 5), "白石镇": (1, 6, 7, 8, 9, 10), "区直": (2, 11)}


@pytest.fixture
def county(people):
    """It asks for a third each year, and has heard one deputy of each home itself."""
    county = County(people)
    share = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True}
    plan = make_plan(people.district, year=county.year, coverage=share, reporting_level=["district"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    for home, numbers in HOMES.items():
        Deputy.objects.filter(name__in=[f"代表{number}" for number in numbers]).update(township=home)
    return county


def cells(county):
    """Return deputies, reported this year and this term, coverage and this year's share, by row."""
    return {row[0]: row[4:9] for row in offices_table(county.account).rows}


@pytest.mark.parametrize("leaver", [0, 3])
def test_a_deputy_who_reported_and_left_stays_among_that_years_deputies(county, people, leaver):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    county.gets(people.neighbour, LevelFigures("district", None, 1), names=(6,))
    before = cells(county)
    Mandate.objects.filter(pk=county.seats[leaver].pk).update(ended_on=timezone.localdate())
    assert (cells(county), before["合计"][:2]) == (before, [12, 6])
    assert "占代表总数的50%" in papers(county)[2]


def test_a_deputy_who_left_without_reporting_is_not_counted(county, people):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    Mandate.objects.filter(pk=county.seats[5].pk).update(ended_on=timezone.localdate())
    assert [cells(county)[name][0] for name in ("青禾镇", "合计")] == [3, 11]


def test_a_deputy_whom_the_county_heard_counts_in_their_towns_share_and_term(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1, 1, 0, 1), names=(3,))
    county.gets(people.neighbour, LevelFigures("district", 6, 0, 0, 0, 0))
    assert cells(county) == {
        "青禾镇": [4, 1, 2, 50, 50],
        "白石镇": [6, 0, 1, 16.7, 16.7],
        "本级": [None, 3, None, None, None],
        "未计入各单位的区人大代表": [2, None, 1, None, None],
        "合计": [12, 4, 4, 33.3, 33.3],
    }
    assert all("的有：白石镇（1÷6＝16.7%）。" in words and "含在本级述职的" in words for words in papers(county))


def test_a_deputy_whom_both_heard_counts_once_for_the_town(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1, 1, 0, 1), names=(0,))
    assert (cells(county)["青禾镇"], offices_under_share(county.account)) == ([4, 1, 1, 25, 25], ["青禾镇（25%）"])


@pytest.mark.parametrize(("reported", "share"), [(1, None), (2, 50)])
def test_a_return_without_names_is_not_judged_where_the_overlap_decides(county, people, reported, share):
    county.gets(people.town, LevelFigures("district", 4, reported))
    assert (cells(county)["青禾镇"][4], offices_under_share(county.account)) == (share, [])
    assert ("青禾镇" in shares_unknown(county.account)) == (share is None)


@pytest.mark.parametrize(("seats", "under"), [(6, []), (7, ["青禾镇（14.3%）"])])
def test_a_deputy_without_a_town_on_the_roster_may_be_of_any(county, people, seats, under):
    Deputy.objects.filter(name="代表0").update(township="")
    county.gets(people.town, LevelFigures("district", seats, 1), names=(3,))
    assert offices_under_share(county.account) == under


def test_the_rosters_row_has_no_more_reports_than_deputies(county, people):
    Deputy.objects.update(township="")
    county.gets(people.town, LevelFigures("district", 4, 1), names=(3,))
    county.gets(people.neighbour, LevelFigures("district", 6, 1), names=(6,))
    assert cells(county)["未计入各单位的区人大代表"] == [2, None, None, None, None]


@pytest.mark.parametrize("leaver", [0, 3])
@pytest.mark.parametrize("township", ["青禾镇", ""])
def test_a_successor_adds_no_seat_to_the_year_in_which_the_former_deputy_reported(county, people, leaver, township):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    before = cells(county)
    Mandate.objects.filter(pk=county.seats[leaver].pk).update(ended_on=timezone.localdate())
    newcomer(county, people, township)
    assert (cells(county), before["合计"][0]) == (before, 12)


@pytest.mark.parametrize(("township", "names"), [("白石镇", (3, 4)), ("青禾镇", (3, 12))])
def test_a_newcomer_of_another_town_or_who_reported_too_is_counted(county, people, township, names):
    Mandate.objects.filter(pk=county.seats[3].pk).update(ended_on=timezone.localdate())
    newcomer(county, people, township)
    county.gets(people.town, LevelFigures("district", None, 2), names=names)
    assert cells(county)["合计"][0] == 13


def test_a_deputy_who_moves_after_the_term_stays_with_the_town_of_that_term(county, people):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    county.gets(people.neighbour, LevelFigures("district", None, 1), names=(6,))
    before = cells(county)
    for seat in Mandate.objects.filter(term=county.seats[0].term):
        Mandate.objects.filter(pk=seat.pk).update(last_details=seat.details)
    Deputy.objects.filter(name__in=["代表0", "代表2"]).update(township="白石镇")
    assert cells(county) == before


def test_the_sum_names_the_deputy_without_a_town_for_whom_shares_are_unknown(county, people):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    assert "名册未填" not in county.browser.get(reverse("subordinates")).text
    newcomer(county, people, "")
    assert "名册未填乡镇的有：代表12。" in county.browser.get(reverse("subordinates")).text


def test_a_by_election_leaves_the_seat_in_its_town(county, people):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    before, today = cells(county), timezone.localdate()
    Mandate.objects.filter(pk=county.seats[5].pk).update(ended_on=today)
    record_by_election(mandate=county.seats[5], name="代表12", elected_on=today, by=people.superior)
    assert (cells(county), before["青禾镇"][0]) == (before, 4)


def test_the_papers_say_that_the_total_holds_a_deputy_who_reported_and_left(county, people):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    assert not any("离任" in words for words in papers(county))
    Mandate.objects.filter(pk__in=[county.seats[3].pk, county.seats[5].pk]).update(ended_on=timezone.localdate())
    assert all("含本年述职后离任的1名" in words for words in papers(county))


@pytest.mark.parametrize(("township", "total", "said"), [("青禾镇", 12, True), ("白石镇", 13, False)])
def test_the_papers_speak_of_a_successor_only_if_one_is_left_out(county, people, township, total, said):
    county.gets(people.town, LevelFigures("district", None, 2), names=(3, 4))
    Mandate.objects.filter(pk=county.seats[3].pk).update(ended_on=timezone.localdate())
    newcomer(county, people, township)
    assert cells(county)["合计"][0] == total
    assert {("继任者" in words, "继任者1名本年未述职" in words) for words in papers(county)} == {(said, said)}


def bases(county):
    """Return this year's share with the figures that it divides, by row. None if the table has no such column."""
    table = offices_table(county.account)
    return {row[0]: row[8:10] for row in table.rows} if "÷" in table.heading[9] else None


def test_a_share_of_one_level_stands_beside_the_figures_that_it_divides(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1), LevelFigures("town", 50, 20), names=(0,))
    assert (cells(county)["青禾镇"][:2], bases(county)["青禾镇"]) == ([54, 21], [25, "1÷4"])
    assert offices_table(county.account).heading[9] == "区人大代表：述职人数÷代表数"


def test_so_does_a_share_that_holds_a_deputy_whom_the_county_heard(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1), names=(3,))
    assert (cells(county)["青禾镇"][:2], bases(county)["青禾镇"]) == ([4, 1], [50, "2÷4"])


def test_a_share_that_follows_from_its_row_needs_no_further_column(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1), names=(0,))
    assert (cells(county)["青禾镇"][4], bases(county)) == (25, None)


def test_the_papers_say_why_the_total_is_less_than_its_rows(county, people):
    Deputy.objects.filter(township="区直").update(township="白石镇")
    county.gets(people.town, LevelFigures("district", 4, 1), names=(3,))
    county.gets(people.neighbour, LevelFigures("district", 8, 1), names=(6,))
    assert not any("比合计多" in words for words in papers(county))
    county.gets(people.town, LevelFigures("district", 5, 1))
    assert [cells(county)[name][0] for name in ("青禾镇", "白石镇", "合计")] == [5, 8, 12]
    assert all("比合计多1名" in words for words in papers(county))


def test_the_report_asks_to_hear_a_successor_whom_its_total_leaves_out(county, people):
    county.gets(people.town, LevelFigures("district", 4, 2, 2, 0, 2), names=(3, 4))
    county.gets(people.neighbour, LevelFigures("district", 6, 1, 1, 0, 1), names=(6,))
    assert "安排其余6名代表述职" in papers(county)[2]
    Mandate.objects.filter(pk=county.seats[3].pk).update(ended_on=timezone.localdate())
    newcomer(county, people, "青禾镇")
    assert "安排其余6名代表和1名继任代表述职" in papers(county)[2]


def test_the_report_on_the_towns_alone_gives_no_share_that_lacks_those_whom_the_county_heard(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1, 1, 0, 1), names=(3,))
    county.gets(people.neighbour, LevelFigures("district", 6, 0, 0, 0, 0))
    alone = words_in(county.browser.get(reverse("county_report"), {"about": "lower"}))
    assert ("代表总数的" in papers(county)[2], "代表总数的" in alone) == (True, False)
    assert "低于这一比例的有：白石镇" in alone
