"""What somebody said to the whole hall."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.cycle.meeting.models import Speech
from evaluation.cycle.meeting.states import SpeechKind


class SpeechForm(forms.Form):
    kind = forms.ChoiceField(label=_("Remark type"), choices=SpeechKind.choices, initial=SpeechKind.LEADERSHIP)
    speaker = forms.CharField(label=_("Speaker, with post"), max_length=60, required=False)
    text = LongTextField(
        label=_("Main points"),
        required=False,
        help_text=_("Printed in the minutes in your words. Lines are joined into sentences."),
        widget=forms.Textarea(attrs={"rows": 4}),
    )

    @classmethod
    def of(cls, speech: Speech, data: Any = None) -> SpeechForm:
        return cls(data, initial=vars(speech), auto_id=f"speech-{speech.pk}-%s")


class StepSpeechForm(SpeechForm):
    """The same on the run sheet: the open step says which kind it is, and its form carries the fields."""

    kind = forms.ChoiceField(choices=SpeechKind.choices, widget=forms.HiddenInput)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        for field in self.fields.values():
            field.widget.attrs["form"] = "step-form"

    @property
    def typed(self) -> bool:
        return any(self.data.get(name, "").strip() for name in ("speaker", "text"))
