"""Forms of the vote's staff pages."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from voting.actions.print_slips import MAX_SLIPS
from voting.envelope import BLANK, SPOILT
from voting.paper import PaperTotals
from voting.paper_marks import mark_keys
from voting.specs import SecondOfficer
from voting.states import Role

if TYPE_CHECKING:
    from collections.abc import Iterable

    from voting.models import Officer, Poll


def pin_field(label: Any, **options: Any) -> forms.CharField:
    widget = forms.PasswordInput(attrs={"inputmode": "numeric", "autocomplete": "off"})
    return forms.CharField(label=label, max_length=12, widget=widget, **options)


def officer_choices(officers: Iterable[Officer]) -> list[tuple[int, str]]:
    return [(officer.pk, f"{officer.name} · {Role(officer.role).label}") for officer in officers]


def first_pin_help(officers: Iterable[Officer]) -> str:
    """For a PIN field at which one of these officers may act for the first time."""
    if not any(officer.awaits_pin for officer in officers):
        return ""
    return gettext("The first time, choose 6 to 12 digits and remember them: they are your PIN for this meeting.")


class OfficerForm(forms.Form):
    """One officer signs in on this device."""

    officer = forms.TypedChoiceField(label=_("Your name"), coerce=int)
    pin = pin_field(_("PIN"))

    def __init__(self, *args: Any, officers: Iterable[Officer], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        officers = list(officers)
        self.fields["officer"].choices = officer_choices(officers)  # type: ignore[attr-defined]
        self.fields["pin"].help_text = first_pin_help(officers)


class NewPinForm(OfficerForm):
    """The officer types a new PIN."""

    officer = forms.TypedChoiceField(label=_("Officer"), coerce=int)
    pin = pin_field(_("New PIN (6 to 12 digits, entered by the holder)"))


class VoidForm(forms.Form):
    """The host or the chief scrutineer voids the poll; a scrutineer confirms it."""

    reason = forms.CharField(label=_("Reason (for the record)"), max_length=300)
    first = forms.TypedChoiceField(label=_("Chair or chief scrutineer"), coerce=int)
    first_pin = pin_field(_("First person's PIN"))
    second = forms.TypedChoiceField(label=_("Second person"), coerce=int)
    second_pin = pin_field(_("Second person's PIN"))

    def __init__(self, *args: Any, officers: Iterable[Officer], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        officers = list(officers)
        first = [o for o in officers if o.role in {Role.HOST, Role.CHIEF}]
        second = [o for o in officers if o.role in {Role.CHIEF, Role.SCRUTINEER}]
        self.fields["first"].choices = officer_choices(first)  # type: ignore[attr-defined]
        self.fields["second"].choices = officer_choices(second)  # type: ignore[attr-defined]
        self.fields["first_pin"].help_text = first_pin_help(first)
        self.fields["second_pin"].help_text = first_pin_help(second)
        # the browser preselects the first choice, and the second person must be another one
        self.fields["second"].initial = next((o.pk for o in second if o not in first[:1]), None)

    @property
    def second_person(self) -> SecondOfficer:
        return SecondOfficer(self.cleaned_data["second"], pin=self.cleaned_data["second_pin"])


MAX_COUNT = 99_999


class MarksField(forms.CharField):
    """One key a question, such as "1203". The cleaned value contains the marks."""

    def __init__(self, *, questions: int, grades: tuple[str, ...], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.questions = questions
        self.marks = {key.key: key.mark for key in mark_keys(grades)} | {SPOILT: SPOILT, BLANK: BLANK}

    def clean(self, value: Any) -> str:
        typed = "".join(str(super().clean(value)).lower().split())
        if not typed and not self.required:
            return ""
        if len(typed) != self.questions or not set(typed) <= set(self.marks):
            raise forms.ValidationError(_("Press one key per row (%(count)s in total).") % {"count": self.questions})
        return "".join(self.marks[key] for key in typed)


class BallotForm(forms.Form):
    """One paper ballot: its number in the batch, and one key a question. The button `spoilt` spoils every row."""

    number = forms.IntegerField(min_value=1, max_value=20_000, widget=forms.HiddenInput)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.questions = list(poll.questions.order_by("number"))
        grades = poll.vote_rules.grades
        if "spoilt" in self.data:
            self.data = {"number": self.data.get("number"), **{f"q{q.number}": SPOILT for q in self.questions}}
        for question in self.questions:
            self.fields[f"q{question.number}"] = MarksField(questions=1, grades=grades, max_length=1)

    @property
    def rows(self) -> list[dict[str, Any]]:
        return [{"question": question, "field": self[f"q{question.number}"]} for question in self.questions]

    @property
    def marks(self) -> str:
        return "".join(self.cleaned_data[f"q{question.number}"] for question in self.questions)


class ResolveForm(forms.Form):
    """Resolves a difference. `take` is the pressed button; without one (the Enter key) the typed marks are taken."""

    number = forms.IntegerField(widget=forms.HiddenInput)
    take = forms.ChoiceField(choices=[(name, name) for name in ("first", "second", "typed")], required=False)
    reason = forms.CharField(label=_("Reason (for the record)"), max_length=300)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["marks"] = MarksField(
            questions=poll.questions.count(),
            grades=poll.vote_rules.grades,
            required=False,
            label=_("As shown on the ballot, one key per row"),
        )

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        data["take"] = data.get("take") or "typed"
        if data["take"] == "typed" and not data.get("marks") and "marks" not in self.errors:
            raise forms.ValidationError(_("Choose the correct entry, or enter what the ballot shows."))
        return data


class CorrectForm(forms.Form):
    """Corrects an entry. `was` is empty for a missed ballot, `should_be` for one that was entered too often."""

    reason = forms.CharField(label=_("Reason (for the record)"), max_length=300)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        options: dict[str, Any] = {
            "questions": poll.questions.count(),
            "grades": poll.vote_rules.grades,
            "required": False,
        }
        self.fields["was"] = MarksField(
            label=_("Original entry, one key per row"), help_text=_("Leave blank if the ballot was missed."), **options
        )
        self.fields["should_be"] = MarksField(
            label=_("Corrected entry, one key per row"),
            help_text=_("Leave blank if the entry was a duplicate."),
            **options,
        )
        self.order_fields(["was", "should_be", "reason"])


class TotalsForm(forms.Form):
    """Totals: ballots returned and invalid, and for each question the marks by grade, blank and invalid."""

    returned = forms.IntegerField(label=_("Ballots returned"), min_value=0, max_value=MAX_COUNT)
    invalid = forms.IntegerField(label=_("Wholly invalid ballots"), min_value=0, max_value=MAX_COUNT, initial=0)

    def __init__(self, *args: Any, poll: Poll, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.questions = list(poll.questions.order_by("number"))
        self.labels = [*poll.vote_rules.grades, _("No mark"), _("Invalid")]
        for question in self.questions:
            for index, label in enumerate(self.labels):
                field = forms.IntegerField(
                    min_value=0, max_value=MAX_COUNT, initial=0, label=f"{question.title} · {label}"
                )
                self.fields[f"q{question.number}.{index}"] = field

    @property
    def rows(self) -> list[dict[str, Any]]:
        columns = range(len(self.labels))
        return [{"question": q, "cells": [self[f"q{q.number}.{i}"] for i in columns]} for q in self.questions]

    @property
    def totals(self) -> PaperTotals:
        data, columns = self.cleaned_data, range(len(self.labels))
        rows = tuple(tuple(data[f"q{question.number}.{i}"] for i in columns) for question in self.questions)
        return PaperTotals(data["returned"], data["invalid"], rows)


class PrintForm(forms.Form):
    count = forms.IntegerField(
        label=_("Slips"),
        min_value=0,
        max_value=MAX_SLIPS,
        required=False,
        help_text=_(
            "A few more than the number of voters. People take one at random and the spares are destroyed in public."
        ),
    )
    paper = forms.IntegerField(
        label=_("Paper ballots"),
        min_value=0,
        max_value=MAX_SLIPS,
        required=False,
        help_text=_("The file holds the ballot once. Print exactly this many copies."),
    )
    reason = forms.CharField(
        label=_("Why more are needed"),
        max_length=300,
        required=False,
        help_text=_("This will appear in the vote records."),
    )
    witness = forms.TypedChoiceField(label=_("Scrutineer present"), coerce=int, empty_value=None, required=False)
    pin = pin_field(_("Scrutineer's PIN"), required=False)

    def __init__(
        self,
        *args: Any,
        entitled: int = 0,
        has_no_address: bool = False,
        witnesses: Iterable[Officer] | None = None,
        only: str = "",
        **kwargs: Any,
    ) -> None:
        """`has_no_address`: without the address of the hall only paper ballots can be printed.

        `witnesses`: the scrutineers, one of whom must confirm every batch after the first; None for the first batch.
        `only`: "count" or "paper", the one figure that is asked for.
        """
        super().__init__(*args, **kwargs)
        if witnesses is None:
            for name in ("reason", "witness", "pin"):
                del self.fields[name]
        else:
            witnesses = list(witnesses)
            self.fields["witness"].choices = officer_choices(witnesses)  # type: ignore[attr-defined]
            self.fields["pin"].help_text = first_pin_help(witnesses)
        self.has_no_address = has_no_address
        self.fields["paper"].initial = 0
        self.fields[only or "count"].initial = (
            entitled + max(2, entitled // 10) if entitled and witnesses is None else None
        )
        if only:
            self.fields[only].required = True
            del self.fields["paper" if only == "count" else "count"]

    def clean_count(self) -> int:
        if self.cleaned_data["count"] and self.has_no_address:
            raise forms.ValidationError(_("No hall address has been chosen, so slips will not work."))
        return int(self.cleaned_data["count"] or 0)

    def clean_paper(self) -> int:
        return int(self.cleaned_data["paper"] or 0)


class SurplusForm(forms.Form):
    """Slips and paper ballots that nobody drew: destroyed, or missing."""

    count = forms.IntegerField(label=_("Slips and paper ballots destroyed in public"), min_value=1, required=False)
    reason = forms.CharField(
        label=_("Why the rest are missing"),
        max_length=300,
        required=False,
        help_text=_("Only if some cannot be found. This will appear on the result sheet and in the ballot book."),
    )

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not self.errors and not data.get("count") and not data.get("reason"):
            raise forms.ValidationError(_("Enter how many were destroyed, or why some are missing."))
        return data
