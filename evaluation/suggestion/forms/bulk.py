"""Forms for one step on many suggestions: what they share, and what each row says."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.core.recording_forms import add_recording_fields
from evaluation.suggestion.states import Satisfaction


class SharedForm(forms.Form):
    """`day` labels the day for all rows. Without it there is none: a unit acts today."""

    def __init__(self, *args: Any, day: str = "", series: str | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        if series is not None:
            self.fields["series"] = forms.CharField(label=_("Session"), max_length=60, initial=series)
        if day:
            add_recording_fields(self, day=day, scans=False, required=False)


class RowForm(forms.Form):
    day = forms.DateField(label=_("If on another day"), required=False)


class AcceptRowForm(RowForm):
    number = forms.IntegerField(label=_("Number"), min_value=1, max_value=99_999)


class RatingRowForm(RowForm):
    process = forms.ChoiceField(label=_("How it was handled"), choices=Satisfaction.choices)
    result = forms.ChoiceField(label=_("What was achieved"), choices=Satisfaction.choices)
    reason = forms.CharField(label=_("Specific comments"), max_length=300, required=False)
