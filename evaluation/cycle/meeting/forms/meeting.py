"""Forms of the meeting's views."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime, time, timedelta
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayAndTimeField, NumberField, ReasonField
from documents.forms.limits import LONG_TEXT, LongTextField
from evaluation.base.roster.models import DeputyGroup, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.attendees.guests import guests_in
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import DETAIL_NAMES, Attendee, Meeting, on_agenda
from evaluation.cycle.meeting.precedent import propose_again
from evaluation.cycle.meeting.queries import agenda_items
from evaluation.cycle.meeting.recorded import proposed_title
from evaluation.cycle.meeting.states import Capacity, Presence, RemarkKind
from evaluation.cycle.opinion.states import DECIDED, Nature
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage
from voting.states import Role as Office

OPENING = time(9, 0)
MOST_ROWS = 4  # of the enrolment: two who watch, and two tellers where there is paper
WATCHING = (Office.CHIEF, Office.SCRUTINEER)
GUEST, VOTES, STAFF = "guest", "votes", "staff"
KINDS = [
    (GUEST, Capacity.GUEST.label),
    (VOTES, _("can vote")),
    (STAFF, Capacity.STAFF.label),
]


def electorate_field() -> forms.IntegerField:
    return NumberField(
        label=_("Registered voters in the constituency"),
        help_text=_("The plan requires a share of them to attend."),
        required=False,
        min_value=1,
        max_value=10_000_000,
    )


class DetailFields(forms.Form):
    """Gives a form one field for each of a meeting's `Details`, after its own."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields.update(forms.fields_for_model(Meeting, DETAIL_NAMES))

    def ask_leader_under(self, *rules: Rules) -> None:
        """Who comments is asked only where one of these foresees it; otherwise it stays as it is."""
        if not any(each.leadership_remarks or "leadership" in each.sequence for each in rules):
            self.fields["commenting_leader"].widget = forms.HiddenInput()

    def ask_who_commented(self, rules: Rules) -> None:
        """The same once the meeting is over, when the name no longer says who is expected."""
        self.ask_leader_under(rules)
        field = self.fields["commenting_leader"]
        field.label = _("Leader who did comment")
        field.help_text = _("The minutes say that this leader commented. Clear the name if nobody did.")

    @property
    def details(self) -> list[forms.BoundField]:
        return [self[name] for name in DETAIL_NAMES]

    @property
    def cleaned_details(self) -> dict[str, Any]:
        return {name: self.cleaned_data[name] for name in DETAIL_NAMES}


