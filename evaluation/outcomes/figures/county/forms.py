"""The list of lower offices with the day due, and stating figures for a return and releasing it."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField
from documents.forms.limits import LongTextField
from evaluation.base.core.forms.doubts import question
from evaluation.base.roster.states import Level
from evaluation.outcomes.figures.county.adding import stated_sum
from evaluation.outcomes.figures.county.offices import names_in
from evaluation.outcomes.figures.county.stated import NOBODY_REPORTED, OF_LEVEL, OF_OFFICE, as_stated
from evaluation.outcomes.figures.returns.checks import doubts_about
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures
from evaluation.outcomes.figures.returns.forms import ask_for_reasons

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

    Each is the office's own share, to which the returns in `lower` are added. `usual_levels` are offered where the
    records have no deputies. `summed`: the levels whose deputies and term the roster or the lower offices count.
    `own_levels` are offered whatever the plans cover.
    """

    def __init__(
        self,
        data: QueryDict | None,
        *,
        recorded: Contents,
        stated: Mapping[str, int],
        usual_levels: Sequence[str],
        summed: Sequence[str] = (),
        lower: Sequence[Contents] = (),
        own_levels: Sequence[str] = (),
    ) -> None:
        super().__init__(data, initial=dict(stated))
        self._shares: dict[str, tuple[int, int]] = {}  # field → the own share on record, and the lower offices' sum
        self._recorded = recorded
        rows = map(LevelFigures, usual_levels) if recorded.levels in NOBODY_REPORTED else recorded.levels
        self._rows = {row.level: LevelFigures(row.level) for row in as_stated(recorded, stated).levels if row.level}
        self._rows |= {row.level: row for row in rows}
        self._rows |= {level: LevelFigures(level) for level in own_levels if level not in self._rows}
        for field in OF_OFFICE:
            self._add(field, field, getattr(recorded, field), stated_sum(getattr(each, field) for each in lower))
        for level, row in self._rows.items():
            below = [each for contents in lower for each in contents.levels if each.level == level]
            for field in ("reported",) if level in summed else OF_LEVEL:
                self._add(f"{level}_{field}", field, getattr(row, field), stated_sum(each.reported for each in below))

    def _add(self, name: str, field: str, recorded: int | None, below: int | None) -> None:
        hint = gettext("Not counted here") if recorded is None else gettext("On record: %s") % recorded
        if below:
            self._shares[name] = recorded or 0, below
            hint = gettext("This congress alone. %(hint)s. The lower offices' %(below)s are added.") % {
                "hint": hint,
                "below": below,
            }
        self.fields[name] = NumberField(
            label=_LABELS[field], help_text=hint, required=False, min_value=0, max_value=_LARGEST_FIGURE
        )

    @property
    def groups(self) -> Iterator[tuple[object, list[forms.BoundField]]]:
        yield _("Meetings and problems"), [self[name] for name in OF_OFFICE]
        for level in self._rows:
            legend = gettext("Deputy (%(level)s)") % {"level": Level(level).label} if level else _("Level not stated")
            yield legend, [self[name] for field in OF_LEVEL if (name := f"{level}_{field}") in self.fields]

    def _like_totals(self, figures: Mapping[str, int]) -> Iterator[str]:
        """Name each new figure that is nearer to the sum of all offices than to the office's own share."""
        words = gettext(
            "%(label)s: %(typed)s looks like the total of all offices. The lower offices' %(below)s would be added, "
            "making %(sum)s. Enter this congress's share alone."
        )
        for name, (own, below) in self._shares.items():
            if (typed := figures.get(name, 0)) > own + below / 2 and typed != self.initial.get(name):
                yield words % {"label": self.fields[name].label, "typed": typed, "below": below, "sum": typed + below}

    def _counted_twice(self, figures: Mapping[str, int]) -> Iterator[str]:
        """Names that are not linked to the roster have no level, and may be the very deputies who are stated."""
        unlinked = sum(row.reported or 0 for row in self._recorded.levels if not row.level)
        counts = (f"{level}_{field}" for level in Level.values for field in ("reported", "reported_in_term"))
        if unlinked and any(map(figures.get, counts)) and "_reported" not in figures:
            words = gettext(
                "%s deputies without a level are on record, and count beside those that you entered. If they are among "
                "them, give this year's number by level, and enter 0 under “Level not stated”."
            )
            yield words % unlinked

    def clean(self) -> dict[str, Any]:
        if self.errors:
            return self.cleaned_data
        figures = {name: figure for name, figure in self.cleaned_data.items() if figure is not None}
        doubts = [reason for _level, _field, reason in doubts_about(as_stated(self._recorded, figures))]
        question(self, [*self._like_totals(figures), *self._counted_twice(figures), *doubts])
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
