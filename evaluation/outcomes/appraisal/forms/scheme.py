"""The form for an appraisal's own rules: sources, weights, scale and bands."""

import hashlib
from dataclasses import replace
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField
from documents.forms.seen import key_row
from evaluation.outcomes.appraisal.rules import HUNDRED, NOT_APPRAISED, RECORDS, RESULT, VETOED, Scheme, Source
from evaluation.outcomes.appraisal.schemes import own_note
from evaluation.outcomes.points.forms.rule_fields import BandRows, points_field, starting, tick

MORE_SOURCES = 2  # empty rows
BUILT_IN = (Source(RESULT, "述职测评", 0), Source(RECORDS, "履职积分", 0))
COMES_FROM = {RESULT: _("From the evaluation meeting"), RECORDS: _("From the points")}
LETTERS = str.maketrans("0123456789", "ghijklmnop")  # a key is also a column's field, which has no digits
SETTINGS = ("full_points", "without_turn", "asks_if_due", "least_months", "by_service", "poor_years", "ranks", "note")
_QUOTA = ("quota", "quota_unit", "quota_by")


class SchemeForm(forms.Form):
    full_points = points_field(
        _("Points that count as 100"),
        required=False,
        min_value=1,
        help_text=_("If blank, points alone count as they are. Beside other sources they count up to 100."),
    )
    without_turn = forms.ChoiceField(
        label=_("Deputies who had no turn to report"),
        widget=forms.RadioSelect,
        choices=[
            ("average", _("Get the average result of those who reported")),
            ("others", _("Are appraised by the other sources alone")),
        ],
    )
    asks_if_due = tick(_("If a deputy was due to report and did not, the office decides how it counts"))
    quota = NumberField(
        label=_("How many are commended"),
        min_value=1,
        max_value=9999,
        required=False,
        help_text=_("If blank, everybody in the highest band."),
    )
    quota_unit = forms.ChoiceField(
        label=_("That number is"),
        widget=forms.RadioSelect,
        required=False,
        choices=[("people", _("A number of deputies")), ("percent", _("A percentage of those appraised, rounded"))],
    )
    quota_by = forms.ChoiceField(
        label=_("The best are found by"),
        widget=forms.RadioSelect,
        required=False,
        choices=[("total", _("Total score")), ("points", _("Points alone"))],
    )
    least_months = NumberField(
        label=_("Months of service needed to be appraised"),
        min_value=0,
        max_value=12,
        help_text=_("Six is the system's suggestion. You can decide otherwise for any deputy."),
    )
    by_service = tick(_("Convert the points of part of a year to a whole year"))
    poor_years = NumberField(label=_("Poor years in a row that call for a talk"), min_value=1, max_value=5)
    ranks = tick(_("Show ranks (名次)"))
    note = forms.CharField(label=_("Note printed below the table"), max_length=300, required=False)

    def __init__(self, data: Any = None, *, scheme: Scheme) -> None:
        initial = {name: getattr(scheme, name) for name in (*SETTINGS, *_QUOTA)}
        super().__init__(data, initial=initial | {"note": own_note(scheme)})
        self.scheme = scheme
        unused = [source for source in BUILT_IN if not scheme.weighs(source.key)]
        self.sources = [*scheme.sources, *unused, *[Source("", "", 0)] * MORE_SOURCES]
        for place, source in enumerate(self.sources):
            key_row(self, f"source-{place}", source.key or f"new source {len(self.sources) - place}")
            self.fields[f"source-{place}-title"] = forms.CharField(
                label=COMES_FROM.get(source.key, _("Imported from a spreadsheet")),
                max_length=30,
                required=False,
                initial=source.title,
            )
            self.fields[f"source-{place}-weight"] = NumberField(
                label=_("Weight"), min_value=0, max_value=100, required=False, initial=source.weight or None
            )
        self.band_rows = BandRows(self, scheme.bands, _("Counts as a poor year"))

    @property
    def source_rows(self) -> list[list[forms.BoundField]]:
        return [starting(self, f"source-{place}-") for place in range(len(self.sources))]

    @property
    def settings(self) -> list[forms.BoundField]:
        return [self[name] for name in SETTINGS]

    @property
    def quota_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in _QUOTA]

    def clean(self) -> dict[str, Any]:
        """Return the edited scheme as `rules`."""
        typed = self.cleaned_data
        sources, bands = self._sources(typed), self.band_rows.cleaned(typed)
        if self.errors:
            return {}
        rules = replace(self.scheme, sources=sources, bands=bands, **{name: typed[name] for name in SETTINGS})
        rules = self._with_quota(rules, typed)
        is_typed = typed["note"] != own_note(self.scheme)  # a preset's note is not in the field
        rules = replace(rules, is_own_note=bool(rules.note)) if is_typed else replace(rules, note=self.scheme.note)
        if all(source.key == RESULT for source in sources):
            self.add_error(
                None, _("Give a weight to the points or to imported scores: not everybody reports each year.")
            )
        elif bands[-1].at_least is not None if bands else not rules.quota:
            self.add_error(None, _("Leave the minimum of the lowest band blank, so that every score has a band."))
        elif bands and (bands[0].at_least or 0) > HUNDRED and (rules.full_points or not rules.is_points_alone):
            self.add_error(None, _("These rules give a score out of 100, so nobody could reach a band above 100."))
        elif {VETOED, NOT_APPRAISED} & {band.title for band in bands}:
            self.add_error(None, _("“一票否决” and “不参加考核” do not depend on a score. Give the band another name."))
        return {} if self.errors else {"rules": rules if rules == self.scheme else replace(rules, completeness="local")}

    def _with_quota(self, rules: Scheme, typed: dict[str, Any]) -> Scheme:
        quota, unit, by = typed["quota"], typed["quota_unit"] or rules.quota_unit, typed["quota_by"] or rules.quota_by
        if quota and unit == "percent" and quota > HUNDRED:
            self.add_error("quota", _("A percentage cannot be above 100."))
        if quota and by == "points" and not rules.weighs(RECORDS):
            self.add_error("quota_by", _("The points have no weight in these rules. Give them one, or use the total."))
        return replace(rules, quota=quota, quota_unit=unit, quota_by=by)

    def _sources(self, typed: dict[str, Any]) -> tuple[Source, ...]:
        """A source without a weight is left out. A new one is known by its title, so its scores come back with it."""
        sources: list[Source] = []
        for place, source in enumerate(self.sources):
            title, weight = typed.get(f"source-{place}-title"), typed.get(f"source-{place}-weight")
            key = source.key or "own_" + hashlib.sha256(str(title).encode()).hexdigest()[:12].translate(LETTERS)
            if weight and (not title or any(title == other.title or key == other.key for other in sources)):
                self.add_error(f"source-{place}-title", _("Give each source a name of its own."))
            elif weight and title:
                sources.append(Source(key, title, weight))
            elif title and not source.key:
                self.add_error(f"source-{place}-weight", _("Enter a weight."))
        return tuple(sources)
