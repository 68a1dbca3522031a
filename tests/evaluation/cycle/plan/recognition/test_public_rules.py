"""A heading alone sets no rule, and a rule that makes results public is never assumed."""

import pytest
from django.urls import reverse

from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.recognition import clean, recognise
from tests.evaluation.cycle.plan.recognition.test_read_plan import typed

TEXT = """述职实施方案
一、述职内容
1.学习情况；
2.开会情况；
3.走访情况。
二、方式
由县人大常委会组成人员进行测评，分满意、基本满意、不满意三个等次。述职报告不超过2000字。
三、时间安排
10月，代表撰写述职报告。
11月，召开述职评议大会。
四、其他
"""


@pytest.mark.parametrize(
    ("part", "rule"),
    [
        ("（四）结果公布\n测评结果由组长向代表本人反馈。", "published_later"),
        ("4.结果公示。测评结果由组长向代表本人反馈。", "published_later"),
        ("测评结果公开\n测评结果由组长向代表本人反馈。", "published_later"),
        ("（五）测评和领导点评\n会议到此结束。", "leadership_remarks"),
        ("（六）整改销号\n代表制定整改措施。", "sign_off"),
    ],
)
def test_a_heading_alone_sets_no_rule(part, rule):
    before = TEXT if part[0] in "（4" else "述职实施方案\n"
    assert rule not in recognise(clean(before + part), 2026).rules


def test_a_short_rule_without_its_full_stop_is_no_heading():
    rules = recognise(clean(f"{TEXT}1.测评结果当场宣布\n2.每人述职8分钟\n云岚县人大常委会"), 2026).rules
    assert (rules["announce"].value, rules["minutes_limit"].value) == ("on_the_spot", 8)


def test_only_listening_to_opinions_is_no_stage():
    assert recognise(clean(f"{TEXT}代表要虚心听取意见。"), 2026).rules["stages"].value == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sentence", "asked"),
    [
        ("测评结果可以公布。", {"announce", "published_later"}),
        ("", {"announce"}),
        ("测评结果不当场宣布，会后向本人反馈。", set()),
    ],
)
def test_nothing_becomes_public_without_an_answer(people, signed_in, sentence, asked):
    plan = read_plan(congress=people.town, text=TEXT + sentence, year=2026, by=people.insider)
    assert not rules_of(plan).published_later
    clerk, address = signed_in(people.insider), reverse("confirm_scheme", args=[plan.code])
    page = clerk.get(address)
    assert page.context["form"].questions.keys() == asked
    unanswered = {name: value for name, value in typed(page).items() if not name.startswith("ask__")}
    if asked:
        assert clerk.post(address, unanswered).context["form"].errors.keys() == {f"ask__{key}" for key in asked}
    assert clerk.post(address, unanswered | {f"ask__{key}": "1" for key in asked}).status_code == 302
    plan.refresh_from_db()
    rules = rules_of(plan)
    assert (rules.announce, rules.published_later, rules.stages) == ("private", False, ("feedback",))


def test_what_the_text_plainly_makes_public_is_stated_and_not_asked(people, signed_in):
    plan = read_plan(
        congress=people.town, text=f"{TEXT}测评结果当场宣布，会后在网站公布。", year=2026, by=people.insider
    )
    page = signed_in(people.insider).get(reverse("confirm_scheme", args=[plan.code]))
    [vote] = [topic.words for topic in page.context["check"].topics() if topic.title == "测评"]
    assert (page.context["form"].questions, "当场宣布" in vote, "会后" in vote) == ({}, True, True)
