"""One clerk leads a meeting on one laptop; scrutineers confirm beside the clerk, and the wall follows by itself."""

import re
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.conf import LazySettings
from playwright.sync_api import Dialog, Locator, Route, expect
from pytest_django.live_server_helper import LiveServer

from evaluation.cycle.meeting.actions.roll import take_back_slip
from evaluation.cycle.meeting.actions.vote_steps import end_trial_vote, end_vote, open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import attendance_of, rules_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.result.tally.cells import Cells
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.e2e.givens import records_destroyed
from tests.evaluation.cycle.ballots.counted import add_vote, codes, record
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from tests.evaluation.cycle.single.typed import day, hold
from tests.people import People
from voting.actions.cast_ballot import _cached_polls

pytestmark = pytest.mark.django_db(transaction=True)

BALLOTS = ("00", "00", "00", "01", "12")


@pytest.fixture
def here(settings: LazySettings, tmp_path: Path, people: People, live_server: LiveServer) -> Iterator[Hall]:
    """A county's meeting that is ready: seven may vote, two report, the slips are printed."""
    settings.DATA_DIR = tmp_path
    _cached_polls.clear()
    hall = Hall.make(people, "county", 7)
    hall.meeting.hall_address = live_server.url
    hall.meeting.save()
    yield hall.prepare().call()
    _cached_polls.clear()


def test_too_many_ballots_are_seen_before_the_box_is_opened(
    here: Hall, people: People, desk: Opens, phone: Opens
) -> None:
    # given seven slips used, one of them drawn by somebody who was not recorded
    here.arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box").speak().hand_out().do("slips")
    forgotten = here.voters[0]
    take_back_slip(attendee=forgotten, by=here.by)
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.cast(*BALLOTS, "00", "00")

    # when the scrutineers end the vote, the sheet says so before anybody opens the box
    path = f"/meetings/{here.meeting.code}/run/"
    clerk = desk(people.insider).opens(path).sees("票数对不上，请先不要开箱")
    confirms(clerk, "结束投票", 1, 2)
    clerk.sees("已收到7张，而登记发出的只有6张")
    desk(people.insider, language="en").opens(path).sees("Do not open the box")

    # then the record is made good on the sheet, and the box is opened
    phone(people.insider).opens(path).presses(f"{forgotten.name}：已领票").sees_not("票数对不上")
    here.destroy_the_rest()
    clerk.opens(path).sees_not("票数对不上").page.get_by_text("有人后来领取了测评票").click()
    clerk.looks().sees("已签到的人都登记了领票")
    confirms(clerk, "开箱计票")
    assert here.open_kind == "certify"


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_what_nobody_drew_is_destroyed_on_record_before_the_box_is_opened(
    here: Hall, people: People, desk: Opens, phone: Opens, size: str
) -> None:
    # given ten slips printed for seven people, and the vote has ended
    here.arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box").speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.cast(*BALLOTS, "00", "00")
    end_vote(meeting=here.meeting, first=here.keys[0], by=here.by)
    opens = {"desk": desk, "phone": phone}[size]
    opens(people.insider, language="en").opens(f"/meetings/{here.meeting.code}/run/").sees("3 unaccounted for")

    # when the clerk follows the sheet to the record and writes it down
    clerk = opens(people.insider).opens(f"/meetings/{here.meeting.code}/run/")
    clerk.sees("还有3张没有去向").sees_not("监票人的口令")
    records_destroyed(clerk, 3)

    # then the sheet asks for the PINs by itself
    expect(clerk.page.locator("#id_pin1")).to_be_visible()
    expect(clerk.page.locator(".run-now")).not_to_contain_text("没有去向")
    clerk.looks()


def confirms(clerk: Visitor, button: str, *places: int) -> None:
    """Scrutineers choose their names and type their PINs on the clerk's laptop."""
    for place in places:
        clerk.page.locator(f"#id_officer{place}").select_option(index=place - 1)
        clerk.page.locator(f"#id_pin{place}").fill(PIN)
    clerk.presses(button, within=clerk.page.locator(".run-now"))


def enrols(clerk: Visitor, *names: str) -> None:
    for row, name in enumerate(names):
        clerk.page.locator(f"#id_s{row}-attendee").select_option(label=name)
        clerk.page.locator(f"#id_s{row}-no_relative").check(force=True)
    clerk.presses("登记这些人员")


def hands_of(visitor: Visitor) -> Locator:
    return visitor.page.locator("[data-hands]").first


