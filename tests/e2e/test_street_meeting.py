"""A street's meeting of the year, by phone and on paper: five timed reports, 21 phone and 8 paper ballots."""

from dataclasses import replace

import pytest
from playwright.sync_api import expect

from evaluation.base.roster.models import VoterRep
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.result.models import Result
from tests.e2e.counting import Effort
from tests.evaluation.cycle.meeting.hall import PIN
from tests.evaluation.cycle.single.typed import NAMES, day
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy
from voting.actions.cast_ballot import cast_ballot
from voting.codes import new_tracker
from voting.views import slips

pytestmark = pytest.mark.django_db(transaction=True)
VOTERS = [f"{surname}{given}" for surname in "闻岑" for given in "春夏秋冬东南西北金木水火土山河"]
MOST_CLICKS = 45


def press(clerk, words):
    with clerk.page.expect_navigation():
        clerk.control(words, within=clerk.page.locator("main")).click()


def confirm(clerk, button):
    for place in (1, 2):
        clerk.page.locator(f"#id_pin{place}").fill(PIN)
    press(clerk, button)


def read_off_the_slips(monkeypatch):
    """A list that fills with the codes of the slips as they are printed."""
    codes, make = [], slips.make

    def make_and_read(**asked):
        batch = make(**asked)
        codes.extend(secrets := list(batch.secrets))
        return replace(batch, secrets=iter(secrets))

    monkeypatch.setattr(slips, "make", make_and_read)
    return codes


def sets_up(clerk):
    page = clerk.page
    clerk.writes("会议日期", str(day(0))).writes("开始时间", "23:59")
    clerk.writes("地点", "社区礼堂").chooses("都用")
    with page.expect_download():
        clerk.presses("生成会议材料")
    press(clerk, "印制投票码")
    page.locator("#address").fill(clerk.home)
    press(clerk, "保存地址")
    with page.expect_download():
        clerk.control("生成投票码").click()
    page.locator("#paper_paper").fill("10")
    with page.expect_download():
        clerk.control("下载纸质").click()
    press(clerk, "答复这一批是否齐全")
    press(clerk, "是，张数齐全")
    with page.expect_navigation():
        page.locator(".notice.success a.primary").click()


def leads_to_the_vote(clerk):
    page = clerk.page
    clerk.looks().chooses(VOTERS[-1])
    press(clerk, "会议开始")
    for place, name in enumerate(VOTERS[:4]):
        page.locator(f"#id_officer{place}").fill(name)
    clerk.chooses("没有近亲属关系")
    press(clerk, "监票人、计票人已通过")
    for _name in NAMES[:5]:
        press(clerk, "开始计时")
        press(clerk, "停止计时")
        with page.expect_navigation():
            page.locator("#step-form button.primary").click()
    press(clerk, "评议和提问结束")
    press(clerk, "分发完毕")
    confirm(clerk, "开始投票")


def two_tellers_type(page, poll):
    for name in VOTERS[2:4]:
        page.locator("#id_officer").select_option(value=str(poll.officers.get(name=name).pk))
        page.locator("#id_pin").fill(PIN)
        for keys in ("", *["11124"] * 8):
            with page.expect_navigation():
                page.keyboard.type(f"{keys}\n")
        page.get_by_role("button", name="换人").click()


def holds_the_meeting(clerk, effort, codes):
    """The last of the five is found 不称职."""
    page = clerk.page
    effort.begins("hall")
    leads_to_the_vote(clerk)
    poll = poll_of(Meeting.objects.get())
    for slip in codes[:21]:
        cast_ballot(code=poll.code, secret=slip, marks="00013", trackers=[new_tracker() for _name in range(5)])
    page.locator("#id_issued").fill("8")
    page.locator("#id_returned").fill("8")
    confirm(clerk, "结束投票")
    poll.refresh_from_db()
    with page.expect_popup() as spares:
        page.locator("a[href$='#surplus']").click()
    spares.value.get_by_label("当众销毁的投票码和纸质测评票张数").fill(str(poll.printed_figures.printed - 29))
    spares.value.get_by_role("button", name="登记", exact=True).click()
    expect(spares.value.locator("#notices")).to_contain_text("已记录")
    with page.expect_popup() as tellers:
        page.locator("a.button[href$='/paper/']").click()

    effort.begins("tellers")
    two_tellers_type(tellers.value, poll)
    effort.begins("hall")
    press(clerk, "开箱计票")
    confirm(clerk, "确认计票结果")
    for _step in ("the result is told in private", "close"):
        with page.expect_navigation():
            page.locator("#step-form button.primary").click()


def test_from_the_plan_to_the_close(people, desk, settings, tmp_path, monkeypatch):
    settings.DATA_DIR, codes = tmp_path, read_off_the_slips(monkeypatch)
    plan = make_plan(people.town, year=day(0).year)
    VoterRep.objects.update(is_active=False)
    for name in NAMES[:5]:
        make_assessment(plan, make_deputy(people.town, people.term, name, group=people.first_group))
    for name in VOTERS:
        VoterRep.objects.create(congress=people.town, name=name, group=people.first_group)
    clerk = desk(people.insider, first_visit=True)
    effort = Effort(clerk)

    effort.begins("set-up")
    sets_up(clerk.opens(f"/hold/?plan={plan.code}"))
    holds_the_meeting(clerk, effort, codes)
    assert (plan.meetings.get().state, [result.returned for result in Result.objects.all()]) == ("closed", [29] * 5)
    from_the_year_and_to_the_wall = 2
    clicks = sum(effort.stages[stage]["clicks"] for stage in ("set-up", "hall")) + from_the_year_and_to_the_wall
    assert clicks <= MOST_CLICKS, effort
