"""For what, on which network and until when the site is opened to phones."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from evaluation.base.core.installation.phone_access import Purpose, network_addresses, open_address

LONGEST_OPENING = timedelta(days=731)  # cards that are made in autumn last until the end of next year


class OpeningForm(forms.Form):
    """A meeting opens phone access on its own page."""

    purpose = forms.ChoiceField(
        label=_("Open for"),
        choices=[(purpose.value, purpose.label) for purpose in Purpose if purpose != Purpose.MEETING],
    )
    address = forms.ChoiceField(
        label=_("This computer's address on the network"),
        help_text=_("On any other network, phone access is off."),
    )
    last_day = DayField(label=_("Open until"), help_text=_("Phone access ends by itself after this day."))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        addresses: Any = self.fields["address"]
        addresses.choices = [(address, address) for address in network_addresses()]
        addresses.initial = open_address()

    def clean_last_day(self) -> date:
        last_day: date = self.cleaned_data["last_day"]
        today = timezone.localdate()
        if not today <= last_day <= today + LONGEST_OPENING:
            raise forms.ValidationError(_("Choose a day from today to two years ahead."))
        return last_day
