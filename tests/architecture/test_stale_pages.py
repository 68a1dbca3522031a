"""Every edit form, opened twice: neither save undoes the other.

The forms are taken from the pages of the permission tables and of a rehearsed year.
One counts as an edit form if a value that is saved in it is shown when it is opened again.
The sweep reads only HTML, so it also finds a form that was written by hand.
"""

import importlib
import re
from collections import Counter
from contextlib import closing, contextmanager
from datetime import date, timedelta
from itertools import islice
from urllib.parse import urljoin, urlsplit

import pytest
import time_machine
from django.core.signing import Signer
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext
from django.urls import resolve, reverse
from django.utils import timezone

from documents.forms.merging import without_proposals
from documents.forms.stale_pages import TOKEN, EditConflict, PageGone
from tests.architecture.reading import Page
from tests.architecture.test_every_page import _name
from tests.architecture.test_permissions import STAGES, browser_of, sessions_of, table_of
from tests.architecture.test_valid_forms import value_for
from tests.locks import locks_shown
from tests.tabs import BOXES, Tab

pytestmark = pytest.mark.sweep
STOPS = ("cycle.meeting", "cycle.archive")
ALIKE = 2  # so many forms that are sent to one address are tried
NUMERIC = ("numeric", "decimal")
TRIED = 8  # controls of one form, to find two that are stored
# Besides forms with a password, and the pages of a vote, which need no sign-in. By the address to which a form is sent.
EXCEPTIONS = {
    "write_report": "A report keeps both texts, and the writer chooses passage by passage.",
}
# the sweep must find these, or its filling has gone wrong
EXPECTED = {
    "archive": "house_style write_paper",
    "appraisal": "ask_to_check_appraisal edit_appraisal_rules set_exemption",
    "duty": "edit_activity record_rules tick_attendance",
    "meeting": "change_meeting set_deliveries word_host",
    "plan": "amend_grading amend_plan choose_delivery choose_deputies edit_grading edit_plan edit_schedule "
    "amend_ballot edit_ballot name_reviewer record_paper_stages set_delivery write_plan",
    "points": "edit_points",
    "public": "edit_article my_public_page public_page_of public_site record_consents",
    "rectification": "correct_item",
    "result": "correct_talk write_letter",
    "review": "record_review_step",
    "roster": "choose_areas choose_voters correct_term edit_deputy edit_listed_person grant_leave move_mandate "
    "record_other_term rename_group set_office",
    "single": "revise_meeting",
    "station": "edit_station station_rules station_stars",
    "succession": "correct_exit_step set_grounds",
    "suggestion": "change_handling_rules edit_suggestion",
    "year": "change_remark",
}


@contextmanager
def undone():
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


def other_values(tab, name):
    """What could be entered in place of the value shown."""
    controls, shown = tab.controls(name), tab[name]
    first = controls[0]
    if first.get("type") == "checkbox":
        return [sorted(set(shown) ^ {box.get("value", "on")}) for box in controls[:2]]
    if first.tag == "select" or first.get("type") == "radio":
        options = first.xpath(".//option/@value") or [radio.get("value") for radio in controls]
        return [[str(option)] for option in options if option and option not in shown][:2]
    text = shown[0]
    if re.match(r"\d{4}-\d\d-\d\d", text):
        way = -1 if first.get("max") else 1
        return [[f"{date.fromisoformat(text[:10]) + timedelta(days=way * days)}{text[10:]}"] for days in (1, 2)]
    if re.fullmatch(r"\d{1,4}(\.\d+)?", text) or first.get("type") == "number" or first.get("inputmode") in NUMERIC:
        return [[str(int(float(text or 0)) + more)] for more in (1, 2)]
    if first.get("type") in {"date", "time", "datetime-local", "email", "password", "search"}:
        return []
    return [["13800000001"], ["13800000002"]] if "phone" in name else [[f"{text}甲"], [f"{text}乙"]]


