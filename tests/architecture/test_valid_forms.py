"""A form that works for somebody who may send it changes nothing when anybody else sends the very same.

An empty form is refused whoever posts it, so it proves little. Here the forms are taken from the pages of the
permission tables, filled in, and kept only if they do change something for a person whom the table allows.
"""

import importlib
from datetime import timedelta
from urllib.parse import urljoin, urlsplit

import pytest
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from lxml import etree

from tests.architecture.test_permissions import (
    REFUSED,
    STAGES,
    _post,
    accounts_read_once,  # noqa: F401 - a fixture
    allowed_answers,
    browser_of,
    sessions_of,
    table_of,
)
from tests.walker.walker import writes

pytestmark = pytest.mark.sweep
CLOSED = {*REFUSED, "in"}
NO_CHANGE = ('"account_session"', '"axes_')  # a visit alone may write these
# addresses with a form that works; fewer would mean that the filling has gone wrong
FEWEST = {"appraisal": 2, "archive": 4, "duty": 15, "meeting": 6, "opinion": 4, "plan": 10, "roster": 10}


def value_for(field):
    if field.tag == "select":
        options = field.xpath(".//option[@selected]/@value") or field.xpath(".//option/@value")
        return next(filter(None, options), "")
    given = field.text.strip() if field.tag == "textarea" and field.text else field.get("value", "")
    if given or field.get("type") == "hidden" or (field.get("required") is None and field.tag != "textarea"):
        return given
    now = timezone.localtime()
    examples = {
        "date": field.get("min") or field.get("max") or f"{now:%Y-%m-%d}",
        "datetime-local": f"{now + timedelta(days=3):%Y-%m-%dT%H:%M}",
        "time": "09:00",
        "number": field.get("min") or "1",
        "email": "reader@example.org",
        "password": "Qinghe-2026-snow",
    }
    return "1" if field.get("data-number") is not None else examples.get(field.get("type"), "已经核实")


def filled(form):
    data = {}
    for field in form.xpath(".//input[@name] | .//select[@name] | .//textarea[@name]"):
        name, kind = field.get("name"), field.get("type")
        if kind in {"radio", "checkbox"}:
            if name not in data or field.get("checked") is not None:
                data[name] = field.get("value", "on")
        elif kind != "file":
            data[name] = value_for(field)
    return data


def forms_on(address, page):
    """(where it is sent, data), once for each button."""
    for form in etree.HTML(page).xpath("//form[@method='post']"):
        for button in form.xpath(".//button[not(@type='button')]") or [form]:
            target = urlsplit(urljoin(address, button.get("formaction") or form.get("action", ""))).path
            pressed = {button.get("name"): button.get("value", "")} if button.get("name") else {}
            yield target, filled(form) | pressed


def changes(address, data, session):
    with transaction.atomic():
        with writes() as written:
            response = _post(browser_of(session), address, data)
        transaction.set_rollback(True)
    return response.status_code, [sql for sql in written if not any(table in sql[:40] for table in NO_CHANGE)]


def candidates(module, table, addresses, sessions, people):
    """Address → data: what the stage's table posts, and what its pages offer to the first who may open them."""
    posted = module.posted(people) if hasattr(module, "posted") else {}
    forms = {address: [posted.get(name, {})] for name, address in addresses.items()}
    for (name, method), row in table.items():
        readers = [who for who in ("insider", "deputy", "administrator") if row[who] == "200"]
        for who in readers[:2] if method == "GET" and row["nobody"] == "in" else ():
            with transaction.atomic():
                response = browser_of(sessions[who]).get(addresses[name])
                transaction.set_rollback(True)
            if response.streaming:
                b"".join(response.streaming_content)  # closes the file
            elif b"<form" in response.content and response["Content-Type"].startswith("text/html"):
                for target, data in forms_on(addresses[name], response.text):
                    if target in forms and data not in forms[target]:
                        forms[target].append(data)
    return forms


@pytest.mark.usefixtures("accounts_read_once", "bare_not_found", "no_own_address")
@pytest.mark.parametrize("stage", STAGES)
def test_a_valid_form_changes_nothing_for_whoever_may_not_send_it(people, stage, request):
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments, table = module.arguments(people) if hasattr(module, "arguments") else {}, table_of(module)
    addresses = {name: reverse(name, kwargs=arguments.get(name)) for name, _method in table}
    sessions = sessions_of(people)
    forms = candidates(module, table, addresses, sessions, people)
    request.getfixturevalue("unrendered")
    working, faults = [], []
    for (name, method), row in table.items():
        barred = [who for who, answers in allowed_answers(name, method, row).items() if set(answers) <= CLOSED]
        may = [who for who, word in row.items() if word not in CLOSED]
        if method != "POST" or not may or not barred:
            continue
        for data in forms[addresses[name]]:
            status, written = changes(addresses[name], data, sessions[may[0]])
            if written and status < 400:
                tried = ((who, changes(addresses[name], data, sessions[who])[1]) for who in barred)
                faults += [f"{name} as {who}: {written[0][:80]}" for who, written in tried if written]
                working.append(name)
                break
    assert not faults, "\n".join(faults)
    assert len(working) >= FEWEST.get(stage, 0), working
