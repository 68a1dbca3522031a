"""Forms of rectification."""

from copy import deepcopy
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, ReasonField
from documents.forms.limits import LongTextField
from evaluation.base.core.wording import join_sentences
from evaluation.cycle.plan.sheets.cells import DEADLINE_WORDS
from evaluation.cycle.rectification.evidence import SeveralEvidenceField
from evaluation.cycle.rectification.states import ItemSource

NOT_CHOSEN = {ItemSource.UNSTATED, ItemSource.REVIEW, ItemSource.LAST_YEAR}
READERS = _("Read by the deputy, their group leader and reviewer, the office and the presidium.")
WITH_VOTER = join_sentences(READERS, _("A voter who raised the problem reads it too."))


def source_field() -> forms.ChoiceField:
    """Where a typed problem came from. Papers print it, so nothing is assumed."""
    sources = [(source.value, source.label) for source in ItemSource if source not in NOT_CHOSEN]
    return forms.ChoiceField(label=_("Source"), choices=[("", ItemSource.UNSTATED.label), *sources], required=False)


class ProblemForm(forms.Form):
    problem = LongTextField(label=_("Problem"), help_text=READERS, widget=forms.Textarea(attrs={"rows": 3}))
    source = source_field()


class MeasureForm(forms.Form):
    """The measure, person responsible and deadline, with an optimistic lock."""

    measure = LongTextField(label=_("Measure"), help_text=WITH_VOTER, widget=forms.Textarea(attrs={"rows": 4}))
    responsible = forms.CharField(label=_("Person responsible"), max_length=60)
    due_on = DayField(label=_("Complete by"))
    due_words = forms.ChoiceField(
        label=_("Or in place of a day"), choices=[(words, words) for words in ("", *DEADLINE_WORDS)], required=False
    )
    lock_version = forms.IntegerField(widget=forms.HiddenInput, min_value=0)

    is_recorded = False  # a measure from paper keeps its deadline, even one that has passed

    def clean_due_on(self) -> date | None:
        day: date | None = self.cleaned_data["due_on"]
        if day and not self.is_recorded and day < timezone.localdate() and day != self.initial.get("due_on"):
            raise forms.ValidationError(_("This date has passed. Choose a future date."))
        return day

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        if typed.get("due_on") and typed.get("due_words") and not self.fields["due_words"].disabled:
            self.add_error("due_words", _("A measure has a day or these words. Empty one of them."))
        return typed


class ProgressForm(forms.Form):
    text = LongTextField(label=_("Progress so far"), help_text=WITH_VOTER, widget=forms.Textarea(attrs={"rows": 4}))
    evidence = SeveralEvidenceField(
        label=_("Evidence"),
        required=False,
        help_text=_("Up to six files: photos of up to 40 MB, or PDF, Word or Excel files of up to 10 MB."),
    )


class SuggestForm(forms.Form):
    title = forms.CharField(label=_("Suggestion title"), max_length=100)
    proposal = LongTextField(
        label=_("What the department should do"),
        help_text=_("Once the suggestion is accepted, all deputies and the handling unit can read it."),
        widget=forms.Textarea(attrs={"rows": 3}),
        longest=10_000,
    )


class WordsForm(forms.Form):
    words = LongTextField(
        label=_("Written details"),
        help_text=join_sentences(
            READERS,
            _("A voter who raised the problem reads it too, if you submit the item for sign-off or sign it off."),
        ),
        widget=forms.Textarea(attrs={"rows": 3}),
    )


class DroppingForm(forms.Form):
    reason = ReasonField(label=_("Why it is discontinued"), help_text=READERS)


class LookUpForm(forms.Form):
    code = forms.CharField(
        label=_("Look-up code"),
        max_length=40,
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters", "spellcheck": "false"}),
        help_text=_("The 16 letters and numbers shown when you submitted your opinion."),
    )


class ResolvedForm(LookUpForm):
    resolved = forms.TypedChoiceField(
        label=_("Is it resolved?"),
        choices=[("yes", _("Yes, it is resolved")), ("no", _("No, not yet"))],
        coerce=lambda value: value == "yes",
        widget=forms.RadioSelect,
    )
    note = forms.CharField(
        label=_("Further details"),
        required=False,
        max_length=300,
        help_text=_("The office reads this first. The deputy is not told who wrote it."),
    )


class PartsResolvedForm(LookUpForm):
    """The fields of `ResolvedForm` for each part of a split opinion. A voter answers as many as they like."""

    def __init__(self, data: Any = None, *, parts: int) -> None:
        super().__init__(data)
        self.numbers = range(1, parts + 1)
        for number in self.numbers:
            for name in ("resolved", "note"):
                field = self.fields[f"{name}{number}"] = deepcopy(ResolvedForm.base_fields[name])
                field.required = False

    def clean(self) -> dict[str, Any]:
        """Return `answers`: the arguments of `confirm_resolved` for each part that has one."""
        typed, answers = self.cleaned_data, []
        for number in self.numbers:
            resolved, note = typed.get(f"resolved{number}", ""), typed.get(f"note{number}", "")
            if resolved != "":
                answers.append({"code": typed.get("code"), "part": number, "resolved": resolved, "note": note})
            elif note:
                self.add_error(f"resolved{number}", _("Choose whether it is resolved."))
        if not (answers or self.errors):
            self.add_error(None, _("Choose whether it is resolved."))
        return {"answers": answers}


class ClosingDayForm(forms.Form):
    closed_on = DayField(label=_("If on another day"), required=False)


class StageForm(forms.Form):
    last_day = DayField(label=_("Last day of rectification"))
