"""A county counts each deputy of its roster once, and says what its sum lacks."""

import io
from dataclasses import replace

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import Congress, Deputy, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.models import Result
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.disclosure import Results, disclosed
from evaluation.outcomes.figures.county.tables import offices_table, total_of
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import set_returns_due, store_return
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.test_what_leaves import summary_rows, votes
from tests.evaluation.outcomes.figures.returns.test_days_and_calls import days_ago, preview, save
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


class County:
    """It has twelve deputies, and has heard the first three itself."""

    def __init__(self, people):
        self.people, self.year, self.browser = people, timezone.localdate().year, sign_in(people.superior)
        term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
        self.seats = [make_deputy(people.district, term, f"代表{number}", level="district") for number in range(12)]
        plan = make_plan(people.district, year=self.year)
        for seat in self.seats[:3]:
            make_result(make_assessment(plan, seat), *votes(20))

    def gets(self, town, *levels, names=(), rated=(), **more):
        named = tuple(NamedResult(town.name, f"代表{number}", "district", votes=rated) for number in names)
        contents = replace(Contents("", self.year, 1, 30, levels, named, problems_raised=2, problems_solved=1), **more)
        stored = store_return(sender=town, contents=contents, by=self.people.superior)
        for position, number in enumerate(names):
            ReturnedDeputy.objects.create(office_return=stored, position=position, mandate=self.seats[number])

    def heard_nobody_of_a_town(self):
        Deputy.objects.filter(pk__in=[seat.deputy_id for seat in self.seats[:3]]).update(township="区直")

    @property
    def account(self):
        return account_of(self.people.district, self.year)

    def file(self):
        data = self.browser.get(reverse("own_return"), {"format": "xlsx"}).content
        return str(list(load_workbook(io.BytesIO(data)).active.iter_rows(values_only=True)))


@pytest.fixture
def county(people):
    return County(people)


@pytest.mark.parametrize(
    ("in_term", "counted", "basis"),
    [(2, 6, "按姓名逐人统计"), (9, "至少10", "按各单位填报数统计"), (11, 12, "按各单位")],
)
def test_the_term_is_the_same_everywhere_and_never_above_the_roster(county, people, in_term, counted, basis):
    county.gets(people.town, LevelFigures("district", None, 2, 2, 0, in_term), names=(3, 4))
    county.gets(people.neighbour, LevelFigures("district", 1, 1, 1, 0, 1), names=(5,))
    upward = county.account.as_return()
    exact = counted if isinstance(counted, int) else None
    assert (upward.levels, conflicts_in(upward)) == ((LevelFigures("district", 12, 6, 6, 0, exact),), [])
    assert len(upward.named) == 6
    _town, _neighbour, own, *_of_roster, total = offices_table(county.account).rows
    assert (own[4:8], total[4:7]) == ([None, 3, None, None], [12, 6, counted])
    report = words_in(county.browser.get(reverse("county_report")))
    assert f"12名区人大代表中累计已有{counted}名述职" in report
    page = county.browser.get(reverse("subordinates")).text
    assert all(basis in words for words in (report, page, str(summary_rows(county.browser))))


@pytest.mark.parametrize("rated", [(), votes(1)])
def test_a_confirmed_name_takes_no_result_from_the_countys_meeting(county, people, rated):
    county.gets(people.town, LevelFigures("district", 3, 1, 1, 0, 3), names=(0,), rated=rated)
    upward, total = county.account.as_return(), total_of(county.account)
    assert [(each.deputies, each.votes[0][1]) for each in upward.unnamed] == [(3, 60)]
    assert (total.deputies, total.reported, total.in_term, len(upward.named)) == (12, 3, 3, 3)


def test_a_town_with_none_of_a_level_blanks_nothing_and_a_blank_names_its_office(county, people):
    county.gets(people.town, LevelFigures("district", 6, 1, 1, 0, 5), LevelFigures("town", 40, 4, 4, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 0), LevelFigures("town", 30, 3, 3, 0, 8), meetings=None)
    assert county.account.as_return().levels == (
        LevelFigures("district", 12, 4, 4, 0, None),
        LevelFigures("town", 70, 7, 7, 0, 17),
    )
    pages = [county.browser.get(reverse(name)).text for name in ("subordinates", "own_return")]
    assert all("白石镇未填报：评议会场次。" in words for words in (*pages, county.file()))


