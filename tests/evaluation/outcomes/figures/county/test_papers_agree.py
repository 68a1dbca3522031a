"""A town's report, its return and the county's sum tell the same, and say what they leave out."""

import html
import io
import re
from dataclasses import replace

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions import add_item
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.models import OfficeReturn
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.contents import LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.test_what_leaves import hears, sends, summary_rows, votes
from tests.factories import make_plan
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def year():
    return timezone.localdate().year


def report_of(browser, plan):
    return words_in(browser.get(reverse("paper", args=[plan.code, "upward"])))


def download_offered(browser, **asked):
    link = re.search(r'href="([^"]*format=xlsx[^"]*)"', browser.get(reverse("own_return"), asked).text)[1]
    sheet = load_workbook(io.BytesIO(browser.get(html.unescape(link)).content)).active
    return [[cell for cell in row if cell is not None] for row in sheet.values]


def test_the_sum_divides_by_those_present_as_the_towns_report_does_or_names_its_base(people, year):
    grading = {
        "base": "present",
        "steps": [{"grade": "满意", "counts": ["满意"], "op": ">", "share": "1/2"}],
        "otherwise": "不满意",
    }
    plan, scheme = (
        make_plan(office, "county", year, grading=grading, report_to="presidium")
        for office in (people.town, people.district)
    )
    Plan.objects.filter(pk=scheme.pk).update(state=PlanState.SENT_DOWN)
    hears(plan, people.term, "town", 20, 21, 22, grade="满意")
    GradeCount.objects.filter(grade="优秀").update(grade="满意")
    GradeCount.objects.filter(grade="称职").update(grade="基本满意")
    Result.objects.update(due=35, present=35, base=35)
    assert "的60%（各人基数合计105）" in report_of(sign_in(people.insider), plan)
    contents, county = account_of(people.town, year).own.in_full, sign_in(people.superior)
    store_return(sender=people.town, contents=contents, by=people.superior)
    assert "满意63票次，占参评人数的60%" in words_in(county.get(reverse("county_report")))
    assert ["合计", 3, 63, 21, 0, 60, 3] in summary_rows(county)
    assert "满意占参评人数比例" in county.get(reverse("subordinates")).text
    total = UnnamedTotal("白石镇", "town", 3, (("满意", 63), ("基本满意", 21)))
    sends(people, people.neighbour, year, unnamed=(total,))
    assert "满意126票次，占有效票（含弃权）的75%" in words_in(county.get(reverse("county_report")))
    rows = summary_rows(county)
    assert "满意占有效票（含弃权）比例" in str(rows)
    assert ["青禾镇", 3, 63, 21, 0, 75, 3] in rows