def seconds_on(clock: Locator) -> int:
    minutes, seconds = re.findall(r"\d+", clock.inner_text())
    return int(minutes) * 60 + int(seconds)


def test_a_practice_leaves_nothing(here: Hall, people: People, desk: Opens) -> None:
    clerk = desk(people.insider).opens(f"/meetings/{here.meeting.code}/").presses("用试投票演练全程")
    copy = Meeting.with_practice.get(practice_of=here.meeting)
    clerk.opens(f"/meetings/{copy.code}/desk/").sees("演练")
    clerk.page.locator("#list button[name=person]").first.click()
    clerk.sees("已签到").opens(f"/meetings/{copy.code}/run/").presses("签到完毕，会议开始")
    assert attendance_of(copy).present == 1
    clerk.presses("结束演练").sees_not("演练中")
    assert here.fresh().state == MeetingState.READY
    assert attendance_of(here.meeting).present == 0


def test_trial_slips_that_are_shown_once_are_not_lost_on_a_slow_line(here: Hall, people: People, desk: Opens) -> None:
    clerk = desk(people.insider).opens(f"/meetings/{here.meeting.code}/").presses("用试投票演练全程")
    clerk.page.goto("about:blank")  # the run sheet would load again with each step below
    here.meeting = Meeting.with_practice.get(practice_of=here.meeting)
    path = f"/meetings/{here.meeting.code}/"
    here.arrive().do("sign_in", "quorum", "scrutineers", "box", "report:1", "report:2", "questions").hand_out().do(
        "slips"
    )

    # the answer is on its way for three seconds, while the page asks every second whether the meeting has gone on
    def slowly(route: Route) -> None:
        answer = route.fetch()
        clerk.page.wait_for_timeout(3000)
        route.fulfill(response=answer)

    clerk.opens(f"{path}run/").page.route("**/run/trial/", slowly)
    clerk.presses("开始投票").sees("试投用的投票码")
    # when a colleague goes on elsewhere, the page follows and sends nothing again
    end_trial_vote(meeting=here.fresh(), by=here.by)
    expect(clerk.page.locator("h1")).to_contain_text("开箱计票")
    assert clerk.page.url.endswith("/run/")


def test_the_desk_finds_people_by_initials_and_by_invitation(here: Hall, people: People, desk: Opens) -> None:
    clerk = desk(people.insider).opens(f"/meetings/{here.meeting.code}/desk/")
    # a few letters narrow the list while they are typed
    clerk.page.locator("#typed").press_sequentially("lxj")
    expect(clerk.page.locator("#list tbody tr")).to_have_count(1)
    clerk.page.keyboard.press("Enter")
    expect(clerk.page.locator("#notices")).to_contain_text("列席甲")
    # a scanner types the whole address of the invitation and Enter
    guest = here.voters[0]
    clerk.page.locator("#typed").press_sequentially(f"{clerk.home}/arrive/{guest.code}/")
    clerk.page.keyboard.press("Enter")
    expect(clerk.page.locator("#notices")).to_contain_text(guest.name)
    # too few letters for one person: nobody is signed in by guess
    clerk.page.locator("#typed").fill("wy")
    clerk.presses("签到", within=clerk.page.locator("form[data-scan]")).sees("没有完成签到")
    assert attendance_of(here.meeting).present == 1


# every line of text stands inside the picture
FITS = """() => [...document.querySelectorAll(".wall :is(h1, h2, p, th, td, li, dd, figcaption)")].every((e) => {
  const { right, bottom } = e.getBoundingClientRect();
  return right <= innerWidth + 1 && bottom <= innerHeight + 1;
})"""
SIZES = ((1024, 768), (1280, 800), (1920, 1080))


def fits(wall: Visitor) -> None:
    for width, height in SIZES:
        wall.page.set_viewport_size({"width": width, "height": height})
        wall.page.evaluate("new Promise(requestAnimationFrame)")
        assert wall.page.evaluate(FITS), f"something is cut off at {width} × {height}"


