"""The sheet on which the office records an own step."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.template.loader import render_to_string
from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.forms.scans import ScansField
from evaluation.base.core.models import Scan
from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import checked_together
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Assessment, OwnStep
from evaluation.cycle.plan.presenters.subject_column import link_to_subject
from evaluation.cycle.plan.queries import counted_in
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, KnownCell, TextCell
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow
from evaluation.cycle.result.own_steps.actions import LONGEST_NOTE, record_step
from evaluation.cycle.result.own_steps.parts import Part, parts_of
from evaluation.cycle.result.own_steps.queries import files_of
from evaluation.cycle.result.own_steps.transitions import RECORD_STEP


class StepRow(SheetRow):
    """One part of the step. A step with outcomes is recorded by its outcome, and any other by a tick."""

    sheet: StepSheet
    item: Part

    about = KnownCell(label=_("For whom"))
    state = KnownCell(label=_("Where it stands"))
    done = forms.BooleanField(label=_("Step done"), required=False)
    outcome = ChoiceCell(label=_("Outcome of the step"))
    day = DayCell(required=False)
    note = TextCell(label=_("Note on the step"), required=False, longest=LONGEST_NOTE)
    scans = ScansField(help_text="")

    def prepare(self) -> None:
        record = self.item.record
        files = self.sheet.stored_files.get(record.pk, ()) if record else ()
        state = render_to_string("result/step_state.html", {"part": self.item, "files": files})
        about = self.item.about
        self.show(about=link_to_subject(about) if isinstance(about, Assessment) else self.item.name, state=state)
        if record:
            self.initial.update(day=record.day, outcome=record.outcome, note=record.note)
        if record and "done" in self.fields:
            self.show(done="✓")

    def save(self, by: Membership) -> None:
        typed = self.cleaned_data
        record_step(
            step=self.sheet.step,
            about=self.item.about,
            day=typed["day"],
            outcome=typed.get("outcome", ""),
            note=typed["note"],
            by=recording(by, on=typed["day"], scans=typed["scans"]) if typed["scans"] else by,
        )


class StepSheet(Sheet):
    """A row for each part of the step, except the organiser's own case."""

    row_class = StepRow
    folded = ("scans",)
    repeated_actions = (RECORD_STEP.name,)

    def __init__(self, request: MemberRequest, step: OwnStep) -> None:
        self.step = step
        barred = set(Assessment.objects.filter(counted_in(step.plan), interested(request.membership)))
        super().__init__(request, step.plan, [part for part in parts_of(step) if part.about not in barred])

    def prepare(self) -> None:
        outcome: Any = self.columns["outcome"]
        outcome.choices = [(each, each) for each in self.step.outcomes]
        del self.columns["done" if self.step.outcomes else "outcome"]

    def save_rows(self, rows: Sequence[Any], by: Membership) -> None:
        with checked_together(RECORD_STEP, by, [self.step], repeatedly=True):
            super().save_rows(rows, by)

    def key_of(self, item: Part) -> object:
        return item.about.pk if item.about else 0

    @cached_property
    def stored_files(self) -> dict[int, list[Scan]]:
        return files_of(self.step.records.all())

    @property
    def own_cases(self) -> str:
        return super().own_cases if self.step.is_per_deputy else ""
