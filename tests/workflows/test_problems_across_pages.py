"""The duty file, the handover list, the search and the home page say of a problem what its own list says."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from config.ui import finding
from documents.statements.count import day_words
from evaluation.cycle.archive.actions.seal_bundle import report_upward
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.items import end_item, finish_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from tests.evaluation.cycle.rectification.deciding import fill
from tests.evaluation.cycle.rectification.five import EXIT, ROAD, listed, planned, raise_five
from tests.evaluation.cycle.rectification.test_sheets import sheet
from tests.evaluation.cycle.result.raised.town import TANG, Town
from tests.menus import lines_on
from tests.people import sign_in
from tests.workflows.test_open_measures import after_the_meeting, measure, report_of, year_of

pytestmark = pytest.mark.slow


def rectification_in_file(about, reader):
    return next(year for year in DutyFile(about.mandate, reader).years if year.year == about.plan.year).rectification


def test_the_duty_file_claims_nothing_about_problems_that_are_not_listed(people):
    about = after_the_meeting(year_of(people))
    raise_five(about)
    assert rectification_in_file(about, people.insider).words == "—"
    finish_item(item=measure(about, "走访偏少", people.insider), by=people.insider)
    assert rectification_in_file(about, people.insider).state == "已办结1项"


def test_the_duty_file_does_not_call_a_dropped_measure_completed(people):
    about = after_the_meeting(year_of(people))
    end_item(item=measure(about, "走访偏少", people.insider), reason="该村已搬迁", by=people.insider)
    file = DutyFile(about.mandate, people.insider)
    assert (rectification_in_file(about, people.insider).state, list(file.figures)[1][2]) == ("终止整改1项", 0)


@pytest.mark.parametrize("participation", ["active", "withdrawn"])
def test_the_handover_list_counts_problems_that_await_a_decision(people, participation):
    about = after_the_meeting(year_of(people))
    opinion = next(iter(raise_five(about).values()))
    decide_problem(assessment=about, raised=opinion, problem="积水", reason="已转办", by=people.insider)
    about.plan.assessments.filter(pk=about.pk).update(participation=participation, reports_in=None)
    assert TermChange(people.insider).sheet()[1] == [
        [TANG, "评议中提出的问题", "4项", "未定处理意见", None, None, "", 2026, "", "", "在任", ""]
    ]
    assert "另有1份整改清单还有问题未定处理意见" in sign_in(people.insider).get(reverse("term_change")).text
    assert not any(TermChange(people.stranger).counts.values())


def handover_and_rows_read(reader):
    with CaptureQueriesContext(connection) as asked:
        _heading, rows = TermChange(reader).sheet()
    with connection.cursor() as cursor:
        read = 0
        for query in asked.captured_queries:
            cursor.execute(query["sql"])
            read += len(cursor.fetchall())
    return rows, read


def test_the_handover_list_reads_no_row_for_a_list_without_problems(people):
    about = after_the_meeting(year_of(people))
    raise_five(about)
    rows, read = handover_and_rows_read(people.insider)
    assert [row[:3] for row in rows] == [[TANG, "评议中提出的问题", "5项"]]
    assert about.plan.assessments.exclude(pk=about.pk).update(participation="deferred", reports_in=None) == 1
    assert handover_and_rows_read(people.insider) == (rows, read)


def test_the_handover_list_gives_a_measure_with_its_year_and_lateness(people):
    about = after_the_meeting(year_of(people))
    measure(about, "走访偏少", people.insider, days=-3)
    measure(about, "答复偏慢", people.insider, days=3)
    heading, rows = TermChange(people.insider).sheet()
    assert heading[5:8] == ["逾期天数", "整改措施", "年度"]
    assert [row[5:8] for row in rows] == [[3, "逐月落实", 2026], [None, "逐月落实", 2026]]


def hits(who, typed):
    groups = sign_in(who).get(reverse("find"), {"q": typed}).context["groups"]
    return [hit for group in groups for hit in group.hits if "/help/" not in hit.url]


def test_the_search_finds_remarks_and_comments_and_raw_words_only_for_the_office(people, signed_in):
    town = Town(people, signed_in).meets()
    town.sheet((TANG, "我家灌渠堵了", "履职问题"), source="comment").press()
    reword_raised(assessment=town.tang, origin=town.raised()[0].origin, text="灌渠失修", by=town.by)
    VoterRemark.objects.create(assessment=town.tang, text="灌渠的钱呢", state="unread")
    assert [hit.title for hit in hits(town.by, "灌渠")] == ["灌渠失修", "灌渠的钱呢"]
    (raw,) = hits(town.by, "我家灌渠")
    assert raw.title == "我家灌渠堵了"
    assert raw.title in sign_in(town.by).get(raw.url).text
    (passed_on,) = hits(people.colleague, "灌渠")
    assert (passed_on.title, sign_in(people.colleague).get(passed_on.url).status_code) == ("灌渠失修", 200)
    assert hits(people.colleague, "我家灌渠") == hits(people.deputy, "灌渠的钱") == hits(people.stranger, "灌渠") == []


def test_the_search_shows_more_comments_than_of_a_kind_that_has_a_list(people, signed_in):
    town = Town(people, signed_in).meets()
    for number in range(finding.MOST + 2):
        VoterRemark.objects.create(assessment=town.tang, text=f"灌渠{number}", state="unread")
    assert len(hits(town.by, "灌渠")) == finding.MOST + 2


def test_the_home_page_says_who_is_late_where_deadlines_differ(people):
    plan = year_of(people)
    late = after_the_meeting(plan)
    other = plan.assessments.exclude(pk=late.pk).get()
    measure(late, "走访偏少", people.insider, days=-3)
    item = measure(other, "答复偏慢", people.insider, days=30)
    card = sign_in(people.insider).get("/").text.split("<h2>待他人办理</h2>")[1].split("</section>")[0]
    first, second = card.split(other.subject.name)
    assert ("已逾期3天" in first, "已逾期" in second) == (True, False)
    assert item.due_on.isoformat() in second


def test_a_problem_that_is_taken_up_by_its_measure_alone_is_not_called_undecided(people):
    about, clerk = after_the_meeting(year_of(people)), sign_in(people.insider)
    named = "王建国家门口的路灯坏了。"  # it may name a person, so it comes without a tick
    Opinion.objects.filter(pk=raise_five(about)[ROAD].pk).update(text=named)
    fill(sheet(clerk, "measures", about.plan), named, measure="修好").press()
    assert about.items.get(problem=named).measure == "修好"
    assert "尚未决定" not in clerk.get("/").text


def test_the_menu_leads_to_the_measures_until_all_are_entered_and_then_to_their_progress(people):
    about, clerk = after_the_meeting(year_of(people)), sign_in(people.insider)
    items = [listed(opinion, people.insider) for opinion in raise_five(about).values()]
    line = lines_on(clerk.get("/"))["整改"]
    assert (line.route, line.note) == ("measures_sheet", "剩1人")
    for item in items:
        planned(item, people.insider)
    line = lines_on(clerk.get("/"))["整改"]
    assert (line.route, line.note) == ("progress_sheet", "剩5项")


def test_an_item_without_a_measure_is_taken_off_on_the_sheet_and_awaits_a_decision_again(people):
    about, clerk = after_the_meeting(year_of(people)), sign_in(people.insider)
    raise_five(about)
    fill(sheet(clerk, "measures", about.plan), ROAD, measure="疏通").press()
    assert fill(sheet(clerk, "measures", about.plan), EXIT, listed=None, measure="协调").press().status == 422
    assert fill(sheet(clerk, "measures", about.plan), EXIT, listed=None).press().status == 302
    assert (about.items.count(), [raised.problem for raised in account_of(about).undecided]) == (4, [EXIT])
    assert f"尚未决定是否列入：{EXIT}" in clerk.get("/").text
    other = about.items.filter(measure="").first().problem
    assert fill(sheet(clerk, "measures", about.plan), other, measure="走访").press().status == 302
    assert about.items.count() == 4
    fill(sheet(clerk, "measures", about.plan), EXIT, measure="协调").press()
    assert about.items.get(problem=EXIT).measure == "协调"


def test_a_sheet_that_was_left_open_takes_off_no_item_that_it_did_not_show(people):
    about = after_the_meeting(year_of(people))
    add_item(assessment=about, problem="走访偏少", by=people.insider)
    tab = sheet(sign_in(people.insider), "measures", about.plan)
    add_item(assessment=about, problem="答复偏慢", by=people.insider)
    assert fill(tab, "走访偏少", measure="逐月走访").press().status == 302
    assert about.items.count() == 2


def test_last_years_open_problems_are_named_only_to_those_who_read_this_years(people):
    item = measure(after_the_meeting(year_of(people)), "走访偏少", people.insider, days=-3)
    following = year_of(people, 2027, [people.other_mandate])
    after_the_meeting(following)
    deadline = f"（完成时限{day_words(item.due_on)}）"
    assert f"尚未办结的是：{TANG}“走访偏少”{deadline}。" in report_of(following)
    report_upward(plan=following, addressee="青禾县人大常委会", by=people.insider)
    outside = report_of(following)
    assert (f"尚未办结的是：{TANG}1项{deadline}。" in outside, "走访偏少" in outside) == (True, False)


def test_criticism_of_a_deferred_deputy_is_handed_over_and_shown_to_the_leader(people):
    about = after_the_meeting(year_of(people))
    raise_five(about)
    deferred = {"participation": "deferred", "participation_reason": "外出", "reports_in": None}
    about.plan.assessments.filter(pk=about.pk).update(**deferred)
    Result.objects.filter(assessment=about).delete()
    assert [row[:4] for row in TermChange(people.insider).sheet()[1]] == [
        [TANG, "对未述职代表的意见", "5项", "未定处理意见"]
    ]
    for address in reverse("term_change"), reverse("term_table"), reverse("duty_file", args=[about.mandate_id]):
        assert "因未述职尚未处理的意见5条" in sign_in(people.insider).get(address).text, address
    assert "因未述职尚未处理的意见5条" in sign_in(people.insider).get("/rectification/overview/").text
