"""The fields of a meeting that rates subjects again, and takes all else from an earlier one."""

from datetime import date, datetime, time
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, TimeOfDayField
from evaluation.cycle.meeting.forms.meeting import DetailFields

YEARS = range(2000, 2101)


def plausible_day(day: date) -> None:
    """Refuse a day whose year must be mistyped."""
    if day.year not in YEARS:
        raise forms.ValidationError(_("Check the year of this date."))


class FurtherMeetingFields(DetailFields):
    """Asks when and where the meeting is held, and for its details."""

    day = DayField(label=_("Meeting date"), validators=[plausible_day])
    hour = TimeOfDayField(label=_("Start time"), initial=time(9))
    place = forms.CharField(label=_("Place"), max_length=120)

    @property
    def cleaned_meeting(self) -> dict[str, Any]:
        """Return the answers as arguments of `create_meeting`."""
        data = self.cleaned_data
        starts_at = timezone.make_aware(datetime.combine(data["day"], data["hour"]))
        return {"starts_at": starts_at, "place": data["place"], **self.cleaned_details}
