"""The form that asks on which day a recorded tally was announced."""

from django import forms
from django.http import QueryDict
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.forms.fields import DayField
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.recorded import tally_of


class AnnouncementForm(forms.Form):
    """It has no field on the day of the meeting, nor for a vote by phone, which the button itself releases."""

    def __init__(self, data: QueryDict | None = None, *, meeting: Meeting) -> None:
        super().__init__(data)
        is_late = timezone.localdate(meeting.starts_at) < timezone.localdate()
        if is_late and (tally := tally_of(meeting)) and tally.notified_on is None:
            self.fields["announced_on"] = DayField(
                label=_("Day of the announcement"),
                help_text=_("If it was announced on the spot, enter the day of the meeting."),
            )
