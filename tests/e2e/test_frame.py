"""Every kind of signed-in page fits a laptop and a phone, and says where the reader is."""

import re
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.urls import Resolver404, resolve, reverse
from playwright.sync_api import Error, expect

from evaluation.base.roster.models import Congress
from tests.e2e.pressing import EXPORT
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy

FRAME = (Path(__file__).parent / "frame.js").read_text(encoding="utf-8")
LAPTOP, PHONE = {"width": 1366, "height": 657}, {"width": 390, "height": 780}
ROLES = ("organiser", "administrator", "presidium", "group_leader", "deputy", "collector", "teller")


def kind_of(address):
    """Return the name of the page at this address, or "" for a file."""
    try:
        name = resolve(urlsplit(address).path).url_name
    except Resolver404:
        return ""
    return (
        "" if EXPORT.search(address) or re.search("^papers?(_of_kind)?$|_paper$|_file$|^download|pack$", name) else name
    )


def faults_on_both_screens(visitor):
    """Return the faults of the open page, and its links. `looks` adds axe-core and the sizes of text and controls."""
    faults = []
    for name, screen in (("phone", PHONE), ("laptop", LAPTOP)):
        visitor.page.set_viewport_size(screen)
        try:
            visitor.looks()
        except AssertionError as fault:
            faults.append(f"{name}: {fault}")
        frame = visitor.page.evaluate(FRAME)
        faults += [f"{name}: {fault}" for fault in frame["faults"]]
    return faults, frame["links"]


def walk(visitor, opened):
    """Yield the faults of one page of each kind that links lead to. `opened` holds the kinds that were seen."""
    waiting = [visitor.home + "/"]
    while waiting:
        address = waiting.pop(0)
        try:
            answer = visitor.page.goto(address)
        except Error:  # a download
            continue
        if answer and answer.ok and visitor.page.locator(".menu").count():
            faults, links = faults_on_both_screens(visitor)
            yield from (f"{urlsplit(address).path} {fault}" for fault in faults)
            for link in links:
                if link.startswith(visitor.home) and (kind := kind_of(link)) and kind not in opened:
                    opened.add(kind)
                    waiting.append(link)


@pytest.mark.sweep
@pytest.mark.first
@pytest.mark.timeout(1200)
# the page of the hall looks up this computer's own address by a UDP socket that sends nothing
@pytest.mark.allow_hosts(["127.0.0.1", "::1", "localhost", "192.0.2.1", "10.255.255.255"])
def test_every_kind_of_page_fits_a_laptop_and_a_phone(rehearsed, desk):
    faults, opened = [], set()
    for until in ("report.review", "cycle.meeting", "rectification.sign_off", ""):
        year = rehearsed(until)
        Congress.objects.update(areas=None)  # the menu leads to every area, also to those without data
        opened -= {"year_of", "report_sheet", "opinion_sheet", "telling_sheet", "measures_sheet", "progress_sheet"}
        opened -= {"meetings", "meeting", "archive"}  # these change with the stage, and lead to further pages
        for role in ROLES:
            faults += [f"{until} {role} {fault}" for fault in walk(desk(year.people[role]), opened)]
    assert len(opened) > 150
    assert not faults, "\n".join(faults)


@pytest.fixture
def long_plan(people, transactional_db):
    """A plan of 120 deputies, of whom the first has a long name."""
    plan = make_plan(people.town)
    for number in range(120):
        name = f"代表{number:03}" if number else "阿卜杜热合曼·买买提艾力·吐尔逊"
        make_assessment(plan, make_deputy(people.town, people.term, name, group=people.first_group))
    return plan


@pytest.mark.parametrize(("language", "size"), [("zh-hans", "standard"), ("en", "standard"), ("en", "largest")])
def test_long_names_many_rows_english_and_large_text_break_no_layout(desk, people, long_plan, language, size):
    visitor = desk(people.insider, language=language)
    visitor.page.context.add_cookies([{"name": "text_size", "value": size, "url": visitor.home}])
    for address in (
        reverse("opinion_sheet", args=[long_plan.code]),
        reverse("year_of", args=[long_plan.code]),
        "/deputies/",
    ):
        visitor.page.set_viewport_size(LAPTOP)
        visitor.opens(address)
        if visitor.page.locator(".grid").count():
            visitor.page.locator("[name=new0-about]").fill(long_plan.assessments.first().subject.name)
        faults, _links = faults_on_both_screens(visitor)
        # Large text is chosen to see less at once.
        assert [fault for fault in faults if size == "standard" or not re.search("rows$|bar is out", fault)] == []


def test_the_menu_and_further_actions_open_without_scripts(phone, people, transactional_db):
    plan = make_plan(people.town)
    visitor = phone(people.insider, scripted=False).opens("/deputies/")
    papers = visitor.page.locator(".menu").get_by_role("link", name="文书")
    expect(papers).to_be_hidden()
    visitor.presses("增加代表")
    assert visitor.page.url.endswith(reverse("add_deputy"))
    visitor.page.locator(".menu-button summary").click()
    papers.click()
    assert visitor.page.url.endswith(reverse("list_papers", args=[plan.code]))


def test_further_actions_close_on_escape_and_on_a_click_elsewhere(desk, people, transactional_db):
    page = desk(people.insider).opens("/deputies/").page
    button, action = page.locator(".head summary"), page.get_by_role("link", name="增加代表")
    button.press("Enter")
    action.press("Escape")
    expect(action).to_be_hidden()
    expect(button).to_be_focused()
    button.click()
    expect(action).to_be_visible()
    page.locator("h1").click()
    expect(action).to_be_hidden()


@pytest.mark.parametrize(("language", "words"), [("zh-hans", "把文件拖到这里"), ("en", "Drop a file here")])
def test_a_file_is_chosen_on_an_area_in_the_language_of_the_page(desk, people, transactional_db, language, words):
    page = desk(people.insider, language=language).opens(reverse("read_plan")).page
    area = page.locator(".drop")
    expect(area).to_contain_text(words)
    with page.expect_file_chooser() as chooser:
        area.click()
    chooser.value.set_files({"name": "实施方案.txt", "mimeType": "text/plain", "buffer": "方案".encode()})
    expect(area).to_have_text("实施方案.txt")
