"""What a head of office would strike out, or miss, in papers that are otherwise ready to sign."""

from dataclasses import replace
from datetime import date

from documents.facts.after import ItemRow
from documents.samples import sample
from documents.statements import decisions, feedback, news, upward
from documents.statements.chair import words_at
from documents.statements.parts import under_a_heading
from documents.statements.problems import ProblemCounts, problems_accounted
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import staff_office_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.problems.account import account_of
from tests.documents.test_paper_shapes import said
from tests.factories import make_assessment, make_plan, make_result

TYPED = "做了一定工作。\r\n主要问题：\r\n1.占道经营反复出现。\r\n2.投诉办理不及时。\r\n建议：\r\n1.建立常态巡查制度。"


def of_units(kind, **changes):
    paper = sample(kind)
    return replace(paper, round=replace(paper.round, subjects="department"), **changes)


def test_a_suggestion_is_offered_but_is_no_problem(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 20), feedback_text=TYPED)
    Plan.objects.update(process="review")
    account = account_of(about)
    assert (account.counts.raised, account.unanswered[-1].problem) == (2, "建立常态巡查制度")


def test_the_sum_of_the_votes_says_that_it_leaves_out_invalid_ones():
    report = sample("presidium_report", "town")
    for invalid in (0, 1):
        rows = tuple(replace(row, invalid_rows=invalid) for row in report.results)
        assert ("票次（不含无效票）" in str(upward.parts(replace(report, results=rows, unnamed=0)))) == bool(invalid)


def test_the_chair_calls_a_namesake_by_the_post_without_brackets():
    script = sample("host_script", "town")
    speaker = replace(script.reporting[0], name="王丽（卫生院护士长）", post="卫生院护士长")
    assert words_at("report", replace(script, reporting=(speaker,)), speaker).startswith("请卫生院护士长王丽代表述职")


def test_what_is_undecided_is_not_said_to_await_a_check():
    assert problems_accounted(ProblemCounts(solved=1, undecided=2)).endswith("已办结1项，尚未明确处理意见2项。")


def test_a_towns_report_names_the_town_and_says_what_follows():
    text = said("presidium_report", on_paper="部署", unnamed=2, reporter="桃源乡人大主席团").replace("\n", "")
    assert ("另见书面材料" in text, "不逐一列出" in text, "桃源乡人大主席团关于" in text) == (False, False, True)
    report = replace(sample("presidium_report").without_progress(), next_steps=(), unnamed=2)
    assert upward.next_steps(report) == "用好测评结果，督促述职代表改进履职。"


def test_a_vote_at_a_session_neither_opens_nor_closes_it():
    script = sample("host_script")
    shared = replace(script.round, subjects="matter", decides=True, at_session=True)
    text = said("host_script", round=shared, present=0, quorum=20)
    assert [words for words in ("开会", "散会", "即将开始", "改期召开", "今天我们召开") if words in text] == []
    assert ("现在进行票决" in text, "票决结束" in text) == (True, True)


def test_projects_do_not_take_their_year_from_another_places_practice():
    assert decisions.projects_called("票决", sources=["参照东阳市2017年民生实事表决做法"]) == "民生实事项目"


def test_a_browsers_line_ends_leave_no_gaps():
    assert under_a_heading(TYPED) == under_a_heading(TYPED.replace("\r", ""))


def test_a_town_without_an_office_works_through_its_presidium():
    assert staff_office_of(Congress(name="桃源乡人民代表大会", level="town")) == "桃源乡人民代表大会主席团"


def test_the_news_of_a_review_names_units_and_their_public_results():
    names = ("区水务局", "区城管局")
    brief = of_units(
        "news_brief", heard=2, rated=2, names=names, units=tuple(zip(names, ("满意", "不满意"), strict=True))
    )
    assert "听取区水务局、区城管局的工作报告" in news.lead(brief)
    assert news.outcome(brief) == "会议进行了民主测评，区水务局获评“满意”，区城管局获评“不满意”。"
    private = replace(brief, units=tuple((name, "") for name in names))
    assert news.outcome(private) == "会议对区水务局、区城管局进行民主测评。"


def test_letters_to_and_from_a_unit_use_an_offices_words():
    assert "对你单位进行了测评" in feedback.handed_over(of_units("cover_letter"))
    assert of_units("rectify_report", deputy="区水务局").signature == "区水务局"
    row = ItemRow(problem="占道经营", state="整改中", due_on=date(2027, 2, 28))
    assert row.outcome == "正在整改（完成时限2027年2月28日）"


def test_the_summary_does_not_give_the_number_present_twice():
    assert "出席：" not in said("meeting_summary", present=())
    assert "出席：柳承安" in said("meeting_summary", present=("柳承安",))


def test_a_meeting_of_voters_closes_in_an_offices_words():
    assert words_at("close", replace(sample("host_script", "town"), own_lines=())).startswith(
        "同志们，今天的会议完成了"
    )
