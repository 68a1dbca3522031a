"""The rules of a plan as a form: for each its value and, where the office sets its own, the basis."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from documents.forms.seen import key_row
from evaluation.base.core.wording import labelled
from evaluation.cycle.plan.ballots.known_rules import MOST_VOTES, VOTES_ONLY
from evaluation.cycle.plan.forms.grading_fields import (
    grading_fields,
    row_errors,
    rule_from,
    values_of,
    warning_fields,
    warning_rows,
    warnings_from,
)
from evaluation.cycle.plan.forms.parameter_fields import fields_for, value_from
from evaluation.cycle.plan.forms.refilling import card_typed, refilled, shows_rule
from evaluation.cycle.plan.kinds import SECTIONS
from evaluation.cycle.plan.parameters import (
    PARAMETERS,
    WORKFLOW_RULES,
    Rules,
    of_missing_stages,
    retained_in,
    with_defaults,
)
from evaluation.cycle.plan.recognition.dates import day_named, day_words, limit_named
from evaluation.cycle.plan.states import Source
from evaluation.cycle.plan.wording import words_in


class VersionForm(forms.Form):
    """Carries the `lock_version` the user saw. A rejected form keeps it, so resubmitting overwrites nothing."""

    lock_version = forms.IntegerField(widget=forms.HiddenInput)

    def changes(self) -> dict[str, Any]:
        """What the action takes."""
        return {"lock_version": self.cleaned_data["lock_version"]}


@dataclass(frozen=True, slots=True)
class Line:
    """One rule on the page: its title, value and source, and its fields when expanded."""

    name: str
    title: object
    words: str
    sources: list[tuple[str, str]]  # with their basis
    help: object
    rows: list[list[BoundField]]  # fields side by side
    basis: list[BoundField]
    unsaved: bool

    @property
    def open(self) -> bool:
        return any(field.errors for fields in (*self.rows, self.basis) for field in fields)

    @property
    def is_silent(self) -> bool:
        """Whether neither the scheme nor the office has set this rule."""
        return not self.open and not self.unsaved and all(source == Source.DEFAULT for source, _basis in self.sources)


class RulesForm(VersionForm):
    """The parameters `keys`; `changes()` has those that were changed: {key: {"value": …, "basis": …}}."""

    merges_hidden_fields = True  # they hold the rows that the chosen card does not show

    def __init__(
        self,
        data: Any = None,
        *,
        parameters: Mapping[str, Mapping[str, Any]],
        keys: tuple[str, ...],
        tries: bool = False,
        has_groups: bool = True,
        **kwargs: Any,
    ) -> None:
        parameters = with_defaults(parameters)
        offered = parameters.keys() - (set() if has_groups else {"second_report_months"})
        self.parameters, self.keys = parameters, tuple(key for key in keys if key in offered)
        self.rows_changed = False  # other fields than those that were sent
        self.made_anew = False  # grading rows were rebuilt; the user must review them before saving
        self.lacking: dict[str, str] = {}  # by field: what the grading rows lack
        self.tries = tries  # nothing is saved in any case
        if data is not None and "grading" in self.keys:
            data = self._with_rows(data.copy())
        super().__init__(data, **kwargs)
        for key in self.keys:
            self.fields.update(self._fields(key))
            basis = parameters[key].get("basis", "")
            self.fields[f"{key}__basis"] = forms.CharField(
                label=_("Basis (if set by the office)"), required=False, max_length=120, initial=basis
            )
        if {"retention", "stages"} <= set(self.keys):
            periods = parameters["retention"]["value"]
            for papers in periods.keys() - retained_in(periods, Rules.of(parameters)):
                self.fields[f"retention__{papers}"].widget = forms.HiddenInput()
        if not has_groups and "reviewed_by" in self.keys:
            self._drop_group_leaders()
        if not has_groups and "after_poor" in self.keys:
            self._drop_second_report()

    def _drop_second_report(self) -> None:
        """Only deputies report a second time. Other subjects have further ratings."""
        field: Any = self.fields["after_poor"]
        field.choices = [choice for choice in field.choices if choice[0] != "second_report"]

    def _drop_group_leaders(self) -> None:
        """Only deputies have them. A plan that names them already gets the office, which reviews in their place."""
        field: Any = self.fields["reviewed_by"]
        field.choices = [choice for choice in field.choices if choice[0] != "group_leader"]
        field.initial = "office" if field.initial == "group_leader" else field.initial

    def _with_rows(self, data: Any) -> Any:
        """What was typed, with the rows that belong to its card and its scale."""
        self.rows_changed = data.get("grading__known") != data.get("grading__shown")
        data["grading__known"] = card_typed(data)
        for name, value in (anew := refilled(data)).items():
            data[name] = value
        self.made_anew = bool(anew)
        self.rows_changed |= self.made_anew
        data["grading__known"] = data["grading__shown"] = card_typed(data)
        return data

    def _fields(self, key: str) -> dict[str, forms.Field]:
        if key not in ("grading", "warnings"):
            return dict(fields_for(key, self.parameters[key]["value"]))
        rule, warnings, scale = (self.parameters[name]["value"] for name in ("grading", "warnings", "scale"))
        values = self.data if self.is_bound else values_of(rule, warnings, scale)
        for place, title in enumerate(scale if key == "grading" else [*(row["words"] for row in warnings), ""]):
            key_row(self, f"{key}__{place}", f"{key} {title}")
        return dict(grading_fields(values) if key == "grading" else warning_fields(values))

    def clean_rectify_within(self) -> str:
        typed = "".join(self.cleaned_data["rectify_within"].split()).removesuffix("完成整改")
        words = f"{typed.removesuffix('内')}内" if typed else ""
        if words and limit_named(words) is None:
            raise forms.ValidationError(
                _("No deadline can be counted from this. Write “反馈后3个月内” or “会后60日内”.")
            )
        return words

    def clean_measures_by(self) -> str:
        typed = "".join(self.cleaned_data["measures_by"].split()).removesuffix("前")
        if not typed:
            return ""
        if (day := day_named(typed, date.min)) is None:
            raise forms.ValidationError(_("Write the month and the day, as in “12月5日”."))
        return day_words(day)

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or {}
        if "grading" in self.keys and not self._keeps_rule:
            self.lacking = row_errors(cleaned, cleaned.get("scale", []))
        for name, error in self.lacking.items():
            if self.tries:  # a mark on the field would stay while the clerk fills it in
                self.add_error(None, labelled(str(self.fields[name].label), error))
            else:
                self.add_error(name, error)
        if self.made_anew and not self.tries:
            self.add_error(None, _("The grade conditions now match your choice. Check them and save again."))
        for row in warning_rows(cleaned):
            for part in ("votes", "share", "words"):
                if cleaned.get(f"{row}__{part}") == "":
                    self.add_error(f"{row}__{part}", _("A warning needs votes, a share and wording."))
        return cleaned

    @property
    def _keeps_rule(self) -> bool:
        """Rows that nobody touched leave the plan's rule as it is, whatever the order of its steps."""
        rule, scale = (self.parameters[key]["value"] for key in ("grading", "scale"))
        is_graded = rule and rule["steps"] and self.cleaned_data.get("grading__known") not in (VOTES_ONLY, MOST_VOTES)
        return bool(is_graded) and self.cleaned_data.get("scale") == scale and shows_rule(self.data, rule, scale)

    def changes(self) -> dict[str, Any]:
        changed = {}
        for key in self.keys:
            entry = {"value": self._typed(key), "basis": self.cleaned_data[f"{key}__basis"].strip()}
            known = self.parameters[key]
            if (
                entry["value"] != known["value"]
                and known["source"] != Source.LOCAL
                and entry["basis"] == known["basis"]
            ):
                entry["basis"] = ""  # the cited clause applied to the old value
            if entry["value"] != known["value"] or entry["basis"] != known.get("basis", ""):
                changed[key] = entry
        return {**super().changes(), "parameters": changed}

    def _typed(self, key: str) -> Any:
        """What was typed, as the plan keeps it."""
        if key == "grading":
            kept = self.parameters[key]["value"]
            return kept if self._keeps_rule else rule_from(self.cleaned_data, self.cleaned_data["scale"])
        if key == "warnings":
            return warnings_from(self.cleaned_data, self.cleaned_data["scale"])
        return value_from(key, self.cleaned_data)

    def value(self, key: str) -> Any:
        """What the page shows: what was typed where it can be read, else what the plan says."""
        read = [*self.names(key), "scale"] if key in ("grading", "warnings") else self.names(key)
        if not self.is_bound or any(self.has_error(name) or name in self.lacking for name in read):
            return self.parameters[key]["value"]
        return self._typed(key)

    def rules(self) -> Rules | None:
        """The plan's rules with what was typed; None while something cannot be read."""
        if self.is_bound and self.errors:
            return None
        return Rules.of({**self.parameters, **{key: {"value": self.value(key)} for key in self.keys}})

    @cached_property
    def rule_lines(self) -> list[Line]:
        return [self.line(key) for key in self.keys]

    def sections(self) -> list[tuple[object, list[Line]]]:
        """The rules that change the work, then what the scheme or the office says, section by section."""
        road = [line for line in self._in_effect if line.name in WORKFLOW_RULES]
        stated = [line for line in self._in_effect if not line.is_silent and line.name not in WORKFLOW_RULES]
        found: list[tuple[object, list[Line]]] = [(_("How the work is done"), road)]
        for section, title in SECTIONS.items():
            found.append((title, [line for line in stated if PARAMETERS[line.name].section == section]))
        return [(title, lines) for title, lines in found if lines]

    def usual(self) -> list[Line]:
        """The rules on which the scheme is silent: they are as usual."""
        return [line for line in self._in_effect if line.is_silent and line.name not in WORKFLOW_RULES]

    @cached_property
    def dormant(self) -> list[Line]:
        """The rules of the stages that the plan lacks. They stand where those stages are switched on."""
        missing = of_missing_stages(self.parameters) if "stages" in self.keys else ()
        return [line for line in self.rule_lines if line.name in missing]

    @property
    def has_dormant_errors(self) -> bool:
        return any(line.open for line in self.dormant)

    @property
    def _in_effect(self) -> list[Line]:
        return [line for line in self.rule_lines if line not in self.dormant]

    def line(self, key: str) -> Line:
        parameter = PARAMETERS[key]
        return self.joined(
            key, parameter.label, words_in(self.parameters, key, self.value(key)), [key], self.names(key)
        )

    def joined(
        self, name: str, title: object, words: str, keys: list[str], names: Iterable[str], *, clause: bool = True
    ) -> Line:
        """A line for several parameters or part of one. `clause`: whether to ask for the rule's basis."""
        fields = [field for field in names if not self.fields[field].widget.is_hidden]
        return Line(
            name=name,
            title=title,
            words=words,
            sources=[(self.parameters[key]["source"], self.parameters[key].get("basis", "")) for key in keys],
            help=PARAMETERS[keys[0]].help if len(fields) > 1 else "",
            rows=[[self[field] for field in row] for _row, row in groupby(fields, _row_of)],
            basis=[self[f"{key}__basis"] for key in keys if clause],
            unsaved=any(self.value(key) != self.parameters[key]["value"] for key in keys),
        )

    def names(self, key: str) -> list[str]:
        """The fields of one parameter."""
        return [name for name in self.fields if name.split("__")[0] == key and not name.endswith("__basis")]

    def conditions(self) -> list[str]:
        """The fields of the grading rule that belong to one grade each, and their order."""
        return [*(name for name in self.names("grading") if name.split("__")[1].isdecimal()), "grading__first"]


def _row_of(name: str) -> str:
    """Fields side by side: the parts of one condition."""
    key, *parts = name.split("__")
    return parts[0] if parts and (key == "grading" or parts[0].isdecimal()) else key
