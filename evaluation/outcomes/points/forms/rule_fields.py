"""The fields of a line, a heading and a list of bands, for the forms of points tables and appraisals."""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DecimalNumberField, NumberField
from documents.forms.seen import key_row
from evaluation.outcomes.points.rules import CO_SIGNER, LEAD, Band, Line, highest_first
from evaluation.outcomes.points.wording import ONCE, UNITS
from evaluation.work.duty.kinds import DutyKind

ONCE_CHOICES = [("", _("every time")), *ONCE.items()]
MORE_BANDS = 3  # empty rows
Fields = dict[str, forms.Field]


def points_field(label: Any, **options: Any) -> forms.DecimalField:
    return DecimalNumberField(label=label, max_digits=6, decimal_places=2, **options)


def tick(label: Any, **options: Any) -> forms.BooleanField:
    return forms.BooleanField(label=label, required=False, **options)


class RolePointsField(forms.CharField):
    """“国家级10，省级8” → points by role."""

    def clean(self, value: Any) -> dict[str, Decimal]:
        points = {}
        for part in filter(None, map(str.strip, re.split(r"[,，、;；]", super().clean(value)))):
            pair = re.fullmatch(r"(\S{0,19}?[^\s\d:：=.-])[\s:：=]*(-?\d{1,4}(?:\.\d\d?)?)分?", part)
            if pair is None:
                raise forms.ValidationError(_("Enter each role with its points, like “国家级10，省级8”."))
            points[pair[1]] = Decimal(pair[2])
        return points


def unit_field() -> forms.ChoiceField:
    return forms.ChoiceField(label=_("Counted per"), choices=list(UNITS.items()), required=False)


def role_field(current: str = "") -> forms.ChoiceField:
    roles = [(role, role) for role in dict.fromkeys(filter(None, (LEAD, CO_SIGNER, current)))]
    return forms.ChoiceField(label=_("Only for this role"), choices=[("", _("any role")), *roles], required=False)


def line_fields(line: Line) -> Fields:
    """What offices change most. Each is named like the line's attribute."""
    return {
        "title": forms.CharField(label=_("Wording in your rules"), max_length=60),
        "points": points_field(_("Points")),
        "unit": unit_field(),
        "cap": points_field(_("Yearly maximum"), required=False),
        "once": forms.ChoiceField(label=_("How often it counts"), choices=ONCE_CHOICES, required=False),
        "role": role_field(line.role),
        "basis": forms.CharField(label=_("Rule source"), max_length=100, required=False),
        "by_hand": tick(_("Entered by hand")),
        "veto": tick(_("A veto (一票否决)")),
    }


def rare_line_fields() -> Fields:
    count: dict[str, Any] = {"min_value": 0, "max_value": 999, "required": False}
    return {
        "least": NumberField(label=_("Talk if fewer than this in a year"), **count),
        "expected": NumberField(label=_("Quantity that earns the points"), **count),
        "per_extra": points_field(_("Points for each one more"), required=False),
        "per_missing": points_field(_("Deduction for each one short"), required=False),
        "granted": tick(_("Everybody starts with these points")),
        "empties": tick(_("Sets its category to zero")),
    }


def kinds_field(line: Line) -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label=_("Records that it counts"),
        choices=DutyKind.choices,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        initial=[kind for kind in line.counts if kind in DutyKind.values],
    )


def heading_fields() -> Fields:
    return {
        "title": forms.CharField(label=_("Points category"), max_length=40, required=False),
        "cap": points_field(_("Yearly maximum"), required=False),
        "floor": points_field(_("Yearly minimum"), required=False),
        "bonus": tick(_("Bonus: not limited by the ceiling")),
    }


class BandRows:
    """The rows of a form in which bands are edited, added and removed."""

    def __init__(self, form: forms.BaseForm, bands: Sequence[Band], talk: Any) -> None:
        self.form, self.count = form, len(bands) + MORE_BANDS
        for number, band in enumerate([*bands, *[None] * MORE_BANDS]):
            fields: Fields = {
                "title": forms.CharField(label=_("Band"), max_length=20, required=False),
                "at_least": points_field(_("Minimum points (blank for the lowest band)"), required=False),
                "talk": tick(talk),
            }
            add_fields(form, f"band-{number}-", fields, band)
            key_row(form, f"band-{number}", f"band {band.title}" if band else f"new band {number - len(bands)}")

    @property
    def rows(self) -> list[list[forms.BoundField]]:
        return [starting(self.form, f"band-{number}-") for number in range(self.count)]

    def cleaned(self, typed: Mapping[str, Any]) -> tuple[Band, ...]:
        """Highest first. A band that nobody could be in is an error of the form."""
        bands: list[Band] = []
        for number in range(self.count):
            title, first, talk = (typed.get(f"band-{number}-{name}") for name in ("title", "at_least", "talk"))
            if first is not None and not title:
                self.form.add_error(f"band-{number}-title", _("Enter a band name."))
            elif title and any(title == band.title or first == band.at_least for band in bands):
                self.form.add_error(f"band-{number}-title", _("Another band has the same name or the same minimum."))
            elif title:
                bands.append(Band(title, first, bool(talk)))
        return highest_first(bands)


def add_fields(form: forms.BaseForm, prefix: str, fields: Fields, values: object) -> None:
    for name, field in fields.items():
        field.initial = getattr(values, name, None)
        form.fields[prefix + name] = field


def starting(form: forms.BaseForm, prefix: str) -> list[forms.BoundField]:
    return [form[name] for name in form.fields if name.startswith(prefix)]
