"""People on the committee's list and voter representatives, changed by hand."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField
from evaluation.base.roster.forms.deputies import clean_month, clean_name
from evaluation.base.roster.models import StandingMember, VoterRep


class MemberForm(forms.ModelForm):  # type: ignore[type-arg]  # Django's class takes no argument when it runs
    class Meta:
        model = StandingMember
        fields = ["name", "title", "votes", "order"]
        field_classes = {"order": NumberField}

    def clean_name(self) -> str:
        return clean_name(self.cleaned_data["name"])


class VoterForm(forms.ModelForm):  # type: ignore[type-arg]  # likewise
    class Meta:
        model = VoterRep
        fields = ["name", "group", "constituency", "trade", "village", "sex", "birth_month", "phone", "votes"]
        labels = {"group": _("Group")}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = self.instance.congress.groups.all()  # type: ignore[attr-defined]  # a ModelChoiceField
        self.fields["constituency"].queryset = self.instance.congress.constituencies.all()  # type: ignore[attr-defined]  # likewise

    def clean_name(self) -> str:
        return clean_name(self.cleaned_data["name"])

    def clean_birth_month(self) -> str:
        return clean_month(self.cleaned_data["birth_month"])


FORMS: dict[str, type[MemberForm | VoterForm]] = {"committee": MemberForm, "voters": VoterForm}
