"""Adds fields to an action's form, so that the office can record the action on somebody's behalf (代录)."""

from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Model
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.forms.fields import DayField, DayInput
from documents.forms.seen import decides_on
from evaluation.base.core.forms.scans import ScansField
from evaluation.base.core.recording import FIRST_DAY, THE_OFFICE, recording
from evaluation.base.core.transitions import Transition, may_record

if TYPE_CHECKING:
    from collections.abc import Sequence

    from evaluation.base.core.recording import Owner
    from evaluation.base.roster.models import Membership
    from evaluation.base.roster.requests import MemberRequest

FIELDS = DAY, OWNER, SCANS, NOTE = "recorded_on", "recorded_for", "recorded_scans", "recorded_note"


def offer_recording[F: forms.BaseForm, M: Model](
    form: F, request: MemberRequest, transition: Transition[M], row: M, *, day: str = "", scans: bool = True
) -> F:
    """Add fields for the day, scans and a note to the form, if this user may record the transition.

    `views.answer` passes their values to the action. `day` is the label of the day field, such as “Submitted on”. The
    `<form>` needs `enctype="multipart/form-data"`.
    """
    by = request.membership
    if transition.recorded is None or not may_record(by, transition, row, in_any_state=form.is_bound):
        return form
    owners = transition.recorded.owners_for(row, by)
    # The day is optional for a user who may also perform the action in person.
    add_recording_fields(form, owners, day=day, scans=scans, required=not transition.may(by, row))
    form.files = request.FILES
    return form


def add_recording_fields(
    form: forms.BaseForm, owners: Sequence[Owner] = (), *, day: str = "", scans: bool = True, required: bool = True
) -> None:
    """Add the recording fields without a permission check. Use this for a form that covers many rows."""
    today = timezone.localdate()
    if len(owners) > 1:
        choices = [(str(place), owner.name or _("The office itself")) for place, owner in enumerate(owners)]
        own = THE_OFFICE in owners
        form.fields[OWNER] = forms.TypedChoiceField(
            label=_("Who did it"),
            choices=choices if own else [("", _("Choose an option")), *choices],
            initial=str(owners.index(THE_OFFICE)) if own else "",
            coerce=lambda place: owners[int(place)],
            required=required,
        )
        # Owners are chosen by index, so a stale page must be refused if the list has changed. The check is on a
        # separate form, so that changes to the other fields are still merged.
        vars(form)["_owners"] = decides_on(forms.Form(prefix=form.prefix), form.fields[OWNER].label, *owners, key=OWNER)
    limits = {"min": FIRST_DAY.isoformat(), "max": today.isoformat()}
    form.fields[DAY] = DayField(
        label=day or _("Day on which it happened"),
        help_text=_("You are recording for %(name)s, who is told.") % {"name": owners[0].name}
        if len(owners) == 1 and (owners[0].deputy_id or owners[0].member_id or owners[0].department_id)
        else "",
        initial=timezone.localdate,
        required=required,
        widget=DayInput(limits),
    )
    if scans:
        form.fields[SCANS] = ScansField()
        form.fields[NOTE] = forms.CharField(
            label=_("Note on the entry"), help_text=_("For example: by telephone."), required=False, max_length=200
        )


def recording_data(form: forms.BaseForm) -> dict[str, Any]:
    """Return the cleaned values of the recording fields, for a form whose `clean` builds a new dictionary."""
    return {name: form.cleaned_data[name] for name in FIELDS if name in form.cleaned_data}


def take_recording(by: Membership, cleaned: dict[str, Any]) -> Membership:
    """Remove the recording fields from a form's cleaned data, and return the membership to run the action with."""
    day, owner, scans, note = (cleaned.pop(name, None) for name in FIELDS)
    if not (day or owner or scans or note):
        return by
    if owner == THE_OFFICE and day in {None, timezone.localdate()} and not (scans or note):
        return by
    return recording(by, on=day or timezone.localdate(), note=note or "", scans=scans or (), owner=owner or None)