def complete(tab):
    """Fill in what a save asks for besides: required fields, a reason, a basis."""
    for control in tab.controls():
        name = control.get("name")
        is_asked = control.get("required") is not None or re.search("(reason|basis)", name)
        if is_asked and control.get("type") != "hidden" and not any(tab[name]):
            is_box, is_text = control.get("type") in BOXES, control.tag != "select" and "required" not in control.attrib
            tab.enter(name, control.get("value", "on") if is_box else "已经核实" if is_text else value_for(control))
    return tab


def save(tab, name, values):
    return submit(complete(tab.copy()).enter(name, *values))


def submit(tab):
    """By the main button, unless another one says that it saves."""
    words = ["".join(button.itertext()).strip() for button in tab.form.xpath(".//button[not(@name)]")]
    return tab.press(next((each for each in words if each.startswith("保存")), ""))


def shows(tab, name, values):
    now = tab.reopened()
    return now.form is not None and _target(now) == _target(tab) and sorted(now[name]) == sorted(values)


def stored_controls(tab):
    """Those whose change is saved and shown again, from both ends of the form."""
    typed = [each for each in tab.controls() if each.get("type") != "hidden" and each.get("readonly") is None]
    completed = complete(tab.copy())
    names = [name for name in dict.fromkeys(each.get("name") for each in typed) if completed[name] == tab[name]]
    asked = [name for name in dict.fromkeys(each.get("name") for each in typed) if name not in names]
    from_both_ends = dict.fromkeys(name for pair in zip(names, reversed(names), strict=True) for name in pair)
    for name in (*islice(from_both_ends, TRIED), *asked[:2]):
        for values in other_values(tab, name)[:1]:
            with undone():
                is_stored = save(tab, name, values).status < 400 and shows(tab, name, values)
            if is_stored:
                yield name


def losses(tab, name, other):
    """One tab changes `name`; the second changes `other`, or nothing, and then the same control."""
    first, *second = other_values(tab, name)
    with undone():
        save(tab, name, first)
        with undone():
            its_own = other_values(tab, other)[0] if other else None
            with locks_shown(), CaptureQueriesContext(connection) as queries:
                answer = save(tab, other, its_own) if other else submit(complete(tab.copy()))
            if not checks_under_lock([query["sql"] for query in queries]):
                yield "it writes without a lock"
            if not shows(tab, name, first):
                yield f"an untouched {name} undid the change"
            elif other and not shows(tab, other, its_own) and "现已保存为" not in answer.text:
                yield f"{other} was not saved beside {name}: {answer.status}"
        if second and tab.controls(name)[0].get("type") != "checkbox":
            answer = save(tab, name, second[0])
            if not shows(tab, name, first):
                yield f"the later of two changes to {name} won without a word"
            elif answer.form is None or answer[name] != second[0] or "现已保存为" not in answer.text:
                yield f"a conflict in {name} does not show both values and keep what was typed: {answer.status}"
            elif (again := submit(answer)).status >= 400 or not shows(tab, name, second[0]):
                yield f"{name} cannot be saved after a conflict: {again.refusal}"


def checks_under_lock(statements):
    """Whether a row is locked before the first write: a button without a token waits only for that lock."""
    locks = (sql for sql in statements if re.match(r"INSERT|UPDATE|DELETE|.*FOR (NO KEY )?UPDATE", sql))
    return next(locks, "SELECT").startswith("SELECT")


def moves_by_itself(tab):
    """Whether a value that the token calls stored is another tomorrow: a proposal must not be replaced unseen."""
    with undone(), time_machine.travel(timezone.now() + timedelta(days=1)):
        later = tab.reopened()
    return later.form is not None and _target(later) == _target(tab) and _stored(later) != _stored(tab)


