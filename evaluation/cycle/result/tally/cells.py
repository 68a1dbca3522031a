"""The cells of one subject on the form of a tally sheet, by the kind of ballot."""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from documents.forms.fields import NumberField
from evaluation.cycle.plan.parameters import Rules
from voting.count.outcomes import ScoreCount
from voting.count.totals import SheetTotals, TotalsRow, choice_row

MOST = 9999  # people or ballots
MOST_POINTS = 9_999_999
DROPPED = ("highest", "lowest")
Counted = TotalsRow | ScoreCount


def figure_field(label: Any, most: int = MOST, **options: Any) -> forms.IntegerField:
    box = forms.TextInput(attrs={"size": 4})
    return NumberField(label=label, min_value=0, max_value=most, widget=box, **options)


class TotalsField(forms.CharField):
    """Several totals, typed with blanks or commas between them; None if there are none."""

    def prepare_value(self, value: Any) -> Any:
        return " ".join(map(str, value)) if isinstance(value, tuple) else value

    def clean(self, value: Any) -> tuple[int, ...] | None:
        words = re.sub(r"[、，,；;]", " ", super().clean(value)).split()
        if not all(word.isdecimal() and len(word) <= len(str(MOST)) for word in words):
            raise forms.ValidationError(_("Enter whole numbers with spaces between them, such as 98 97 95."))
        return tuple(sorted(map(int, words))) or None


class Cells:
    """A line is a row of the form. Its key begins the names of its cells: the subject's code, and which criterion."""

    def __init__(self, rules: Rules) -> None:
        self.spec = spec = rules.ballot
        self.blank_abstains = rules.blank_is == "abstain"
        self.line_names = ("",) if spec.is_scored else spec.line_names
        heads = [_("%s: all points") % each.name for each in spec.criteria] if spec.is_scored else rules.scale
        self.columns = {str(index): heading for index, heading in enumerate(heads)}
        if spec.trim:
            self.columns |= {"highest": _("The %s highest totals") % spec.trim}
            self.columns |= {"lowest": _("The %s lowest totals") % spec.trim}
        self.columns |= {"blank": _("abstentions"), "invalid": _("Invalid")}

    def keys(self, code: str) -> list[str]:
        return [code] if len(self.line_names) == 1 else [f"{code}-c{line}" for line in range(len(self.line_names))]

    def of_line(self, key: str) -> list[str]:
        return [f"{key}-{column}" for column in self.columns]

    def of_subject(self, code: str) -> list[str]:
        return [cell for key in self.keys(code) for cell in self.of_line(key)]

    def fields(self, code: str, name: str) -> Iterator[tuple[str, forms.Field]]:
        for key, line in zip(self.keys(code), self.line_names, strict=True):
            for column, heading in self.columns.items():
                label, most = (
                    " · ".join(filter(None, (name, line, heading))),
                    MOST_POINTS if self.spec.is_scored else MOST,
                )
                if column in DROPPED:
                    yield f"{key}-{column}", TotalsField(label=label, required=False, max_length=600)
                else:
                    yield f"{key}-{column}", figure_field(label, most, required=False)

    def read(self, key: str, data: Mapping[str, Any], *, recused: bool, away: bool) -> Counted:
        """An empty cell is 0, but for two that follow from the totals: invalid rows, and those left unticked."""
        typed = {column: data[f"{key}-{column}"] for column in self.columns}
        returned, blank = data.get("returned") or 0, typed["blank"] or 0
        invalid = (data.get("invalid") or 0) if typed["invalid"] is None else typed["invalid"]
        numbers = tuple(number or 0 for column, number in typed.items() if column.isdecimal())
        if self.spec.is_scored:
            highest, lowest = (tuple(sorted(typed.get(end) or ())) for end in DROPPED)
            return ScoreCount(max(returned - blank - invalid, 0), numbers, blank, invalid, highest[::-1], lowest)
        if self.spec.kind == "choose" and typed["1"] is None:
            numbers = choice_row(numbers[0], returned=returned, invalid=invalid, blank=blank).grades
        return TotalsRow(numbers, blank, invalid, int(recused), int(away))

    def abstentions(self, codes: Sequence[str], data: Mapping[str, Any]) -> dict[str, int]:
        """A ballot that chooses nobody is blank in every row. For one seat the votes tell how many there are."""
        is_typed_out = any(data.get(f"{code}-1") is not None for code in codes)
        if self.spec.kind != "choose" or is_typed_out or not self.blank_abstains:
            return {}
        votes = {code: count for code in codes if (count := data.get(f"{code}-0")) is not None}
        first, *others = [data.get(f"{code}-blank") for code in votes] or [None]
        invalid = data.get("invalid") or 0
        if (
            first is None
            and self.spec.seats == 1
            and all(data.get(f"{code}-invalid") in {None, invalid} for code in votes)
        ):
            first = max((data.get("returned") or 0) - invalid - sum(votes.values()), 0)
        return {f"{code}-blank": first for code in votes} if first and set(others) <= {None} else {}

    def typed(self, codes: Sequence[str], counted: Sequence[Counted]) -> dict[str, Any]:
        """The reverse of `read`, for the lines of these subjects."""
        cells: dict[str, Any] = {}
        for key, line in zip((key for code in codes for key in self.keys(code)), counted, strict=False):
            if isinstance(line, ScoreCount):
                values = [*line.sums, *([line.highest[::-1], line.lowest] if self.spec.trim else []), line.abstain]
            else:
                values = [*line.grades, line.blank]
            cells |= dict(zip(self.of_line(key), [*values, line.invalid], strict=True))
        return cells


def sheet_of_lines(figures: Mapping[str, Any], counted: Sequence[Counted]) -> SheetTotals:
    rows = tuple(line for line in counted if isinstance(line, TotalsRow))
    return SheetTotals(**figures, rows=rows, scores=tuple(line for line in counted if isinstance(line, ScoreCount)))
