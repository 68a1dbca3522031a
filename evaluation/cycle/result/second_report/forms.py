"""The form that sets up a second report."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.formats import date_format
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.forms.doubts import question
from evaluation.cycle.meeting.forms.further import FurtherMeetingFields
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.second_report.queries import second_report_due


class SecondReportForm(FurtherMeetingFields):
    """Its cleaned data are the arguments of `set_up_second_report`. `waiting`: who else could report at the meeting."""

    others = forms.TypedMultipleChoiceField(
        label=_("Who else reports again at this meeting"),
        coerce=int,
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )

    def __init__(self, *args: Any, first: Assessment, waiting: Sequence[Assessment], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.first, self.waiting = first, waiting
        self.ask_leader_under(rules_of(first.plan))
        others: Any = self.fields["others"]
        others.choices = [(about.pk, about.subject.name) for about in waiting]
        if not waiting:
            others.widget = forms.MultipleHiddenInput()

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        others = [about for about in self.waiting if about.pk in data["others"]]
        due = min(map(second_report_due, [self.first, *others]))
        late = gettext("The meeting is after %(day)s, the last day that the plan allows.") % {"day": date_format(due)}
        question(self, [late] if data["day"] > due else [])
        return {"others": others, **self.cleaned_meeting}
