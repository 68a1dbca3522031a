"""The form for writing a suggestion."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.base.core.forms.photos import PhotosField
from evaluation.base.core.wording import join_words
from evaluation.base.roster.forms.named_deputies import mandates_named
from evaluation.base.roster.models import DeputyGroup, Mandate
from evaluation.base.roster.seats.holding import not_ended
from evaluation.work.suggestion.forms.fields import MOST_PHOTOS, area
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.rules import motion_signers
from evaluation.work.suggestion.states import SuggestionKind


class SuggestionForm(forms.Form):
    kind = forms.ChoiceField(
        label=_("Submission type"),
        choices=SuggestionKind.choices,
        initial=SuggestionKind.SUGGESTION,
        widget=forms.RadioSelect,
    )
    title = forms.CharField(
        label=_("Title"),
        max_length=100,
        help_text=_("One issue, in one line. For example, “Repair the street lights in Liuwan village”."),
    )
    situation = area(
        _("Background and problem"), 6, help_text=_("What you found first-hand, with places, dates and figures.")
    )
    proposal = area(
        _("What you suggest"), 6, help_text=_("Say what should be done, clearly enough to tell when it is complete.")
    )
    photos = PhotosField(most=MOST_PHOTOS)
    wished = forms.CharField(
        label=_("Preferred handling unit"),
        max_length=100,
        required=False,
        help_text=_("If known. The office will decide."),
    )
    others = LongTextField(
        label=_("Co-signers"),
        required=False,
        longest=2000,
        widget=forms.Textarea(attrs={"rows": 2}),
        help_text=_("Enter their names. Each deputy reads and co-signs on their own phone."),
    )

    delegation = forms.BooleanField(
        label=_("On behalf of my delegation"), required=False, help_text=_("The delegation leader must confirm this.")
    )

    def __init__(self, *args: Any, mandate: Mandate, suggestion: Suggestion | None = None, **options: Any) -> None:
        self.mandate = mandate
        if suggestion:
            options["initial"] = initial_of(suggestion)
        super().__init__(*args, **options)
        self.fields["kind"].help_text = _(
            "A motion asks the congress to make a decision. At least %(count)s deputies must sign it. For anything "
            "else, make a suggestion."
        ) % {"count": motion_signers(mandate.term.congress.level)}
        readers = _("Once it is accepted, all deputies can read it, and the public if the office approves.")
        self.fields["situation"].help_text = f"{self.fields['situation'].help_text} {readers}"
        if suggestion and suggestion.photos.exists():
            self.fields["photos"].help_text = _("New photos will replace the existing ones.")
        if mandate.group is None:
            del self.fields["delegation"]
        if suggestion:
            self.fields["lock_version"] = forms.IntegerField(
                widget=forms.HiddenInput, min_value=0, initial=suggestion.lock_version
            )

    def clean_delegation(self) -> DeputyGroup | None:
        return self.mandate.group if self.cleaned_data["delegation"] else None

    def clean_others(self) -> list[Mandate]:
        """Resolve the co-signers' names to mandates, without duplicates."""
        serving = Mandate.objects.filter(not_ended(), term=self.mandate.term_id)
        named = mandates_named(self.cleaned_data["others"], serving)
        return [mandate for mandate in named if mandate.deputy_id != self.mandate.deputy_id]


def initial_of(suggestion: Suggestion) -> dict[str, Any]:
    others = suggestion.signers.filter(leads=False).select_related("mandate__deputy")
    names = join_words(signer.mandate.deputy.distinct_name for signer in others)
    values = {name: getattr(suggestion, name) for name in ("kind", "title", "situation", "proposal", "wished")}
    return values | {"others": names, "delegation": suggestion.delegation_id is not None}
