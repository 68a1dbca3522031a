"""The fields that edit one parameter of a plan, by the kind of its value."""

import re
from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from documents.bundle.retention import RETAINED
from documents.forms.fields import NumberField
from documents.forms.limits import LongTextField
from documents.numerals import read_numeral
from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.kinds import BASES, OPERATORS, POOR_WHEN, Parameter, ParameterKind
from evaluation.cycle.plan.parameters import PARAMETERS

Fields = list[tuple[str, forms.Field]]

MOST_DAYS, LONGEST_AWAY = 5, 60
LONGEST_RULE = 300  # characters
_LARGEST = 100_000  # enough for words and voters; so many days from now are still a date


def _in_figures(text: str) -> str:
    """A share as rules of procedure word it: 半数, 三分之二."""
    part = re.fullmatch(r"([二三四五六七八九十])分之([一二三四五六七八九])", text)
    if part:
        return f"{read_numeral(part[2])}/{read_numeral(part[1])}"
    return "1/2" if text in ("半数", "一半") else text


def share_of(text: str) -> str:
    """A share as the plan keeps it. Raises ValidationError for what is no share between 0 and 1."""
    plain = _in_figures(text.strip().replace("％", "%").replace("／", "/"))
    try:
        share = Fraction(plain[:-1]) / 100 if plain.endswith("%") else Fraction(plain)
    except ValueError, ZeroDivisionError:
        share = Fraction(-1)
    if not 0 <= share <= 1:
        raise ValidationError(_("“%(text)s” is not a valid share. Enter it like 1/2, 2/3 or 80%%.") % {"text": text})
    return str(share)


def shown_share(share: str) -> str:
    """A share as people type it: 50%, but 2/3; empty where there is none."""
    percent = Fraction(share or "1/3") * 100
    return f"{percent}%" if percent.denominator == 1 else share


class ShareField(forms.CharField):
    """A share between 0 and 1, typed as 1/2 or 50%; empty only where it is not required."""

    def clean(self, value: Any) -> str:
        text = super().clean(value)
        return share_of(text) if text else ""


class GradesField(LongTextField):
    """Grades, one a line: ["满意", "不满意"]."""

    widget = forms.Textarea(attrs={"rows": 5})

    def prepare_value(self, value: Any) -> Any:
        return "\n".join(value) if isinstance(value, list | tuple) else value

    def clean(self, value: Any) -> list[str]:
        return listed(super().clean(value))


def listed(text: str) -> list[str]:
    """The non-blank lines, stripped."""
    return [line.strip() for line in text.splitlines() if line.strip()]


class DaysField(forms.CharField):
    """Numbers of working days, typed with commas or blanks between them: [5, 3, 1]."""

    def prepare_value(self, value: Any) -> Any:
        return join_words(value) if isinstance(value, list | tuple) else value

    def clean(self, value: Any) -> list[int]:
        words = re.split(r"[\s,，、;；]+", super().clean(value).strip()) if value else []
        words = [word for word in words if word]
        if len(words) > MOST_DAYS or not all(w.isdecimal() and 1 <= int(w) <= LONGEST_AWAY for w in words):
            facts = {"most": MOST_DAYS, "longest": LONGEST_AWAY}
            raise ValidationError(
                _("Enter up to %(most)s numbers between 1 and %(longest)s, for example 5, 3, 1.") % facts
            )
        return sorted({int(word) for word in words})


def fields_for(key: str, value: Any) -> Fields:
    """The fields of a parameter, named by its key or `<key>__<part>`."""
    parameter = PARAMETERS[key]
    if parameter.kind in _COMPOSED:
        return [(f"{key}__{part}", field) for part, field in _COMPOSED[parameter.kind](value)]
    facts: dict[str, Any] = {"label": parameter.label, "help_text": parameter.help, "initial": value}
    return [(key, _SINGLE.get(parameter.kind, _text)(parameter, facts))]


