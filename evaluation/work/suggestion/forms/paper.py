"""The form with which the office records a suggestion that came on paper."""

from datetime import date
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.base.core.forms.recording import DAY, add_recording_fields
from evaluation.base.roster.forms.named_deputies import mandates_named
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.holding import seated
from evaluation.work.suggestion.forms.fields import area
from evaluation.work.suggestion.forms.writing import initial_of
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import SuggestionKind


class PaperForm(forms.Form):
    """With a `suggestion`, it is the new version of one that was returned."""

    mandate = forms.CharField(label=_("Lead signer's name"), max_length=60)
    others = LongTextField(
        label=_("Co-signers"),
        required=False,
        longest=2000,
        widget=forms.Textarea(attrs={"rows": 2}),
        help_text=_("Everybody else who signed the paper, separated by spaces or 、."),
    )
    delegation = forms.BooleanField(label=_("Raised by the delegation, and signed by its leader"), required=False)
    kind = forms.ChoiceField(
        label=_("Submission type"),
        choices=SuggestionKind.choices,
        initial=SuggestionKind.SUGGESTION,
        widget=forms.RadioSelect,
    )
    title = forms.CharField(label=_("Title"), max_length=100)
    situation = area(
        _("Background and problem"),
        5,
        help_text=_("Once it is accepted, all deputies can read it, and the public if the office approves."),
    )
    proposal = area(_("Suggested action"), 5)
    wished = forms.CharField(label=_("Preferred handling unit"), max_length=100, required=False)

    def __init__(self, *args: Any, by: Membership, suggestion: Suggestion | None = None, **options: Any) -> None:
        if suggestion:
            options["initial"] = initial_of(suggestion) | {"lock_version": suggestion.lock_version}
        super().__init__(*args, **options)
        self.by, self.suggestion = by, suggestion
        if suggestion:
            del self.fields["mandate"]
            self.fields["lock_version"] = forms.IntegerField(widget=forms.HiddenInput, min_value=0)
        add_recording_fields(self, day=str(_("Day on which it was handed in")))

    def clean(self) -> dict[str, Any]:
        """Names are looked up among those who held a seat on the day."""
        data = super().clean() or {}
        first = self._first_signer(data[DAY]) if DAY in data and "mandate" not in self.errors else None
        if first is None or "others" in self.errors:
            return data
        others = self._named("others", Mandate.objects.filter(seated(data[DAY]), term=first.term_id))
        if data["delegation"] and first.group is None:
            self.add_error("delegation", _("This deputy belongs to no delegation."))
            return data
        data["others"] = [mandate for mandate in others if mandate.deputy_id != first.deputy_id]
        data["delegation"] = first.group if data["delegation"] else None
        return data if self.suggestion else data | {"mandate": first}

    def _first_signer(self, day: date) -> Mandate | None:
        if self.suggestion:
            return self.suggestion.signers.get(leads=True).mandate
        serving = Mandate.objects.filter(seated(day), deputy__congress=self.by.congress_id)
        named = self._named("mandate", serving.order_by("-pk"))
        if len(named) != 1 and "mandate" not in self.errors:
            self.add_error("mandate", _("Enter one name here, and the others under “Co-signers”."))
        return named[0] if len(named) == 1 else None

    def _named(self, field: str, serving: QuerySet[Mandate]) -> list[Mandate]:
        try:
            return mandates_named(self.cleaned_data[field], serving)
        except forms.ValidationError as error:
            self.add_error(field, error)
            return []