def test_a_return_that_cannot_be_right_leaves_only_after_a_warning(county, people):
    county.gets(people.town, LevelFigures("town", 4, 5, 5, 0, 5))
    assert "不可能成立" in county.browser.get(reverse("own_return"), {"format": "xlsx"}).text


def test_the_reason_for_withholding_is_the_earlier_download(county, people):
    for count in (4, 5):
        total = UnnamedTotal(people.town.name, "town", count, votes(count))
        county.gets(people.town, LevelFigures("town", 40, count, count, 0, 9), unnamed=(total,))
        page, rows = county.browser.get(reverse("subordinates")).text, summary_rows(county.browser)
    assert ("不足三" in page, "afresh=yes" in page.partition("结果不予公开人数")[0], ["青禾镇", 5, 5] in rows) == (
        False,
        True,
        True,
    )
    assert "与此前的材料对照可推算出个人结果的5名" in page
    assert f"涉及{people.town.name}。" in page


def test_the_roster_is_not_called_the_rest_where_no_office_states_its_deputies(county, people):
    county.gets(people.town, LevelFigures("district", reported=2), names=(3, 4))
    assert offices_table(county.account).rows[-2][:5:4] == ["未计入各单位的区人大代表", 12]
    assert "未计入各单位的区人大代表" in words_in(county.browser.get(reverse("county_report")))


def test_the_plan_that_was_sent_down_gives_the_least_share_and_a_meetings_rules(county, people):
    coverage = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True}
    rules = {"coverage": coverage, "announce": "private", "scale": ["满意", "基本满意", "不满意"], "grading": {}}
    plan = make_plan(people.district, year=county.year, evaluators="voters", **rules)
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    county.gets(people.town, LevelFigures("district", 0), LevelFigures("town", 18, 3, 3, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 0), LevelFigures("town", 18, 6, 6, 0, 9))
    assert "不少于三分之一，未达到的有：青禾镇（16.7%）。" in county.browser.get(reverse("subordinates")).text
    report = words_in(county.browser.get(reverse("county_report")))
    assert "占代表总数的25%，方案要求每年不少于三分之一。低于这一比例的有：青禾镇（16.7%）。" in report
    form = county.browser.get(reverse("hold_meeting")).context["form"]
    assert [form[name].value() for name in ("evaluators", "announce", "scale")] == [
        "voters",
        "private",
        "满意、基本满意、不满意",
    ]


@pytest.mark.parametrize("with_votes", [True, False])
@pytest.mark.parametrize(
    ("given", "leaves"), [("称职 称职 称职", False), ("优秀 优秀 优秀", True), ("优秀 称职 称职", True)]
)
def test_grades_that_are_all_alike_leave_only_if_they_are_the_best(given, leaves, with_votes):
    rows = [
        NamedResult("镇", f"代表{number}", "town", votes=votes(number) * with_votes, grade=grade)
        for number, grade in enumerate(given.split())
    ]
    (total,) = disclosed(Contents("镇", 2026), Results(private=rows)).unnamed
    assert (bool(total.grades), bool(total.votes), total.is_withheld) == (
        leaves,
        leaves and with_votes,
        not leaves,
    )


def test_all_that_is_withheld_is_one_row():
    rows = [NamedResult("镇", level, level, votes=votes(3)) for level in ("county", "town")]
    assert disclosed(Contents("镇", 2026), Results(private=rows)).unnamed == (
        UnnamedTotal("镇", "", 2, is_withheld=True),
    )


@pytest.mark.parametrize("labels", ["填报日期：1.15", "{year}年1月15日", "1月15日"])
def test_the_day_is_read_without_its_year_and_beside_the_office(people, labels):
    county, year = sign_in(people.superior), days_ago(0).year
    shown = preview(county, "填报单位：青禾镇人大", "", labels.format(year=year))
    save(county, shown, **{shown.context["rows"][0][1].name: days_ago(0)})
    assert str(OfficeReturn.objects.get().filled_on) == f"{year}-01-15"


