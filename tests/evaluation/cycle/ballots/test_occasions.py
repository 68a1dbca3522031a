"""Who holds a meeting, who is called to it, and what its chair reads out."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.papers.hall import meeting_notice
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.plan.actions.single_meetings import revise_meeting_plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.parties import session_presidium
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.actions import correct_tally
from evaluation.cycle.review.actions import rate_again, start_review
from evaluation.cycle.review.papers import rating_rounds
from tests.evaluation.cycle.ballots.counted import add_vote, hold_with, page_text, record, totals
from tests.evaluation.cycle.ballots.test_corrected_votes import letters, said
from tests.evaluation.cycle.review.reviews import UNITS, announced, rate, running_review
from tests.evaluation.cycle.single.typed import day, hold, paper
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow
SESSION = "样例市第九届人民代表大会第六次会议"
PROJECTS = {"subjects": "matter", "ballot_kind": "choose", "seats": 1, "evaluators": "deputies"}


def projects(clerk, **changed):
    return hold(clerk, title=SESSION, reporting="供水\n托育", day=day(0), **PROJECTS | changed)


@pytest.fixture
def city(people):
    Congress.objects.filter(pk=people.insider.congress_id).update(
        name="样例市人民代表大会", level=Level.COUNTY, short_name="", seal_name="", signed_by="committee"
    )


@pytest.mark.usefixtures("city")
def test_a_session_holds_the_vote_and_its_presidium_signs(clerk):
    meeting = projects(clerk)
    assert f"{SESSION}主席团" in page_text(clerk, "single_meeting", meeting.code)
    assert meeting_notice(meeting).round.issuer == "样例市人民代表大会常务委员会"  # it calls the session
    ballot = paper(clerk, meeting, "ballot")
    record(clerk, meeting, 30, (20,), (9,))
    papers = [ballot, *(paper(clerk, meeting, kind) for kind in ("result_sheet", "meeting_summary")), *letters(meeting)]
    for words in papers:
        assert f"{SESSION}主席团" in words
        assert "常务委员会" not in words
    assert f"{SESSION}举行" in papers[-1]


@pytest.mark.usefixtures("city")
def test_the_office_can_say_who_holds_it_and_a_letter_names_the_meeting(clerk):
    meeting = projects(clerk, held_by="organiser")
    record(clerk, meeting, 30, (20,), (9,))
    assert f"常务委员会召开{SESSION}" in letters(meeting)[0]


@pytest.mark.parametrize(
    ("name", "title", "rules", "presidium"),
    [
        ("样例市人民代表大会", "市九届人大六次会议", {}, "样例市九届人大六次会议主席团"),
        ("样例镇人大", "样例镇第5届人民代表大会第3次会议票决会", {}, "样例镇第5届人民代表大会第3次会议主席团"),
        ("样例镇人大", "五届三次会议", {}, "样例镇人大五届三次会议主席团"),
        ("样例市人大", "市九届人大常委会第六次会议", {}, ""),
        ("样例市人大", "市九届人大六次会议", {"evaluators": "committee"}, ""),
        ("样例市人大", "票决会", {}, ""),
        ("样例市人大", "票决会", {"held_by": "session"}, "样例市人大主席团"),
    ],
)
def test_a_session_follows_from_the_voters_and_the_name(clerk, name, title, rules, presidium):
    meeting = projects(clerk, **rules)
    assert session_presidium(Congress(name=name), Rules.of(meeting.plan.parameters), title) == presidium


def test_the_notice_calls_every_group_and_the_page_says_what_their_ballots_show(clerk):
    first = hold_with(clerk, "weighted_groups", 12, voters=20)
    assert "票面标题注明" in clerk.get(reverse("add_vote", args=[first.code]), {"group": "群众"}).text
    public = add_vote(clerk, first, group="群众", voters=15)
    assert "（群众）" in paper(clerk, public, "ballot")
    notice = meeting_notice(first)
    assert notice.attending == "常委会组成人员、人大代表、群众"
    add_vote(clerk, first, group="人大代表", voters=12)
    assert meeting_notice(first).attending == "常委会组成人员20人、人大代表12人、群众15人"
    assert "群众" in notice.addressee
    assert meeting_notice(public).attending == "群众15人"


@pytest.mark.parametrize(
    ("known", "line"),
    [("weighted_groups", "样例甲东代表：得分____分，第____名"), ("eight_projects", "“赞成”____票")],
)
def test_the_printed_script_has_a_line_to_read_for_each_name(clerk, known, line):
    assert line in host_script(hold_with(clerk, known, 12)).at_result


def test_the_share_of_the_best_grade_is_not_cut_off(clerk):
    meeting = hold_with(clerk, "", 2)
    record(clerk, meeting, 33, (20, 13), (16, 17))
    assert "54.5%" in votes_sentence(list(results_of(meeting)))


def test_the_headline_has_the_base_of_the_rows_below_it(clerk):
    meeting = hold(clerk, reporting="柳承安、石晚晴", day=day(0), rule="share", share="70%", share_base="present")
    record(clerk, meeting, 29, (21, 8), (20, 9), present=30, due=30)
    assert votes_sentence(list(results_of(meeting))) == "满意票占实到人数的68.3%"


def test_a_further_rating_hears_no_investigation_report(people):
    plan = running_review(people.insider, days=3)
    rate(plan, people.insider, 3, days=3)
    failed = list(plan.assessments.all())
    again = rate_again(plan=plan, subjects=failed, starts_at=timezone.now(), place="会议室", by=people.insider)
    assert "调查报告" in said(meeting_notice(plan.meetings.get()))
    assert "调查" not in said(meeting_notice(again)) + said(host_script(again))


def test_the_table_of_all_ratings_tells_of_a_correction(people):
    plan = running_review(people.insider, days=3)
    rate(plan, people.insider, 17, days=3)
    meeting, sheet = plan.meetings.get(), announced(plan.assessments.all(), 16, days=3)
    correct_tally(meeting=meeting, corrects=meeting.tallies.get().pk, sheet=sheet, reason="抄错", by=people.insider)
    assert "更正，原因：抄错" in said(rating_rounds(plan))
    assert rating_rounds(plan).made_on == day(0)


def test_a_departments_rules_offer_no_group_leader(clerk, people):
    by = people.insider
    plan = start_review(congress=by.congress, scheme="department", names=UNITS, meeting_on=day(30), by=by)
    offered = clerk.get(reverse("edit_plan", args=[plan.code])).context["form"].fields["reviewed_by"].choices
    assert [key for key, _label in offered] == ["office", "person"]


def headings(meeting):
    return [line for line in lines_of(render(host_script(meeting))) if line[1:2] == "、"]


def test_the_printed_script_follows_the_sequence(clerk, people):
    meeting = hold_with(clerk, "", 2, voter_groups="主会场\n分会场")
    rules = {"sequence": ["report", "investigation", "vote", "questions"]}
    revise_meeting_plan(plan=meeting.plan, title=meeting.title, day=day(0), rules=rules, by=people.insider)
    meeting.refresh_from_db()
    parts = ["三、代表述职", "四、听取调查报告", "五、民主测评", "六、宣布测评结果", "七、评议和提问", "八、结束"]
    assert headings(meeting)[2:] == parts
    further = add_vote(clerk, meeting, group="分会场", voters=8)
    assert headings(further)[2:] == ["三、民主测评", "四、说明结果反馈办法", "五、结束"]


def test_a_session_needs_two_thirds_of_its_deputies(clerk):
    meeting = projects(clerk, voters="54")
    page = clerk.post(reverse("record_tally", args=[meeting.code]), totals(meeting, 35, (30,), (5,), due=54))
    assert (page.status_code, "按法定人数要求，实到应不少于36人" in page.text) == (422, True)
    record(clerk, meeting, 36, (30,), (5,), due=54)
    sheet, report = paper(clerk, meeting, "result_sheet"), said(presidium_report(meeting.plan))
    assert ("票决有效" in sheet, "三分之二" in sheet + report) == (True, False)
    assert "人大代表54人，实到36人" in report
    assert "票决办法：" in report


@pytest.mark.parametrize(
    ("typed", "words"),
    [({}, "票决结果已当场宣布。"), ({"notified": "later"}, "结果均已宣布。")],
)
def test_the_report_says_how_a_recorded_result_was_told(clerk, typed, words):
    meeting = projects(clerk)
    record(clerk, meeting, 30, (20,), (9,), **typed | ({"notified_on": day(0)} if typed else {}))
    report = said(presidium_report(meeting.plan))
    assert (words in report, "告知" in report) == (True, False)


@pytest.mark.usefixtures("city")
def test_the_index_names_the_presidium_of_the_session(clerk):
    meeting = projects(clerk)
    paper(clerk, meeting, "meeting_notice")
    record(clerk, meeting, 30, (20,), (9,))
    paper(clerk, meeting, "result_sheet")
    assert [row.author for row in index_rows(meeting.plan)] == ["样例市人民代表大会常务委员会", f"{SESSION}主席团"]
