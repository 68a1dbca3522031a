"""Every sheet and long form that the clerk can reach is saved the same after five interruptions as without any."""

from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch
from zlib import crc32

import pytest
from django import forms
from django.db import connection

from documents.forms.stale_pages import EditConflict
from evaluation.base.roster.models import Congress
from tests.architecture.conftest import no_own_address  # noqa: F401 - a fixture
from tests.architecture.test_stale_pages import _target, forms_by_links
from tests.e2e.pressing import database_kept
from tests.people import PASSWORD, sign_in

pytestmark = [
    pytest.mark.sweep,
    pytest.mark.first,
    pytest.mark.timeout(1200),
    pytest.mark.usefixtures("no_own_address"),
]
SCRIPT = (Path(__file__).parent / "filling.js").read_text(encoding="utf-8")
LONG = 5  # controls; a form with a text of several lines is long anyway
TRACES = ("session", "axes", "auditlog", "event", "core_notice", "roster_user")  # signing in writes to these
SHARES = 4  # so that no slice gets all the forms


def long_forms(client):
    """Yield the address, the place among the page's forms, the route and whether it is a sheet."""
    for tab in forms_by_links(client):
        names = {each.get("name") for each in tab.controls() if each.get("type") != "hidden"}
        is_sheet = "data-sheet" in tab.form.attrib
        is_exempt = tab.form.xpath("self::*[@data-no-draft] | .//input[@type='password']")
        is_long = is_sheet or len(names) >= LONG or tab.form.xpath(".//textarea")
        if is_long and not is_exempt:
            yield tab.address, tab.form.xpath("//form[@method='post']").index(tab.form), _target(tab), is_sheet


def stored_values():
    """Return every value in the database, by table, row and column."""
    values = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            if not any(trace in table for trace in TRACES):
                cursor.execute(f'SELECT * FROM "{table}"')  # noqa: S608 - Django's own list
                for number, row in enumerate(cursor.fetchall()):
                    values.update(((table, number, column), value) for column, value in enumerate(row))
    return values


class FormOnPage:
    def __init__(self, visitor, user, address, place):
        self.page, self.home, self.user, self.address, self.place = visitor.page, visitor.home, user, address, place

    def run(self, function):
        self.page.wait_for_load_state("load")
        if self.page.locator("div[hx-post]").count():  # a part of the form follows what was entered
            self.page.wait_for_timeout(700)
            self.page.wait_for_function("() => !document.querySelector('.htmx-request, .htmx-settling')")
        return self.page.evaluate(f"({SCRIPT}).{function}", self.place)

    def open(self):
        self.page.goto(self.home + self.address)

    def fill(self):
        self.open()
        self.run("fill")
        return self.run("entries")

    def save(self):
        with self.page.expect_response(_answers_a_form) as answer:
            self.run("send")
        if answer.value.request.resource_type == "xhr":
            self.page.wait_for_function("() => !document.querySelector('.htmx-request, .htmx-settling')")
        elif "attachment" not in answer.value.headers.get("content-disposition", ""):
            self.page.wait_for_function("() => !window.isSent && document.readyState === 'complete'")
        return answer.value.status

    def reload(self):
        self.page.reload()

    def go_back(self):
        self.page.goto(self.home + "/account/")
        self.page.go_back()

    def be_refused(self):
        as_stale = patch("documents.forms.stale_pages.conflict_in", return_value=EditConflict())
        with patch.object(forms.BaseForm, "_clean_form", _refuse), as_stale, database_kept():
            self.save()
        self.open()

    def lose_the_server(self):
        is_partial = self.page.locator("form[hx-post]").count()

        def is_the_form(request):  # a check of what was entered may fail before it
            return is_partial or request.is_navigation_request()

        with _posts_fail(self.page), self.page.expect_event("requestfailed", is_the_form):
            self.run("send")
        if not is_partial:
            self.page.wait_for_url("chrome-error://**")
        self.open()

    def be_signed_out(self):
        self.page.context.clear_cookies(name="sessionid")
        self.run("send")
        self.page.wait_for_url("**/sign-in/**")
        self.page.locator("[name=username]").fill(self.user.username)
        self.page.locator("[name=password]").fill(PASSWORD)
        with self.page.expect_navigation():
            self.page.keyboard.press("Enter")


def _answers_a_form(response):
    return response.request.method == "POST" and response.request.resource_type != "fetch"


def _refuse(form):
    form.add_error(None, "不予保存")


@contextmanager
def _posts_fail(page):
    page.route("**/*", lambda route: route.abort() if route.request.method == "POST" else route.continue_())
    yield
    page.unroute("**/*")


def outcome_of(form, put_back):
    """Return what went wrong, and whether the form saved anything."""
    undisturbed, before = [], stored_values()
    for _ in range(2):  # what differs between these two is a time or a random code
        form.fill()
        undisturbed.append((form.save(), stored_values()))
        form.page.goto(form.home + "/account/")
        form.page.evaluate("localStorage.clear(), sessionStorage.clear()")
        put_back()
    (status, first), (_status, second) = undisturbed
    entries = form.fill()
    for interruption in (form.reload, form.go_back, form.be_refused, form.lose_the_server, form.be_signed_out):
        interruption()
        if form.page.url != form.home + form.address:
            return f"after {interruption.__name__} the page is {form.page.url}", False
        if (now := form.run("entries")) != entries:
            return f"{interruption.__name__} changed {sorted(set(now) ^ set(entries))}", False
    answer, last = form.save(), stored_values()
    unlike = [key for key in first.keys() | last.keys() if second.get(key) == first.get(key) != last.get(key)]
    if answer != status or unlike:
        return f"answered {answer} for {status}, and saved other values in {sorted(unlike)[:5]}", False
    form.page.goto(form.home + "/account/")
    if first != before and form.page.evaluate("draftStore.read({})"):
        return "the draft outlived the save", False
    return "", first != before


def sweep(year, desk, is_wanted):
    """Interrupt the forms that `is_wanted(route, is_sheet)` picks, and return the routes of those that saved."""
    clerk = year.people["organiser"]
    Congress.objects.update(areas=None)  # the menu leads to every area, also to those without data
    visitor, faults, saving = desk(clerk, first_visit=True), [], []
    cookies = visitor.page.context.cookies()
    places = {route: place for *place, route, is_sheet in long_forms(sign_in(clerk)) if is_wanted(route, is_sheet)}
    for route, (address, place) in places.items():
        with database_kept() as put_back:
            fault, has_saved = outcome_of(FormOnPage(visitor, clerk.user, address, place), put_back)
            visitor.page.goto(visitor.home + "/account/")
        visitor.page.evaluate("localStorage.clear(), sessionStorage.clear()")
        visitor.page.context.add_cookies(cookies)
        faults += [f"{address} ({route}): {fault}"] if fault else []
        saving += [route] if has_saved else []
    visitor.faults.clear()  # the console tells of the lost server
    assert not faults, "\n".join(faults)
    return saving


@pytest.mark.parametrize("share", range(SHARES))
def test_an_interrupted_form_saves_what_an_undisturbed_one_does(rehearsed, desk, share):
    def is_wanted(route, is_sheet):
        return not is_sheet and crc32(route.encode()) % SHARES == share

    assert len(sweep(rehearsed("cycle.meeting"), desk, is_wanted)) >= 3


@pytest.mark.parametrize("until", ["report.review", "outcome.feed_back", "rectification.sign_off"])
def test_and_so_does_an_interrupted_sheet(rehearsed, desk, until):
    assert sweep(rehearsed(until), desk, lambda _route, is_sheet: is_sheet)
