"""What an office sees first: its choice of jobs, its areas, and its menu."""

import pytest
from playwright.sync_api import expect

from evaluation.base.roster.models import Congress
from evaluation.cycle.plan.models import Plan
from tests.evaluation.cycle.single.typed import day
from tests.people import join, make_user

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def clerk(db):
    congress = Congress.objects.create(code="xiaohe", name="小河镇人大", level="town", areas=[])
    return join(make_user("heqing", "何清"), congress, "organiser")


@pytest.mark.parametrize("language", ["zh-hans", "en"])
@pytest.mark.parametrize("office", ["青禾镇人大", "云岚土家族苗族自治县人民代表大会常务委员会"])
def test_the_menu_holds_long_names_and_every_area(people, desk, language, office):
    Congress.objects.filter(pk=people.town.pk).update(name=office)
    people.insider.user.name = "阿依古丽·买买提明"
    people.insider.user.save()
    page = desk(people.insider, language=language).opens("/").page
    expect(page.locator(".side .office")).to_have_text(office)
    assert page.locator(".areas > ul > li").count() == 9
    assert page.locator(".entries").evaluate("entries => entries.scrollWidth <= entries.clientWidth")


def test_an_area_is_switched_on_from_the_home_page(clerk, phone, desk):
    phone(clerk).opens("/").sees("您要办理哪项工作").presses("导入已有台账").sees("请先导入名册")
    visitor = desk(clerk).opens("/")
    assert "代表建议" not in visitor.page.locator(".menu").inner_text()
    visitor.presses("更多功能").chooses("代表建议").presses("保存")
    assert "代表建议" in visitor.page.locator(".menu").inner_text()


def test_projects_are_put_to_the_vote_from_the_home_page(clerk, desk):
    visitor = desk(clerk).opens("/hold/").writes("地点", "会议室").opens("/").presses("票决民生实事项目")
    assert visitor.page.locator("[name=place]").input_value() == ""  # the draft is of another kind of meeting
    visitor.page.locator("[name=held_by][value=organiser]").check()
    typed = {"day": day(3), "place": "礼堂", "reporting": "修路\n建桥\n改水", "voters": "40", "seats": "2"}
    for name, words in typed.items():
        visitor.page.locator(f"[name={name}]").fill(str(words))
    visitor.page.locator("main .primary").click()
    visitor.looks().sees("票决会")
    assert Plan.objects.get().subjects == "matter"


def test_the_imports_of_points_open_without_a_points_table(clerk, desk):
    visitor, errors = desk(clerk), []
    visitor.page.on("pageerror", lambda error: errors.append(error.message))
    for address in ("/points/ledger/", "/points/balances/"):
        visitor.opens(address)
    assert errors == []
