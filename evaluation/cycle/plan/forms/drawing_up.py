"""Creating, editing, amending, copying and cancelling a plan.

`changes()` of a form is what its action takes.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.forms.boundfield import BoundField
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, ReasonField
from documents.forms.limits import LONG_TEXT, LongTextField
from evaluation.base.core.forms.doubts import question
from evaluation.cycle.plan.forms.parameter_fields import LONGEST_RULE
from evaluation.cycle.plan.forms.rules import RulesForm, VersionForm
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.schemes.years import for_year
from evaluation.cycle.plan.stages import SWITCHED_STAGES
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.validation import LONGEST_ITEM


class YearForm(forms.Form):
    """For a new draft. `alike`: the plans of its kind; a second draft for a year has to be confirmed."""

    year = NumberField(label=_("Year"), min_value=2000, max_value=2100)

    def __init__(self, *args: Any, alike: QuerySet[Plan] | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.alike = Plan.objects.none() if alike is None else alike

    def clean(self) -> dict[str, Any]:
        if not self.errors and (
            draft := self.alike.filter(year=self.cleaned_data["year"], state=PlanState.DRAFT).order_by("pk").last()
        ):
            link = format_html('<a href="{}">{}</a>', reverse("plan", args=[draft.code]), draft.title)
            doubt = gettext("Make another draft, although this year already has one: {draft}")
            question(self, [format_html(doubt, draft=link)])
        return self.cleaned_data


class CopyForm(YearForm):
    """The year of a copy, and each of the plan's `texts` that names a year, with that year moved."""

    def __init__(self, data: Any, *, plan: Plan, texts: Mapping[str, str], **kwargs: Any) -> None:
        self.plan, self.texts, year = plan, texts, max(plan.year + 1, timezone.localdate().year)
        super().__init__(data, initial={"year": year}, **kwargs)
        for key, text in texts.items():
            label, longest = _label_and_length(key)
            self.fields[key] = forms.CharField(
                label=label,
                initial=for_year(text, plan.year, year),
                help_text=gettext("In %(year)s: %(text)s") % {"year": plan.year, "text": text},
                max_length=max(longest, len(text)),
                required=False,
            )

    def clean(self) -> dict[str, Any]:
        """A text that was left as proposed follows the year that was typed."""
        cleaned = super().clean()
        if self.errors:
            return cleaned
        texts = {
            key: for_year(text, self.plan.year, cleaned["year"])
            if cleaned[key] in {"", self.fields[key].initial}
            else cleaned[key]
            for key, text in self.texts.items()
        }
        return {"year": cleaned["year"], "texts": texts}


def _label_and_length(key: str) -> tuple[str, int]:
    if key in PARAMETERS:
        return str(PARAMETERS[key].label), LONGEST_RULE
    if key == "title":
        return gettext("Title"), 120
    return gettext("Content item %(number)s") % {"number": key.removeprefix("item_")}, LONGEST_ITEM


class CreateForm(YearForm):
    scheme = forms.ChoiceField(label=_("Scheme"), widget=forms.RadioSelect)
    title = forms.CharField(label=_("Title"), required=False, max_length=120)
    field_order = ("scheme", "year", "title")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["scheme"].choices = [(p.key, p.name) for p in presets().values()]  # type: ignore[attr-defined]


class ScheduleForm(VersionForm):
    """First and last day of every stage, or the last alone; both empty: the stage has no dates of its own."""

    def __init__(
        self, data: Any = None, *, schedule: Mapping[str, tuple[date, date]], stages: Sequence[str], **kwargs: Any
    ) -> None:
        super().__init__(data, **kwargs)
        self.stages = stages
        for stage in stages:
            first, last = schedule.get(stage, (None, None))
            for end, initial, label in (("first", first, _("start date")), ("last", last, _("deadline"))):
                self.fields[f"{stage}__{end}"] = DayField(label=label, required=False, initial=initial)

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or {}
        for stage in self.stages:
            first, last = cleaned.get(f"{stage}__first"), cleaned.get(f"{stage}__last")
            if first is None and f"{stage}__first" in cleaned:
                cleaned[f"{stage}__first"] = last  # a deadline alone
            elif first and last is None and f"{stage}__last" in cleaned:
                self.add_error(f"{stage}__last", _("Enter the deadline too, or neither date."))
            elif first and last and last < first:
                self.add_error(f"{stage}__last", _("The end date cannot be before the start date."))
        return cleaned

    def changes(self) -> dict[str, Any]:
        days = {
            stage: (first, self.cleaned_data[f"{stage}__last"])
            for stage in self.stages
            if (first := self.cleaned_data[f"{stage}__first"])
        }
        return {**super().changes(), "schedule": days}

    def rows(self) -> list[tuple[str, BoundField, BoundField]]:
        """(stage, first day, last day)."""
        return [(stage, self[f"{stage}__first"], self[f"{stage}__last"]) for stage in self.stages]

    def days_of(self, stage: str) -> tuple[date, date] | None:
        """What the boxes say; None while one is empty or cannot be read."""
        names = (f"{stage}__first", f"{stage}__last")
        if self.is_bound and self.errors.keys() & set(names):
            return None
        first, last = (self.cleaned_data[name] if self.is_bound else self.fields[name].initial for name in names)
        return (first, last) if first and last else None


class DetailsForm(ScheduleForm):
    """Title, content items and the dates of a draft."""

    title = forms.CharField(label=_("Title"), max_length=120)
    items = LongTextField(
        label=_("Content items"), help_text=_("One item per line."), widget=forms.Textarea(attrs={"rows": 10})
    )

    def changes(self) -> dict[str, Any]:
        items = [line.strip() for line in self.cleaned_data["items"].splitlines() if line.strip()]
        return {**super().changes(), "title": self.cleaned_data["title"], "content_items": items}


class ReasonForm(forms.Form):
    reason = ReasonField(longest=LONG_TEXT, widget=forms.Textarea(attrs={"rows": 3}))


class AmendForm(ReasonForm, ScheduleForm, RulesForm):
    """Dates and those rules that publishing did not freeze, with the reason."""

    def changes(self) -> dict[str, Any]:
        """A stage that gets its first dates is switched on."""
        changes = {**super().changes(), "reason": self.cleaned_data["reason"]}
        dated = {stage for stage in changes["schedule"] if not self.fields[f"{stage}__last"].initial}
        if "stages" in self.keys and "stages" not in changes["parameters"]:
            kept = set(self.parameters["stages"]["value"])
            if dated.intersection(SWITCHED_STAGES) - kept:
                stages = [stage for stage in SWITCHED_STAGES if stage in kept | dated]
                changes["parameters"]["stages"] = {"value": stages, "basis": ""}
        return changes
