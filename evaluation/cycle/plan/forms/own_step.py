"""The form on which an office states its own step."""

import re
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.actions import StepTerms
from evaluation.cycle.plan.own_steps.declaring import order_of, own_steps_of
from evaluation.cycle.plan.processes import stages_of
from evaluation.cycle.plan.states import Concerns, Stage

LONGEST_NAME = 20  # of a step or an outcome
MOST_OUTCOMES = 10
MOST = {"days": 366, "months": 24}
ON_A_DATE = "date"
_COUNTED = {
    f"after {Stage.MEETING}": _("Counted after the meeting"),
    f"before {Stage.MEETING}": _("Counted before the meeting"),
    f"after {Stage.FEEDBACK}": _("Counted after the feedback"),
    f"before {Stage.FEEDBACK}": _("Counted before the feedback"),
}


class OwnStepForm(forms.Form):
    """Its cleaned data is `terms`, a `StepTerms`."""

    name = forms.CharField(label=_("Name of the step"), max_length=LONGEST_NAME)
    concerns = forms.ChoiceField(label=_("Concerns"))
    after = forms.ChoiceField(label=_("Comes after"))
    deadline = forms.ChoiceField(label=_("Last day of the step"), required=False)
    due_on = DayField(label=_("On this date"), required=False)
    amount = NumberField(label=_("Length of time"), required=False, min_value=1)
    unit = forms.ChoiceField(
        label=_("Days or months"), choices={"days": _("Calendar days"), "months": _("Calendar months")}
    )
    outcomes = forms.CharField(
        label=_("Outcomes to choose from"),
        help_text=_("The best first, with commas between them. Leave this empty if the step has no outcome."),
        required=False,
        max_length=MOST_OUTCOMES * (LONGEST_NAME + 2),
    )

    def __init__(self, data: Any, plan: Plan, step: OwnStep | None = None) -> None:
        stages = {stage.key: stage.title for stage in stages_of(plan) if not step or stage.key != step.key}
        super().__init__(data, initial=_stored(step) if step else {"after": Stage.MEETING.value})
        if step and step.after not in stages:  # it is switched off, and the step keeps its place behind it
            order = order_of(plan, own_steps_of(plan))
            nearest = [title for key, title in stages.items() if order.index(key) < order.index(step.after)][-1]
            stages[step.after] = _("%s (a little later, as now)") % nearest
        events = {Stage.MEETING, *stages, step.counted_from if step else ""}
        counted = {key: label for key, label in _COUNTED.items() if key.split()[1] in events}
        has_groups = plan.is_about_deputies and plan.congress.groups.exists()
        self._offer("after", stages)
        self._offer("deadline", {"": _("No last day"), ON_A_DATE: _("A fixed date"), **counted})
        offered = [
            each for each in Concerns if each != Concerns.GROUPS or has_groups or (step and step.concerns == each)
        ]
        self._offer("concerns", {each.value: each.label for each in offered})

    def _offer(self, name: str, choices: dict[str, Any]) -> None:
        field: Any = self.fields[name]
        field.choices = choices

    def clean_name(self) -> str:
        return " ".join(self.cleaned_data["name"].split())

    def clean_outcomes(self) -> list[str]:
        typed = (" ".join(outcome.split()) for outcome in re.split("[,，、;；]", self.cleaned_data["outcomes"]))
        outcomes = list(dict.fromkeys(filter(None, typed)))
        if len(outcomes) > MOST_OUTCOMES or any(len(outcome) > LONGEST_NAME for outcome in outcomes):
            limits = {"count": MOST_OUTCOMES, "length": LONGEST_NAME}
            raise forms.ValidationError(_("Enter up to %(count)s outcomes of up to %(length)s characters.") % limits)
        return outcomes

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        deadline = {} if self.errors else self._deadline()
        if self.errors:
            return typed
        stated = {name: typed[name] for name in ("name", "after", "concerns", "outcomes")}
        return {"terms": StepTerms(**stated, **deadline)}

    def _deadline(self) -> dict[str, Any]:
        """Return the fields of `StepTerms` for the chosen kind of last day. The other kinds' fields are ignored."""
        typed = self.cleaned_data
        if not typed["deadline"]:
            return {}
        needed = "due_on" if typed["deadline"] == ON_A_DATE else "amount"
        if not typed[needed]:
            self.add_error(needed, self.fields[needed].error_messages["required"])
            return {}
        if needed == "due_on":
            return {"due_on": typed["due_on"]}
        if typed["amount"] > MOST[typed["unit"]]:
            self.add_error("amount", _("Enter at most %(days)s days or %(months)s months.") % MOST)
            return {}
        direction, stage = typed["deadline"].split()
        return {"counted_from": stage, typed["unit"]: -typed["amount"] if direction == "before" else typed["amount"]}


def _stored(step: OwnStep) -> dict[str, object]:
    amount = step.months or step.days
    counted = f"{'before' if amount < 0 else 'after'} {step.counted_from}" if step.counted_from else ""
    return {
        "name": step.name,
        "concerns": step.concerns,
        "after": step.after,
        "deadline": ON_A_DATE if step.due_on else counted,
        "due_on": step.due_on,
        "amount": abs(amount) or None,
        "unit": "months" if step.months else "days",
        "outcomes": "、".join(step.outcomes),
    }
