"""Forms for points tables and quarters."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.utils import timezone
from django.utils.datastructures import MultiValueDict
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField
from documents.forms.seen import key_row
from documents.names import unmarked
from documents.spelling import Spellings
from evaluation.base.core.recording import event_day_error
from evaluation.base.roster.forms.tables import TableForm
from evaluation.outcomes.points.forms.editing import changed, with_line
from evaluation.outcomes.points.forms.rule_fields import (
    BandRows,
    RolePointsField,
    add_fields,
    heading_fields,
    kinds_field,
    line_fields,
    points_field,
    rare_line_fields,
    role_field,
    starting,
    tick,
    unit_field,
)
from evaluation.outcomes.points.reach import KINDS, dead_lines
from evaluation.outcomes.points.rules import ZERO, Heading, Line, Table
from evaluation.outcomes.points.wording import ORIGINS, number, words_of
from evaluation.work.duty.forms import READERS_OF_RECORDS
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.records.mandates import MandatesByName

BLANK = {"once": None, "least": 0, "expected": 0, "per_extra": ZERO, "per_missing": ZERO}  # what an empty field means


@dataclass(frozen=True, slots=True)
class LineFields:
    """A line of the table and its form fields. `rare` and `kinds` are shown on request."""

    line: Line
    fields: list[BoundField]
    rare: Sequence[BoundField] = ()
    kinds: BoundField | None = None

    @property
    def words(self) -> str:
        return words_of(self.line)

    @property
    def source(self) -> str:
        return self.line.basis or str(ORIGINS[self.line.origin])

    @property
    def open(self) -> bool:
        return any(field.errors for field in (*self.fields, *self.rare, self.kinds) if field is not None)


def _copy_of(data: Any) -> MultiValueDict[str, Any]:
    if isinstance(data, MultiValueDict):
        return MultiValueDict(dict(data.lists()))
    return MultiValueDict({name: value if isinstance(value, list) else [value] for name, value in data.items()})


class RulesForm(forms.Form):
    """Edits a whole points table on one page, preserving untouched values."""

    lock_version = forms.IntegerField(widget=forms.HiddenInput)
    name = forms.CharField(label=_("Name of the table"), max_length=60, required=False)
    source = forms.CharField(label=_("Rule source"), max_length=200, required=False)
    base = points_field(_("Base points"), required=False, min_value=0)
    cap = points_field(_("Ceiling for the year"), required=False, min_value=1)
    note = forms.CharField(label=_("Note printed below the table"), max_length=300, required=False)
    ranks = tick(_("Show ranks (名次) on the published sheet"))
    new_title = forms.CharField(label=_("Wording in your rules"), max_length=60, required=False)
    new_points = points_field(_("Points"), required=False)
    new_unit = unit_field()
    new_kind = forms.ChoiceField(label=_("What counts"), choices=[("", "—"), *DutyKind.choices], required=False)
    new_role = role_field()
    new_heading = forms.CharField(label=_("Points category"), max_length=40, required=False)
    new_category = forms.CharField(label=_("Or a new category"), max_length=40, required=False)
    new_by_hand = tick(_("Entered by hand"))

    def __init__(self, data: Any = None, *, rules: Table, lock_version: int) -> None:
        known = {name: getattr(rules, name) for name in ("name", "source", "base", "cap", "note", "ranks")}
        self._sent = _copy_of(data or {})
        super().__init__(None if data is None else self._sent, initial={"lock_version": lock_version, **known})
        self.rules = rules
        titles = [(heading.title, heading.title) for heading in rules.headings]
        self.fields["new_heading"].widget = forms.Select(choices=titles)
        for place, heading in enumerate(rules.headings):
            add_fields(self, f"heading-{place}-", heading_fields(), heading)
            key_row(self, f"heading-{place}", f"heading {heading.title}")
        for line in rules.lines:
            self._add_line(line)
        self.band_rows = BandRows(self, rules.bands, _("Hold a reminder talk with deputies in this band"))

    def _add_line(self, line: Line) -> None:
        add_fields(self, f"{line.code}-", line_fields(line) | rare_line_fields(), line)
        for place, (role, worth) in enumerate(line.by_role.items()):
            self.fields[f"{line.code}-role-{place}"] = points_field(role, initial=worth, required=False)
            key_row(self, f"{line.code}-role-{place}", f"{line.code} {role}")
        self.fields[f"{line.code}-roles"] = RolePointsField(
            label=_("Further roles or levels, with points"), max_length=200, required=False
        )
        self.fields[f"{line.code}-kinds"] = kinds_field(line)
        self.fields[f"{line.code}-gone"] = tick(_("Remove this item"))
        self.fields[f"{line.code}-more"] = forms.BooleanField(widget=forms.HiddenInput, required=False, initial=True)
        if self.is_bound and f"{line.code}-more" not in self.data:  # the page shows these for one line at a time
            for name in ("kinds", *rare_line_fields()):
                initial, key = self.fields[f"{line.code}-{name}"].initial, f"{line.code}-{name}"
                self._sent.setlist(key, initial if isinstance(initial, list) else [str(initial)])

    @property
    def about(self) -> list[BoundField]:
        return [self[name] for name in ("name", "source", "base", "cap", "note")]

    @property
    def headings(self) -> Iterator[tuple[Heading, list[LineFields]]]:
        for heading in self.rules.headings:
            yield heading, [self._fields_of(line) for line in heading.lines]

    @property
    def sections(self) -> Iterator[tuple[Heading, list[BoundField], list[LineFields]]]:
        for place, (heading, lines) in enumerate(self.headings):
            yield heading, starting(self, f"heading-{place}-"), lines

    def _fields_of(self, line: Line) -> LineFields:
        rare = [self[f"{line.code}-{name}"] for name in ("roles", *rare_line_fields())]
        kinds = self[f"{line.code}-kinds"]
        usual = [
            field for field in starting(self, f"{line.code}-") if field not in (*rare, kinds) and not field.is_hidden
        ]
        return LineFields(line, usual, rare, kinds)

    @property
    def bands(self) -> list[list[BoundField]]:
        return self.band_rows.rows

    @property
    def new_line(self) -> list[BoundField]:
        return starting(self, "new_")

    @property
    def adding(self) -> bool:
        return any(field.errors for field in self.new_line)

    def clean(self) -> dict[str, Any]:
        """Return the edited table as `rules`."""
        typed = self.cleaned_data
        bands = self.band_rows.cleaned(typed)
        adds = bool(typed.get("new_kind") or typed.get("new_title") or typed.get("new_points") is not None)
        if adds and typed.get("new_points") is None:
            self.add_error("new_points", _("Enter the number of points."))
        if adds and not typed.get("new_kind") and not typed.get("new_title"):
            self.add_error("new_title", _("Enter the item's wording."))
        if self.errors:
            return {}
        lines = {line.code: self._values(line, typed) for line in self.rules.lines}
        removed = {code for code in lines if typed[f"{code}-gone"]}
        table = changed(self.rules, lines, removed, bands, ranks=typed["ranks"])
        if adds:
            heading = typed["new_category"] or typed["new_heading"] or self.rules.headings[-1].title
            table = with_line(table, heading, self._new(typed))
        table = self._with_frame(table, typed)
        self._check(table)
        return {} if self.errors else {"rules": table, "lock_version": typed["lock_version"]}

    def _values(self, line: Line, typed: dict[str, Any]) -> dict[str, Any]:
        names = [*line_fields(line), *rare_line_fields()]
        values = {name: typed[f"{line.code}-{name}"] for name in names}
        values |= {name: blank for name, blank in (BLANK | {"unit": line.unit}).items() if not values.get(name, True)}
        roles = {role: typed[f"{line.code}-role-{place}"] for place, role in enumerate(line.by_role)}
        values["by_role"] = {role: worth for role, worth in roles.items() if worth is not None}
        values["by_role"] |= typed[f"{line.code}-roles"]
        kinds = typed[f"{line.code}-kinds"]
        if {*kinds} != KINDS & {*line.counts}:
            values["kinds"] = tuple(kinds) or ("none",)
        return values

    def _with_frame(self, table: Table, typed: dict[str, Any]) -> Table:
        """The table's own fields and those of its headings. A heading goes with its last line."""
        headings = list(table.headings)
        for place, heading in enumerate(headings[: len(self.rules.headings)]):
            values = {name: typed[f"heading-{place}-{name}"] for name in heading_fields()}
            values["title"] = values["title"] or heading.title
            headings[place] = replace(heading, **values)
        table = replace(
            table,
            headings=tuple(heading for heading in headings if heading.lines),
            source=typed["source"],
            base=typed["base"] or ZERO,
            cap=typed["cap"],
            note=typed["note"],
        )
        if typed["name"] in {"", table.name}:
            return table
        return replace(table, name=typed["name"], name_en=typed["name"], completeness="local")

    def _new(self, typed: dict[str, Any]) -> Line:
        """Duty records keep the code of a line that was entered by hand, so it must never come to mean another."""
        kind, taken = typed["new_kind"], {line.code for line in self.rules.lines}
        title = typed["new_title"] or str(DutyKind(kind).label)
        stem = kind if kind and not typed["new_by_hand"] else f"own_{hashlib.sha256(title.encode()).hexdigest()[:8]}"
        code = next(
            code for turn in range(1, len(taken) + 2) if (code := f"{stem}{turn if turn > 1 else ''}") not in taken
        )
        return Line(
            code,
            title,
            typed["new_points"],
            origin="local",
            kinds=(kind,) if kind else (),
            role=typed["new_role"],
            unit=typed["new_unit"] or "time",
            by_hand=typed["new_by_hand"],
        )

    def _check(self, table: Table) -> None:
        def refuse(line: Line, reason: Any) -> None:
            self.add_error(name if (name := f"{line.code}-title") in self.fields else "new_title", reason)

        for dead in dead_lines(table):
            refuse(dead.line, dead.reason)
        titles: set[tuple[str, str]] = set()
        for line in table.lines:
            if (line.title, line.role) in titles:
                refuse(line, _("Another item has the same wording. A ledger could not tell them apart."))
            titles.add((line.title, line.role))
        if not titles:
            self.add_error(None, _("A table needs at least one item."))
        if table.cap is not None and table.base > table.cap:
            self.add_error("base", _("The base points cannot be above the ceiling."))


