from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.administration.recording.actions import LONGEST
from evaluation.base.core.forms.scans import ScansField
from evaluation.base.core.models import Recording


class DisputeForm(forms.Form):
    text = LongTextField(
        label=_("What is wrong in the entry"), longest=LONGEST, widget=forms.Textarea(attrs={"rows": 3})
    )


class AnswerForm(forms.Form):
    text = LongTextField(
        label=_("Answer"),
        help_text=_("If the entry is wrong, first correct it on its own page. Then say here what you did."),
        longest=LONGEST,
        widget=forms.Textarea(attrs={"rows": 3}),
    )


class ScansForm(forms.Form):
    add = ScansField()

    def __init__(self, *given: Any, recording: Recording) -> None:
        super().__init__(*given)
        if recording.scans.exists():
            self.fields["remove"] = forms.ModelMultipleChoiceField(
                recording.scans.all(),
                label=_("Remove these files"),
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )
