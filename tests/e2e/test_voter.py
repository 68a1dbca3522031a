"""A voter with a slip in the hand, on a telephone of 360 px: with JavaScript and without, in both languages."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.conf import LazySettings
from playwright.sync_api import expect

from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.e2e.keyboard import tabs_to
from tests.voting.hall import Hall, make_poll
from voting.actions.begin_trial import begin_trial, end_trial
from voting.actions.cast_ballot import _cached_polls
from voting.codes import grouped
from voting.models.ballot import Envelope
from voting.queries.results import book_bytes
from voting.views import rate_limit

pytestmark = pytest.mark.django_db(transaction=True)

CHINESE = "?lang=zh-hans"
FIRST_PAGE = 80 * 1024  # bytes in all


@pytest.fixture(autouse=True)
def _clean(settings: LazySettings, tmp_path: Path) -> Iterator[None]:
    settings.DATA_DIR = tmp_path
    _cached_polls.clear()
    rate_limit._refusals.clear()
    yield
    _cached_polls.clear()


@pytest.fixture
def room(live_server: object) -> Hall:
    return Hall(make_poll(questions=3, remarks=True)).enrol().print().hand_out(30).open()


def scans(visitor: Visitor, room: Hall, slip: str, wishes: str = CHINESE) -> Visitor:
    return visitor.opens(f"/v/{room.poll.code}/{wishes}#{slip}")


def chooses(visitor: Visitor, number: int, grade: str) -> None:
    visitor.page.locator(f"#q{number}").get_by_label(grade, exact=True).click()


def chooses_each(visitor: Visitor, *grades: str) -> None:
    for number, grade in enumerate(grades, start=1):
        chooses(visitor, number, grade)
    if visitor.scripted and visitor.page.locator("#go .if-whole").is_visible():  # a ballot with comments waits
        visitor.page.locator("#go").click()


def is_counted(visitor: Visitor) -> Visitor:
    visitor.page.get_by_text("测评票已投入票箱").wait_for()
    return visitor


def test_twelve_people_take_thirteen_taps(phone: Opens, live_server: object) -> None:
    """Each tap is on what the page itself has brought into view: the next name, then the review."""
    room = Hall(make_poll(questions=12)).enrol().print().hand_out(30).open()
    voter = scans(phone(), room, room.slips[0])
    assert not voter.page.locator("input:checked").count()
    taps = 0
    while voter.page.locator("#booth").is_visible():
        question = voter.page.locator(".question").nth(taps)
        expect(question).to_be_in_viewport(ratio=1)
        if taps:
            expect(question.locator("input").first).to_be_focused()
        question.get_by_label("基本满意").click()
        taps += 1
    voter.looks().page.get_by_role("button", name="投出测评票").click()
    is_counted(voter)
    assert taps + 1 == 13
    assert Envelope.objects.count() == 1


def test_one_tap_each_reviewed_and_counted(phone: Opens, room: Hall) -> None:
    voter = scans(phone(first_visit=True), room, room.slips[0]).sees("下一位未评：代表1")
    assert voter.bytes < FIRST_PAGE
    assert room.slips[0] not in voter.page.url
    chooses_each(voter, "满意", "满意", "基本满意")
    voter.sees("请核对").sees("投出后不能更改")
    voter.page.get_by_role("button", name="修改 代表2").click()
    chooses(voter, 2, "不满意")
    voter.presses("核对并投票").presses("投出测评票")
    is_counted(voter).looks()
    assert not voter.page.locator("#trackers").is_visible(), "receipts are folded away"
    voter.page.get_by_text("留下回执").click()
    trackers = voter.page.locator("#trackers code").all_inner_texts()
    assert len(trackers) == 3
    voter.control("生成图片留存").click()
    assert (voter.page.locator("#picture").get_attribute("src") or "").startswith("data:image/png")
    voter.presses("完成").sees_not(trackers[0])
    assert voter.page.evaluate("sessionStorage.length") == 0
    assert voter.page.context.cookies(voter.home)  # only those that the harness has set itself
    assert {cookie["name"] for cookie in voter.page.context.cookies()} == {"django_language"}

    for slip in room.slips[1:10]:
        room.cast(slip, "000")
    room.close().count().certify().announce()
    book = book_bytes(room.poll).decode()
    assert all(tracker in book for tracker in trackers)
    reader = phone().opens(f"/v/{room.poll.code}/book/{CHINESE}")
    reader.page.get_by_label("回执码").fill(" ".join(trackers))
    reader.page.locator("#found li").nth(2).wait_for()
    assert reader.page.locator("#found strong").all_inner_texts() == ["代表1 满意", "代表2 不满意", "代表3 基本满意"]
    reader.looks()


def test_the_last_name_can_be_commented_on_after_its_mark(phone: Opens, room: Hall) -> None:
    voter = scans(phone(), room, room.slips[0])
    for number in (1, 2, 3):
        chooses(voter, number, "满意")
    comment = voter.page.locator("#q3").get_by_text("写一句意见")
    expect(comment).to_be_in_viewport()
    comment.click()
    voter.page.locator("#r3").fill("电话总能打通。")
    voter.presses("核对并投票").sees("请核对").sees("电话总能打通")


def test_a_page_that_was_opened_early_notices_the_opening_and_stops_asking(phone: Opens, live_server: object) -> None:
    room = Hall(make_poll(questions=3)).enrol().print().hand_out(30)
    voter, asked = phone(), []
    voter.page.on("request", lambda request: request.url.endswith("/phase/") and asked.append(request))
    scans(voter, room, room.slips[0]).sees("投票还没有开始")
    place = voter.page.locator("#q1").bounding_box()
    room.open()
    voter.page.get_by_text("投票已经开始").wait_for()
    assert voter.looks().sees_not("投票还没有开始").page.locator("#q1").bounding_box() == place
    assert not [request for request in asked if request.all_headers().keys() & {"cookie", "referer"}]
    asked.clear()
    voter.page.wait_for_timeout(6_500)  # its longest pause
    chooses_each(voter, "满意", "满意", "满意")
    is_counted(voter.presses("投出测评票")).sees_not("投票已经开始")
    assert not asked


def test_by_keyboard_one_key_a_person(desk: Opens, room: Hall) -> None:
    voter = scans(desk(), room, room.slips[0]).sees("用键盘")
    voter.page.locator("#q1 input").first.focus()
    for grade in "132":
        voter.page.keyboard.press(grade)
    voter.page.keyboard.press("Enter")
    voter.sees("请核对")
    tabs_to(voter, "投出测评票")
    voter.page.keyboard.press("Enter")
    is_counted(voter)
    assert Envelope.objects.count() == 1


def test_arrow_keys_choose_and_enter_goes_on(desk: Opens, room: Hall) -> None:
    voter = scans(desk(), room, room.slips[0])
    voter.page.locator("#q1 input").first.focus()
    for _name in range(3):
        voter.page.keyboard.press("ArrowDown")
        voter.page.keyboard.press("ArrowDown")
        voter.page.keyboard.press("Enter")
    assert voter.sees("请核对").page.locator("#chosen strong").all_inner_texts() == ["不满意"] * 3


def test_who_is_missing_is_named_and_the_rest_asked_about(phone: Opens, room: Hall) -> None:
    voter = scans(phone(), room, room.slips[0])
    chooses(voter, 2, "满意")
    voter.page.locator("#q2").get_by_text("写一句意见").click()
    voter.page.locator("#r2").fill("路灯修好了，谢谢。")
    voter.presses("下一位未评：代表1")
    expect(voter.page.locator("#q1 input").first).to_be_focused()
    voter.presses("其余弃权").sees("其余2位弃权吗").sees("路灯修好了").presses("投出测评票")
    is_counted(voter)
    assert Envelope.objects.count() == 1


@pytest.mark.parametrize("scripted", [True, False])
def test_a_mistyped_code_is_kept_and_corrected(phone: Opens, room: Hall, *, scripted: bool) -> None:
    voter = scans(phone(scripted=scripted), room, "")
    chooses_each(voter, "满意", "满意", "满意")
    if not scripted:
        voter.presses("核对并投票")
    wrong = grouped(("A" if room.slips[0][0] != "A" else "B") + room.slips[0][1:])
    voter.writes("投票码（16位）", wrong).presses("投出测评票")
    voter.page.get_by_text("这张票未计入").first.wait_for()
    assert voter.page.get_by_label("投票码（16位）").input_value() == wrong
    voter.writes("投票码（16位）", room.slips[0]).presses("投出测评票")
    is_counted(voter)


def test_a_lost_answer_is_repeated_with_the_same_trackers(phone: Opens, room: Hall) -> None:
    voter = scans(phone(), room, room.slips[0])
    sent: list[str] = []

    def swallow(route: object) -> None:
        sent.append(route.request.post_data)  # type: ignore[attr-defined]
        route.fetch()  # type: ignore[attr-defined]  # the ballot arrives, its answer does not
        route.abort()  # type: ignore[attr-defined]

    voter.page.route("**/cast/**", swallow, times=1)
    chooses_each(voter, "满意", "满意", "满意")
    voter.presses("投出测评票")
    voter.page.get_by_text("网络没有回应").wait_for()
    with voter.page.expect_request("**/cast/**") as again:
        voter.presses("投出测评票")
    is_counted(voter)
    assert again.value.post_data == sent[0], "the same envelope"
    assert len(voter.page.locator("#trackers code").all_inner_texts()) == 3
    assert Envelope.objects.count() == 1


def test_every_ballot_has_the_same_length(phone: Opens, room: Hall) -> None:
    lengths = []
    for slip, grades, remark in ((room.slips[0], ("满意",) * 3, ""), (room.slips[1], (), "“好”\n" * 20)):
        voter = scans(phone(), room, slip)
        with voter.page.expect_request("**/cast/**") as asked:
            if remark:
                voter.page.locator("#q1").get_by_text("写一句意见").click()
                voter.page.locator("#r1").fill(remark)
                voter.presses("其余弃权")
            chooses_each(voter, *grades)
            voter.presses("投出测评票")
        lengths.append(len(asked.value.post_data_buffer or b""))
    assert len(set(lengths)) == 1


@pytest.mark.parametrize("scripted", [True, False])
def test_a_used_slip_shows_that_it_was_used(phone: Opens, room: Hall, *, scripted: bool) -> None:
    room.cast(room.slips[0], "000")
    voter = phone(scripted=scripted)
    if scripted:  # also to whoever tries again because the network was down
        voter.page.route("**/cast/**", lambda route: route.abort(), times=1)
        scans(voter, room, room.slips[0]).presses("其余弃权").presses("投出测评票")
        voter.page.get_by_text("网络没有回应").wait_for()
        voter.presses("投出测评票")
    else:
        scans(voter, room, "").presses("其余弃权").writes("投票码（16位）", room.slips[0]).presses("投出测评票")
    voter.page.get_by_text("这次填写的内容未计入").first.wait_for()
    voter.sees("如果不是您本人投的，请马上举手")
    assert Envelope.objects.count() == 1


def test_without_javascript_the_letters_are_typed_last(phone: Opens, room: Hall) -> None:
    voter = scans(phone(scripted=False), room, room.slips[0])
    chooses(voter, 1, "满意")
    voter.sees("转到未评的一位").presses("其余弃权").sees("还有2位没有选择").sees("由服务器代为密封")
    voter.writes("投票码（16位）", grouped(room.slips[0]).lower()).presses("投出测评票")
    voter.sees("测评票已投入票箱").sees("回执码")
    assert Envelope.objects.count() == 1


def test_large_text_contrast_and_english_keep_what_was_chosen(phone: Opens, room: Hall) -> None:
    voter = scans(phone(), room, room.slips[0])
    chooses(voter, 1, "满意")
    voter.presses("大字").presses("高对比").presses("English").sees("Go to 代表2")
    voter.presses("Abstain on the rest").sees("Abstain on 2?").sees_not("Code on your slip")
    voter.presses("Submit ballot")
    voter.page.get_by_text("Your ballot is in the box").wait_for()


def test_a_tellers_tablet_forgets_each_voter(phone: Opens, room: Hall) -> None:
    tablet = phone().opens(f"/v/{room.poll.code}/{CHINESE}&tablet")
    for slip in room.slips[:2]:
        chooses_each(tablet, "满意", "满意", "不满意")
        tablet.writes("投票码（16位）", slip).presses("投出测评票")
        is_counted(tablet)
        tracker = tablet.page.locator("#trackers code").first.text_content() or ""
        tablet.sees_not("生成图片留存")
        tablet.presses("完成，清除后交给下一位").sees("下一位未评：代表1").sees_not(tracker)
        assert tablet.page.evaluate("sessionStorage.length + localStorage.length") == 0
    assert Envelope.objects.count() == 2


@pytest.mark.parametrize("has_cast", [True, False])
def test_a_lent_phone_shows_the_next_voter_nothing_of_the_last(phone: Opens, room: Hall, *, has_cast: bool) -> None:
    voter = scans(phone(), room, room.slips[0], f"{CHINESE}&look=standard")  # the very address to which /v/ leads
    chooses_each(voter, "满意", "满意", "不满意")
    if has_cast:
        is_counted(voter.presses("投出测评票"))
        trackers = voter.page.locator("#trackers code").all_text_contents()
        voter.page.reload()
        assert is_counted(voter).page.locator("#trackers code").all_text_contents() == trackers
    voter.opens(f"/v/{CHINESE}").sees_not("测评票已投入票箱")
    assert voter.page.locator("input:checked, #trackers code").count() == 0
    assert room.slips[0] not in voter.page.evaluate("JSON.stringify(sessionStorage)")
    chooses_each(voter, "满意", "满意", "满意")
    is_counted(voter.writes("投票码（16位）", room.slips[1]).presses("投出测评票"))
    assert Envelope.objects.count() == 1 + has_cast


def test_a_trial_is_marked_on_every_page(phone: Opens, live_server: object) -> None:
    room = Hall(make_poll()).enrol().print()
    slips = list(begin_trial(poll=room.poll, by=room.host).secrets)
    voter = scans(phone(), room, slips[0]).sees("试投")
    voter.presses("其余弃权").sees("试投").presses("投出测评票")
    is_counted(voter)
    voter.sees("试投")
    end_trial(poll=room.poll, by=room.host)
    room.hand_out(30).open()
    scans(voter, room, room.slips[0])  # in the same window: it must not seal for the key of the trial
    voter.page.locator(f'#booth[data-key="{room.poll.public_key}"]').wait_for()


def test_a_slip_before_opening_waits_and_can_be_sent_again(phone: Opens, live_server: object) -> None:
    room = Hall(make_poll()).enrol().print().hand_out(30)
    voter = scans(phone(), room, room.slips[0]).sees("投票还没有开始").presses("其余弃权").presses("投出测评票")
    voter.page.locator("#message:not([hidden])").wait_for()
    voter.looks()
    room.open()
    voter.presses("投出测评票")
    is_counted(voter)


def test_the_page_fetches_nothing_with_the_secret(phone: Opens, room: Hall) -> None:
    voter, asked = phone(), []
    voter.page.on("request", lambda request: asked.append((request.url, request.headers.get("referer", ""))))
    scans(voter, room, room.slips[0]).presses("其余弃权").presses("投出测评票")
    is_counted(voter)
    assert not [entry for entry in asked if re.search(room.slips[0], "".join(entry).split("#")[0])]
    assert {referer for _url, referer in asked} == {""}