def test_the_towns_report_gives_the_figures_stated_for_its_return(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    add_item(assessment=plan.assessments.first(), source="question", problem="调研不深", by=people.insider)
    assert "全年" not in report_of(town, plan)
    stated = {"meetings": 2, "voters": 61, "problems_raised": 7, "problems_solved": 5}
    stated |= {"town_deputies": 40, "town_reported": 8, "town_reported_in_term": 30}
    assert town.post(reverse("own_figures"), stated).status_code == 302
    report = report_of(town, plan)
    assert "全年召开代表述职会议2场，参加评议的选民61人次。" in report
    assert "镇人大代表共40名，全年述职8名，本届以来累计已有30名述职，占75%。" in report
    assert "本年度述职3名" not in report
    assert "全年共提出问题7项，已解决5项。" in report
    assert "共1项" not in report
    town.post(reverse("own_figures"), {"problems_raised": 7})
    report = report_of(town, plan)
    assert ("全年共提出问题7项" in report, "全年述职" in report, "全年召开" in report) == (True, False, False)


def test_a_corrected_return_names_those_whom_the_first_one_named(people, year):
    town = sign_in(people.insider)
    hears(make_plan(people.town, year=year), people.term, "district", 20, 21)
    assert [row for row in download_offered(town, names="yes") if "代表20" in row and 20 in row]
    GradeCount.objects.filter(count=20).update(count=19)
    assert [row for row in download_offered(town) if "代表20" in row and 19 in row]
    for names in ("no", "yes", "none"):
        download_offered(town, names=names)
        assert town.get(reverse("own_return")).context["page"].names == names


def test_a_return_that_is_released_again_keeps_its_named_results(people, year):
    town = sign_in(people.insider)
    hears(make_plan(people.town, year=year), people.term, "district", 20, 21)
    for asked in ({"names": "yes"}, {}):
        shown = town.get(reverse("own_return"), asked).context
        town.post(shown["page"].address, {"seen": shown["seen"]})
        GradeCount.objects.filter(count=20).update(count=19)
    assert [row.votes[0][1] for row in OfficeReturn.objects.last().contents.named] == [19, 21]


def test_the_county_keeps_named_results_through_a_correction(people, year):
    rows = [NamedResult("青禾镇", f"代表{best}", "district", votes=votes(best)) for best in (20, 21, 22)]
    county = sign_in(people.superior)
    for first in (rows[0], replace(rows[0], votes=votes(19))):
        sends(people, people.town, year, named=(first, *rows[1:]))
        assert ["青禾镇", 3, first.votes[0][1] + 43] in [row[:3] for row in summary_rows(county)]


def test_names_that_are_not_confirmed_are_told_before_the_return_leaves_without_them(people, year):
    term = Term.objects.create(
        congress=people.district, number=5, started_on=timezone.localdate().replace(month=1, day=1)
    )
    seat, county = make_deputy(people.district, term, "闻书远", level="district"), sign_in(people.superior)
    named = tuple(NamedResult("青禾镇", name, "district") for name in ("闻书远", "霍青"))
    sends(people, people.town, year, levels=(LevelFigures("district", reported=2),), named=named)
    for page in (county.get(reverse("subordinates")), county.get(reverse("own_return"), {"format": "xlsx"})):
        assert "闻书远（青禾镇）、霍青（青禾镇）" in page.text
        assert reverse("returned_deputies") in page.text
    assert "闻书远" not in str(download_offered(county))
    stored = OfficeReturn.objects.get().pk
    confirm_deputies(congress=people.district, answers={(stored, 0): seat.pk, (stored, 1): None}, by=people.superior)
    assert "尚未确认" not in county.get(reverse("own_return")).text
    assert "闻书远" in str(download_offered(county))


def test_a_town_states_its_own_level_and_its_rosters_though_its_plan_covers_neither(people, year):
    hears(make_plan(people.town, year=year, reporting_level=["district"]), people.term, "district", 20, 21, 22)
    make_deputy(people.town, people.term, "闻书远", level="city")
    assert sign_in(people.insider).post(reverse("own_figures"), {"town_reported": 4, "city_reported": 1}).url
    reported = {row.level: row.reported for row in account_of(people.town, year).as_return().levels}
    assert reported == {"city": 1, "district": 3, "town": 4}


def test_the_towns_results_say_that_they_cover_fewer_than_were_stated(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    town.post(reverse("own_figures"), {"town_deputies": 40, "town_reported": 8})
    assert "全年述职的8名代表中，以下统计的是其中3名的测评结果。" in report_of(town, plan)
    town.post(reverse("own_figures"), {"town_deputies": 40, "town_reported": 3})
    assert "以下只统计" not in report_of(town, plan)


@pytest.mark.parametrize(("in_term", "has_rest"), [(9, True), (12, False)])
def test_the_county_plans_for_the_rest_of_one_level_while_anothers_total_is_unknown(people, year, in_term, has_rest):
    levels = LevelFigures("district", 12, 9, reported_in_term=in_term), LevelFigures("town", reported=4)
    sends(people, people.town, year, levels=levels)
    assert ("安排其余代表述职" in words_in(sign_in(people.superior).get(reverse("county_report")))) == has_rest


def test_stated_figures_are_asked_about_after_a_later_result_until_they_are_saved_again(people, year):
    plan, town = make_plan(people.town, year=year, reporting_level=["town"]), sign_in(people.insider)
    stated = {"meetings": 2, "voters": 58, "problems_raised": 7, "problems_solved": 5}
    stated |= {"town_deputies": 40, "town_reported_in_term": 9}
    pages = reverse("own_return"), reverse("report_upward", args=[plan.code])

    def asked() -> list[bool]:
        return ["请核对补填的数字" in town.get(address).text for address in pages]

    hears(plan, people.term, "town", 20, 21)
    assert town.post(reverse("own_figures"), stated).status_code == 302
    assert asked() == [False, False]
    assert '<details class="no-print">' in town.get(pages[0]).text
    hears(plan, people.term, "town", 22)
    state_figures(congress=people.town, year=year - 1, figures=stated, by=people.insider)
    assert asked() == [True, True]
    assert '<details class="no-print" open>' in town.get(pages[0], {"format": "xlsx"}).text
    assert download_offered(town)
    assert asked() == [True, True]
    town.post(reverse("own_figures"), stated)
    assert asked() == [False, False]
    town.post(reverse("own_figures"), {"town_deputies": 40})  # no result changes it
    hears(plan, people.term, "town", 23)
    assert asked() == [False, False]


def test_the_countys_sum_asks_about_its_own_stated_figures_too(people, year):
    term = Term.objects.create(congress=people.district, number=5, started_on=timezone.localdate().replace(day=1))
    state_figures(congress=people.district, year=year, figures={"meetings": 2}, by=people.superior)
    hears(make_plan(people.district, year=year), term, "district", 20)
    assert "请核对补填的数字" in sign_in(people.superior).get(reverse("subordinates")).text


def test_the_report_says_which_of_two_totals_of_voters_is_of_the_recorded_meetings(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    assert "已登记的会议" not in report_of(town, plan)
    town.post(reverse("own_figures"), {"voters": 61})
    assert re.search("上述已登记的会议中，选民代表到会.*全年参加评议的选民61人次", report_of(town, plan), re.DOTALL)


@pytest.mark.parametrize(
    ("reported", "withheld", "said"), [(15, 4, ["未收到其余11名述职代表的测评结果。"]), (4, 4, []), (15, None, [])]
)
def test_the_county_says_of_how_many_no_result_came(people, year, reported, withheld, said):
    totals = (UnnamedTotal("青禾镇", "town", withheld, is_withheld=True),)
    sends(people, people.town, year, levels=(LevelFigures("town", reported=reported),), unnamed=totals)
    assert re.findall("未收到.*?。", words_in(sign_in(people.superior).get(reverse("county_report")))) == said
