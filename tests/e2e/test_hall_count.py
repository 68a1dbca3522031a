"""A county's 31 ballots with 12 names are counted in the hall, by keyboard."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.meeting.queries import agenda_of
from tests.e2e.counting import Effort
from tests.evaluation.cycle.single.typed import day, hold
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.django_db(transaction=True)
NAMES = [f"闻{given}川" for given in "春夏秋冬东南西北金木水火"]
ALIKE = "1" * 12
OTHERS = [*(ALIKE[:at] + "2" + ALIKE[at + 1 :] for at in range(12)), "3" * 12, "0" + "2" * 11]
MOST_KEYS = 250


def test_31_ballots_to_the_announcement(people, signed_in, desk):
    meeting = hold(signed_in(people.insider), reporting="\n".join(NAMES), voters="33", day=day(0), rule="majority")
    clerk = desk(people.insider, first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens(f"/hold/{meeting.code}/").presses("现场计票")
    page.keyboard.type(f"{ALIKE}+17\n")
    for number, ballot in enumerate(OTHERS, start=18):
        expect(page.locator("#typing h2")).to_have_text(f"第{number}张 · {NAMES[0]}")
        page.keyboard.type(f"{ballot}\n")
        if number == 20:
            page.reload()
    clerk.looks().sees("已录入31张")
    page.get_by_label("实到").focus()
    page.keyboard.type("31\n31\n31\n简票 王兰\n")
    page.get_by_text("主持人宣读").wait_for()
    clerk.looks().sees("收回31张").sees(f"{NAMES[0]}代表：“满意”28票、“基本满意”1票、“不满意”1票、弃权1票")
    with page.expect_download() as download:
        clerk.presses("测评结果报告单（供签字）")
    assert NAMES[-1] in "".join(lines_of(Path(download.value.path()).read_bytes()))
    clerk.presses("主持人已宣布")
    assert effort.keys <= MOST_KEYS, effort
    tally = RecordedTally.objects.get()
    assert [row.counts for row in tally.rows.all()] == [[28, 1, 1], *[[28, 2, 1]] * 11]
    assert tally.announced_at_meeting
    assert page.evaluate("draftStore.read({})") == []


def test_slips_of_the_hand_are_seen_at_once_and_no_order_is_kept(people, signed_in, phone):
    meeting = hold(signed_in(people.insider), reporting="\n".join(NAMES[:3]), voters="5", day=day(0))
    clerk = phone(people.insider).opens(f"/meetings/{meeting.code}/count/")
    page, keys = clerk.page, clerk.page.keyboard.type
    says = page.locator("#typing [role=alert]")
    keys("37")
    expect(says).to_contain_text(f"{NAMES[1]}一栏按的“7”")
    keys("2\n")
    expect(says).to_contain_text(f"还缺{NAMES[2]}")
    keys("12")
    expect(says).to_contain_text("多按了一个键")
    keys("\n111+0\n")
    expect(says).to_contain_text("这一摞的张数")
    clerk.looks().writes("相同的票共几张", "3")
    keys("\n222\n")
    clerk.sees("已录入5张").presses("撤回上一笔").sees("已录入4张")
    keys("*\n")
    page.reload()
    (draft,) = page.evaluate("draftStore.read({})")
    assert draft["entries"]["ballots"]["value"] == "111*3\n321*1\n999*1"
    assert page.evaluate("localStorage.length") == 0

    clerk.chooses("再录一遍核对")
    keys("111+3\n312\n")
    page.get_by_text("多出：312 × 1").wait_for()
    page.get_by_text("去掉录错的票").click()
    clerk.looks().presses("去掉一张 第二遍 312")
    keys("*\n321")
    for label in ("实到", "发出", "收回"):
        clerk.writes(label, "5")
    clerk.writes("签字的监票人", "简票 王兰").presses("计票完毕").sees("还有一张票没有录完")
    page.keyboard.press("Enter")
    clerk.sees("第二遍已录入5张").presses("计票完毕").sees("主持人宣读")
    assert RecordedTally.objects.get().times_typed == 2


def test_a_slip_in_the_first_entry_is_put_right_after_the_second(people, signed_in, desk):
    meeting = hold(signed_in(people.insider), reporting="\n".join(NAMES[:3]), voters="5", day=day(0))
    clerk = desk(people.insider).opens(f"/meetings/{meeting.code}/count/")
    page, keys = clerk.page, clerk.page.keyboard.type
    keys("111+4\n112\n")
    clerk.chooses("再录一遍核对")
    keys("333\n111+4\n")
    page.get_by_text("第一遍多出：112 × 1；第二遍多出：333 × 1").wait_for()
    clerk.sees(f"{NAMES[2]}（第一遍“基本满意”，第二遍“不满意”）")
    page.get_by_text("去掉录错的票").click()
    clerk.looks().presses("去掉一张 第一遍 112")
    with page.expect_response(lambda response: '"returned": 5' in response.text()):
        keys("333\n")
    expect(page.get_by_text("第一遍多出")).to_have_count(0)
    assert not page.get_by_label("收回").get_attribute("placeholder")  # the scrutineers count the box themselves
    for label in ("实到", "发出", "收回"):
        clerk.writes(label, "5")
    clerk.writes("签字的监票人", "简票 王兰").presses("计票完毕").sees("主持人宣读")
    assert [row.counts for row in RecordedTally.objects.get().rows.all()] == [[4, 0, 1]] * 3


@pytest.mark.parametrize("composed", [["２", "３", "１"], ["231"]])
def test_a_digit_that_an_input_method_composes_counts_once(people, signed_in, desk, composed):
    meeting = hold(signed_in(people.insider), reporting="\n".join(NAMES[:3]), voters="5", day=day(0))
    page = desk(people.insider).opens(f"/meetings/{meeting.code}/count/").page
    input_method = page.context.new_cdp_session(page)
    for text in composed:
        input_method.send("Input.imeSetComposition", {"text": text, "selectionStart": 1, "selectionEnd": 1})
        input_method.send("Input.insertText", {"text": text})
    page.keyboard.press("Enter")
    assert page.locator("[name=ballots]").input_value() == "231*1"


def test_a_count_goes_on_in_its_own_order_when_the_agenda_changes(people, signed_in, desk):
    meeting = hold(signed_in(people.insider), reporting="\n".join(NAMES[:3]), voters="5", day=day(0))
    clerk = desk(people.insider).opens(f"/meetings/{meeting.code}/count/")
    clerk.page.keyboard.type("123+4\n")
    agenda_of(meeting).filter(pk=agenda_of(meeting)[0].pk).update(order=9)
    clerk.opens(f"/meetings/{meeting.code}/count/").sees("已录入4张")
    assert clerk.page.locator("#typing .entry label").all_inner_texts() == NAMES[:3]
    clerk.page.keyboard.type("123\n")
    for label in ("实到", "发出", "收回"):
        clerk.writes(label, "5")
    clerk.writes("签字的监票人", "简票 王兰").presses("计票完毕")
    counts = {row.assessment.subject.name: row.counts for row in RecordedTally.objects.get().rows.all()}
    assert counts == {NAMES[0]: [5, 0, 0], NAMES[1]: [0, 5, 0], NAMES[2]: [0, 0, 5]}
