"""What a scheme says comes back in the plan's paper, and nothing that it does not say."""

from datetime import date

import pytest

from documents.statements.plan import use_of_results
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.forms.confirming import ConfirmForm
from evaluation.cycle.plan.forms.drawing_up import ScheduleForm
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.presenters.sources import days_with_source
from evaluation.cycle.plan.queries import lacks_approval
from evaluation.cycle.plan.recognition import recognise
from evaluation.cycle.plan.recognition.clauses import has_quantity
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Stage

SCHEME = """青禾镇人大代表向选民述职活动的实施意见
一、述职对象
{who}
二、方法步骤
（一）宣传发动阶段（9月1日至20日）。
（二）11月10日至30日召开述职评议会，由选民代表测评。
（三）代表应当在{since}15日内提出整改措施。
（四）各选区于12月20日前将活动总结和统计表报镇人大办公室。
"""


def drawn_up(people, who="每年安排三分之一左右的代表述职。", since="会后"):
    return read_plan(congress=people.town, text=SCHEME.format(who=who, since=since), year=2026, by=people.insider)


def to_look_at(form):
    """Return the sentences that the check shows unfolded: with a question, or as holding a clause that is unused."""
    asked = [
        sentence
        for line in (*form.asked(), *form.days())
        if line.unclear or not line.label
        for sentence in line.sentences
    ]
    return {
        sentence.text
        for sentence in (
            *asked,
            *(each.sentence for each in form.found.unused if each.may_hold_rule and has_quantity(each.text)),
        )
    }


@pytest.mark.parametrize(
    ("who", "share"),
    [
        ("每年述职的代表不少于三分之一。", "不少于三分之一"),
        ("每年安排三分之一以上的代表述职。", "不少于三分之一"),
        ("每年述职的代表不得低于代表总数的20%。", "不少于20%"),
        ("每年安排三分之一左右的代表述职。", "三分之一左右"),
    ],
)
def test_a_least_share_stays_one(people, who, share):
    assert implementation_plan(drawn_up(people, who)).selection == f"每年安排{share}的代表述职。"


@pytest.mark.parametrize(("since", "printed"), [("会后", "在会后15日内"), ("收到反馈后", "在得知结果之日起15日内")])
def test_the_days_for_measures_count_from_where_the_scheme_says(people, since, printed):
    assert printed in use_of_results(implementation_plan(drawn_up(people, since=since)))


@pytest.mark.parametrize("limit", ["15个工作日", "15日", "三个月"])
def test_days_that_had_to_be_counted_are_shown_as_an_estimate(people, limit):
    form = ConfirmForm(plan=drawn_up(people, who=f"会后{limit}内完成整改。"))
    assert [line.label for line in form.days() if "推算" in line.words] == [stage_title(Stage.RECTIFICATION)]


def test_days_that_are_only_proposed_are_shown_as_such(people):
    form = ConfirmForm(plan=drawn_up(people))
    proposed = [line.words for line in form.days() if "建议日期" in line.words]
    assert len(proposed) == len(form.offered) > 0
    assert all("月" in words for words in proposed)


@pytest.mark.parametrize(
    ("sentence", "stage"),
    [
        ("整改期限为半年。", Stage.RECTIFICATION),
        ("代表应在三个月内完成整改。", Stage.RECTIFICATION),
        ("整改工作于国庆节前结束。", Stage.RECTIFICATION),
        ("代表用两周时间撰写述职报告。", Stage.DRAFTING),
        ("春耕期间撰写述职报告。", Stage.DRAFTING),
        ("国庆节前整理归档。", Stage.ARCHIVE),
        ("代表于12月5日前报送整改方案，元旦前完成整改。", Stage.RECTIFICATION),
        ("代表应在15日内制定整改方案。", None),
        ("代表于12月5日前报送整改方案，12月30日前完成整改。", None),
        ("代表撰写闭会期间的述职报告。", None),
    ],
)
def test_a_time_that_was_not_understood_is_shown(people, sentence, stage):
    form = ConfirmForm(plan=drawn_up(people, who=sentence))
    assert (sentence in to_look_at(form)) == bool(stage)
    anchors = {start for paragraph in form.text() for _words, start in paragraph}
    assert {each.start for line in form.days() for each in line.sentences} <= anchors


