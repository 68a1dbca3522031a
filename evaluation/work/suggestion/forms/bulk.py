"""Forms for one step on many suggestions: what they share, and what each row says."""

from django import forms
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.answering import posted
from documents.forms.fields import DayField, NumberField, ReasonField
from evaluation.base.core.forms.recording import DAY, add_recording_fields
from evaluation.work.suggestion.states import Satisfaction


class SharedForm(forms.Form):
    """`day` labels the day for all rows. Without it there is none: a unit acts today."""

    no_day = ""  # what a row without any day is told, where today is not assumed

    def __init__(self, request: HttpRequest, *, day: str = "", series: str | None = None) -> None:
        super().__init__(posted(request), initial={DAY: request.GET[DAY]} if DAY in request.GET else None)
        self.path = request.path
        if series is not None:
            self.fields["series"] = forms.CharField(
                label=_("Session"),
                max_length=60,
                initial=series,
                required=False,
                help_text=_("For all that are ticked. If blank, each gets the session in its row."),
            )
        if day:
            add_recording_fields(self, day=day, scans=False, required=False)

    @property
    def next_page(self) -> str:
        """The rows that are left begin with the same day, not with today."""
        day = self.cleaned_data.get(DAY)
        return f"{self.path}?{DAY}={day}" if day and day != timezone.localdate() else self.path


class RowForm(forms.Form):
    day = DayField(label=_("If on another day"), required=False)


class AcceptRowForm(RowForm):
    own_series = forms.CharField(label=_("Session"), max_length=60, required=False)
    number = NumberField(label=_("Number"), min_value=1, max_value=99_999, required=False)


class RatingRowForm(RowForm):
    process = forms.ChoiceField(label=_("How it was handled"), choices=Satisfaction.choices)
    result = forms.ChoiceField(label=_("What was achieved"), choices=Satisfaction.choices)
    reason = ReasonField(label=_("Specific comments"), longest=300, required=False)
