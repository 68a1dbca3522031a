"""From the list of problems to the report upward, step by step. Problems are named by the words that the page shows."""

from collections.abc import Collection, Mapping
from datetime import date
from io import BytesIO

from django.urls import reverse
from PIL import Image
from playwright.sync_api import FilePayload, Locator, expect

from evaluation.cycle.plan.models import Assessment
from tests.e2e.browser import Visitor
from tests.golden.reading_back import lines_of


def opens_list(visitor: Visitor, about: Assessment) -> Visitor:
    return visitor.opens(reverse("list_of_items", args=[about.code]))


def row_of(clerk: Visitor, problem: str) -> Locator:
    return clerk.page.locator("tbody").filter(has_text=problem)


def declines(clerk: Visitor, problem: str, reason: str) -> None:
    row = row_of(clerk, problem)
    row.get_by_role("button", name="更多").click()
    row.get_by_label("不列入的理由").fill(reason)


def proposes(deputy: Visitor, about: Assessment, problems: Collection[str]) -> None:
    opens_list(deputy, about)
    for tick in deputy.page.locator("label.check").all():
        tick.get_by_role("checkbox").set_checked(tick.inner_text().strip() in problems)
    deputy.presses("列入清单").sees("待审定")


def plans(deputy: Visitor, about: Assessment, problem: str, due_on: date) -> None:
    opens_list(deputy, about).presses(problem).writes("整改措施", "联系有关单位办理，结果告知群众。")
    deputy.writes("完成时限", due_on.isoformat()).presses("确定措施")


def decides(
    clerk: Visitor, about: Assessment, worded: Mapping[str, str], not_taken_up: Mapping[str, str], latest: date
) -> None:
    """`worded`: what is listed → the office's words. `not_taken_up`: → the reason. No deadline stays after `latest`."""
    opens_list(clerk, about).sees("才能办结清单").presses("确定处理意见")
    for problem, wording in worded.items():
        row = row_of(clerk, problem)
        deadline = row.get_by_label("完成时限")
        if deadline.input_value() > latest.isoformat():
            assert "晚于实施方案" in row.inner_text()
            deadline.fill(latest.isoformat())
        row.locator("[name$=-problem]").fill(wording)
    for problem, reason in not_taken_up.items():
        declines(clerk, problem, reason)
        row_of(clerk, problem).get_by_label("理由告知代表和群众").check()
    clerk.looks().presses("保存").sees("处理意见已保存").sees_not("待审定")


def hands_in(deputy: Visitor, about: Assessment, problem: str, words: str, photos: int = 0) -> None:
    opens_list(deputy, about).presses(problem).writes("进展情况", words)
    if photos:
        deputy.page.locator("input[name=progress-evidence]").set_input_files([_photo(n) for n in range(photos)])
    deputy.presses("申请销号")


def _photo(number: int) -> FilePayload:
    data = BytesIO()
    Image.new("RGB", (640, 480), (90, 120 + 40 * number, 90)).save(data, "JPEG")
    return {"name": f"现场{number}.jpg", "mimeType": "image/jpeg", "buffer": data.getvalue()}


def signs_off_all(clerk: Visitor) -> None:
    """The lists stay open."""
    clerk.opens(reverse("list_items")).presses("整改进展").chooses("状态", "已办结")
    clerk.page.get_by_label("同时办结").uncheck()
    clerk.presses("保存").sees("进展已记录")


def looks_up(voter: Visitor, code: str) -> Visitor:
    return voter.opens(reverse("look_up")).writes("查询码", code).presses("查询")


def disputes(voter: Visitor, code: str, note: str) -> None:
    looks_up(voter, code).chooses("还没有解决").writes("补充说明", note).presses("提交评价").sees("待核实")


def upholds(clerk: Visitor, about: Assessment, reason: str) -> None:
    clerk.opens("/").presses("群众反映问题还没有解决")
    expect(clerk.page.get_by_label("核实情况")).to_be_visible()
    opens_list(clerk, about).presses("核实并答复").writes("核实情况", reason).presses("维持销号").sees(reason)


def closes(clerk: Visitor, about: Assessment) -> None:
    opens_list(clerk, about).presses("办结本年清单").sees("本年清单已办结")


def reads_report_upward(clerk: Visitor, about: Assessment) -> str:
    answer = clerk.page.request.get(clerk.home + reverse("paper", args=[about.plan.code, "upward"]))
    assert answer.ok, answer.status
    return "\n".join(lines_of(answer.body()))
