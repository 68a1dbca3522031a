"""The clerk's home page, the year, and the sheets of opinions and measures, with 40 rows and with 400. On SQLite.

    python -m tests.bench.sheets

Each deputy has four rows. The sheet of opinions opens blank, so it is also measured as it comes back with all rows
pasted and no day given: every row is checked and drawn, and none is saved.
Saving the sheet of measures with one row ticked may cost twice its showing; each further row adds its actions.
"""

import json
import sys
import tempfile
from collections.abc import Callable
from datetime import date
from functools import partial
from http import HTTPStatus
from itertools import cycle
from pathlib import Path

from django.db import transaction
from django.http import HttpResponse
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from tests.bench.budgets import PAGE_MS, SHEET_MS
from tests.bench.pages import Cost, measured, set_up
from tests.evaluation.cycle.opinion.pairs import TUNED_ON, labelled
from tests.tabs import Tab

FEW, MANY, A_DEPUTY = 40, 400, 4
SAVED, MOST_TIMES = "measures, saved", 2


def costs_with(rows: int) -> dict[str, Cost]:
    """Of a year in which the results are told, and so many problems wait for their measures."""
    from evaluation.base.core import todos  # noqa: PLC0415 - after django.setup()
    from evaluation.cycle.opinion.models import Opinion  # noqa: PLC0415
    from evaluation.cycle.plan.models import Assessment  # noqa: PLC0415
    from tests.factories import make_assessment, make_plan, make_result  # noqa: PLC0415
    from tests.people import make_deputy, make_people, sign_in  # noqa: PLC0415
    from workflows.position import start_anew  # noqa: PLC0415

    people, texts = make_people(), cycle(text for path in TUNED_ON for text, _label in labelled(path))
    plan, pasted = make_plan(people.town), {"day": "", "channel": "visit"}
    deputies = [
        make_assessment(plan, make_deputy(people.town, people.term, f"代表{number}", group=people.first_group))
        for number in range(rows // A_DEPUTY)
    ]
    for about in deputies:
        make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
    released = {"channel": "visit", "heard_on": date(2026, 11, 8), "is_problem": True, "state": "kept"}
    for number, about in enumerate(deputies * A_DEPUTY):
        Opinion.objects.create(assessment=about, text=next(texts), **released)
        row = {"about": about.subject.name, "text": next(texts), "nature": "履职问题"}
        pasted |= {f"new{number}-{name}": typed for name, typed in row.items()}
    start_anew(plan)
    todos.refresh(Assessment, [about.pk for about in deputies])

    browser = sign_in(people.insider)
    year, opinions, measures = (
        reverse(name, args=[plan.code]) for name in ("year_of", "opinion_sheet", "measures_sheet")
    )
    addresses = {"home": "/", "year": year, "opinions, blank": opinions, "measures": measures}
    visits = {name: partial(browser.get, address) for name, address in addresses.items()}
    saves = partial(browser.post, opinions, pasted)
    assert all(visit().text.count("<tbody id=") >= rows for visit in (visits["measures"], saves))
    visits[SAVED] = saving_one_row(browser, measures)  # in the same rounds as its showing
    costs = dict(zip(visits, measured(list(visits.values())), strict=True))
    return costs | {"opinions, pasted": measured([saves], HTTPStatus.UNPROCESSABLE_ENTITY)[0]}


def saving_one_row(browser: Client, address: str) -> Callable[[], object]:
    """Send all cells as the page's script does, with the first tick alone left, and take the save back."""
    tab = Tab(browser, address, "day")
    sent = tab.entries()
    unticked = [name for name, _value in sent if name.endswith("-listed")][1:]
    cells = [(name, value) for name, value in sent if name.startswith(("row", "new")) and name not in unticked]
    data = {name: value for name, value in sent if not name.startswith(("row", "new"))}

    def save() -> object:
        with transaction.atomic():
            response = browser.post(address, data | {"packed_cells": json.dumps(cells)})
            transaction.set_rollback(True)
        assert response.status_code == HTTPStatus.FOUND
        return HttpResponse()  # `measured` expects a page

    return save


def costs_taken_back(rows: int) -> dict[str, Cost]:
    with transaction.atomic():
        costs = costs_with(rows)
        transaction.set_rollback(True)
    return costs


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        set_up(Path(folder))
        few, many = costs_taken_back(FEW), costs_taken_back(MANY)
    times = many.pop(SAVED).median / many["measures"].median
    most = dict.fromkeys(many, PAGE_MS) | dict.fromkeys(("measures", "opinions, pasted"), SHEET_MS)
    over = [name for name, cost in many.items() if cost.median > most[name] or cost.queries > few[name].queries]
    for name, cost in many.items():
        sys.stdout.write(f"{name}. {FEW} rows: {few[name]}. {MANY} rows: {cost}{' <' * (name in over)}\n")
    sys.stdout.write(f"budget: {PAGE_MS} ms, {SHEET_MS} for a full sheet, and no more queries with more rows\n")
    sys.stdout.write(f"{SAVED}. {MANY} rows: {times:.1f} times their showing; budget: {MOST_TIMES}\n")
    return 1 if over or times > MOST_TIMES else 0


if __name__ == "__main__":
    sys.exit(main())
