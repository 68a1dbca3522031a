"""Forms for activities and duty records."""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils import timezone
from django.utils.functional import Promise
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayAndTimeField, DayField, DecimalNumberField, NumberField, ReasonField
from documents.forms.limits import LongTextField, UploadField
from documents.names import unmarked
from documents.spelling import Spellings
from evaluation.base.core.forms.photos import PhotosField
from evaluation.base.core.forms.recording import OWNER, add_recording_fields
from evaluation.base.core.forms.rules import DeclaredRulesForm
from evaluation.base.core.recording import (
    THE_OFFICE,
    Owner,
)
from evaluation.base.roster.models import DeputyGroup, Mandate, Membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.base.table_reader.sheets import LARGEST_FILE
from evaluation.work.duty.attendance.text import ABSENT, PARTLY, PRESENT, Mark
from evaluation.work.duty.kinds import ACTIVITIES, CLAIMS, WITH_OPINIONS, DutyKind
from evaluation.work.duty.models import Activity, DutyRules
from evaluation.work.duty.records.mandates import MandatesByName
from evaluation.work.duty.records.own_lines import claimable_lines
from evaluation.work.duty.states import Presence, Reason

READERS_OF_RECORDS = _(
    "Entries are read by the deputy, the group leader, the presidium and the office. Honours may be shown in public."
)


USUAL_LENGTH = timedelta(hours=2)


class ActivityForm(forms.Form):
    kind = forms.ChoiceField(label=_("Kind"), choices=[("", "—"), *((kind, kind.label) for kind in ACTIVITIES)])
    title = forms.CharField(label=_("Title"), max_length=120)
    begins_at = DayAndTimeField(label=_("Starts"))
    ends_at = DayAndTimeField(label=_("Ends (after two hours if left blank)"), required=False)
    place = forms.CharField(label=_("Place"), max_length=120)
    groups = forms.ModelMultipleChoiceField(
        DeputyGroup.objects.none(),
        label=_("Who it is for"),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text=_("Leave blank to invite all deputies."),
    )
    notes = LongTextField(label=_("Joining instructions"), required=False, widget=forms.Textarea(attrs={"rows": 2}))
    in_plan = forms.BooleanField(label=_("Included in the annual work plan"), required=False, initial=True)

    def __init__(self, *args: Any, member: Membership, activity: Activity | None = None, **options: Any) -> None:
        if activity:
            options["initial"] = {name: getattr(activity, name) for name in self.base_fields if name != "groups"}
            options["initial"]["groups"] = list(activity.groups.all())
        super().__init__(*args, **options)
        groups = DeputyGroup.objects.filter(congress=member.congress_id)
        self.fields["groups"].queryset = groups  # type: ignore[attr-defined]  # a ModelMultipleChoiceField
        if activity:
            self.fields["lock_version"] = forms.IntegerField(
                widget=forms.HiddenInput, min_value=0, initial=activity.lock_version
            )
        # Group leaders plan for their own group, and individual invitations are kept.
        if member.role == Role.GROUP_LEADER or not groups or (activity and activity.by_name):
            del self.fields["groups"]

    def clean(self) -> dict[str, Any]:
        data = {"groups": [], **(super().clean() or {})}
        begins, ends = data.get("begins_at"), data.get("ends_at")
        if begins and not ends and "ends_at" not in self.errors:
            data["ends_at"] = begins + USUAL_LENGTH
        if isinstance(begins, datetime) and isinstance(ends, datetime) and ends < begins:
            self.add_error("ends_at", _("The end time is before the start time."))
        return data