def value_from(key: str, cleaned: Mapping[str, Any]) -> Any:
    """The value as the plan keeps it, of what was typed into the fields of `fields_for`."""
    if PARAMETERS[key].kind not in _COMPOSED:
        return cleaned[key]
    parts = {name.partition("__")[2]: value for name, value in cleaned.items() if _is_part(name, key)}
    return {
        part: value for part, value in parts.items() if value or part not in {"at_least", "share_level", "due_level"}
    }


def _is_part(name: str, key: str) -> bool:
    return name.startswith(f"{key}__") and name != f"{key}__basis"


def _text(_parameter: Parameter, facts: dict[str, Any]) -> forms.Field:
    return LongTextField(required=False, longest=LONGEST_RULE, **facts)


def _some_of(parameter: Parameter, facts: dict[str, Any]) -> forms.Field:
    choices = list(parameter.choices.items())
    return forms.MultipleChoiceField(choices=choices, required=False, widget=forms.CheckboxSelectMultiple, **facts)


def _share(_parameter: Parameter, facts: dict[str, Any]) -> forms.Field:
    shown = facts["initial"] and shown_share(facts["initial"])
    return ShareField(required=False, max_length=12, **{**facts, "initial": shown})


_SINGLE: dict[ParameterKind, Callable[[Parameter, dict[str, Any]], forms.Field]] = {
    ParameterKind.NUMBER: lambda _parameter, facts: NumberField(min_value=0, max_value=_LARGEST, **facts),
    ParameterKind.SHARE: _share,
    ParameterKind.SWITCH: lambda _parameter, facts: forms.BooleanField(required=False, **facts),
    ParameterKind.ONE_OF: lambda parameter, facts: forms.ChoiceField(choices=list(parameter.choices.items()), **facts),
    ParameterKind.SOME_OF: _some_of,
    ParameterKind.GRADES: lambda _parameter, facts: GradesField(**facts),
    ParameterKind.WORKING_DAYS: lambda _parameter, facts: DaysField(required=False, max_length=40, **facts),
}


def _threshold(value: Any) -> Fields:
    operators, bases = list(OPERATORS.items()), list(BASES.items())
    return [
        ("op", forms.ChoiceField(label=_("More than or at least"), choices=operators, initial=value["op"])),
        ("share", ShareField(label=_("Share"), initial=shown_share(value["share"]), max_length=12)),
        ("base", forms.ChoiceField(label=_("Out of"), choices=bases, initial=value["base"])),
    ]


def _poor_votes(value: Any) -> Fields:
    when = forms.ChoiceField(label=_("Poor when"), choices=list(POOR_WHEN.items()), initial=value["op"])
    return list((dict(_threshold(value)) | {"op": when}).items())


def _coverage(value: Any) -> Fields:
    years, once, share = value["every_years"], value["once_a_term"], value["share_a_year"]
    level, due_level = value.get("share_level", ""), value.get("due_level", "")
    levels = [("", _("Every level that reports")), *PARAMETERS["reporting_level"].choices.items()]
    a_year = ShareField(label=_("Share per year"), required=False, initial=share and shown_share(share), max_length=12)
    return [
        ("every_years", NumberField(label=_("Within years (0: not stated)"), min_value=0, initial=years)),
        ("once_a_term", forms.BooleanField(label=_("Once a term"), required=False, initial=once)),
        (
            "due_level",
            forms.ChoiceField(label=_("These two hold for"), choices=levels, required=False, initial=due_level),
        ),
        ("share_a_year", a_year),
        ("at_least", forms.BooleanField(label=_("As a minimum"), required=False, initial=value.get("at_least"))),
        ("share_level", forms.ChoiceField(label=_("Share asked of"), choices=levels, required=False, initial=level)),
    ]


def _retention(value: Any) -> Fields:
    return [
        (name, NumberField(label=title, min_value=0, max_value=100, initial=value[name]))
        for name, title in RETAINED.items()
    ]


_COMPOSED: dict[ParameterKind, Callable[[Any], Fields]] = {
    ParameterKind.THRESHOLD: _threshold,
    ParameterKind.POOR_VOTES: _poor_votes,
    ParameterKind.COVERAGE: _coverage,
    ParameterKind.RETENTION: _retention,
}
