"""The form of a count in the hall: the tally's form, with its rows added up from ballots that are typed."""

from typing import Any

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.result.tally.form import NOT_RATED, NOT_YET, FormRow, TallyForm


class HallCountForm(TallyForm):
    """The scrutineers' own count of the box is asked for: only that shows a ballot that was left out."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["ballots"].required = self.fields["returned"].required = True
        self.fields["ballots"].error_messages["required"] = _("No ballot has been entered yet.")
        self.fields["ballots"].widget.attrs["data-entry"] = _("First entry")
        self.fields["ballots_again"].widget.attrs["data-entry"] = _("Second entry")
        if self.initial.get("held_on") == timezone.localdate():  # the chair has still to speak
            self.asks_notified, self.initial["notified"] = False, NOT_YET
            self.fields["notified"].disabled = self.fields["notified_on"].disabled = True

    @property
    def lines(self) -> list[FormRow]:
        """The rows that take a key, in the order of the ballot."""
        unrated = {NOT_RATED} if self.rules.written_on_ballot else {NOT_RATED, Delivery.WRITTEN}
        return [row for row in self.rows if self[f"{row.assessment.code}-row"].value() not in unrated]
