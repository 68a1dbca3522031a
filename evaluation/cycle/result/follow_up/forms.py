from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from documents.forms.limits import LongTextField
from evaluation.base.core.forms.scans import ScansField


class TalkForm(forms.Form):
    held = forms.TypedChoiceField(
        label=_("What is recorded"),
        choices=[("yes", _("A talk was held")), ("no", _("It was decided to hold no talk"))],
        coerce=lambda value: value == "yes",
        initial="yes",
        widget=forms.RadioSelect,
    )
    day = DayField(label=_("Day of the talk or decision"), initial=timezone.localdate)
    talked_by = forms.CharField(label=_("Who talked or decided"), max_length=120)
    summary = LongTextField(
        label=_("Summary of the talk, or the reason"),
        help_text=_("Read by the deputy, their reviewer and the office."),
        longest=5000,
        widget=forms.Textarea(attrs={"rows": 5}),
    )
    scans = ScansField()


class PublishForm(forms.Form):
    day = DayField(label=_("Day of publication"), initial=timezone.localdate)
    way = forms.CharField(
        label=_("Where or how they were published"),
        help_text=_("For example: the notice board in each constituency. This is shown to the public."),
        max_length=100,
    )
