"""A deputy of 65 writes the report on a cheap telephone; the leader of the group reads it and sends it back."""

from collections.abc import Callable

from django.urls import reverse
from django.utils import timezone

from evaluation.work.duty.actions.records import add_record
from tests.e2e.conftest import Opens
from tests.year import Year

TEXT = "一年来，我走访选民四十二户，提出建议三件，均已答复。存在的不足：走访偏远村组还不够经常。"


def _first(year: Year) -> str:
    code = year.world.plan.assessments.order_by("pk").values_list("code", flat=True).first()
    assert code is not None
    return code


def test_a_deputy_writes_and_hands_in(rehearsed: Callable[[str], Year], phone: Opens) -> None:
    year = rehearsed("report.draft")
    visitor = phone(year.people["deputy"]).opens(reverse("write_report", args=[_first(year)]))

    visitor.writes("述职报告", TEXT)
    visitor.page.locator(".counter strong", has_text=str(len(TEXT))).wait_for()
    visitor.presses("保存并提交").presses("提交报告").sees("已提交")

    assert year.world.plan.assessments.get(code=_first(year)).report.state == "submitted"


def writes_from_the_start(visitor):
    """From the empty editor to the receipt, with a thumb: each answer takes the place of its question."""
    visitor.presses("帮我起个头").sees("还有8个问题待回答")
    visitor.presses("保存并提交").sees("正文中还留着8个问题").presses("返回撰写")
    for number in range(8):
        visitor.control("下一题").click()
        visitor.page.keyboard.insert_text(f"这是我的第{number + 1}个回答，说的都是实情")
    visitor.presses("保存并提交").sees("分钟").presses("提交报告").sees("已提交")


def test_a_deputy_writes_from_the_offered_start(rehearsed, phone):
    year = rehearsed("report.draft")
    assessment = year.world.plan.assessments.get(code=_first(year))
    visit = {"kind": "visit_voters", "title": "柳湾村三组", "quantity": 1, "day": timezone.localdate()}
    add_record(mandate=assessment.mandate, by=year.world.organiser, **visit)

    writes_from_the_start(phone(year.people["deputy"]).opens(reverse("write_report", args=[assessment.code])))

    version = assessment.report.versions.get()
    assert version.text.startswith("各位选民代表：")
    assert "我走访选民（柳湾村三组）" in version.text
    assert "八、履行职务过程中存在的不足及改进措施\n这是我的第8个回答" in version.text
    assert version.covered == list(range(1, 9))


def test_the_buttons_beside_the_text_work_although_saving_replaces_them(rehearsed, desk):
    year = rehearsed("report.draft")
    visitor = desk(year.people["deputy"]).opens(reverse("write_report", args=[_first(year)]))
    visitor.writes("述职报告", TEXT).presses("填入履职记录").page.get_by_text("已填在相应的标题下").wait_for()
    visitor.writes("述职报告", TEXT * 2).presses("把缺少的标题加到文中").page.get_by_text("已加在正文后面").wait_for()
    assert "【请回答：" in visitor.page.get_by_label("述职报告").first.input_value()


def test_what_was_typed_is_saved_without_javascript(rehearsed: Callable[[str], Year], phone: Opens) -> None:
    year = rehearsed("report.draft")
    visitor = phone(year.people["deputy"], scripted=False).opens(reverse("write_report", args=[_first(year)]))

    visitor.writes("述职报告", TEXT)
    visitor.page.get_by_role("button", name="保存", exact=True).click()

    assert year.world.plan.assessments.get(code=_first(year)).report.text == TEXT


def test_the_office_returns_a_report(rehearsed: Callable[[str], Year], desk: Opens) -> None:
    year = rehearsed("report.review")
    code = year.world.plan.assessments.filter(report__state="submitted").values_list("code", flat=True)[0]
    visitor = desk(year.people["organiser"]).opens(reverse("list_reports")).opens(reverse("review_report", args=[code]))

    visitor.presses("附意见退回").sees("退回报告要附上意见")
    visitor.writes("给代表的意见", "请补充第八项：不足和改进措施。").presses("附意见退回").sees("报告已连同意见退回")

    assert year.world.plan.assessments.get(code=code).report.state == "returned"
