"""What is printed from the browser: nothing is cut off by the edge of the sheet, or left out unsaid."""

import pytest

from evaluation.base.roster.models import Deputy, Mandate
from tests.e2e.conftest import Opens
from tests.e2e.givens import report_being_written
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)

A4 = {"width": 640, "height": 960}  # px inside the margins


def test_the_timeline_of_the_plan_fits_the_sheet(people: People, desk: Opens) -> None:
    plan = report_being_written(people).plan
    page = desk(people.insider).opens(f"/plans/{plan.code}/").page
    page.set_viewport_size(A4)  # type: ignore[arg-type]
    page.emulate_media(media="print")
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    drawing = page.locator("table.schedule")
    box = drawing.bounding_box()
    assert box is not None
    assert box["x"] + box["width"] <= A4["width"]
    assert drawing.evaluate("drawing => drawing.parentElement.scrollWidth <= drawing.parentElement.clientWidth")


def test_what_is_typed_from_a_card_stands_in_one_line(people: People, desk: Opens) -> None:
    """A code that breaks at one of its own hyphens is typed wrongly, and so is an address."""
    page = desk(people.insider).opens("/cards/make/").presses("制作卡片").sees("本页只显示一次").page
    lines = "e => { const r = document.createRange(); r.selectNodeContents(e); return r.getClientRects().length; }"
    for medium, size in (("print", A4), ("screen", {"width": 360, "height": 740})):
        page.emulate_media(media=medium)  # type: ignore[arg-type]
        page.set_viewport_size(size)  # type: ignore[arg-type]
        typed = page.locator(".cut-out code, .cut-out li > p:last-child").all()
        assert {line.evaluate(lines) for line in typed} == {1}


def printed(page) -> str:
    page.emulate_media(media="print")
    text = page.locator("body").inner_text()
    page.emulate_media(media="screen")
    return text


def test_a_printed_list_says_which_rows_it_has_and_names_its_search_and_filter(people: People, desk: Opens) -> None:
    group = people.first_group
    for number in range(60):
        deputy = Deputy.objects.create(congress=people.town, name=f"赵示例{number}")
        Mandate.objects.create(deputy=deputy, term=people.term, level="town", group=group)
    visitor = desk(people.insider)
    part = printed(visitor.opens(f"/deputies/?q=赵示&group={group.pk}&page=2").page)
    assert "此处只打印了第51至60条，共60条。" in part
    assert "按“赵示”查找" in part
    above_the_rows = part.partition("此处只打印了")[0]
    assert (group.name in above_the_rows, "全部小组" in part, "上一页" in part) == (True, False, False)
    assert "只打印了" not in printed(visitor.opens("/deputies/?q=赵示例59").page)
