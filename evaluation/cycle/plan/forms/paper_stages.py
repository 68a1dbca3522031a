"""Which stages were done on paper, and when."""

from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.forms.fields import DayField
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.on_paper import open_to_record, stages_on_paper
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.stages import stage_title


class PaperStagesFields(forms.Form):
    """A tick and a day for each stage; they are cleaned into `on_paper`. Nothing is ticked for the user."""

    paper_stages: tuple[str, ...] = ()

    def ask_about(self, plan: Plan) -> None:
        self.paper_stages = tuple(open_to_record(plan))
        marked, today = stages_on_paper(plan), timezone.localdate()
        passed = {stage: last for stage, (_first, last) in schedule_of(plan).items() if last <= today}
        for stage in self.paper_stages:
            self.fields[f"{stage}__done"] = forms.BooleanField(
                label=stage_title(stage), required=False, initial=stage in marked
            )
            self.fields[f"{stage}__day"] = DayField(
                label=_("Completed on"), required=False, initial=marked.get(stage) or passed.get(stage)
            )

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or {}
        days = {}
        for stage in self.paper_stages:
            name = f"{stage}__day"
            done, day = cleaned.pop(f"{stage}__done", False), cleaned.pop(name, None)
            if done and day:
                days[stage] = day
            elif done and name not in self.errors:
                self.add_error(name, _("Enter the date on which this stage was completed."))
            elif day and day != self.fields[name].initial:
                self.add_error(name, _("Tick the stage as well, or clear its date."))
        return {**cleaned, "on_paper": days}

    def paper_rows(self) -> list[tuple[BoundField, BoundField]]:
        return [(self[f"{stage}__done"], self[f"{stage}__day"]) for stage in self.paper_stages]

    def other_fields(self) -> list[BoundField]:
        return [field for field in self.visible_fields() if "__" not in field.name]


class PaperStagesForm(PaperStagesFields):
    lock_version = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, data: Any = None, *, plan: Plan) -> None:
        super().__init__(data, initial={"lock_version": plan.lock_version})
        self.ask_about(plan)
