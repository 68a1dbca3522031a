"""The sheet of a year's meetings. Each row is read by the form of the one page, and saved by its action."""

from datetime import date
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, TimeOfDayField
from documents.forms.merging import proposed
from evaluation.base.core.forms import doubts
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.models import DETAIL_NAMES, Meeting
from evaluation.cycle.meeting.precedent import propose_again
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.sheets.cells import DeadlineCell, KnownCell, TextCell, days_around
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow
from evaluation.cycle.single.actions import hold_in_year
from evaluation.cycle.single.coming import ComingMeeting, coming_meetings
from evaluation.cycle.single.forms import LONGEST_LIST
from evaluation.cycle.single.plan_forms import UnderPlanForm

_PROPOSED = ("place", "voters", *DETAIL_NAMES)  # from an earlier year's meeting of the same group


class HourCell(TimeOfDayField):
    """A time of day as offices type it: 9:00, 9：00 or 9点."""

    widget = forms.TextInput
    input_formats = ("%H:%M", "%H：%M", "%H点%M分", "%H点%M", "%H点", "%H时")


class MeetingDayCell(DeadlineCell):
    """The day of a meeting. Without a year it is the one nearest to today, since a meeting may have been held."""

    def _without_year(self, typed: str) -> date | None:
        today = timezone.localdate()
        return min(days_around(typed, today), key=lambda day: abs(day - today), default=None)


class MeetingRow(SheetRow):
    """One meeting. `item` is the group's or constituency's `ComingMeeting`; a new row is a further hall."""

    sheet: MeetingsSheet
    whose = KnownCell(label=_("Group or hall"))
    reporting = TextCell(label=_("Who reports"), longest=LONGEST_LIST)
    place = TextCell(label=_("Place"), longest=120)
    voters = TextCell(label=_("How many vote, or who"), longest=LONGEST_LIST, required=False)
    day = MeetingDayCell(label=_("Meeting date"))
    hour = HourCell(label=_("Start time"))
    title = forms.CharField(label=_("Meeting name"), max_length=120, required=False)

    def prepare(self) -> None:
        if self.item is None:
            self.show(whose="")
            return
        self.show(whose=self.item.name or "—")
        self.initial["reporting"] = proposed("、".join(about.subject.name for about in self.item.assessments))
        page = self._one_page(None)
        propose_again(page, self.sheet.plan, self.item.assessments)
        self.initial.update({name: page.initial[name] for name in _PROPOSED if name in page.initial})
        if not page.fields["voters"].required:
            self.fields["voters"].widget.attrs["placeholder"] = _("From the roster")

    def is_entered(self, cell: forms.BoundField) -> bool:
        """A row with a place is saved, also if that place was only proposed."""
        return bool(cell.data) if cell.name == "place" else super().is_entered(cell)

    def clean_place(self) -> str:
        return " ".join(self.cleaned_data["place"].split())

    def clean(self) -> dict[str, Any]:
        typed = super().clean()
        self.doubts: list[str] = []
        if self.errors or self.sheet.errors:
            return typed
        page = self._filled_page()
        for name, faults in page.errors.items():
            if name == doubts.FIELD:
                self.doubts = doubts.questioned_in(page)
            else:
                self.add_error(name if name in self.fields else None, faults)
        return typed

    def save(self, by: Membership) -> None:
        """Read the row again, since its title and its names depend on the rows that were saved before it."""
        page = self._filled_page()
        if faults := [fault for name, each in page.errors.items() if name != doubts.FIELD for fault in each]:
            raise forms.ValidationError(faults)
        hold_in_year(year=self.sheet.plan, outline=page.cleaned_data["outline"], by=by)

    def _one_page(self, data: dict[str, Any] | None) -> UnderPlanForm:
        part = self.item or ComingMeeting(self.sheet.plan, [])
        return UnderPlanForm(data, initial={"title": part.plan.title}, plan=part.plan, group=part.group)

    def _filled_page(self) -> UnderPlanForm:
        """Return the one page with this row's answers. A title that is left as it starts follows the names."""
        blank = self._one_page(None).initial
        typed = {name: value for name, value in self.cleaned_data.items() if value}
        return self._one_page({**blank, **typed, "voting_by": self.sheet.cleaned_data["voting_by"]})


class MeetingsSheet(Sheet):
    """A row for each group or constituency that has no meeting yet, and blank ones for further halls."""

    row_class = MeetingRow
    blank_rows = 1
    folded = ("title", *DETAIL_NAMES[1:])
    day = DayField(label=_("Meeting date"), required=False)
    hour = TimeOfDayField(label=_("Start time"), required=False)
    voting_by = forms.ChoiceField(label=_("Way of voting"), choices=VotingBy.choices)

    def __init__(self, request: MemberRequest, plan: Plan) -> None:
        parts = coming_meetings(plan)
        self.parts = [part for part in parts if part.name] or parts
        self.parts += _without_a_group(plan, parts, self.parts)
        super().__init__(request, plan, self.parts)

    def prepare(self) -> None:
        self.blank_rows = 1 if self.parts else 0
        usual = ComingMeeting(self.plan, []).answers()
        self.initial.update({name: proposed(usual[name]) for name in ("hour", "voting_by")})
        page = UnderPlanForm(plan=self.plan)
        details = forms.fields_for_model(Meeting, DETAIL_NAMES)
        self.columns |= {name: field for name, field in details.items() if not page.fields[name].widget.is_hidden}

    def key_of(self, item: ComingMeeting) -> object:
        return item.key

    def clean_day(self) -> Any:
        """A meeting is usually still to come."""
        return self.cleaned_data["day"]

    def clean(self) -> dict[str, Any]:
        typed = super().clean()
        if not self.errors and not self.faulty_rows:
            doubts.question(self, (doubt for row in self.filled_rows for doubt in vars(row)["doubts"]))
        return typed


def _without_a_group(plan: Plan, parts: list[ComingMeeting], shown: list[ComingMeeting]) -> list[ComingMeeting]:
    """Return a meeting for those who are in none of the rows, or none."""
    placed = {about for part in shown for about in part.assessments}
    others = list(dict.fromkeys(about for part in parts for about in part.assessments if about not in placed))
    return [ComingMeeting(plan, others)] if others else []