def is_taken_for_stale(tab):
    """Whether the comparison refuses a page that has only just been opened."""
    with undone():
        refusal = submit(complete(tab.copy())).refusal
    return any(str(sentence) in refusal for sentence in (EditConflict.what, PageGone.why))


def _stored(tab):
    signer = Signer(salt="documents.stale_pages")
    return [without_proposals(signer.unsign_object(token)[-1]) for token in tab[TOKEN]]


def _target(tab):
    return resolve(urlsplit(urljoin(tab.address, tab.form.get("action", ""))).path).url_name


def forms_at(client, address, links=None):
    """A tab for each form of a page. `links` gets the addresses to which the page leads."""
    with undone():
        response = client.get(address)
        if response.streaming:
            for close in vars(response)["_resource_closers"]:  # close() itself would close the test's database too
                close()
        elif response["Content-Type"].startswith("text/html") and "<main" in response.text:
            if links is not None:
                links += Page(address, response.text).links()
            for place in range(response.text.count('method="post"')):
                if (tab := Tab(client, address, place=place, response=response)).form is not None:
                    yield tab


def forms_in_table(stage, people):
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments = module.arguments(people) if hasattr(module, "arguments") else {}
    sessions = sessions_of(people)
    for (name, method), row in table_of(module).items():
        readers = [who for who in ("insider", "administrator", "deputy") if row[who] == "200"]
        if method == "GET" and readers and row["nobody"] == "in":
            yield from forms_at(browser_of(sessions[readers[0]]), reverse(name, kwargs=arguments.get(name)))


def forms_by_links(client):
    """From the home page along the links: one page of each name, and no download."""
    links, seen = ["/"], set()
    for address in links:
        name = _name(address.partition("?")[0])
        if name not in seen and not re.search(r"format=|export|download|print|\.\w+$", f"{name} {address}"):
            seen.add(name)
            yield from forms_at(client, address, links)


def sweep(tabs, known=()):
    """The edit forms among these, except the `known` ones, and their faults."""
    edit_forms, faults, tries = set(), [], Counter()
    with closing(tabs):  # each is yielded within a transaction, which an error must not leave open for later tests
        for tab in tabs:
            tries[target := _target(tab)] += 1
            if target in {*EXCEPTIONS, *known} or tries[target] > ALIKE or tab.form.xpath(".//input[@type='password']"):
                continue
            if tab[TOKEN] and moves_by_itself(tab):
                faults.append(f"{target}: a proposal counts as stored; make its `initial` callable, or say edits=False")
            if tab[TOKEN] and is_taken_for_stale(tab):
                faults.append(f"{target}: a fresh page is refused as stale")
            if stored := list(islice(stored_controls(tab), 2)):
                edit_forms.add(target)
                faults += [f"{target}: {loss}" for loss in losses(tab, stored[0], "".join(stored[1:]))]
    return edit_forms, faults


@pytest.fixture(autouse=True)
def _signed_in_overnight(settings, monkeypatch, no_own_address):
    monkeypatch.setattr("django.test.client.store_rendered_templates", lambda *_args, **_more: None)
    settings.IDLE_MINUTES = settings.SESSION_COOKIE_AGE = 10**6


@pytest.mark.parametrize("stage", STAGES)
def test_of_two_tabs_of_an_edit_form_neither_undoes_the_other(people, stage):
    edit_forms, faults = sweep(forms_in_table(stage, people))
    assert not faults, "\n".join(faults)
    assert edit_forms >= set(EXPECTED.get(stage, "").split())


@pytest.mark.timeout(1200)
def test_nor_do_the_forms_that_only_a_year_under_way_offers(rehearsed, signed_in):
    known = {name for stage in STAGES for name in EXPECTED.get(stage, "").split()}
    for until in STOPS:
        edit_forms, faults = sweep(forms_by_links(signed_in(rehearsed(until).people["organiser"])), known)
        assert not faults, "\n".join(faults)
        known |= edit_forms
    assert known >= set(EXPECTED["year"].split())
