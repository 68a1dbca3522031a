"""Forms for the terms of higher congresses."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, TermNumberField
from evaluation.base.roster.models import Mandate


class OtherTermForm(forms.Form):
    place = forms.CharField(
        label=_("Place of that congress"), help_text=_("For example “江州市”."), max_length=40, required=False
    )
    number = TermNumberField(label=_("Term number"), min_value=1, max_value=99)
    started_on = DayField(
        label=_("First day of that term"),
        help_text=_("The day on which its first session opened. You can add it later."),
        required=False,
    )


class ProposedTermForm(OtherTermForm):
    """The same fields in the preview of a roster, where all of them may stay empty."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for field in self.fields.values():
            field.required, field.help_text = False, ""

    def add_prefix(self, field_name: str) -> str:
        return f"own_term:{self.prefix}:{field_name}"

    def clean(self) -> dict[str, Any]:
        stated = self.cleaned_data
        if stated.get("started_on") and not stated.get("number") and "number" not in self.errors:
            self.add_error("number", self.fields["number"].error_messages["required"])
        return stated


class _DeputiesField(forms.ModelMultipleChoiceField):  # type: ignore[type-arg]
    def label_from_instance(self, obj: Mandate) -> str:
        return obj.deputy.distinct_name


class NextOtherTermForm(forms.Form):
    number = TermNumberField(label=_("Number of the new term"), min_value=1, max_value=99)
    started_on = DayField(label=_("First day of the new term"))
    re_elected = _DeputiesField(
        label=_("Deputies who were elected again"),
        help_text=_("The others leave office on that day. Add new deputies afterwards by importing the roster."),
        queryset=Mandate.objects.none(),
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, *args: Any, seats: QuerySet[Mandate], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["re_elected"].queryset = seats  # type: ignore[attr-defined]