def test_the_wall_holds_every_kind_of_ballot_with_the_longest_names(desk: Opens, people: People, signed_in) -> None:
    clerk, wall = signed_in(people.insider), desk()
    things = [f"第{at}片区" + "老旧小区改造、" * 7 * (at % 2) for at in range(12)]
    score = {"ballot_kind": "score", "criteria": "履职 100", "bands": "优秀 90-100\n称职 70-90\n不称职 0-70", "last": 1}
    for names, ballot, row in (
        (["阿依古丽·买买提艾力", "柳承安"], score | {"voter_groups": "常委会组成人员 60\n人大代表 40"}, (1200,)),
        (things[:2], {"scale": "优秀、称职、基本称职、不称职", "rule": "majority"}, (20,)),
        (things, {"ballot_kind": "choose", "seats": 12 - 1}, (10, 10)),
        (things[:6], {"ballot_kind": "for_against"}, (10, 10)),
        (things[:3], {"ballot_kind": "criteria", "criteria": "\n".join("德能勤绩廉"), "rule": "majority"}, ()),
    ):
        meeting = hold(clerk, subjects="matter", reporting="\n".join(names), voters="20", day=day(0), **ballot)
        boxes = [
            meeting,
            *(add_vote(clerk, meeting, group="人大代表", voters=20) for _ in ballot.keys() & {"voter_groups"}),
        ]
        for box in boxes:
            lines = {f"{key}-0": 20 for code in codes(box) for key in Cells(rules_of(box)).keys(code) if not row}
            record(clerk, box, 20, *[row] * len(names), **lines)
        fits(wall.opens(f"/wall/{meeting.code}/").sees(names[1]))


def sleeps(visitor: Visitor, seconds: int) -> None:
    """Nothing of a page runs behind an alert, as in a tab that sleeps; Chromium's own freezing sometimes never ends."""

    def wakes(alert: Dialog) -> None:
        time.sleep(seconds)
        alert.accept()

    visitor.page.once("dialog", wakes)
    assert visitor.page.evaluate("{ const began = Date.now(); alert(); Date.now() - began }") >= seconds * 1000


@pytest.mark.gate
def test_from_the_sign_in_to_the_result(here: Hall, people: People, desk: Opens, phone: Opens) -> None:
    here.arrive()
    clerk = desk(people.insider).opens(f"/meetings/{here.meeting.code}/run/")
    wall = desk().opens(f"/wall/{here.meeting.code}/").sees("请签到")
    scene = wall.page.locator("#scene")

    # the clerk presses one button after another; nobody touches the wall
    clerk.presses("签到完毕，会议开始").presses("宣布到会人数符合规定")
    expect(scene).to_contain_text("通过监票人、计票人")
    enrols(clerk, "委员06", "委员07")
    clerk.presses("监票人、计票人已通过").presses("验箱封箱完毕")

    # the speaking clock runs on both; the wall loses the network and finds it again
    clerk.presses("开始计时")
    expect(scene).to_contain_text("唐小溪")
    wall.page.context.set_offline(True)
    expect(wall.page.locator("#wall-lost")).to_be_visible()
    wall.page.context.set_offline(False)
    expect(wall.page.locator("#wall-lost")).to_be_hidden()
    wall.faults.clear()  # the console said that the network was gone
    # its tab and the speaker's telephone fall asleep and wake up: the figure is right again at the first stroke
    speaker = phone(people.deputy).opens(f"/wall/{here.meeting.code}/clock/").sees("唐小溪")
    for asleep in (wall, speaker):
        sleeps(asleep, 3)
        asleep.page.wait_for_timeout(1_000)  # the first stroke after waking up
        assert abs(seconds_on(hands_of(asleep)) - seconds_on(hands_of(clerk))) <= 2
    speaker.page.close()
    clerk.presses("述职结束，停止计时")
    here.speak_on().hand_out().do("slips")

    # another computer has gone on: the clerk's page follows; two scrutineers confirm beside the clerk
    expect(clerk.page.locator("h1")).to_contain_text("开始投票")
    confirms(clerk, "开始投票", 1, 2)
    expect(scene).to_contain_text("请投票")
    here.cast(*BALLOTS)
    expect(scene).to_contain_text("5")
    clerk.page.get_by_label("已当众销毁").check()
    confirms(clerk, "结束投票", 1, 2)
    confirms(clerk, "确认计票结果", 1, 2)
    expect(scene).to_contain_text("计票结果已确认")
    wall.sees_not("满意")

    # the host has every sentence to read, and the clerk turns the wall's pages to it
    clerk.sees("发出测评票7张，收回5张").sees("“满意”4票、“基本满意”1票").presses("显示第一位")
    expect(scene).to_contain_text("第1位")
    fits(wall.looks())
    clerk.presses("下一页").presses("宣布完毕，继续")
    clerk.presses("全部放在一张表")
    expect(scene.locator("tbody tr")).to_have_count(2)
    fits(wall.looks())
    clerk.opens(f"/meetings/{here.meeting.code}/results/").sees("唐小溪")
