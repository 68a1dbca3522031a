"""The forms of the short run sheet: each asks what its step needs, and nothing is prepared on other pages."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import NumberField
from documents.names import bare_key
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.vote import AgreedOfficer
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import attendance_of, is_short, poll_of, slips_printed
from evaluation.cycle.meeting.run_sheet.checks import FEWEST_SCRUTINEERS, TWO_ENTRIES, WATCHING, tellers_missing
from evaluation.cycle.meeting.states import Presence
from voting.models import Poll
from voting.states import Role, State


class HeadCountForm(forms.Form):
    """Who is here: a number where the office named no voters, and otherwise everybody who is not ticked."""

    route = "short_step"
    count_label = _("Voters present")
    missing_label = _("Tick anyone who has not come. Everyone else is checked in.")

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        people = list(meeting.attendees.exclude(presence=Presence.LEAVE))
        self.numbered = [person for person in people if person.votes and meeting.voters_expected]
        self.named = [person for person in people if person not in self.numbered and self.is_asked_about(person)]
        if self.numbered:
            poll = poll_of(meeting) if slips_printed(meeting) and not meeting.practice else None
            due = max(len(self.numbered), poll.printed_figures.printed if poll else 0)
            too_many = _(
                "The vote has room for %(limit_value)s voters. If more have come, change the number on the meeting "
                "page or print more slips. Those printed stay valid."
            )
            self.fields["count"] = NumberField(
                label=self.count_label,
                min_value=1,
                max_value=due,
                initial=attendance_of(meeting).present or None,
                error_messages={"max_value": too_many},
                widget=forms.TextInput(attrs={"autofocus": True}),
            )
        if self.named:  # where the desk has checked most people in, the others are ticked
            awaited = [person for person in self.named if person.presence != Presence.PRESENT]
            self.fields["missing"] = forms.MultipleChoiceField(
                label=self.missing_label,
                choices=[(person.code, person.name) for person in self.named],
                initial=[person.code for person in awaited] if 2 * len(awaited) < len(self.named) else [],
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )

    def is_asked_about(self, _person: Attendee) -> bool:
        return True

    @property
    def extra(self) -> int:
        """How many more have come than the list has lines for."""
        return max(int(self.cleaned_data.get("count", 0)) - len(self.numbered), 0)

    @property
    def people(self) -> list[Attendee]:
        """Numbered lines are taken from the top, those that were checked in at the desk first."""
        lines = sorted(self.numbered, key=lambda person: person.presence != Presence.PRESENT)
        missing = self.cleaned_data.get("missing", ())
        return lines[: self.cleaned_data.get("count", 0)] + [
            person for person in self.named if person.code not in missing
        ]


class HandOutForm(HeadCountForm):
    """Who took a slip or a ballot."""

    count_label = _("People who took a slip or ballot")
    missing_label = _("Tick anyone who took none. Everyone else is recorded as having one.")

    def is_asked_about(self, person: Attendee) -> bool:
        return person.votes and person.presence == Presence.PRESENT


class ExtraVoterForm(forms.Form):
    """Where the office named no voters, this one needs no name either."""

    name = forms.CharField(label=_("Name"), max_length=60)

    def __init__(self, data: Any = None, *, meeting: Meeting) -> None:
        super().__init__(data, auto_id="extra_%s")
        self.fields["name"].required = not meeting.voters_expected


class OfficerNamesForm(forms.Form):
    """The scrutineers and tellers whom the hall agreed to, by name. They choose their PINs when they first act."""

    route = "name_officers"

    def __init__(self, *args: Any, meeting: Meeting, offices: list[Role], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        listed = meeting.attendees.filter(votes=False) if meeting.voters_expected else meeting.attendees.all()
        self.listed = {bare_key(person.name): person for person in listed}
        self.names = [p.name for p in self.listed.values() if p.presence == Presence.PRESENT and not p.reports]
        self.offices = {f"officer{number}": office for number, office in enumerate(offices)}
        for name, office in self.offices.items():
            widget = forms.TextInput(attrs={"list": bool(self.names) and "present-names", "autofocus": not self.fields})
            self.fields[name] = forms.CharField(label=office.label, max_length=60, widget=widget)
        self.fields["no_relative"] = forms.BooleanField(
            label=_("Each of them has declared that they are not a close relative of anyone being evaluated")
        )

    @property
    def people(self) -> list[AgreedOfficer]:
        typed = {name: self.cleaned_data[name] for name in self.offices}
        return [
            AgreedOfficer(self.listed.get(bare_key(typed[name])), office, no_relative=True, typed_name=typed[name])
            for name, office in self.offices.items()
        ]


def form_for(meeting: Meeting, kind: str, poll: Poll | None, data: Any = None) -> forms.Form | None:
    """The form of this step; None where its button is enough, and on the full run sheet."""
    if not is_short(meeting):
        return None
    if kind == steps.SIGN_IN:
        return HeadCountForm(data, meeting=meeting)
    if poll is None or poll.state == State.VOID:
        return None
    if kind == steps.SLIPS:
        return HandOutForm(data, meeting=meeting)
    offices = _vacant_offices(poll) if kind == steps.SCRUTINEERS and not meeting.practice else []
    return OfficerNamesForm(data, meeting=meeting, offices=offices) if offices else None


def tellers_form(meeting: Meeting, poll: Poll | None, data: Any = None) -> OfficerNamesForm | None:
    """At the count, while paper ballots wait for tellers."""
    if poll is None or not (is_short(meeting) and tellers_missing(poll)):
        return None
    return OfficerNamesForm(data, meeting=meeting, offices=_vacant_offices(poll))


def _vacant_offices(poll: Poll) -> list[Role]:
    enrolled = list(poll.officers.values_list("role", flat=True))
    watching = [Role.SCRUTINEER if Role.CHIEF in enrolled else Role.CHIEF, Role.SCRUTINEER]
    vacant = watching[: max(FEWEST_SCRUTINEERS - sum(role in WATCHING for role in enrolled), 0)]
    return vacant + [Role.TELLER] * (TWO_ENTRIES - enrolled.count(Role.TELLER) if poll.printed_paper else 0)