@pytest.mark.parametrize("is_typed", [False, True])
def test_a_file_without_a_day_is_late_only_if_the_clerk_gives_one(people, is_typed):
    county, year = sign_in(people.superior), days_ago(0).year
    set_returns_due(congress=people.district, year=year, due_on=days_ago(3), by=people.superior)
    shown = preview(county)
    ((_row, field),) = shown.context["rows"]
    save(county, shown, **{field.name: days_ago(0) if is_typed else field.value() or ""})
    assert ("迟报" in county.get(reverse("subordinates"), {"year": year}).text) == is_typed


def test_the_least_share_is_asked_only_of_the_deputies_whom_the_plan_is_about(county, people):
    coverage = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True}
    plan = make_plan(people.district, year=county.year, coverage=coverage, reporting_level=["district"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    county.heard_nobody_of_a_town()
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 2), LevelFigures("town", 40, 1, 1, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 6, 1, 1, 0, 1), LevelFigures("town", 40, 30, 30, 0, 30))
    report = words_in(county.browser.get(reverse("county_report")))
    page = county.browser.get(reverse("subordinates")).text
    assert all("的有：白石镇（1÷6＝16.7%）。" in words for words in (report, page, str(summary_rows(county.browser))))
    assert ("占区人大代表总数的50%" in report, "区人大代表：本年述职比例" in page) == (True, True)


@pytest.mark.parametrize(("grades", "tells"), [((("优秀", 3),), True), ((("优秀", 2), ("称职", 1)), False)])
def test_the_page_of_a_return_says_when_its_total_tells_everybodys_grade(county, people, grades, tells):
    total = UnnamedTotal(people.town.name, "town", 3, votes(20), grades=grades)
    Result.objects.update(grade="")
    county.gets(people.town, LevelFigures("town", 9, 3, 3, 0, 3), unnamed=(total,))
    assert ("各人等次相同" in county.browser.get(reverse("own_return")).text) == tells


def test_the_reasons_for_leaving_out_are_of_both_kinds_where_there_are_two(county, people):
    in_part = UnnamedTotal(people.town.name, "town", 3, votes(20), grades=(("优秀", 2),))
    county.gets(people.town, LevelFigures("town", 9, 3, 3, 0, 3), unnamed=(in_part,))
    county.gets(people.neighbour, LevelFigures("town", 9, 2, 2, 0, 3), unnamed=(replace(in_part, deputies=2),))
    assert "等次未计入。以上两种情形中，" in county.browser.get(reverse("subordinates")).text


def test_reports_that_only_the_roster_knows_are_not_those_of_other_deputies(county, people):
    for town, heard in ((people.town, 3), (people.neighbour, 4)):
        county.gets(town, LevelFigures("district", 6, 1, 1, 0, 1), names=(heard,))
    assert offices_table(county.account).rows[-2][0] == "未计入各单位的区人大代表"


def test_the_report_names_the_share_that_a_town_missed_where_the_countys_own_is_unknown(county, people):
    coverage = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True}
    plan = make_plan(people.district, year=county.year, coverage=coverage)
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    county.gets(people.town, LevelFigures("district", 0), LevelFigures("town", 18, 3, 3, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 0), LevelFigures("town", None, 6))
    assert "每年述职的代表不少于三分之一。低于这一比例" in words_in(county.browser.get(reverse("county_report")))


def test_a_town_that_heard_nobody_is_among_those_that_have_reported(county, people):
    Congress.objects.create(parent=people.district, code="late", name="桐湾乡", level=people.town.level)
    county.gets(people.town, LevelFigures("district", 6, 2))
    county.gets(people.neighbour, LevelFigures("district", 3, 0), meetings=0)
    assert "已报送情况的2个乡镇中的1个和" in words_in(county.browser.get(reverse("county_report")))


@pytest.mark.parametrize("page", ["subordinates", "returns_in", "own_return"])
def test_the_menu_says_where_the_pages_on_returns_are(county, page):
    assert f'href="{reverse("returns_home")}" aria-current="page"' in county.browser.get(reverse(page)).text


def test_the_rosters_row_names_no_level_if_it_holds_two(county, people):
    county.gets(people.town, LevelFigures("city", 1, 1, 1, 0, 1), LevelFigures("district", 6, 1, 1, 0, 1))
    names = [offices_table(replace(county.account, seats_above={"city": seats})).rows[-2][0] for seats in (1, 2)]
    assert names == ["未计入各单位的区人大代表", "未计入各单位的人大代表"]
