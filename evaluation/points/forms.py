"""Forms for points tables and quarters."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils.translation import gettext_lazy as _

from evaluation.duty.kinds import Kind
from evaluation.points.editing import changed, with_line
from evaluation.points.rules import Band, Heading, Line, Table
from evaluation.points.wording import ONCE, ORIGINS, words_of
from evaluation.roster.forms.tables import TableForm

ONCE_CHOICES = [("", _("every time")), *ONCE.items()]
LINE = ("title", "points", "cap", "once", "basis")
MORE_BANDS = 1  # empty rows


def points_field(label: Any, **options: Any) -> forms.DecimalField:
    return forms.DecimalField(label=label, max_digits=6, decimal_places=2, **options)


@dataclass(frozen=True, slots=True)
class LineFields:
    """A line of the table and its form fields."""

    line: Line
    fields: list[BoundField]

    @property
    def words(self) -> str:
        return words_of(self.line)

    @property
    def source(self) -> str:
        return self.line.basis or str(ORIGINS[self.line.origin])

    @property
    def open(self) -> bool:
        return any(field.errors for field in self.fields)


class RulesForm(forms.Form):
    """Edits a whole points table on one page, preserving untouched values."""

    lock_version = forms.IntegerField(widget=forms.HiddenInput)
    new_kind = forms.ChoiceField(label=_("What counts"), choices=[("", "—"), *Kind.choices], required=False)
    new_heading = forms.CharField(label=_("Points category"), max_length=40, required=False)
    new_title = forms.CharField(label=_("Wording in your rules"), max_length=60, required=False)
    new_points = points_field(_("Points"), required=False)

    def __init__(self, data: Any = None, *, rules: Table, lock_version: int) -> None:
        super().__init__(data, initial={"lock_version": lock_version})
        self.rules = rules
        self.fields["new_heading"].widget = forms.Select(choices=[(one.title, one.title) for one in rules.headings])
        for line in rules.lines:
            self._add_line(line)
        bands = [*rules.bands, *[None] * MORE_BANDS]
        for number, band in enumerate(bands):
            self._add_band(number, band)
        self.band_count = len(bands)
        self.fields["ranks"] = forms.BooleanField(
            label=_("Show ranks (名次) on the published sheet"), required=False, initial=rules.ranks
        )

    def _add_line(self, line: Line) -> None:
        fields = {
            "title": forms.CharField(label=_("Wording in your rules"), max_length=60),
            "points": points_field(_("Points")),
            "cap": points_field(_("Yearly maximum"), required=False),
            "once": forms.ChoiceField(label=_("How often it counts"), choices=ONCE_CHOICES, required=False),
            "basis": forms.CharField(label=_("Rule source"), max_length=100, required=False),
            "gone": forms.BooleanField(label=_("Remove this item"), required=False),
        }
        for name, field in fields.items():
            field.initial = getattr(line, name, None)
            self.fields[f"{line.code}-{name}"] = field
        for place, (role, worth) in enumerate(line.by_role.items()):
            self.fields[f"{line.code}-role-{place}"] = points_field(role, initial=worth)

    def _add_band(self, number: int, band: Band | None) -> None:
        label, first = _("Band"), _("Minimum points (blank for the lowest band)")
        self.fields[f"band-{number}-title"] = forms.CharField(
            label=label, max_length=20, required=False, initial=band and band.title
        )
        self.fields[f"band-{number}-at_least"] = points_field(first, required=False, initial=band and band.at_least)
        self.fields[f"band-{number}-talk"] = forms.BooleanField(
            label=_("Hold a reminder talk with deputies in this band"), required=False, initial=band and band.talk
        )

    @property
    def headings(self) -> Iterator[tuple[Heading, list[LineFields]]]:
        for heading in self.rules.headings:
            yield heading, [LineFields(line, self._starting(f"{line.code}-")) for line in heading.lines]

    @property
    def bands(self) -> list[list[BoundField]]:
        return [self._starting(f"band-{number}-") for number in range(self.band_count)]

    @property
    def new_line(self) -> list[BoundField]:
        return self._starting("new_")

    def _starting(self, prefix: str) -> list[BoundField]:
        return [self[name] for name in self.fields if name.startswith(prefix)]

    def clean(self) -> dict[str, Any]:
        """Return the edited table as `rules`."""
        typed = self.cleaned_data
        for number in range(self.band_count):
            title, first = typed.get(f"band-{number}-title"), typed.get(f"band-{number}-at_least")
            if first is not None and not title:
                self.add_error(f"band-{number}-title", _("Enter a band name."))
        if typed.get("new_kind") and typed.get("new_points") is None:
            self.add_error("new_points", _("Enter the number of points."))
        if self.errors:
            return {}
        return {"rules": self._edited(typed), "lock_version": typed["lock_version"]}

    def _edited(self, typed: dict[str, Any]) -> Table:
        lines, removed = {}, set()
        for line in self.rules.lines:
            values = {name: typed[f"{line.code}-{name}"] for name in LINE}
            values["once"] = values["once"] or None
            values["by_role"] = {role: typed[f"{line.code}-role-{at}"] for at, role in enumerate(line.by_role)}
            lines[line.code] = values
            if typed[f"{line.code}-gone"]:
                removed.add(line.code)
        rows = [
            [typed[f"band-{number}-{name}"] for name in ("title", "at_least", "talk")]
            for number in range(self.band_count)
        ]
        table = changed(self.rules, lines, removed, [Band(*row) for row in rows if row[0]], ranks=typed["ranks"])
        heading = typed["new_heading"] or self.rules.headings[-1].title
        return with_line(table, heading, self._new(typed)) if typed["new_kind"] else table

    def _new(self, typed: dict[str, Any]) -> Line:
        kind = Kind(typed["new_kind"])
        taken = {line.code for line in self.rules.lines}
        code = next(code for number in range(1, 99) if (code := f"{kind}{number if number > 1 else ''}") not in taken)
        return Line(
            code, typed["new_title"] or str(kind.label), typed["new_points"], origin="local", kinds=(kind.value,)
        )


class AdoptForm(forms.Form):
    year = forms.IntegerField(label=_("First year in force"), min_value=2000, max_value=2100)
    basis = forms.CharField(
        label=_("Who adopted it, and when"),
        max_length=200,
        help_text=_("This appears on the printed table. For example, “区人大常委会2026年3月25日通过”."),
    )


class LedgerForm(TableForm):
    """Uploads the office's ledger for last year."""


class QuarterForm(forms.Form):
    year = forms.IntegerField(label=_("Year"), min_value=2000, max_value=2100)
    number = forms.TypedChoiceField(label=_("Quarter"), choices=[(n, n) for n in range(1, 5)], coerce=int)
    check_until = forms.DateField(
        label=_("Deadline for deputies to check"),
        widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"),
    )
