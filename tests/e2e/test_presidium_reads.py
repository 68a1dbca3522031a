"""A member of the presidium reads the whole year, and finds nothing to press that would change it."""

import pytest

from tests.e2e.conftest import Opens
from tests.e2e.givens import result_notified
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_presidium_reads_the_year(people: People, desk: Opens) -> None:
    assessment = result_notified(people)
    reader = desk(people.presidium).opens("/").sees("1名代表全部完成述职评议")
    for menu_item, words in (
        ("总览", "唐小溪"),
        ("实施方案", "2026年代表述职评议工作实施方案"),
        ("述职报告", "唐小溪"),
        ("整改", "整改"),
        ("上报归档", "归档"),
        ("代表", "唐小溪"),
    ):
        reader.goes_to(menu_item).sees(words)
        assert reader.page.locator("main form[method=post]").count() == 0
    reader.opens(f"/results/{assessment.code}/").sees("优秀").sees("履职扎实")
    assert reader.page.locator("main form[method=post]").count() == 0