class RecordForm(forms.Form):
    """A duty record form, short enough for a phone: date and quantity are prefilled."""

    kind = forms.ChoiceField(label=_("What did you do?"), choices=[("", "—"), *((kind, kind.label) for kind in CLAIMS)])
    title = forms.CharField(
        label=_("Short description"), max_length=120, help_text=_("Say where and who it was for, so it can be checked.")
    )
    day = DayField(label=_("Date"))
    quantity = NumberField(
        label=_("Number of opinions"),
        min_value=1,
        max_value=999,
        initial=1,
        help_text=_("Leave as 1 unless you collected opinions."),
    )
    own_points = DecimalNumberField(
        label=_("Own score"),
        min_value=0,
        max_value=999,
        decimal_places=2,
        required=False,
        help_text=_("The checkers see it. What counts is the points table's score for the checked entry."),
    )
    photos = PhotosField(most=9)

    def __init__(self, *args: Any, member: Membership, **options: Any) -> None:
        super().__init__(*args, **options)
        self.member = member
        self.fields["day"].initial = timezone.localdate
        self.fields["title"].help_text = f"{self.fields['title'].help_text} {READERS_OF_RECORDS}"
        if member.role != Role.DEPUTY:  # the office names the deputy and can pick any kind, such as a breach
            self.fields["kind"] = forms.ChoiceField(label=_("Kind"), choices=[("", "—"), *DutyKind.choices])
            self.fields = {"name": forms.CharField(label=_("Deputy"), max_length=60), **self.fields}
            owners = [THE_OFFICE, Owner(gettext("The deputy, on paper or by telephone"))]
            add_recording_fields(self, owners, day=gettext("Day on which it was reported"), required=False)
            self.fields[OWNER].label = _("Reported by")
            self.fields[OWNER].help_text = _("An entry that the deputy reports is checked before it counts.")
        self._offer_lines()

    def _offer_lines(self) -> None:
        """With a points table, each kind says what it is worth, and the office's own lines can be chosen."""
        lines = claimable_lines(self.member.congress, timezone.localdate().year)
        if not lines:
            del self.fields["own_points"]
        field: Any = self.fields["kind"]
        labels = dict(field.choices) | {choice: line.title for choice, line in lines.items() if line.item}
        field.choices = [
            (key, f"{label}（{lines[key].worth}）" if key in lines else label) for key, label in labels.items()
        ]

    def _part_kind(self, data: dict[str, Any]) -> None:
        choice = data.get("kind", "")
        if ":" in choice:
            data["kind"], data["item"] = choice.split(":", 1)
            if data.get("day") and choice not in claimable_lines(self.member.congress, data["day"].year):
                self.add_error("kind", _("The points table of that year has no such item."))

    def clean(self) -> dict[str, Any]:
        """Add `mandate`: the deputy's own, or the one that the named deputy held on the day."""
        data = super().clean() or {}
        self._part_kind(data)
        running = Mandate.objects.filter(not_ended(), deputy__congress=self.member.congress_id).order_by("pk")
        if self.member.role == Role.DEPUTY:
            own = running.filter(deputy=self.member.deputy_id).first()
            if own is None:
                self.add_error(None, _("Your mandate has ended."))
            return data | {"mandate": own}
        name = data.pop("name", "")
        named = {one.deputy_id: one for one in running.filter(deputy__name__matches=unmarked(name))}
        namesakes = MandatesByName.of(self.member.congress_id, deputy__name__matches=unmarked(name))
        name = Spellings(namesakes.names).of(name)
        found = namesakes.serving(name, data.get("day") or timezone.localdate()) or [
            one for one in named.values() if name in one.names
        ]
        if name and len(found) != 1:
            several = _("Several deputies have this name. Enter it as it appears on the roster.")
            self.add_error("name", several if found else _("No deputy has this name."))
        data[OWNER] = data.get(OWNER) or THE_OFFICE
        if data[OWNER] == THE_OFFICE and data.get("quantity", 1) > 1 and data.get("kind") not in WITH_OPINIONS:
            self.add_error(
                "quantity", _("Enter 1. Record the opinions in an entry of their own, as opinions collected.")
            )
        if data[OWNER] != THE_OFFICE and len(found) == 1:
            data[OWNER] = Owner.of_deputy(found[0].deputy)
            if data.get("kind") and data["kind"] not in CLAIMS:
                self.add_error("kind", _("Only the office enters this kind. Choose the office under “Reported by”."))
        return data | {"mandate": found[0] if len(found) == 1 else None}


