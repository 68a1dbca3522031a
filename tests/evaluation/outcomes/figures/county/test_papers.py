"""The county's report gives the shares and rates of the sum, and says what each is based on."""

import re

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.contents import LevelFigures, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import hears, papers, report_of, sends, summary_rows, votes
from tests.factories import make_plan
from tests.people import sign_in

pytestmark = pytest.mark.slow


def test_the_report_on_the_towns_plan_counts_a_deputy_whom_the_county_heard_too(county, people):
    county.gets(people.town, LevelFigures("district", 6, 4, 4, 0, 4), names=(0, 5, 6, 7), rated=votes(20))
    report = words_in(county.browser.get(reverse("county_report"), {"about": "lower"}))
    assert "组织4名人大代表述职" in report
    assert ("测评的代表4名" in report, "未收到" in report) == (True, False)


def test_the_reports_first_sentence_has_no_count_of_meetings_that_most_left_blank(people, county):
    county.gets(people.town, LevelFigures("town", reported=1))
    county.gets(people.neighbour, LevelFigures("town", reported=2), meetings=None)
    opening, body = papers(county)[2].split("现将有关情况报告如下")
    assert ("共组织6名" in opening, "个单位召开代表述职会议1场" in body) == (True, True)


def test_all_is_said_only_of_the_level_that_the_offices_report(county, people):
    county.gets(people.town, LevelFigures("district", 3, 3, 3, 0, 3), names=(3, 4, 5))
    assert "青禾镇的区人大代表已全部述职" in papers(county)[2]


@pytest.mark.parametrize("solved", [None, 1])
def test_a_rate_of_solved_problems_names_its_base_where_that_is_not_the_total(county, people, solved):
    county.gets(people.town, LevelFigures("district", 6, 1), problems_raised=5, problems_solved=3)
    county.gets(people.neighbour, LevelFigures("district", 6, 1), problems_raised=3, problems_solved=solved)
    assert [words.count("报送了整改进展的5项中，已解决3项，占60%。") for words in papers(county)] == [not solved] * 3
    assert ("报送了整改进展的" in "".join(papers(county))) == (not solved)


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
    assert "按实到人数计，共105票次：满意63票次，占60%；" in report_of(sign_in(people.insider), plan)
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


@pytest.mark.parametrize(("in_term", "has_rest"), [(9, True), (12, False)])
def test_the_county_plans_for_the_rest_of_one_level_while_anothers_total_is_unknown(people, year, in_term, has_rest):
    levels = LevelFigures("district", 12, 9, reported_in_term=in_term), LevelFigures("town", reported=4)
    sends(people, people.town, year, levels=levels)
    assert ("安排其余代表述职" in words_in(sign_in(people.superior).get(reverse("county_report")))) == has_rest


@pytest.mark.parametrize(
    ("reported", "withheld", "said"), [(15, 4, ["未收到其余11名述职代表的测评结果。"]), (4, 4, []), (15, None, [])]
)
def test_the_county_says_of_how_many_no_result_came(people, year, reported, withheld, said):
    totals = (UnnamedTotal("青禾镇", "town", withheld, is_withheld=True),)
    sends(people, people.town, year, levels=(LevelFigures("town", reported=reported),), unnamed=totals)
    assert re.findall("未收到.*?。", words_in(sign_in(people.superior).get(reverse("county_report")))) == said


def test_the_share_of_a_grade_is_the_same_on_the_page_and_in_the_report(people, year):
    plan = make_plan(people.town, year=year, report_to="presidium", scale=["优秀", "称职"])
    hears(plan, people.term, "town", 20, 22)
    Result.objects.update(returned=30, invalid=2)
    report = words_in(sign_in(people.insider).get(reverse("paper", args=[plan.code, "upward"])))
    assert (votes_sentence(list(Result.objects.all())), "占75%" in report) == ("优秀票占75.0%（不含无效票）", True)
