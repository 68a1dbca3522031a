"""The year's page answers the leader, and a deputy's page tells that deputy's year."""

import io

import openpyxl
import pytest
import time_machine
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.architecture.reading import Page
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, make_plan
from tests.golden.three_halls import POOR, TODAY, ThreeHalls
from tests.large import fill
from tests.people import sign_in

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _on_the_day_of_the_report():
    with time_machine.travel(f"{TODAY} 10:00+08:00"):
        yield


def root_of(client, name, code, **query):
    return Page("/", client.get(reverse(name, args=[code]), query).text).root


def words(element):
    return " ".join("".join(element.itertext()).split())


def rows_of(client, plan, **query):
    rows = root_of(client, "year_of", plan.code, **query).xpath("//main//tbody/tr")
    return {words(row.find("th/a")): row for row in rows}


def test_the_year_tells_how_each_fared_what_was_raised_and_what_became_of_it(people):
    halls = ThreeHalls(people).play()
    plan, clerk = halls.plan, sign_in(people.insider)
    rows = rows_of(clerk, plan)
    assert "满意 17 · 基本满意 4 · 不满意 0" in words(rows["丙一"])
    assert tuple(name for name, row in rows.items() if row.xpath(".//b[@class='state late']")) == POOR
    assert tuple(rows_of(clerk, plan, show="poor")) == POOR

    outcome = root_of(clerk, "year_outcome", plan.code)
    figures = {words(figure.find("dt")): words(figure.find("dd")) for figure in outcome.xpath("//main//dl/div")}
    assert figures["群众意见"] == "24 其中公共事项13条"
    assert (figures["问题办结"], figures["公共事项办结"]) == ("0/8", "0/5")
    assert "14/14 满意票占70.4% 较差2人" in figures.values()
    topics = [words(line) for line in outcome.xpath("//section[h2='反映集中的问题']//li")]
    assert [line.split()[0] for line in topics] == [
        "饮水",
        "联系选民不够",
        "道路和照明",
        "反映问题没有回音",
        "野猪损毁庄稼",
    ]
    assert ("镇人民政府" in topics[0], topics[0][-1]) == (True, "6")

    (brief,) = outcome.xpath("//*[@id='round-brief']//textarea/text()")
    assert "本轮安排14名代表述职，已收集意见24条，已测评14人。\n评议中共提出问题8项。\n公共事项已交办5件。" in brief
    assert [word for word in (*halls.about, "满意", "较差") if word in brief] == []

    chapters = {
        chapter.get("id"): words(chapter)
        for chapter in root_of(clerk, "assessment", halls.about["甲五"].code).xpath("//ol[@class='chapters']/li")
    }
    assert list(chapters) == ["report", "opinions", "meeting", "own_1", "feedback", "measures"]
    assert ("一年没见过他人" in chapters["opinions"], "结果较差" in chapters["meeting"]) == (True, True)
    assert ("已约谈" in chapters["feedback"], chapters["measures"].count("每月走访")) == (True, 2)


def test_opinions_that_are_in_no_matter_yet_are_not_counted_as_matters(people):
    halls = ThreeHalls(people)
    halls.hands_over_matters()
    for _again in range(2):
        halls.says("桥栏松了", "public", "桥梁")
    outcome = root_of(sign_in(people.insider), "year_outcome", halls.plan.code)
    assert words(outcome.xpath("//dt[.='公共事项办结']/following::dd")[0]) == "0/5 另有2条待交办"


@pytest.mark.parametrize(("announce", "is_folded"), [("private", True), ("on_the_spot", False)])
def test_private_results_are_folded_while_a_meeting_runs(people, announce, is_folded):
    halls = ThreeHalls(people, announce=announce)
    halls.meets("东河片区")
    halls.meets("南山片区", only="丙一")
    Meeting.objects.filter(title__startswith="南山").update(state=MeetingState.UNDER_WAY)
    clerk = sign_in(people.insider)
    (badge,) = rows_of(clerk, halls.plan)["甲五"].xpath(".//b[@class='state late']")
    assert bool(badge.xpath("ancestor::details[not(@open)]")) == is_folded
    outcome = words(root_of(clerk, "year_outcome", halls.plan.code).find(".//main"))
    assert ("较差" in outcome, "%" in outcome, "已收起" not in outcome) == (not is_folded,) * 3


def test_a_deputy_reads_neither_votes_nor_ballot_comments_before_being_told(people):
    plan = make_plan(people.town)
    about = make_assessment(plan, people.deputy_mandate)
    following = make_assessment(plan, people.other_mandate)
    record_held_meeting(plan=plan, sheet=signed_sheet([about, following], best=23), by=people.insider)
    VoterRemark.objects.create(assessment=about, text="多来村里", state="passed_on", is_praise=False)
    clerk, deputy = (root_of(sign_in(who), "assessment", about.code) for who in (people.insider, people.deputy))
    assert [("优秀 23" in words(page), "多来村里" in words(page)) for page in (clerk, deputy)] == [
        (True, True),
        (False, False),
    ]
    assert [page.xpath("//a[@rel='next']/@href") for page in (clerk, deputy)] == [
        [reverse("assessment", args=[following.code])],
        [],
    ]


def test_the_pages_ask_no_more_for_120_deputies_than_for_15(people):
    def queries(by, count):
        term = by.congress.terms.get()
        plan, client = fill(by.congress, term, by, count, years=2).congress.plans.earliest("year"), sign_in(by)
        pages = ("year_of", plan), ("year_outcome", plan), ("assessment", plan.assessments.earliest("pk"))
        counts = []
        for name, row in (pages[0], *pages):  # the first visit writes the session
            with CaptureQueriesContext(connection) as asked:
                assert client.get(reverse(name, args=[row.code])).status_code == 200
            counts.append(len(asked))
        return counts[1:]

    many, few = queries(people.stranger, 120), queries(people.insider, 15)
    assert [more <= fewer for more, fewer in zip(many, few, strict=True)] == [True] * 3, (many, few)


def test_the_excel_file_of_the_year_has_plain_states_and_numbers(people):
    plan = ThreeHalls(people).play().plan
    answer = sign_in(people.insider).get(reverse("year_of", args=[plan.code]), {"format": "xlsx"})
    heading, *rows = openpyxl.load_workbook(io.BytesIO(answer.getvalue())).active.values
    cells = dict(zip(heading, zip(*rows, strict=True), strict=True))
    assert not [cell for row in rows for cell in row if "<" in str(cell)]
    assert {type(count) for count in cells["意见"]} == {int}
    assert cells["测评"][cells["代表"].index("丙一")] == "已宣布 · 人工计票"


def test_the_home_page_has_the_coming_days(people, town_plan):
    with time_machine.travel(f"{town_plan.year}-01-05 10:00+08:00"):
        coming = sign_in(people.insider).get("/").context["coming"]
    assert "撰写述职报告截止" in [day.what for day in coming]
    assert [day.day for day in coming] == sorted(day.day for day in coming)
