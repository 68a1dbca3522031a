"""Forms of the vote's staff pages."""

from typing import TYPE_CHECKING, Any

from django import forms
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField, ReasonField
from voting.actions.print_slips import MAX_SLIPS
from voting.specs import SecondOfficer
from voting.states import Role

if TYPE_CHECKING:
    from collections.abc import Iterable

    from voting.models import Officer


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

    reason = ReasonField(label=_("Reason (for the record)"), longest=300)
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


class BookForm(forms.Form):
    """A scrutineer fetches a file that nobody else may read."""

    officer = forms.TypedChoiceField(label=Role.SCRUTINEER.label, coerce=int)
    pin = pin_field(_("The scrutineer's PIN"))
    file = forms.ChoiceField(
        label=_("File to download"),
        choices=[("book", _("Download ballot book")), ("totals", _("Download totals"))],
        initial="book",
        widget=forms.RadioSelect,
    )

    def __init__(self, *args: Any, officers: Iterable[Officer], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        watching = [officer for officer in officers if officer.role in {Role.CHIEF, Role.SCRUTINEER}]
        self.fields["officer"].choices = officer_choices(watching)  # type: ignore[attr-defined]


class PrintForm(forms.Form):
    count = NumberField(
        label=_("Slips"),
        min_value=0,
        max_value=MAX_SLIPS,
        required=False,
        help_text=_(
            "A few more than the number of voters. People take one at random and the spares are destroyed in public."
        ),
    )
    paper = NumberField(
        label=_("Paper ballots"),
        min_value=0,
        max_value=MAX_SLIPS,
        required=False,
        help_text=_("The file holds the ballot once. Print exactly this many copies."),
    )
    reason = ReasonField(
        label=_("Why more are needed"),
        longest=300,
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

    count = NumberField(label=_("Slips and paper ballots destroyed in public"), min_value=1, required=False)
    reason = ReasonField(
        label=_("Why the rest are missing"),
        longest=300,
        required=False,
        help_text=_("Only if some cannot be found. This will appear on the result sheet and in the ballot book."),
    )

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not self.errors and not data.get("count") and not data.get("reason"):
            raise forms.ValidationError(_("Enter how many were destroyed, or why some are missing."))
        return data
