"""The list of lower offices with the day due, and stating figures for a return and releasing it."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField
from documents.forms.limits import LongTextField
from evaluation.core.forms.doubts import question
from evaluation.figures.county.adding import LevelRows
from evaluation.figures.county.offices import names_in
from evaluation.figures.county.stated import NOBODY_REPORTED, OF_LEVEL, OF_OFFICE, as_stated
from evaluation.figures.returns.checks import doubts_about
from evaluation.figures.returns.contents import Contents, LevelFigures
from evaluation.figures.returns.forms import ask_for_reasons
from evaluation.roster.states import Level

_MOST_OFFICES, _LONGEST_NAME = 300, 40
_LARGEST_FIGURE = 9_999_999
_LABELS = {
    "meetings": _("Evaluation meetings held"),
    "voters": _("Voters who attended"),
    "problems_raised": _("Problems that were raised"),
    "problems_solved": _("Of these, solved"),
    "deputies": _("Deputies in all"),
    "reported": _("Deputies who reported this year"),
    "reported_in_term": _("Deputies who reported this term"),
}


class SendDownForm(forms.Form):
    names = LongTextField(
        longest=_MOST_OFFICES * _LONGEST_NAME,
        label=_("Add towns and streets"),
        help_text=_("Paste their names, one a line. They need no accounts."),
        required=False,
        widget=forms.Textarea(attrs={"rows": 5}),
    )
    due_on = DayField(label=_("Returns are due on"), required=False)

    def clean_names(self) -> list[str]:
        names = names_in(self.cleaned_data["names"])
        if len(names) > _MOST_OFFICES:
            raise forms.ValidationError(gettext("Paste at most %(most)s names.") % {"most": _MOST_OFFICES})
        if long := next((name for name in names if len(name) > _LONGEST_NAME), ""):
            words = gettext("“%(name)s…” is too long for a name. Put each name on a line of its own.")
            raise forms.ValidationError(words % {"name": long[:_LONGEST_NAME]})
        return names


class StatedForm(forms.Form):
    """A field for each figure of the office's own return. Its cleaned data are the `figures` that were filled in.

    `usual_levels` are offered where the records have no deputies. `summed`: the levels whose term is stated for the
    congress and its lower offices together.
    """

    def __init__(
        self,
        data: QueryDict | None,
        *,
        recorded: Contents,
        stated: Mapping[str, int],
        usual_levels: Sequence[str],
        summed: Mapping[str, LevelRows] | None = None,
    ) -> None:
        super().__init__(data, initial=dict(stated))
        self._recorded, self._summed = recorded, summed or {}
        rows = map(LevelFigures, usual_levels) if recorded.levels in NOBODY_REPORTED else recorded.levels
        self._rows = {row.level: LevelFigures(row.level) for row in as_stated(recorded, stated).levels if row.level}
        self._rows |= {level: LevelFigures(level) for level, same in self._summed.items() if same.is_least}
        self._rows |= {row.level: row for row in rows}
        for field in OF_OFFICE:
            self._add(field, field, getattr(recorded, field))
        for level, row in self._rows.items():
            for field in OF_LEVEL:
                self._add(f"{level}_{field}", field, getattr(row, field))
            if same := self._summed.get(level):
                hint = gettext("With the lower offices, each deputy once. Known so far: %s") % same.known
                self.fields[f"{level}_reported_in_term"].help_text = hint

    def _add(self, name: str, field: str, recorded: int | None) -> None:
        hint = gettext("Not on record") if recorded is None else gettext("On record: %s") % recorded
        self.fields[name] = NumberField(
            label=_LABELS[field], help_text=hint, required=False, min_value=0, max_value=_LARGEST_FIGURE
        )

    @property
    def groups(self) -> Iterator[tuple[object, list[forms.BoundField]]]:
        yield _("Meetings and problems"), [self[name] for name in OF_OFFICE]
        for level in self._rows:
            legend = gettext("Deputy (%(level)s)") % {"level": Level(level).label} if level else _("Level not stated")
            yield legend, [self[f"{level}_{field}"] for field in OF_LEVEL]

    def clean(self) -> dict[str, Any]:
        if self.errors:
            return self.cleaned_data
        figures = {name: figure for name, figure in self.cleaned_data.items() if figure is not None}
        for level, same in self._summed.items():
            name, most = f"{level}_reported_in_term", figures.get(f"{level}_deputies", same.seats) or _LARGEST_FIGURE
            if name in figures and not same.known <= figures[name] <= most:
                few = gettext("%s are known to have reported already. Enter at least that many.") % same.known
                many = gettext("There are only %s deputies. Enter at most that many.") % most
                raise forms.ValidationError({name: few if figures[name] < same.known else many})
        question(self, [reason for _level, _field, reason in doubts_about(as_stated(self._recorded, figures))])
        return {"figures": figures}


class ReleaseForm(forms.Form):
    """`seen`: the checksum of the return that the page showed.

    Each conflict in `contents` needs a reason, unless `earlier` has it from the return that was released before.
    """

    seen = forms.CharField(widget=forms.HiddenInput, max_length=64)

    def __init__(
        self, *args: Any, contents: Contents | None = None, earlier: Mapping[str, str] | None = None, **options: Any
    ) -> None:
        super().__init__(*args, **options)
        self._contents, self._earlier = contents, earlier or {}
        self.reason_fields: list[forms.BoundField] = []

    def clean(self) -> dict[str, Any]:
        if self._contents:
            self.reason_fields = ask_for_reasons(self, self._contents, self._earlier)
        return self.cleaned_data
