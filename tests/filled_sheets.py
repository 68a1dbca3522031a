"""Each sheet of a plan with all its rows filled in, for any number of deputies. Benchmarks and tests share them."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from http import HTTPStatus
from itertools import cycle
from typing import Any

from django.db import connection, transaction
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core import todos
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.own_steps.actions import StepTerms, add_own_step
from evaluation.cycle.report.actions import open_reports
from tests.evaluation.cycle.opinion.pairs import TUNED_ON, labelled
from tests.factories import make_assessment, make_plan, make_result
from tests.people import People, make_deputy, sign_in
from tests.tabs import Tab
from workflows.position import start_anew

_CELLS = ("row", "new")


@dataclass(frozen=True)
class Filled:
    """A sheet that is ready to be sent, and the number of its rows that hold something."""

    browser: Client
    address: str
    data: Mapping[str, str]
    rows: int

    def save(self, *, is_kept: bool = True) -> None:
        with transaction.atomic():
            answer = self.browser.post(self.address, self.data)
            transaction.set_rollback(not is_kept)
        assert answer.status_code == HTTPStatus.FOUND, Tab(self.browser, self.address, response=answer).refusal

    def queries(self) -> int:
        """Return how many queries a save takes, and take it back. The row locks of PostgreSQL are not counted."""
        asked = []

        def count(execute: Callable[..., object], sql: str, *more: object) -> object:
            asked.append(sql)
            return execute(sql, *more)

        with connection.execute_wrapper(count):
            self.save(is_kept=False)
        return sum("FOR NO KEY UPDATE" not in sql for sql in asked)


class Year:
    """A running plan. Each method prepares one stage, with `each` rows for a deputy where its sheet takes several."""

    def __init__(self, people: People, deputies: int, each: int, **rules: Any) -> None:
        self.by, self.each, self.browser = people.insider, each, sign_in(people.insider)
        self.plan = make_plan(people.town, **rules)
        self.deputies = [
            make_assessment(self.plan, make_deputy(people.town, people.term, f"代表{number}", group=people.first_group))
            for number in range(deputies)
        ]
        self.texts = cycle(text for path in TUNED_ON for text, _label in labelled(path))
        self.today = timezone.localdate()

    def reports(self) -> Filled:
        """All came on paper, and are accepted."""
        open_reports(assessments=self.deputies, by=self.by)
        self.plan.assessments.update(reviewer=None)
        return self._filled("report_sheet", "received", {"received": "paper"})

    def opinions(self) -> Filled:
        """All are new, and are passed on as problems."""
        typed = {"channel": "visit"}
        for number, about in enumerate(self.deputies * self.each):
            row = {"about": about.subject.name, "text": next(self.texts), "nature": "履职问题"}
            typed |= {f"new{number}-{name}": value for name, value in row.items()}
        return self._filled("opinion_sheet", "text", typed, rows=len(self.deputies) * self.each)

    def feedback(self) -> Filled:
        """Each deputy is told the result with a written evaluation, and has no objection."""
        self._raise(is_problem=True)
        for about in self.deputies:
            make_result(about, ("优秀", 28), grade="优秀")
        return self._filled("telling_sheet", "text", {"reply": "agrees"}, text="请多走访选民。", told="on")

    def measures(self) -> Filled:
        """Each problem is listed and gets its measure."""
        self._raise(is_problem=True)
        for about in self.deputies:
            make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
        for_all = {"due_on": str(self.today + timedelta(days=90))}
        return self._filled("measures_sheet", "listed", for_all, measure="每月走访一次。", listed="on")

    def progress(self) -> Filled:
        """Each measure is reported as done and signed off, and the lists are closed."""
        self.measures().save()
        return self._filled("progress_sheet", "text", {"verdict": "signed_off"}, text="已经完成。")

    def matters(self) -> Filled:
        """Each deputy has heard of one public matter, and all are handed to one unit."""
        for about in self.deputies:
            self._opinion(about, is_public=True, label=f"事项{about.order}")
        for_all = {"unit": "镇人民政府", "due_on": str(self.today + timedelta(days=90))}
        return self._filled("matters_sheet", "wording", for_all)

    def own_step(self) -> Filled:
        step = add_own_step(plan=self.plan, terms=StepTerms("谈话", "deployment", "deputies"), by=self.by)
        return self._filled("own_step", "done", {}, code=step.code, done="on")

    def _raise(self, **kind: bool) -> None:
        for about in self.deputies * self.each:
            self._opinion(about, **kind)

    def _opinion(self, about: Assessment, **kind: object) -> None:
        heard = {"channel": "visit", "heard_on": date(2026, 11, 8), "state": "kept"}
        Opinion.objects.create(assessment=about, text=next(self.texts), **heard, **kind)

    def _filled(
        self, route: str, column: str, typed: Mapping[str, str], *, code: str = "", rows: int = 0, **cells: str
    ) -> Filled:
        """Open the sheet, and put `cells` in each stored row with this column. Pack it as the page's script does."""
        start_anew(self.plan)
        todos.refresh(Assessment, [about.pk for about in self.deputies])
        tab = Tab(self.browser, reverse(route, args=[code or self.plan.code]), "day")
        names = (control.get("name").rpartition("-") for control in tab.controls())
        stored = [row for row, _dash, name in names if name == column and row.startswith("row")]
        sent = dict(tab.entries()) | {f"{row}-{name}": value for row in stored for name, value in cells.items()}
        sent |= typed
        packed = json.dumps([cell for cell in sent.items() if cell[0].startswith(_CELLS)])
        data = {name: value for name, value in sent.items() if not name.startswith(_CELLS)}
        return Filled(self.browser, tab.address, data | {"packed_cells": packed}, rows or len(stored))


SHEETS: dict[str, Callable[[Year], Filled]] = {
    fill.__name__: fill
    for fill in (Year.reports, Year.opinions, Year.feedback, Year.measures, Year.progress, Year.matters, Year.own_step)
}