@pytest.mark.parametrize(
    ("before", "sentence", "stage"),
    [
        ("", "中秋节前召开述职评议会。", Stage.MEETING),
        ("", "清明节后至春耕大忙前，各选区召开述职评议会议。", Stage.MEETING),
        ("", "述职评议会议以5月10日至20日为宜。", Stage.MEETING),
        ("", "公告满7日后召开述职评议会。", Stage.MEETING),
        ("", "镇人大办公室汇总情况，于11月10日前上报县人大常委会办公室。", Stage.REPORTING),
        ("", "5月10日前将述职报告报送县人大常委会办公室。", None),
        ("12月20日前，将述职评议及整改情况报县人大常委会。", "整改时间为两个月。", Stage.RECTIFICATION),
        ("（四）整改。12月20日前报告整改情况。", "整改时间为两个月。", Stage.RECTIFICATION),
        ("8月10日前把材料报镇人大主席团。", "11月15日前报县人大常委会办公室。", Stage.REPORTING),
        ("（一）撰写报告阶段（3月21日至4月20日）。", "代表于4月10日前提交述职报告。", None),
        ("9月1日召开述职评议会。9月10日前反馈评议意见。", "反馈后两个月内完成整改。", None),
    ],
)
def test_a_time_that_no_row_of_dates_took_is_shown(people, before, sentence, stage):
    text = f"青禾镇人大代表述职方案\n一、方法步骤\n{before}{sentence}由选民代表测评。"
    form = ConfirmForm(plan=read_plan(congress=people.town, text=text, year=2026, by=people.insider))
    assert any(sentence in shown for shown in to_look_at(form)) == bool(stage)


def test_a_proposal_among_the_schemes_own_days_is_open(people):
    form = ConfirmForm(plan=drawn_up(people))
    assert [line.label for line in form.days() if line.unclear] == [stage_title(stage) for stage in form.offered]
    text = "代表述职办法\n每年安排三分之一的代表述职。述职报告不超过2000字。由选民代表测评，分满意、基本满意、不满意。"
    undated = read_plan(congress=people.town, text=text, year=2027, by=people.insider)
    assert [line.label for line in ConfirmForm(plan=undated).days() if line.unclear] == []


def test_counted_days_keep_the_scheme_as_their_source(people):
    plan = drawn_up(people, who="会后15个工作日内完成整改。")
    assert {days.stage: days.source for days in days_with_source(plan)}[Stage.RECTIFICATION] == "scheme"


def test_a_deadline_gets_no_first_day_and_the_scheme_no_approval(people):
    plan = drawn_up(people)
    periods = {row.stage: row.period for row in implementation_plan(plan).schedule}
    assert (periods["动员部署"], periods["总结上报"], lacks_approval(plan)) == ("9月上旬至中旬", "12月20日前", False)


def test_a_deadline_is_typed_without_a_first_day():
    form = ScheduleForm({"lock_version": 0, "reporting__last": "2026-12-20"}, schedule={}, stages=[Stage.REPORTING])
    assert form.is_valid()
    assert form.changes()["schedule"] == {"reporting": (date(2026, 12, 20), date(2026, 12, 20))}


def test_the_month_of_a_standing_rule_is_read_or_shown_as_unread():
    rule = "述职评议办法\n第一条 每年安排三分之一的代表述职，{}。\n"
    rule += "第二条 于每年11月30日前书面报告县人大常委会。整改情况存入履职档案。"
    found = recognise(rule.format("一般于每年6月进行"), 2026)
    assert (found.schedule["meeting"].last, "rectification" in found.schedule) == (date(2026, 6, 30), False)
    assert "定在每年6月" in [unused.text for unused in recognise(rule.format("定在每年6月"), 2026).unused]


def test_a_scheme_without_content_items_is_offered_the_usual_ones_as_such(people):
    items = ConfirmForm(plan=drawn_up(people))["items"]
    assert (len(items.value().splitlines()) > 2, "未从原文识别出" in items.help_text) == (True, True)


@pytest.mark.parametrize(
    "words",
    [
        "述职评议会议于2026年6月10日召开。",
        "评议会定于6月10日举行。",
        "述职评议会议安排在6月10日进行。",
        "评议会定于2026年6月10日（星期三）上午9时在镇政府三楼会议室召开。",
    ],
)
def test_the_day_of_the_meeting_is_read_where_the_verb_comes_last(words):
    assert recognise(f"述职评议方案\n一、时间安排\n{words}", 2026).schedule["meeting"].last == date(2026, 6, 10)


def test_the_days_proposed_for_rectification_leave_room_for_the_schemes_own(people):
    first, last = ConfirmForm(plan=drawn_up(people, since="收到反馈后")).offered[Stage.RECTIFICATION]
    assert (last - first).days >= 45


def test_a_response_of_the_deputies_stays_in_the_order_of_the_meeting():
    found = recognise("述职评议方案\n会议程序为：代表述职，选民评议，民主测评，代表作表态发言，领导讲话。", 2026)
    assert found.rules["sequence"].value == ["report", "questions", "vote", "pledge", "leadership"]


def test_the_months_for_rectification_are_asked_about():
    scheme = "述职评议方案\n一、时间安排\n11月10日至30日召开述职评议会。\n二、整改\n{}3个月内完成。"
    days = recognise(scheme.format("代表应当在会后15日内提出整改措施，"), 2026).schedule["rectification"]
    assert (days.last, days.sure) == (date(2027, 2, 28), False)
    without_start = recognise(scheme.format("整改工作应当在"), 2026)
    assert "rectification" not in without_start.schedule
    assert [each.value for each in without_start.rules["rectify_within"].options] == ["会后3个月内", "反馈后3个月内"]
