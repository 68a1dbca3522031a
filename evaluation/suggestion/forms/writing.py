"""The form in which a suggestion is written."""

import re
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.core.photos import PhotosField
from evaluation.core.wording import join_words
from evaluation.roster.models import DeputyGroup, Mandate
from evaluation.suggestion.forms.fields import MOST_PHOTOS, area
from evaluation.suggestion.models import Suggestion
from evaluation.suggestion.rules import motion_signers
from evaluation.suggestion.states import Kind

BETWEEN_NAMES = re.compile(r"[\s,，、;；]+")


class SuggestionForm(forms.Form):
    kind = forms.ChoiceField(
        label=_("What it is"), choices=Kind.choices, initial=Kind.SUGGESTION, widget=forms.RadioSelect
    )
    title = forms.CharField(
        label=_("Title"), max_length=100, help_text=_("One matter in one line: “On street lamps in Liuwan village”.")
    )
    situation = area(_("Situation and problem"), 6, help_text=_("What you saw yourself, with place, time and numbers."))
    proposal = area(
        _("What you suggest"), 6, help_text=_("What should be done, so clearly that one can say when it is.")
    )
    photos = PhotosField(most=MOST_PHOTOS)
    wished = forms.CharField(
        label=_("Department that should answer"), max_length=100, required=False,
        help_text=_("If you know it; the office decides."),
    )  # fmt: skip
    others = forms.CharField(
        label=_("Deputies who sign, too"), required=False, max_length=2000, widget=forms.Textarea(attrs={"rows": 2}),
        help_text=_("Their names. Each of them reads the text and signs on their own phone."),
    )  # fmt: skip

    delegation = forms.BooleanField(
        label=_("In the name of my delegation"), required=False, help_text=_("Its leader has to agree.")
    )

    def __init__(self, *args: Any, mandate: Mandate, suggestion: Suggestion | None = None, **options: Any) -> None:
        self.mandate = mandate
        if suggestion:
            others = suggestion.signers.filter(leads=False).select_related("mandate__deputy")
            names = join_words(one.mandate.deputy.distinct_name for one in others)
            fields = ("kind", "title", "situation", "proposal", "wished")
            values = {name: getattr(suggestion, name) for name in fields}
            options["initial"] = values | {"others": names, "delegation": suggestion.delegation_id is not None}
        super().__init__(*args, **options)
        self.fields["kind"].help_text = _(
            "A motion asks the congress itself to decide something, and at least %(count)s deputies sign it."
        ) % {"count": motion_signers(mandate.term.congress.level)}
        if suggestion and suggestion.photos.exists():
            self.fields["photos"].help_text = _("New photographs take the place of the earlier ones.")
        if mandate.group is None:
            del self.fields["delegation"]
        if suggestion:
            self.fields["lock_version"] = forms.IntegerField(
                widget=forms.HiddenInput, min_value=0, initial=suggestion.lock_version
            )

    def clean_delegation(self) -> DeputyGroup | None:
        return self.mandate.group if self.cleaned_data["delegation"] else None

    def clean_others(self) -> list[Mandate]:
        """The mandates of those named, each once."""
        names = [name for name in BETWEEN_NAMES.split(self.cleaned_data["others"]) if name]
        known = Mandate.objects.filter(term=self.mandate.term_id, ended_on=None).select_related("deputy")
        found: dict[int, Mandate] = {}
        unknown = []
        for name in names:
            alike = {one.deputy_id: one for one in known if name in (one.deputy.name, one.deputy.distinct_name)}
            if len(alike) != 1:
                unknown.append(name)
            found |= alike
        if unknown:
            words = _(
                "Not found, or not the only one of this name: %(names)s. Write names as the list of deputies does."
            )
            raise forms.ValidationError(words, params={"names": join_words(unknown)})
        found.pop(self.mandate.deputy_id, None)
        return list(found.values())
