"""A town's one meeting from an empty site, with its pages, clicks and fields counted: six deputies, thirty voters."""

from collections import Counter
from pathlib import Path

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from tests.e2e.browser import COUNTING
from tests.evaluation.single.typed import NAMES
from tests.golden.reading_back import lines_of
from tests.people import PASSWORD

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


def test_a_meeting_on_paper_from_an_empty_site(desk):
    clerk = desk(first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens("/")
    effort.fills({"全称": "青禾镇人民代表大会", "您的用户名": "heqing", "密码": PASSWORD, "您的姓名": "何清"})
    clerk.presses("办一场述职评议会")
    today = str(timezone.localdate())
    effort.fills({"会议日期": today, "地点": "三楼会议室", "述职代表": "\n".join(NAMES), "参加测评的人数": "30"})
    assert effort.downloads("生成会议材料").count("本票不记名") == 30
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