class HandEntryForm(forms.Form):
    """One row of the ledger. An item whose points depend on a role or level is offered once for each."""

    name = forms.CharField(label=_("Deputy"), max_length=60)
    item = forms.ChoiceField(label=_("Scoring item"))
    day = DayField(label=_("Date"))
    quantity = points_field(_("Quantity"), initial=1, min_value=Decimal("0.01"), max_value=999)
    title = forms.CharField(label=_("Short description"), max_length=120, required=False, help_text=READERS_OF_RECORDS)

    def __init__(self, data: Any = None, *, congress_id: int, rules: Table, year: int) -> None:
        super().__init__(data, initial={"day": min(timezone.localdate(), date(year, 12, 31))})
        self.congress_id = congress_id
        choices: list[Any] = [("", "—")]
        for heading in rules.headings:
            items = [
                (f"{line.code}:{role}", f"{line.title}{f'：{role}' if role else ''}（{number(line.worth(role))}）")
                for line in heading.lines
                for role in dict.fromkeys([line.role, *line.by_role])
                if not line.granted
            ]
            choices.append((heading.title, items))
        self.fields["item"].choices = choices  # type: ignore[attr-defined]  # a ChoiceField

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        if self.errors:
            return {}
        name = typed.pop("name")
        namesakes = MandatesByName.of(self.congress_id, deputy__name__matches=unmarked(name))
        named = namesakes.serving(Spellings(namesakes.names).of(name), typed["day"])
        if len(named) != 1:
            several = _("Several deputies have this name. Enter it as it appears on the roster.")
            self.add_error("name", several if named else _("Nobody of this name was a deputy on that day."))
            return {}
        line, _colon, role = typed.pop("item").partition(":")
        return typed | {"mandate": named[0], "line": line, "role": role}


