"""Lists of meetings and of the people at one."""

from typing import Any

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, NumberColumn, StateColumn, Table, TemplateColumn
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import attendances_of
from evaluation.cycle.meeting.recorded import hour_is_known
from evaluation.cycle.meeting.requirements.attendance import Attendance
from evaluation.cycle.meeting.states import MeetingState


class MeetingsTable(Table):
    list_key = "meeting.meetings"
    looks = "cards brief"
    title = _("Meetings")
    search = ("title__icontains",)
    reads = "code", "title", "starts_at", "place", "state", "poll_code", "voters_expected", "voting_by"
    name = Column(_("Meeting"), accessor="title", linkify=("meeting", [A("code")]))
    starts_at = Column(_("Start time"), order_by="starts_at")
    place = Column(_("Place"))
    state = StateColumn(_("Status"), marks={MeetingState.CLOSED: "done", MeetingState.UNDER_WAY: "now"})
    reporting = NumberColumn(_("Reporting deputies"), visible=False)
    due = NumberColumn(_("Voting members expected"), visible=False)
    present = NumberColumn(_("Voting members present"), visible=False)

    @cached_property
    def attendances(self) -> dict[Meeting, Attendance]:
        """Read only for the Excel file."""
        return attendances_of(list(self.data))

    def render_starts_at(self, record: Meeting) -> object:
        begins = timezone.localtime(record.starts_at)
        return date_format(begins, "DATETIME_FORMAT" if hour_is_known(record) else "DATE_FORMAT")

    def value_starts_at(self, record: Meeting) -> object:
        return record.starts_at if hour_is_known(record) else timezone.localdate(record.starts_at)

    def value_reporting(self, record: Meeting) -> int:
        return self.attendances[record].reporting

    def value_due(self, record: Meeting) -> int:
        return self.attendances[record].due

    def value_present(self, record: Meeting) -> int:
        return self.attendances[record].present


class PeopleTable(Table):
    """On the page: who votes and why. In the file: who came when."""

    list_key = "meeting.people"
    looks = "cards brief"
    number = Column(_("Number"), visible=False)
    name = Column(_("Name"), accessor="person__name")
    post = Column(_("Post"), accessor="person__title")
    capacity = Column(_("Attending as"), accessor="person__capacity")
    why = Column(_("Basis"), exclude_from_export=True)
    votes = Column(_("Votes"), accessor="person__votes", visible=False)
    presence = Column(_("Attendance status"), accessor="person__presence_label", visible=False)
    signed_in_at = Column(_("Check-in time"), accessor="person__signed_in_at", visible=False)
    late = Column(_("Late"), accessor="person__late", visible=False)
    leave_reason = Column(_("Reason for leave"), accessor="person__leave_reason", visible=False)
    change = TemplateColumn(_("Change"), "meeting/parts/person_buttons.html")

    def value_number(self, bound_row: Any) -> int:
        return int(bound_row.row_counter) + 1

    def value_votes(self, value: bool) -> str:  # noqa: FBT001
        return gettext("yes") if value else gettext("no")

    value_late = value_votes