class MeetingForm(DetailFields):
    """What an invitation says."""

    plan = forms.ModelChoiceField(Plan.objects.none(), label=_("Plan"))
    group = forms.ModelChoiceField(
        DeputyGroup.objects.none(),
        label=_("Deputy group"),
        required=False,
        help_text=_("Choose a group if groups meet separately."),
    )
    title = forms.CharField(label=_("Meeting name"), max_length=120)
    place = forms.CharField(label=_("Place"), max_length=120)
    starts_at = DayAndTimeField(label=_("Start time"))

    def __init__(self, *args: Any, plans: Any, member: Membership, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.ask_leader_under(*(Rules.of(plan.parameters) for plan in plans))
        if any(Rules.of(plan.parameters).voters_share for plan in plans):
            self.fields["electorate"] = electorate_field()
        groups = DeputyGroup.objects.filter(congress_id=member.congress_id)
        if member.role == Role.GROUP_LEADER:
            groups = groups.filter(pk=member.group_id or 0)
            self.fields["group"].required = True
        elif not groups.exists():
            del self.fields["group"]
        self.fields["plan"].queryset = plans  # type: ignore[attr-defined]  # a ModelChoiceField
        if "group" in self.fields:
            self.fields["group"].queryset = groups  # type: ignore[attr-defined]
        group = groups[0] if len(groups) == 1 and member.role == Role.GROUP_LEADER else None
        if len(plans) == 1:
            self.initial = {**self.initial, "group": group, **_proposed(plans[0], group)}
            heard = plans[0].assessments.filter(group=group).select_related("mandate__deputy")
            propose_again(self, plans[0], list(heard) if group else [])

    def clean(self) -> dict[str, Any]:
        """A proposed title that was left as it is gets the name of the group: each group holds its own meeting."""
        data = super().clean() or {}
        plan, group = data.get("plan"), data.get("group")
        if plan and group and data.get("title") == proposed_title(plan):
            data["title"] = proposed_title(plan, group)
        return data


def _proposed(plan: Plan, group: DeputyGroup | None) -> dict[str, object]:
    """What is likely where one plan runs: its name, and nine o'clock on the first day of the stage still to come."""
    days = schedule_of(plan).get(Stage.MEETING)
    tomorrow = timezone.localdate() + timedelta(days=1)
    day = max(days[0], tomorrow) if days else tomorrow
    return {
        "plan": plan,
        "title": proposed_title(plan, group),
        "starts_at": timezone.make_aware(datetime.combine(day, OPENING)),
    }


class AgendaForm(forms.Form):
    """A number for each deputy: the place on the agenda; empty for who reports elsewhere."""

    def __init__(self, *args: Any, deputies: list[Assessment], meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.deputies = deputies
        placed = dict(meeting.deputies.values_list("assessment_id", "order"))
        ordered = sorted(placed, key=placed.__getitem__) or [deputy.pk for deputy in deputies]
        proposed = {pk: number for number, pk in enumerate(ordered, start=1)}  # without the gaps of those who left
        for deputy in sorted(deputies, key=lambda deputy: proposed.get(deputy.pk, len(deputies) + 1)):
            self.fields[deputy.code] = NumberField(
                label=deputy.subject.name,
                help_text=deputy.subject.post,
                required=False,
                min_value=1,
                max_value=len(deputies),
                initial=proposed.get(deputy.pk),
            )

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        numbers = [number for number in data.values() if number]
        if len(numbers) != len(set(numbers)):
            raise forms.ValidationError(_("Two deputies have the same agenda number."))
        return data

    def in_order(self) -> list[Assessment]:
        numbered = [(self.cleaned_data[deputy.code], deputy) for deputy in self.deputies]
        return [deputy for number, deputy in sorted((n, d) for n, d in numbered if n) if number]


class GuestForm(forms.Form):
    """People invited by hand: one a line."""

    names = LongTextField(
        label=_("People"),
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=_("One person per line: name, a space, then their post."),
    )
    kind = forms.ChoiceField(label=_("Attending as"), choices=KINDS, initial=GUEST)

    def __init__(self, *args: Any, rules: Rules | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if rules and rules.invited:
            invited = _("The plan invites: %s.") % rules.invited
            self.fields["names"].help_text = f"{self.fields['names'].help_text} {invited}"

    def clean_names(self) -> list[Invitee]:
        return guests_in(self.cleaned_data["names"])

    def invitees(self) -> list[Invitee]:
        kind = self.cleaned_data["kind"]
        return [replace(person, votes=kind == VOTES, staff=kind == STAFF) for person in self.cleaned_data["names"]]


class ScrutineerForm(forms.Form):
    """One person whom the hall agreed to. The PIN is typed by that person and known to nobody else."""

    attendee = forms.ModelChoiceField(Attendee.objects.none(), label=_("Name"), required=False)
    office = forms.ChoiceField(
        label=_("Acting as"),
        choices=[(o.value, o.label) for o in (Office.CHIEF, Office.SCRUTINEER, Office.TELLER)],
    )
    pin = forms.CharField(
        label=_("PIN"),
        required=False,
        widget=forms.PasswordInput(attrs={"inputmode": "numeric", "autocomplete": "off", "maxlength": 12}),
        help_text=_("6 to 12 digits. Only needed by someone who will first act on another computer."),
    )
    no_relative = forms.BooleanField(label=_("I am not a close relative of any deputy being evaluated"), required=False)

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        fit = meeting.attendees.filter(presence=Presence.PRESENT).exclude(on_agenda())
        self.fields["attendee"].queryset = fit  # type: ignore[attr-defined]  # a ModelChoiceField

    def clean(self) -> dict[str, Any]:
        """A row is filled in or left empty: half of one would be passed over without a word."""
        data = super().clean() or {}
        if data.get("pin") and not data.get("attendee"):
            self.add_error("attendee", _("Whose PIN is this?"))
        return data


def _nature_field() -> forms.ChoiceField:
    choices = [(nature.value, nature.label) for nature in DECIDED]
    return forms.ChoiceField(label=_("Kind of opinion"), choices=choices, initial=Nature.OTHER.value, required=False)


class RemarkForm(forms.Form):
    """One line of the minutes."""

    kind = forms.ChoiceField(label=_("Remark type"), choices=RemarkKind.choices, initial=RemarkKind.COMMENT)
    raised_by = forms.CharField(label=_("Speaker"), max_length=60, required=False)
    text = LongTextField(
        label=_("What was said"),
        help_text=_("The deputy reads this in the feedback letter."),
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    answer = LongTextField(label=_("Answer"), required=False, widget=forms.Textarea(attrs={"rows": 2}))
    nature = _nature_field()


class StepRemarkForm(RemarkForm):
    """The same on the run sheet, where its fields belong to the form of the open step."""

    use_required_attribute = False

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        agenda = {str(item.order): item for item in agenda_items(meeting)}
        choices = [(order, item.subject.name) for order, item in agenda.items()]
        self.fields["agenda_item"] = forms.TypedChoiceField(
            label=_("About"), choices=[("", "—")] * (len(choices) > 1) + choices, coerce=agenda.__getitem__
        )
        self.order_fields(["agenda_item"])
        for field in self.fields.values():
            field.widget.attrs["form"] = "step-form"

    @property
    def typed(self) -> bool:
        return any(self.data.get(name, "").strip() for name in ("raised_by", "text", "answer"))


class AnswerForm(forms.Form):
    """What is added to a line of the minutes."""

    text = LongTextField(label=_("What was said"), required=False)
    answer = LongTextField(label=_("Answer"), required=False)
    nature = _nature_field()


class LeaveForm(forms.Form):
    reason = ReasonField(longest=LONG_TEXT, required=False)


class SkipForm(forms.Form):
    """Why a step is passed over; empty where it is done."""

    skipped = ReasonField(required=False)

    def __init__(self, *args: Any, remark: forms.Form | None = None, **kwargs: Any) -> None:
        """`remark` was typed at this step and is saved with it."""
        super().__init__(*args, **kwargs)
        self.remark = remark

    def is_valid(self) -> bool:
        return super().is_valid() and (self.remark is None or self.remark.is_valid())


class HallForm(forms.Form):
    """Under which address the phones in the hall reach this computer."""

    address = forms.CharField(label=_("Hall network address"), max_length=200, required=False)


class HostWordsForm(forms.Form):
    """A field for every kind of step; above it the default sentence."""

    def __init__(
        self, *args: Any, lines: Iterable[tuple[str, str, str]], own: Mapping[str, str], **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        for kind, label, words in lines:
            self.fields[kind] = LongTextField(
                label=label,
                help_text=words,
                required=False,
                longest=500,
                initial=own.get(kind, ""),
                widget=forms.Textarea(attrs={"rows": 2}),
            )
