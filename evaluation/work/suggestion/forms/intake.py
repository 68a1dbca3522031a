"""The form with which a session's list and its Word files are sent."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from documents.forms.limits import MAX_PHOTOS, UploadField
from documents.sandbox.tables.grid import LARGEST_FILE
from evaluation.base.core.forms.fields import FilesField
from evaluation.base.core.recording import event_day_error

DAYS = ("raised_on", "accepted_on", "handed_over_on")  # in the order in which they happen


class IntakeForm(forms.Form):
    file = UploadField(
        label=_("List of suggestions"),
        largest=LARGEST_FILE,
        help_text=_("A spreadsheet with “编号”, “标题”, “提出代表” and, if you have them, “提出日期” and “承办单位”."),
    )
    texts = FilesField(
        label=_("Their Word files"),
        required=False,
        largest=MAX_PHOTOS,
        help_text=_("A ZIP, or the files themselves. Each is matched by its title, or by the number in its name."),
    )
    series = forms.CharField(
        label=_("Session"),
        max_length=60,
        required=False,
        widget=forms.TextInput({"list": "sessions"}),
        help_text=_("For example “十五届人大三次会议” or “闭会期间”. Not needed if the title names it, or you resend."),
    )
    raised_on = DayField(label=_("Raised on"), required=False, help_text=_("For rows that have no date of their own."))
    accepted_on = DayField(
        label=_("Accepted on"),
        required=False,
        help_text=_("If left blank, each counts as accepted on the day it was raised."),
    )
    handed_over_on = DayField(
        label=_("Assigned on"),
        required=False,
        help_text=_("The reply period starts on this day. Leave blank if they have not been assigned yet."),
    )

    def clean(self) -> dict[str, Any]:
        data, earlier = super().clean() or {}, None
        for name in DAYS:
            day = data.get(name)
            if error := event_day_error(day):
                self.add_error(name, error)
            elif day and earlier and day < earlier:
                self.add_error(name, _("This cannot be earlier than the day above."))
            earlier = day or earlier
        return data
