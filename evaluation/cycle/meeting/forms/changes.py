"""Forms with which a meeting is changed after it was set up."""

from collections.abc import Collection
from copy import deepcopy
from datetime import datetime
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import ReasonField, TimeOfDayField
from evaluation.base.roster.forms.deputies import clean_name
from evaluation.cycle.meeting.forms.meeting import DetailFields, MeetingForm, electorate_field
from evaluation.cycle.meeting.models import DETAIL_NAMES, AgendaItem, Meeting, details_of
from evaluation.cycle.meeting.queries import rules_of
from evaluation.cycle.meeting.recorded import hour_is_known
from evaluation.cycle.plan.states import Delivery

REQUIRED = ("title", "starts_at", "place")
DETAILS = (*REQUIRED, *DETAIL_NAMES)


class ChangeForm(DetailFields):
    """The details of an invitation, as they are now."""

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial = {name: getattr(meeting, name) for name in DETAILS}
        self.meeting = meeting
        self.fields.update({name: deepcopy(MeetingForm.base_fields[name]) for name in REQUIRED})
        self.order_fields(DETAILS)
        self.ask_leader_under(rules_of(meeting))
        if rules_of(meeting).voters_share:
            self.fields["electorate"] = electorate_field()
            self.initial["electorate"] = meeting.electorate or None

    def clean_starts_at(self) -> datetime:
        """The field shows no seconds, so an untouched one is no change."""
        typed: datetime = self.cleaned_data["starts_at"]
        return self.meeting.starts_at if typed == self.meeting.starts_at.replace(second=0, microsecond=0) else typed


class AfterwardsForm(DetailFields):
    """What the papers of a meeting that has ended say beside its count."""

    hour = TimeOfDayField(label=_("Start time"))

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.begins, is_known = timezone.localtime(meeting.starts_at), hour_is_known(meeting)
        self.initial = {"place": meeting.place, "hour": self.begins.time() if is_known else None, **details_of(meeting)}
        self.fields["place"] = deepcopy(MeetingForm.base_fields["place"])
        if not (meeting.poll_code or meeting.adds_to_id):
            self.fields["title"], self.initial["title"] = deepcopy(MeetingForm.base_fields["title"]), meeting.title
        self.fields["hour"].required = is_known
        self.order_fields([*DETAIL_NAMES, "hour", "place"])
        self.ask_who_commented(rules_of(meeting))

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        data["title"] = data.get("title") or None
        if (hour := data.pop("hour", None)) is not None:
            data["starts_at"] = self.begins.replace(hour=hour.hour, minute=hour.minute)
        return data


class DeliveryForm(forms.Form):
    """How one deputy reports, and why."""

    delivery = forms.ChoiceField(label=_("Form of report"), choices=Delivery.choices)
    reason = ReasonField(required=False)


class DeliveriesForm(forms.Form):
    """The same for a whole agenda. A change needs its reason, which the minutes give."""

    unremarked = True

    def __init__(self, *args: Any, agenda: list[AgendaItem], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.agenda = agenda
        for item in agenda:
            code = item.assessment.code
            self.fields[f"delivery-{code}"] = forms.ChoiceField(
                label=_("Form of report"), choices=Delivery.choices, initial=item.assessment.delivery
            )
            self.fields[f"reason-{code}"] = ReasonField(required=False, initial=item.assessment.delivery_reason)

    def rows(self) -> list[tuple[str, forms.BoundField, forms.BoundField]]:
        return [(item.subject.name, *self._fields_of(item)) for item in self.agenda]

    def changes(self) -> list[tuple[AgendaItem, str, str]]:
        """Each deputy whose row was changed, with the form of report and the reason."""
        rows = [(item, *self._fields_of(item)) for item in self.agenda]
        return [
            (item, self.cleaned_data.get(delivery.name, ""), self.cleaned_data.get(reason.name, ""))
            for item, delivery, reason in rows
            if {delivery.name, reason.name} & set(self.changed_data)
        ]

    def clean(self) -> None:
        for item, _delivery, reason in self.changes():
            name = self._fields_of(item)[1].name
            if not reason and name not in self.errors:
                self.add_error(name, _("Enter the reason. The minutes will give it."))

    def _fields_of(self, item: AgendaItem) -> tuple[forms.BoundField, forms.BoundField]:
        return self[f"delivery-{item.assessment.code}"], self[f"reason-{item.assessment.code}"]


class NameForm(forms.Form):
    was = forms.ChoiceField(label=_("Misspelt name"))
    now = forms.CharField(label=_("Correct spelling"), max_length=60)

    def __init__(self, *args: Any, names: list[str], things: Collection[str] = (), **kwargs: Any) -> None:
        """`things`: those of the names that are no person's."""
        super().__init__(*args, **kwargs)
        self.things = things
        self.fields["was"].choices = [("", "—"), *((name, name) for name in names)]  # type: ignore[attr-defined]  # a ChoiceField

    def clean_now(self) -> str:
        now = self.cleaned_data["now"]
        return " ".join(now.split()) if self.cleaned_data.get("was") in self.things else clean_name(now)
