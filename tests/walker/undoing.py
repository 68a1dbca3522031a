"""Does an action, takes the way back that its transition names, and compares pages, papers and rows with before."""

import re
from collections.abc import Collection, Iterator
from functools import cache
from importlib import import_module
from io import BytesIO
from typing import Any
from zipfile import ZipFile

from django.apps import apps
from django.db import connection
from django.db.models import Model
from django.test import Client
from django.urls import reverse
from lxml import etree

from evaluation.base.core import todos
from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.undoing.way_back import Undo
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Item
from tests.todos import refresh_all
from tests.walker.arguments import Action
from tests.walker.cycle import update
from tests.walker.position import plans_of, restart
from tests.walker.walker import (
    Walker,
    actions_by_model,
    is_within,
    offered_to,
    refusal_of,
    reload,
    state_of,
    states_of,
    transition_of,
    undone,
    writes,
)
from tests.walker.world import World

# the history and the log, work in the background, and the points ledger, which every count brings up to date
HISTORY = re.compile(
    r"core_(auditevent|notice|call|job|recording|scan)|cases_step|viewflow_|workflows_|duty_month"
    r"|points_(entry|seal|yearscore|yearcount)"
    r"|account_session|django_session|roster_tableimport"
)
COUNTERS = {"lock_version"}
# rows that stay, but count nowhere
VOID = {"duty_record": "state != 'withdrawn'", "points_pointstable": "state != 'discarded'"}
# derived rows, which are written anew
WITHOUT_KEY = {"core_todo": {"id", "opened_at"}, "duty_dutyyear": {"id"}}
TABLE = re.compile(r'(?:INSERT (?:OR IGNORE )?INTO|UPDATE|DELETE FROM) "?(\w+)')
SHOWN_ON = {
    "Activity": lambda row: [reverse("activity", args=[row.code]), reverse("participation")],
    "Appraisal": lambda row: [reverse("appraisal", args=[row.code])],
    "AppraisalObjection": lambda row: [reverse("appraisal", args=[row.appraisal.code])],
    "Assessment": lambda row: [reverse("plan", args=[row.plan.code])],
    "Attendance": lambda row: [reverse("activity", args=[row.activity.code])],
    "Concern": lambda row: [reverse("concern", args=[row.code]), reverse("station", args=[row.station.code])],
    "DeputyAppraisal": lambda row: [reverse("deputy_appraisal", args=[row.appraisal.code, row.mandate_id])],
    "DutyReport": lambda row: [reverse("report", args=[row.assessment.code])],
    "Mandate": lambda row: [reverse("duty_file", args=[row.deputy_id]), reverse("records")],
    "Meeting": lambda row: [reverse("meeting", args=[row.code])],
    "Plan": lambda row: [reverse("plan", args=[row.code])],
    "PublicMatter": lambda row: [reverse("matters_sheet", args=[row.plan.code])],
    "Quarter": lambda row: [reverse("quarter", args=[row.code])],
    "Record": lambda row: [reverse("record", args=[row.code]), reverse("records")],
    "Station": lambda row: [reverse("station", args=[row.code]), reverse("meet", args=[row.code])],
    "Suggestion": lambda row: [
        reverse("suggestion", args=[row.code]),
        reverse("handling_report"),
        *([reverse("suggestion_paper", args=[row.code, "reply" if row.turn else "sheet"])] if row.number else []),
    ],
    "Text": lambda row: [reverse("text_readers", args=[row.code])],
}
LISTED_ON = {"points": "points_rules", "appraisal": "appraisals"}  # by default, a module's first page
NO_STATEMENT = "//*[@class='timeline']/.. | //*[contains(@class, 'messages')] | //a[starts-with(@href, '/take-back/')]"


@cache
def actions_named(name: str) -> list[Action]:
    return [
        action for actions in actions_by_model().values() for action in actions if transition_of(action).name == name
    ]


