"""The menu has the stages of one plan, and marks the one entry to which a page belongs."""

import re
from datetime import timedelta

import pytest
from django.urls import URLPattern, get_resolver, reverse
from django.utils import timezone

from config.ui.menu_items import markable
from config.ui.navigation import CODE, menu_of
from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Congress
from evaluation.cycle.plan.models import Plan
from tests.architecture.reading import Page
from tests.evaluation.cycle.single.typed import hold
from tests.factories import make_plan
from tests.menus import lines_on, marked_on
from tests.people import sign_in
from tests.workflows import play

pytestmark = pytest.mark.django_db

# They only answer a form, lead to another page, or belong to somebody without a role.
OF_NO_ENTRY = {"/", "/language/", "/text-size/", "/role/", "/sign-out/", "/no-role/", "/stay-signed-in/", "/year/"}
OF_NO_ENTRY.add("/sign-in/code/")  # the second step of signing in
OF_EVERY_AREA = ("/take-back/", "/lists/")
OF_OTHERS = ("/log/", "/my-public-page/", "/v/", "/meet/")  # the auditor, a deputy, and voters


def test_the_menu_has_a_line_for_each_stage_and_leads_the_organiser_to_its_page(town_plan, people):
    lines = lines_on(sign_in(people.insider).get("/"))
    pages = {label: line.route for label, line in lines.items()}
    assert pages == {
        "总览": "year_of",
        "实施方案": "plan",
        "述职报告": "report_sheet",
        "征求意见": "opinion_sheet",
        "评议会议": "meetings",
        "结果反馈": "telling_sheet",
        "整改": "measures_sheet",
        "上报归档": "archive",
        "文书": "list_papers",
    }


def test_a_stage_that_the_plan_lacks_has_no_line_and_no_list(people):
    make_plan(people.town, stages=["rectification"])
    menu = Page("/", sign_in(people.insider).get("/").text).root.xpath("string(//nav[@class='menu'])")
    assert ("整改" in menu, "征求意见" in menu) == (True, False)


def test_a_line_counts_what_is_left_and_then_gives_the_day(town_plan, ours, people):
    Todo.objects.update(due_on=timezone.localdate())
    clerk = sign_in(people.insider)
    assert lines_on(clerk.get("/"))["述职报告"][:2] == ("now", "剩2人")
    Todo.objects.filter(subject_id=ours.pk).update(due_on=timezone.localdate() - timedelta(days=1))
    assert lines_on(clerk.get("/"))["述职报告"].state == "late"
    play.reports_done(town_plan)
    today = timezone.localdate()
    assert lines_on(clerk.get("/"))["述职报告"][:2] == ("done", f"{today.month}月{today.day}日")


def test_a_deputy_has_the_own_part_and_is_not_late_for_a_colleague(town_plan, ours, other, people):
    today = timezone.localdate()
    Todo.objects.update(due_on=today - timedelta(days=1))
    Todo.objects.filter(subject_id=ours.pk).update(due_on=today)
    lines = lines_on(sign_in(people.deputy).get("/"))
    assert [line.route for line in lines.values()] == [
        "plan",
        "list_reports",
        "my_opinions",
        "list_results",
        "list_items",
    ]
    assert lines["述职报告"][:2] == ("now", f"{today.month}月{today.day}日")


@pytest.mark.slow
@pytest.mark.parametrize("role", ["insider", "presidium", "colleague", "deputy"])
def test_every_line_opens_and_is_marked_on_its_page(town_plan, people, role):
    reader = sign_in(getattr(people, role))
    for label, line in lines_on(reader.get("/")).items():
        answer = reader.get(line.address, follow=True)
        assert (answer.status_code, marked_on(answer)) == (200, [label])


@pytest.mark.slow
def test_the_menu_is_that_of_the_pages_own_plan(town_plan, ours, people):
    earlier = make_plan(people.town, year=town_plan.year - 1)
    Plan.objects.filter(pk=earlier.pk).update(state="finished")
    clerk = sign_in(people.insider)

    def plan_at(address):
        return lines_on(clerk.get(address))["总览"].address.split("/")[2]

    assert plan_at("/") == plan_at(reverse("report", args=[ours.code])) == town_plan.code
    assert reverse("year_of", args=[earlier.code]) in Page("/", clerk.get("/").text).links()
    of_earlier = lines_on(clerk.get(reverse("plan", args=[earlier.code])))
    assert plan_at(of_earlier["评议会议"].address) == plan_at(of_earlier["文书"].address) == earlier.code


def test_a_page_that_serves_every_area_is_marked_where_the_reader_came_from(town_plan, people):
    clerk, came_from = sign_in(people.insider), {"Referer": reverse("plan", args=[town_plan.code])}
    taking_back = reverse("take_back", args=["plan.unpublish_plan", town_plan.pk])
    assert marked_on(clerk.get(taking_back, headers=came_from)) == ["实施方案"]
    assert marked_on(clerk.get("/", headers=came_from)) == ["我的事项"]


@pytest.mark.slow
def test_the_line_of_the_meetings_lists_and_begins_those_of_its_plan(town_plan, people):
    clerk = sign_in(people.insider)
    single = hold(clerk, year="")
    page = Page("/", clerk.get(lines_on(clerk.get("/"))["评议会议"].address).text)
    assert page.root.xpath("//main//a[contains(@class, 'primary')]/@href") == [f"/hold/?plan={town_plan.code}"]
    assert single.title not in page.root.xpath("string(//main)")
    assert single.title in Page("/", clerk.get(reverse("meetings")).text).root.xpath("string(//main)")


def test_the_menu_takes_two_queries(town_plan, people, django_assert_num_queries):
    Congress.objects.update(areas=[])
    request = sign_in(people.insider).get(reverse("plan", args=[town_plan.code])).wsgi_request
    with django_assert_num_queries(2):
        menu_of(request)


def _addresses(patterns, before="/"):
    for pattern in patterns:
        if not isinstance(pattern, URLPattern):
            yield from _addresses(pattern.url_patterns, before + str(pattern.pattern))
        elif getattr(pattern.callback, "login_required", True):
            yield before + str(pattern.pattern)


def test_every_signed_in_address_belongs_to_an_entry_of_the_menu(town_plan, people):
    menu = menu_of(sign_in(people.insider).get("/").wsgi_request)
    items = list(markable((*menu.first, *menu.lines, menu.plan, *menu.areas, *menu.last, menu.person, menu.search)))
    paths = {CODE.sub("/-/", re.sub("<[^>]+>", "A1", address)) for address in _addresses(get_resolver().url_patterns)}
    unmarked = {path for path in paths if not any(item.fit(path) for item in items)}
    assert sorted(path for path in unmarked - OF_NO_ENTRY if not path.startswith(OF_OTHERS + OF_EVERY_AREA)) == []
