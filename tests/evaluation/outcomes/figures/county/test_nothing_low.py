"""What a county does not know, or withholds, is never printed as a low figure, and its notes are true."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress, Deputy
from evaluation.outcomes.figures.county.papers import report_of
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.returns.contents import LevelFigures, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.test_one_coverage import County
from tests.evaluation.outcomes.figures.county.test_what_leaves import summary_rows, votes

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    return County(people)


def papers(county):
    """The page of the sum, the 汇总表 and the report."""
    get = county.browser.get
    return get(reverse("subordinates")).text, str(summary_rows(county.browser)), words_in(get(reverse("county_report")))


def rates(county, town, best, other, counts=None):
    total = UnnamedTotal(town.name, "town", best + other, counts or votes(9), grades=(("优秀", best), ("称职", other)))
    county.gets(town, LevelFigures("town", 40, 9, 9, 0, 9), unnamed=(total,))


def test_alike_poor_grades_leave_no_votes_no_zero_and_no_telling_note(county, people):
    rates(county, people.town, 4, 0)
    rates(county, people.neighbour, 0, 3, (("优秀", 6), ("称职", 777)))
    upward = county.file()
    assert ("优秀：4人" in upward, "称职：0人" in upward) == (True, False)
    assert county.account.as_return().unnamed[-1].deputies == 3
    for words in (*papers(county), upward):
        is_report = "现将有关情况报告如下" in words  # which gives no reasons
        assert ("单位注明或不宜公开的3名" in words, "等次只统计了" in words) == (not is_report, not is_report)
        assert "只计票数" not in words


def test_each_paper_gives_the_true_reasons(county, people):
    few = UnnamedTotal("白石镇", "town", 1, votes(3))
    marked = UnnamedTotal("白石镇", "district", 2, is_withheld=True)
    county.gets(people.neighbour, LevelFigures("town", 40, 9, 9, 0, 9), unnamed=(few, marked))
    rates(county, people.town, 3, 2)
    county.file()
    rates(county, people.town, 3, 1)
    own = county.browser.get(reverse("own_return")).text
    assert "afresh=yes" in own
    for words in (own, *papers(county)[:2], county.file()):
        assert "不足三人的1名；单位注明或不宜公开的2名；与此前的材料对照可推算出个人结果的4名。" in words


def test_an_unknown_overlap_is_a_least_figure_until_the_county_states_it(county, people):
    county.gets(people.town, LevelFigures("district", 12, 2, 2, 0, 8), names=(3, 4))
    page, summary, report = papers(county)
    assert all("本届已述职至少8名" in words for words in (page, summary, report, county.file()))
    assert ("累计已有至少8名述职" in report, "其余4名" in report) == (True, False)
    assert county.account.as_return().levels[0].reported_in_term is None
    state_figures(
        congress=people.district, year=county.year, figures={"district_reported_in_term": 9}, by=people.superior
    )
    answers = [county.browser.post(reverse("own_figures"), {"district_reported_in_term": n}) for n in (4, 13, 7)]
    assert [answer.status_code for answer in answers[:2]] == [422, 422]
    assert county.account.as_return().levels[0].reported_in_term == 7
    assert all("本届已述职7名，由本级核定" in words for words in papers(county))


def test_a_blank_term_is_marked_and_names_its_office(county, people):
    county.gets(people.town, LevelFigures("district", 6, 3, 3, 0, 6), names=(0, 1, 2))
    county.gets(people.neighbour, LevelFigures("district", 6, 2, 2, 0, None))
    for words in papers(county):
        assert ("至少8*" in words, "白石镇未填报：本届" in words, "两项数字都已填报" in words) == (True, True, False)
    assert county.account.as_return().levels[0].reported_in_term is None


def test_results_are_counted_as_ratings_where_a_total_may_hold_a_deputy_again(county, people):
    total = UnnamedTotal("青禾镇", "district", 3, votes(9))
    county.gets(people.town, LevelFigures("district", 6, 3, 3, 0, 3), names=(0, 3, 4), unnamed=(total,))
    page, summary, report = papers(county)
    assert ("测评人次" in page, "测评人次" in summary, "测评的代表6人次" in report) == (True, True, True)
    assert "按人次统计" in county.browser.get(reverse("own_return")).text


@pytest.mark.parametrize("is_street", [False, True])
def test_a_level_that_an_office_passes_over_is_unknown_unless_it_has_none(county, people, is_street):
    if is_street:
        Congress.objects.filter(pk=people.neighbour.pk).update(name="白石街道人大工委")
    county.gets(people.town, LevelFigures("district", 9, 1, 1, 0, 5), LevelFigures("town", 40, 4, 4, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 3, 1, 1, None, 3))
    report, (district, town) = papers(county)[2], county.account.as_return().levels
    assert ("已全部述职" in report, "100%" in report, town.deputies == 40) == (is_street,) * 3
    assert ("白石镇未报送乡镇人大代表的情况" in report, "代表总数40" in county.file()) == (not is_street,) * 2
    assert (district.orally, district.in_writing) == (5, 0)


def test_all_is_said_only_of_the_level_that_the_offices_report(county, people):
    county.gets(people.town, LevelFigures("district", 3, 1, 1, 0, 3))
    assert "青禾镇的区人大代表已全部述职" in papers(county)[2]


def test_grades_that_are_not_given_are_not_called_withheld(county, people):
    total = UnnamedTotal("青禾镇", "town", 5, votes(9), grades=(("称职", 1),))
    county.gets(people.town, LevelFigures("town", 40, 5, 5, 0, 9), unnamed=(total,))
    assert "等次不予公开" not in papers(county)[2]


def test_deputies_of_no_town_are_added_to_the_term_and_the_annex_adds_up(county, people):
    Deputy.objects.filter(pk__in=[seat.deputy_id for seat in county.seats[3:]]).update(township="青禾镇")
    county.gets(people.town, LevelFigures("district", 9, 2, 2, 0, 8))
    assert county.account.as_return().levels[0].reported_in_term == 11
    *rows, total = report_of(county.account).offices
    for column in ("deputies", "reported", "in_term"):
        cells = [getattr(row, column) for row in rows]
        assert sum(int(cell) for cell in cells if cell != "—") == int(getattr(total, column))


def test_a_county_states_its_own_share_and_a_total_is_not_added_unasked(county, people):
    county.gets(people.town, LevelFigures("district", 12, 2, 2, 0, 8), meetings=9)
    assert "补填只在本级述职的人数" in papers(county)[0]
    for typed, words in (({"meetings": 11}, "将报为20"), ({"district_heard_apart": 10}, "只余4名")):
        assert words in county.browser.post(reverse("own_figures"), typed).text
    assert county.account.as_return().levels[0].reported_in_term is None
    county.browser.post(reverse("own_figures"), {"meetings": 2, "district_heard_apart": 2})
    upward = county.account.as_return()
    assert (upward.meetings, upward.levels[0].reported_in_term) == (11, 10)


@pytest.mark.parametrize("solved", [None, 1])
def test_a_rate_of_solved_problems_names_its_base_where_that_is_not_the_total(county, people, solved):
    county.gets(people.town, LevelFigures("district", 6, 1), problems_raised=5, problems_solved=3)
    county.gets(people.neighbour, LevelFigures("district", 6, 1), problems_raised=3, problems_solved=solved)
    assert [words.count("报送了整改进展的5项中，已解决3项，占60%。") for words in papers(county)] == [not solved] * 3
    assert ("报送了整改进展的" in "".join(papers(county))) == (not solved)