SWITCHES = {
    "one_check": (_("Check entries only once"), _("Otherwise someone else in the office does a second check (复核).")),
    "reminds": (
        _("Remind deputies at the end of each month"),
        _(
            "Three working days before the month ends, deputies are asked to add anything the office does "
            "not know about."
        ),
    ),
}


class RulesForm(DeclaredRulesForm):
    """The office's settings for checks and reminders. They have one source together."""

    basis = forms.CharField(
        label=_("Rule source"),
        max_length=200,
        required=False,
        help_text=_("For example, “代表履职积分管理办法第八条”."),
    )

    def __init__(self, *args: Any, rules: DutyRules | None = None, **options: Any) -> None:
        super().__init__(*args, rules=rules or DutyRules(), **options)
        self.fields["basis"].initial = self.rules.basis
        self.add_switches(SWITCHES)
        self.order_fields(SWITCHES)


class RefuseForm(forms.Form):
    reason = forms.ChoiceField(label=_("Why does it not count?"), choices=Reason.choices, widget=forms.RadioSelect)
    words = forms.CharField(label=_("Further details"), max_length=300, required=False)


class CountForm(forms.Form):
    quantity = NumberField(label=_("Quantity"), min_value=1, max_value=999, required=False)


class WordsForm(forms.Form):
    words = forms.CharField(label=_("What is wrong?"), max_length=300)


class AnswerForm(forms.Form):
    comes = forms.TypedChoiceField(
        label=_("Attendance"), choices=[("yes", ""), ("no", "")], coerce=lambda value: value == "yes"
    )
    reason = ReasonField(required=False)


class RecordedReplyForm(forms.Form):
    """What an invited deputy told the office."""

    COMES, ASKS, EXCUSED = "comes", "asks", "excused"
    reply = forms.ChoiceField(
        label=_("Answer"),
        widget=forms.RadioSelect,
        choices=[(COMES, _("Attending")), (ASKS, _("Leave requested")), (EXCUSED, _("Leave requested and granted"))],
    )
    reason = ReasonField(label=_("Reason for leave"), required=False)


class LineForm(forms.Form):
    line = LongTextField(
        label=_("Attendance in one sentence"),
        widget=forms.Textarea(attrs={"rows": 2}),
        help_text=_("Use everyday words, like “All present but Wang Fang on leave; Li Na spoke”."),
    )


class TableForm(forms.Form):
    table = UploadField(
        largest=LARGEST_FILE,
        label=_("Attendance spreadsheet"),
        help_text=_("Your usual Excel file, with a name column (姓名)."),
    )


class GridForm(TableForm):
    year = NumberField(
        label=_("Year"),
        min_value=2000,
        max_value=2099,
        help_text=_("For days without a year. Of a file with a sheet for each year, only this one is imported."),
    )


# Options for each deputy on the attendance checklist.
CHOICES: dict[str, tuple[Promise | str, Mark]] = {
    "": ("—", Mark()),
    "present": (Presence.PRESENT.label, Mark(PRESENT)),
    "partly": (Presence.PARTLY.label, Mark(PARTLY)),
    "excused": (DutyKind.LEAVE.label, Mark(ABSENT, excused=True)),
    "absent": (DutyKind.ABSENT.label, Mark(ABSENT, excused=False)),
}


def marked(data: QueryDict) -> dict[int, Mark]:
    """Parse the checklist into mandate ID → mark. `p17` is mandate 17's presence; `s17` means they spoke."""
    return {
        int(name[1:]): replace(CHOICES[value][1], spoke=f"s{name[1:]}" in data)
        for name, value in data.items()
        if name[0] == "p" and name[1:].isdecimal() and value in CHOICES
    }
