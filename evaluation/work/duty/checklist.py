"""The form on which attendance is marked person by person."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.wording import labelled
from evaluation.work.duty.forms import CHOICES
from evaluation.work.duty.models import Attendance
from evaluation.work.duty.states import Answer, Presence

_REST = [("", _("stays unrecorded")), (Presence.PRESENT, _("was present")), (Presence.ABSENT, _("was absent"))]


class ChecklistForm(forms.Form):
    """Two fields for everybody on the list, named as `forms.marked` reads them."""

    is_paged = unremarked = True
    rest = forms.CharField(label=_("Anyone still marked “—”"), required=False, widget=forms.Select(choices=_REST))

    def __init__(self, data: Any, attendances: Iterable[Attendance]) -> None:
        super().__init__(data, auto_id="%s")
        choices = [(value, str(label)) for value, (label, _mark) in CHOICES.items()]
        for attendance in attendances:
            name, key = attendance.mandate.distinct_name, attendance.mandate_id
            is_excused = attendance.answer == Answer.EXCUSED and attendance.presence in ("", Presence.ABSENT)
            self.fields[f"p{key}"] = presence = forms.Field(
                required=False, initial="excused" if is_excused else attendance.presence
            )
            presence.widget = forms.Select({"aria-label": labelled(name, str(_("Present")))}, choices)
            self.fields[f"s{key}"] = spoke = forms.BooleanField(required=False, initial=attendance.spoke)
            spoke.widget.attrs["aria-label"] = labelled(name, str(_("Spoke")))

    def clean_rest(self) -> str:
        return self.cleaned_data["rest"] if self.cleaned_data["rest"] in Presence.values else ""