@cache
def first_page_of(module: str) -> list[str]:
    if module in LISTED_ON:
        return [reverse(LISTED_ON[module])]
    package = "workflows.notices" if module == "notices" else apps.get_app_config(module).name
    patterns = import_module(f"{package}.urls").urlpatterns
    return [reverse(pattern.name) for pattern in patterns if not pattern.pattern.converters][:1]


def read(client: Client, address: str) -> str:
    """What a page or a Word file says, without its history."""
    response = client.get(address)
    assert response.status_code < 500, address
    data = b"".join(response.streaming_content) if response.streaming else response.content
    if data.startswith(b"PK"):
        return "".join(etree.XML(ZipFile(BytesIO(data)).read("word/document.xml")).itertext())
    if response.status_code != 200:
        return str(response.status_code)
    main = etree.HTML(data.decode()).find(".//main")
    for part in main.xpath(NO_STATEMENT):
        part.clear(keep_tail=True)
    return " ".join(" ".join(main.itertext()).split())


def rows_of(tables: set[str]) -> dict[str, list[str]]:
    stored = {}
    with connection.cursor() as cursor:
        for table in tables:
            cursor.execute(f"SELECT * FROM {table} WHERE {VOID.get(table, '1 = 1')}")  # noqa: S608 - the models' names
            names, left_out = [column[0] for column in cursor.description], COUNTERS | WITHOUT_KEY.get(table, set())
            rows = (zip(names, values, strict=True) for values in cursor.fetchall())
            stored[table] = sorted(str({name: value for name, value in row if name not in left_out}) for row in rows)
    return stored


