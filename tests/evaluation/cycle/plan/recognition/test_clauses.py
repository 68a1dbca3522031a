"""No clause with a rule in it disappears: it gives a rule, or it is shown."""

from datetime import date

import pytest

from evaluation.cycle.plan.recognition import clean, recognise
from voting.count.rules import GradingRule

OPENING = "代表述职方案\n一、工作要求\n10月20日召开述职评议会。"
SCALE = "评测分满意、基本满意、不满意三个等次"


def read(sentence):
    return recognise(clean(OPENING + sentence), 2026)


def to_look_at(sentence):
    return [passage.text for passage in read(sentence).unused if passage.may_hold_rule]


@pytest.mark.parametrize(
    ("sentence", "unused"),
    [
        (f"{SCALE}，以主席团的意见为准。", ["以主席团的意见为准"]),
        (f"缺席的不得委托他人，{SCALE}，弃权票另行封存。", ["缺席的不得委托他人", "弃权票另行封存"]),
        ("测评结果当场宣布；末位的代表作检讨，并抄送所在单位。", ["末位的代表作检讨，并抄送所在单位"]),
        ("述职报告不超过2500字，一式20份。", ["一式20份"]),
        ("述职报告不超过2500字并打印20份。", ["述职报告不超过2500字并打印20份"]),
        ("各小组要高度重视，每组推荐2名监票人。", ["每组推荐2名监票人"]),
        ("各小组要高度重视，国庆节前张榜。", ["国庆节前张榜"]),
        ("述职报告不超过2500字，述职的时间控制在10分钟之内。", []),
        ("不满意票超过收回票数三分之一的，予以约谈。" + SCALE + "。", []),
        ("各小组要高度重视，精心组织。", []),
        ("\n（一）准备阶段（11月上旬至11月中旬）\n4.代表撰写书面述职报告，于11月20日前上交代表小组组长。", []),
        ("\n（四）11月10日至30日，整理资料并归档。", []),
        (f"{SCALE}。满意票超过收回票数半数的为满意，不满意票超过收回票数半数的为不满意，其余为基本满意。", []),
    ],
)
def test_an_unused_clause_is_shown_beside_a_rule_or_with_a_quantity(sentence, unused):
    assert to_look_at(sentence) == unused


def test_other_unused_clauses_are_kept_for_the_fold():
    assert [passage.text for passage in read("各小组要高度重视，精心组织。").unused] == ["各小组要高度重视，精心组织"]


@pytest.mark.parametrize(
    ("sentence", "day"),
    [
        ("代表于11月25日前将整改方案报镇人大主席团。", "11月25日"),
        ("11月底前制定整改措施，12月底前完成整改。", "11月30日"),
    ],
)
def test_a_fixed_day_for_rectification_plans_is_read(sentence, day):
    assert (read(sentence).rules["measures_by"].value, to_look_at(sentence)) == (day, [])


@pytest.mark.parametrize(
    ("sentence", "limit"),
    [("代表要在三个月内整改到位。", "三个月内"), ("15日内提出整改措施，3个月内向选民报告整改情况。", "3个月内")],
)
def test_a_time_to_rectify_without_a_start_is_asked_about(sentence, limit):
    fact = read(sentence).rules["rectify_within"]
    assert ([option.value for option in fact.options], fact.is_certain) == ([f"会后{limit}", f"反馈后{limit}"], False)


def test_the_day_for_sending_up_how_the_reports_went_is_read():
    days = read("12月底前将述职情况报县人大常委会代表工委。").schedule["reporting"]
    assert (days.last, days.sure) == (date(2026, 12, 31), True)


@pytest.mark.parametrize(
    ("sentence", "demanded"),
    [
        ("县人大常委会办公室负责有关具体工作。", None),
        ("述职报告由人大办公室审核。", ["review"]),
        ("述职报告于10月10日前上交代表小组组长。", ["review"]),
        ("代表小组归档活动资料，并将测评结果报镇人大主席团。", ["archive", "reporting"]),
        ("市人大代表向县人大常委会报告履职情况。", None),
    ],
)
def test_review_sealing_and_the_report_upward_are_demanded_where_the_scheme_names_them(sentence, demanded):
    fact = read(sentence).rules.get("demanded")
    assert (fact and fact.value) == demanded


@pytest.mark.parametrize("clause", ["以得票最多的等次为测评结果", "按得票多少确定等次"])
def test_the_grade_with_most_votes_is_read_after_a_comma(clause):
    sentence = f"{SCALE}，{clause}。"
    assert (GradingRule.of(read(sentence).rules["grading"].value).by_most_votes, to_look_at(sentence)) == (True, [])
