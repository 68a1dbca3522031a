"""A town's one meeting from an empty site, with its pages, clicks and fields counted: six deputies, thirty voters."""

from collections import Counter
from pathlib import Path

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from evaluation.cycle.meeting.actions.prepare import set_hall_address
from evaluation.cycle.single.actions import prepare_phones
from tests.e2e.browser import COUNTING
from tests.evaluation.cycle.meeting.hall import ORGANISER
from tests.evaluation.cycle.single.typed import NAMES, day, hold
from tests.golden.reading_back import lines_of
from tests.people import PASSWORD
from voting.actions.cast_ballot import cast_ballot
from voting.actions.print_slips import confirm_batch, print_slips
from voting.codes import new_tracker

pytestmark = pytest.mark.django_db(transaction=True)


class Effort:
    """Counted in the browser. This clerk uses no Tab key: she clicks into every field."""

    def __init__(self, visitor):
        self.visitor, self.counts = visitor, Counter()
        visitor.page.expose_function("tell", lambda line: self.counts.update([line.split()[-1]]))
        visitor.page.add_init_script(f"{{const count = (line) => tell(line); {COUNTING}}}")
        visitor.page.on("load", lambda _page: self.counts.update(["pages"]))

    def fills(self, fields):
        for label, words in fields.items():
            self.visitor.page.get_by_label(label).first.click(position={"x": 15, "y": 15})
            self.visitor.writes(label, words)

    def downloads(self, button):
        with self.visitor.page.expect_download() as download:
            self.visitor.presses(button)
        return "\n".join(lines_of(Path(download.value.path()).read_bytes()))

    def taken(self):
        counts, self.counts = self.counts, Counter()
        return counts["pages"], counts["clicks"], counts["fields"]


def test_a_meeting_on_paper_from_an_empty_site(desk, time_machine):
    time_machine.move_to(timezone.localtime().replace(hour=8))  # the pack comes by itself only before the meeting
    clerk = desk(first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens("/")
    effort.fills({"全称": "青禾镇人民代表大会", "您的用户名": "heqing", "密码": PASSWORD, "您的姓名": "何清"})
    clerk.presses("办一场评议会")
    today = str(timezone.localdate())
    effort.fills({"会议日期": today, "地点": "三楼会议室", "述职代表": "\n".join(NAMES), "参加测评的人数": "30"})
    assert effort.downloads("生成会议材料").count("本票不记名") == 33
    assert effort.taken() == (3, 10, 8)  # at most 4, 10 and 12

    clerk.presses("录入计票结果")
    page.get_by_label("实到").focus()
    for keys in ("29", "29", "28", "", "20", "9", "", "", ""):  # Enter goes on to the next figure
        page.keyboard.type(f"{keys}\n")
    expect(page.locator("tbody").first).to_contain_text("多了1票")
    clerk.looks().sees("本行合计29票").writes(f"{NAMES[0]} · 称职", "8")
    expect(page.locator("tbody").first).not_to_contain_text("本行合计")
    page.reload()
    expect(page.get_by_label(f"{NAMES[0]} · 优秀")).to_have_value("20")
    effort.counts["pages"] -= 1
    for name in NAMES[1:]:
        clerk.writes(f"{name} · 优秀", "28")
    effort.fills({"签字的监票人": "简票 王兰"})
    clerk.presses("录入计票结果")
    assert "人工计票" in effort.downloads("结果报告单")
    assert effort.taken()[:2] == (2, 4)  # at most 2 and 4
    clerk.presses("在大屏显示结果").sees(NAMES[0])


def test_a_meeting_by_phone_from_its_opening_to_the_wall(desk, people, signed_in, live_server, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    meeting = hold(signed_in(people.insider), voting_by="phone", day=day(0))
    set_hall_address(meeting=meeting, address=live_server.url, by=people.insider)
    poll = prepare_phones(meeting=meeting, by=people.insider)
    printed = print_slips(poll=poll, by=ORGANISER, count=33)
    confirm_batch(poll=poll, by=ORGANISER, batch_id=printed.batch_id)
    clerk = desk(people.insider, first_visit=True)
    effort, pins = Effort(clerk), ("271828", "314159")

    def confirm(button):

        clerk.page.keyboard.type(pins[0])  # the first field of every step has the focus
        effort.fills({"第二位监票人的口令": pins[1]})
        clerk.presses(button, within=clerk.page.locator(".run-now"))

    clerk.opens(f"/meetings/{meeting.code}/run/").writes("到会投票人数", "28").presses("会议开始")
    clerk.writes("总监票人", "简票").page.get_by_label("监票人", exact=True).click()
    clerk.page.keyboard.type("王兰")
    clerk.chooses("没有近亲属关系").presses("监票人、计票人已通过").presses("全部述职完毕")
    clerk.presses("评议和提问结束")
    clerk.writes("领票人数", "29").presses("分发完毕")
    confirm("开始投票")
    for slip in list(printed.secrets)[:29]:
        cast_ballot(code=poll.code, secret=slip, marks="001012", trackers=[new_tracker() for _name in NAMES])
    clerk.chooses("4张投票码、测评票已当众销毁")
    clerk.page.get_by_label("第一位监票人的口令").click()
    confirm("结束投票")
    confirm("确认计票结果")
    clerk.presses("全部放在一张表").sees("发出测评票29张，收回29张")
    assert effort.taken()[1] == 16  # one of them ends the questions, which are a line of the chair's script
    expect(desk().opens(f"/wall/{meeting.code}/").page.locator("#scene tbody tr")).to_have_count(len(NAMES))
