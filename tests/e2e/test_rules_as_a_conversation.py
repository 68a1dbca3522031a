"""A clerk chooses a known rule, changes one part, tries numbers and adopts it."""

import re

from playwright.sync_api import expect

from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.queries import rules_of
from tests.e2e.conftest import Opens
from tests.people import People


def test_a_clerk_makes_a_known_rule_her_own(people: People, desk: Opens) -> None:
    draft = create_plan(congress=people.town, scheme="county", year=2027, by=people.insider)
    clerk = desk(people.insider).opens(f"/plans/{draft.code}/grading/")
    page = clerk.page
    sentence, outcome = page.locator("#sentence"), page.locator("#outcome")
    clerk.sees("不定等次，只公布票数")

    clerk.chooses("过半数")
    expect(sentence).to_contain_text("“满意”票超过收回票数半数的，评定为“满意”")
    expect(outcome).to_contain_text("结果是 基本满意")
    page.get_by_label("满意", exact=True).fill("14")
    expect(outcome).to_contain_text("超过收回票数半数（28）须有15票，不够")
    expect(outcome).to_contain_text("有1票由“基本满意”改投“满意”，结果就是“满意”")

    page.locator("summary", has_text="评定标准").click()
    page.get_by_label("“满意”的比例", exact=True).fill("2/3")
    expect(sentence).to_contain_text("超过收回票数三分之二的，评定为“满意”")
    expect(page.get_by_label(re.compile("自己定"))).to_be_checked()
    expect(page.get_by_label("“满意”的比例", exact=True)).to_be_focused()

    clerk.looks().presses("采用这条规则").sees("方案的规则")
    draft.refresh_from_db()
    rule = rules_of(draft).grading
    assert rule is not None
    assert [str(step.threshold.share) for step in rule.steps] == ["2/3", "1/2"]


def test_choosing_an_own_rule_unfolds_its_conditions(people: People, desk: Opens) -> None:
    draft = create_plan(congress=people.town, scheme="county", year=2027, by=people.insider)
    clerk = desk(people.insider).opens(f"/plans/{draft.code}/grading/")
    clerk.chooses("自己定")
    expect(clerk.page.get_by_label("“满意”的比例", exact=True)).to_be_visible()


def test_a_share_that_four_grades_lack_is_named_and_the_button_opens_it(people: People, desk: Opens) -> None:
    draft = create_plan(congress=people.town, scheme="town", year=2027, by=people.insider)
    clerk = desk(people.insider).opens(f"/plans/{draft.code}/grading/")
    clerk.chooses("八成")
    expect(clerk.page.locator("#sentence")).to_contain_text("“基本称职”的比例")
    clerk.presses("采用这条规则")
    expect(clerk.page.get_by_label("“基本称职”的比例", exact=True)).to_be_visible()


def test_the_worst_grade_gets_a_share_of_its_own(people: People, phone: Opens) -> None:
    draft = create_plan(congress=people.town, scheme="county", year=2027, by=people.insider)
    clerk = phone(people.insider).opens(f"/plans/{draft.code}/grading/")
    clerk.chooses("自己定")
    clerk.page.get_by_label("“满意”的比例", exact=True).fill("半数")
    clerk.page.get_by_label("“不满意”的比例", exact=True).fill("三分之一")
    expect(clerk.page.locator("#sentence")).to_contain_text("三分之一的，评定为“不满意”；“满意”票超过")
    clerk.looks().presses("采用这条规则").sees("方案的规则")


def test_the_same_without_javascript(people: People, desk: Opens) -> None:
    draft = create_plan(congress=people.town, scheme="county", year=2027, by=people.insider)
    clerk = desk(people.insider, scripted=False).opens(f"/plans/{draft.code}/grading/")
    clerk.chooses("过半数").presses("试算").sees("“满意”票超过收回票数半数的").sees("结果是 基本满意")
    clerk.presses("采用这条规则").sees("方案的规则")
    draft.refresh_from_db()
    assert rules_of(draft).grading is not None


def test_what_is_typed_in_one_rule_is_kept_while_another_is_opened(people: People, phone: Opens) -> None:
    draft = create_plan(congress=people.town, scheme="county", year=2027, by=people.insider)
    clerk = phone(people.insider).opens(f"/plans/{draft.code}/rules/")
    clerk.page.locator("summary", has_text="述职报告字数上限").click()
    clerk.writes("述职报告字数上限", "1800")
    clerk.page.locator("summary", has_text="述职时间上限").click()
    expect(clerk.page.locator("#value-word_limit")).to_contain_text("1800 尚未保存")
    clerk.writes("述职时间上限（分钟）", "8").looks().presses("保存，下一步安排日程")
    draft.refresh_from_db()
    assert (rules_of(draft).word_limit, rules_of(draft).minutes_limit) == (1800, 8)