class Undoer(Walker):
    """Walks through the states of a model's rows. Rows are compared in each state, pages and papers in the first."""

    def __init__(self, world: World, model: type[Model], client_of: Any, passed_over: Collection[str] = ()) -> None:
        super().__init__(world, 0)
        self.model, self.rows, self.client_of = model, list(world.rows(model)), cache(client_of)
        self.clerk = world.people.insider
        self.everybody = sorted(self.everybody, key=lambda by: by != self.clerk)
        self.actions = [each for each in actions_by_model()[model] if transition_of(each).name not in passed_over]
        self.compared: set[str] = set()
        self.pressed: set[str] = set()
        self.faults: list[str] = []
        self.states: set[str] = set()

    def run(self) -> None:
        refresh_all(Assessment)
        self.client_of(self.clerk)  # a session that begins inside `undone` would end with it
        for row in self.rows:
            self.visit(reload(row))
        for state in states_of(self.model):
            if state not in self.states and self.left():
                with undone():
                    self.visit(update(reload(self.rows[0]), state=state))

    def left(self) -> set[str]:
        """The transitions whose undo, or whose own page, has not been tried."""
        transitions = [transition_of(action) for action in self.actions]
        undos = {transition.name for transition in transitions if isinstance(transition.back, Undo)}
        return (undos - self.compared) | ({each.name for each in transitions} & REVERSALS.keys() - self.pressed)

    def visit(self, row: Model) -> None:
        is_new = state_of(row) not in self.states
        self.states.add(state_of(row))
        if todos.has_todos(self.model):  # the world makes some rows without an action
            todos.refresh(self.model, [row.pk])
        if not isinstance(row, Item):  # it would carry the other rows over to this one's year
            restart(plans_of(row))
        before: dict[str, str] = {}
        for action in self.actions:
            transition = transition_of(action)
            is_wanted = transition.name in self.left()
            leads_on = bool(state_of(row)) and transition.to not in self.states and self.left()
            if not is_within(action, row) or not (is_wanted or (is_new and leads_on)):
                continue
            by = next(offered_to(action, row, self.everybody), None)
            if by and is_wanted and transition.name in REVERSALS:
                with undone():
                    self.press(transition.name, row, by)
            if by and isinstance(transition.back, Undo):
                self.do_and_undo(action, row, by, before)
            if by and leads_on:
                with undone():
                    after = self.attempt(action, row, by, offered=True) and reload(row)
                    if after and state_of(after) not in self.states:
                        self.visit(after)

    def do_and_undo(self, action: Action, row: Model, by: Membership, before: dict[str, str]) -> None:
        transition, arguments = transition_of(action), self.arguments.of(action, row)
        if any(isinstance(value, Model) and value.pk is None for value in arguments.values()):
            return
        addresses = [
            *first_page_of(transition.name.partition(".")[0]),
            *SHOWN_ON.get(self.model.__name__, lambda _row: [])(row),
        ]
        addresses = [] if transition.name in self.compared else addresses
        what, clerk = f"{transition.name} in “{state_of(row)}”", self.client_of(self.clerk)
        with undone(), writes() as written:
            newest = {model: model._base_manager.order_by("-pk").first() for model in self.models_of(transition.back)}
            if refusal := refusal_of(action, arguments | {"by": by}):
                self.refusals[action] = refusal
                return
            if fault := self.undo(transition.back, row, arguments, by, newest):
                self.faults.append(f"{what}: {fault}")
                return
            tables = {match[1] for sql in written if (match := TABLE.match(sql)) and not HISTORY.match(match[1])}
            rows, pages = rows_of(tables), {address: read(clerk, address) for address in addresses}
        self.compared.add(transition.name)
        for table, former in rows_of(tables).items():
            if former != rows[table]:
                self.faults.append(f"{what}: {table} differs: {sorted(set(former) ^ set(rows[table]))}")
        for address, words in pages.items():
            if address not in before:
                before[address] = read(clerk, address)
            if words != before[address]:
                self.faults.append(f"{what}: {address} differs: {set(words.split()) ^ set(before[address].split())}")

    def ways_of(self, back: Undo) -> list[Action]:
        return [action for name in (back.by, back.or_by) if name for action in actions_named(name)]

    def models_of(self, back: Undo) -> set[type[Model]]:
        return {transition_of(way).rows().model for way in self.ways_of(back)}

    def targets(self, model: type[Model], row: Model, newest: Model | None) -> Iterator[Model]:
        """A row that the action made, or else the one that it changed."""
        yield from model._base_manager.filter(pk__gt=newest.pk if newest else 0)
        if isinstance(row, model) and (changed := reload(row)):
            yield changed

    def undo(self, back: Undo, row: Model, done_with: dict[str, Any], by: Membership, newest: dict[Any, Any]) -> str:
        """As the same person. Returns what went wrong."""
        by = self.clerk if by.role == Role.SYSTEM else by  # a voter has no account, and calls the office
        for way in self.ways_of(back):
            model = transition_of(way).rows().model
            for target in self.targets(model, row, newest[model]):
                if next(offered_to(way, target, [by]), None):
                    arguments = self.arguments.of(way, target)
                    # what belongs to the row, such as an attendee, is the one that it was done to
                    parts = {name: value for name, value in done_with.items() if isinstance(value, Model)}
                    arguments |= {
                        name: reload(part)
                        for name, part in parts.items()
                        if name in arguments and not isinstance(part, model)
                    }
                    refusal = refusal_of(way, arguments | {"by": by})
                    return f"{refusal!r}" if refusal else ""
        return f"{back.by} is not offered to the {by.role} who did it"

    def press(self, name: str, row: Model, by: Membership) -> None:
        """Two clicks from the page that shows the row: the link, then the button."""
        reversal, client = REVERSALS[name], self.client_of.__wrapped__(by)  # its session is rolled back afterwards
        address, shown_on = reversal.url(row), reversal.page(row)
        form = etree.HTML(client.get(address).text).find(".//main//form")
        data = {field.get("name"): field.get("value") or "录错了" for field in form.iter("input")}
        has_link = address in client.get(shown_on).text
        response = client.post(address, data, follow=True)
        if response.redirect_chain:
            self.pressed.add(name)
            if not has_link or response.status_code != 200:
                self.faults.append(f"{name}: link on {shown_on}: {has_link}, page afterwards: {response.status_code}")
