"""The form for a year's outstanding deputies."""

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from evaluation.base.core.forms.fields import TicksField


class CommendationForm(forms.Form):
    """The page writes the boxes itself."""

    mandate = TicksField()
    decided_by = forms.CharField(label=_("Meeting that chose them"), max_length=80)
    decided_on = DayField(label=_("Meeting date"))
