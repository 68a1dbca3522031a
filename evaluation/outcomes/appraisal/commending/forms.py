"""The form for a year's outstanding deputies."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.forms.fields import TicksField
from evaluation.outcomes.appraisal.commending.candidates import Candidates


class CommendationForm(forms.Form):
    """The page writes the boxes itself."""

    mandate = TicksField()
    decided_by = forms.CharField(label=_("Meeting that chose them"), max_length=80)
    decided_on = DayField(label=_("Meeting date"))

    def __init__(self, *args: Any, candidates: Candidates, **options: Any) -> None:
        super().__init__(*args, **options)
        self.candidates = candidates

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        question(self, self.candidates.doubts(typed.get("mandate", ()), typed.get("decided_on")))
        return typed