class BalancesForm(TableForm):
    field_order = ["until"]

    until = DayField(
        label=_("The balances cover everything up to"),
        required=False,
        help_text=_("Base points and records up to that day score nothing more. Blank means all of the year so far."),
    )

    def __init__(self, *args: Any, year: int, **options: Any) -> None:
        super().__init__(*args, **options)
        self.year = year

    def clean_until(self) -> date | None:
        until: date | None = self.cleaned_data["until"]
        if until and (until.year != self.year or event_day_error(until)):
            raise forms.ValidationError(_("Enter a day of %(year)s that is not in the future.") % {"year": self.year})
        so_far = min(timezone.localdate(), date(self.year, 12, 31))
        return until or (so_far if so_far.year == self.year else None)


class AdoptForm(forms.Form):
    year = NumberField(label=_("First year in force"), min_value=2000, max_value=2100)
    basis = forms.CharField(
        label=_("Who adopted it, and when"),
        max_length=200,
        help_text=_("This appears on the printed table. For example, “区人大常委会2026年3月25日通过”."),
    )


class LedgerForm(TableForm):
    """Uploads the office's ledger for last year."""


class QuarterForm(forms.Form):
    year = NumberField(label=_("Year"), min_value=2000, max_value=2100)
    number = forms.TypedChoiceField(label=_("Quarter"), choices=[(n, n) for n in range(1, 5)], coerce=int)
    check_until = DayField(
        label=_("Deadline for deputies to check"),
    )
