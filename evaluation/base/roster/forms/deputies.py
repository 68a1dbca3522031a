"""Forms for adding a deputy by hand, correcting the details, and changing or ending a mandate."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, ReasonField
from evaluation.base.roster.models import Congress, Constituency, Deputy, DeputyGroup, Mandate
from evaluation.base.roster.models.deputy import EDITABLE
from evaluation.base.roster.seats.holding import TERM_ENDED, is_backwards, start_of
from evaluation.base.roster.states import EXPLAINED_LEVELS, GroupRole, Level
from evaluation.base.table_reader.cells import read_month, read_name


class DeputyForm(forms.ModelForm):  # type: ignore[type-arg]  # Django's class takes no argument when it runs
    """Edits a deputy's personal details. `lock_version` is the version of the row that the page showed."""

    lock_version = forms.IntegerField(widget=forms.HiddenInput)

    class Meta:
        model = Deputy
        fields = [*EDITABLE, "lock_version"]

    def __init__(self, *args: Any, mandates: Sequence[Mandate] = (), **kwargs: Any) -> None:
        """Add a field for the first day of each of `mandates`. The first mandate's field is named `started_on`.

        A mandate whose annotation `is_end_correctable` is true also gets a field for its end.
        """
        super().__init__(*args, **kwargs)
        self.mandates = {f"started_on_{row.pk}" if place else "started_on": row for place, row in enumerate(mandates)}
        for name, mandate in self.mandates.items():
            about = {"number": mandate.term.in_words, "level": mandate.get_level_display()}
            self.fields[name] = DayField(
                label=_("First day in office (%(level)s, term %(number)s)") % about,
                initial=start_of(mandate),
                help_text=_("After a by-election, the day of the election. Absences before it do not count."),
                required=False,
            )
            if is_backwards(mandate):
                self.fields[name].initial = mandate.started_on or start_of(mandate)
                self.fields[name].help_text = _(
                    "This mandate ends before it begins. Saving moves it to the term of these dates."
                )
            if getattr(mandate, "is_end_correctable", False):
                self.fields[f"{name}_end"] = DayField(
                    label=_("End of the mandate (%(level)s, term %(number)s)") % about,
                    initial=_early_end(mandate),
                    help_text=_("Only for somebody who left before the term ended."),
                    required=False,
                )

    def clean(self) -> dict[str, Any]:
        """Replace the mandates' date fields with two dictionaries by mandate, each present only if it has entries.

        `spans` holds (first day, end) if the end was changed, or if the stored mandate ends before it begins.
        `first_days` holds the first day if only that was changed.
        """
        data = super().clean() or {}
        for name, mandate in self.mandates.items():
            first = data.pop(name, None) or start_of(mandate)
            end = data.pop(f"{name}_end", _early_end(mandate))
            if end != _early_end(mandate) or is_backwards(mandate):
                data.setdefault("spans", {})[mandate] = first, end
            elif first != start_of(mandate):
                data.setdefault("first_days", {})[mandate] = first
        return data

    def clean_name(self) -> str:
        return clean_name(self.cleaned_data["name"])

    def clean_birth_month(self) -> str:
        return clean_month(self.cleaned_data["birth_month"])


def _early_end(mandate: Mandate) -> date | None:
    """Return the day on which the mandate ended early, or None if it still runs or ended with its term."""
    return None if mandate.end_reason in TERM_ENDED else mandate.ended_on


class AddDeputyForm(forms.Form):
    name = forms.CharField(label=_("Name"), max_length=60)
    level = forms.TypedChoiceField(label=_("Level"), choices=EXPLAINED_LEVELS, coerce=Level)
    started_on = DayField(label=_("Elected on"), help_text=_("The deputy is added to the term of this election."))
    group = forms.ModelChoiceField(DeputyGroup.objects.none(), label=_("Group"), required=False)
    constituency = forms.ModelChoiceField(Constituency.objects.none(), label=_("Constituency"), required=False)
    namesake = forms.BooleanField(
        label=_("Different person with the same name"),
        required=False,
        help_text=_("Only tick this if someone else on the roster has the same name."),
    )
    same_person = forms.BooleanField(
        label=_("Same person, with a further mandate"),
        required=False,
        help_text=_("For somebody on the roster who is also a deputy at another level."),
    )

    def __init__(self, *args: Any, congress: Congress | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name, model in (("group", DeputyGroup), ("constituency", Constituency)):
            if (offered := model.objects.filter(congress=congress)).exists():
                self.fields[name].queryset = offered  # type: ignore[attr-defined]  # a ModelChoiceField
            else:
                del self.fields[name]

    def clean(self) -> dict[str, Any]:
        if self.cleaned_data.get("namesake") and self.cleaned_data.get("same_person"):
            self.add_error("same_person", _("Tick only one of the two boxes."))
        return self.cleaned_data

    def clean_name(self) -> str:
        return clean_name(self.cleaned_data["name"])


class LeaveForm(forms.Form):
    reason = ReasonField(required=False, help_text=_("Clear this field to cancel the leave."))
    until = DayField(
        label=_("End date"),
        required=False,
        help_text=_("Without an end date, leave continues until it is cancelled."),
    )


class MoveForm(forms.Form):
    """Changes a mandate's group, role in the group and constituency."""

    group = forms.ModelChoiceField(DeputyGroup.objects.none(), label=_("Group"), required=False)
    new_group = forms.CharField(
        label=_("Or create a group"),
        max_length=40,
        required=False,
        help_text=_("Enter a name, for example “第六代表小组”."),
    )
    group_role = forms.ChoiceField(label=_("Role in group"), choices=GroupRole.choices)
    constituency = forms.ModelChoiceField(Constituency.objects.none(), label=_("Constituency"), required=False)

    def __init__(self, *args: Any, congress: Congress, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = congress.groups.all()  # type: ignore[attr-defined]  # a ModelChoiceField
        self.fields["constituency"].queryset = congress.constituencies.all()  # type: ignore[attr-defined]  # likewise

    def clean_group_role(self) -> GroupRole:
        return GroupRole(self.cleaned_data["group_role"])


class EndMandateForm(forms.Form):
    ended_on = DayField(label=_("End date"))
    reason = ReasonField(help_text=_("For example, resignation, death or recall."))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["ended_on"].initial = timezone.localdate()


def clean_name(written: str) -> str:
    name = read_name(written)
    if name is None:
        raise forms.ValidationError(_("This does not look like a name. Put any note to tell people apart in brackets."))
    return name


def clean_month(written: str) -> str:
    month = read_month(written) if written else ""
    if month is None:
        raise forms.ValidationError(_("Enter the year and month, for example 1973-01."))
    return month
