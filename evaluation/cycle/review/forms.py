from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, ReasonField
from documents.forms.limits import LongTextField
from documents.speaking import plain_language
from evaluation.base.core.forms.doubts import question
from evaluation.cycle.meeting.forms.further import FurtherMeetingFields, plausible_day
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.subjects import checked_subjects, name_doubts
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.schemes.shipped import review_presets
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.raised.doubts import doubts_about_unread
from evaluation.cycle.review.actions import LONGEST_PEOPLE, LONGEST_TEXT, LONGEST_TITLE
from evaluation.cycle.review.doubts import doubts_about_delivery, doubts_about_rating_again
from evaluation.cycle.review.states import WITH_TEXT, ReviewStep


class StartForm(forms.Form):
    scheme = forms.ChoiceField(label=_("Kind of review"), widget=forms.RadioSelect)
    names = LongTextField(
        label=_("Who or what is evaluated"),
        help_text=_(
            "One a line. After a colon: the head of a unit, the post of a person, or the unit behind a project."
        ),
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    meeting_on = DayField(
        label=_("Meeting date"),
        help_text=_("All deadlines are counted from it. You can change them before you publish."),
        validators=[plausible_day],
    )
    title = forms.CharField(label=_("Title"), required=False, max_length=LONGEST_TITLE)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        scheme: Any = self.fields["scheme"]
        english = plain_language() == "en"
        scheme.choices = [(key, preset.name_en if english else preset.name) for key, preset in review_presets().items()]

    def clean_names(self) -> tuple[TypedName, ...]:
        preset = review_presets().get(self.cleaned_data.get("scheme", ""))
        return checked_subjects(self.cleaned_data["names"], preset.subjects if preset else "")

    def clean(self) -> dict[str, Any]:
        if not self.errors:
            preset = review_presets()[self.cleaned_data["scheme"]]
            due = preset.around_meeting[Stage.DRAFTING].around(self.cleaned_data["meeting_on"])[1]
            late = gettext("For this meeting the draft reports were due on %s, which has passed.") % date_format(due)
            doubts = name_doubts(self.cleaned_data["names"], preset.subjects)
            question(self, [*doubts, late] if due < timezone.localdate() else doubts)
        return {name: value for name, value in self.cleaned_data.items() if name in self.declared_fields}


class StepForm(forms.Form):
    """`others`: how many wait for the same step. `delivered`: who gets letters or opinions by it, its own first."""

    day = DayField(label=_("Date"), validators=[plausible_day])
    people = forms.CharField(label=_("Who investigated"), required=False, max_length=LONGEST_PEOPLE)
    text = ReasonField(longest=LONGEST_TEXT, widget=forms.Textarea(attrs={"rows": 3}))
    for_all = forms.BooleanField(required=False)

    def __init__(
        self,
        data: Any = None,
        *,
        step: ReviewStep,
        others: int = 0,
        initial: Any = None,
        delivered: Sequence[Assessment] = (),
    ) -> None:
        super().__init__(data, prefix=step.value, initial=initial)
        self.delivered = delivered
        self._doubts = doubts_about_unread if step == ReviewStep.OPINIONS else doubts_about_delivery
        self.fields["for_all"].label = gettext("Record the same for the others that wait (%d)") % others
        if step == ReviewStep.INVESTIGATION:
            self.fields["text"].label = _("Text of the report")
            self.fields["text"].help_text = _("Paste it, or enter its gist and upload the file as the final version.")
            self.fields["text"].widget.attrs["rows"] = 10
        has = {
            "people": step == ReviewStep.INVESTIGATION,
            "text": step in WITH_TEXT,
            "for_all": step not in WITH_TEXT and others,
        }
        self.fields = {name: field for name, field in self.fields.items() if has.get(name, True)}

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.delivered and not self.errors:
            question(self, self._doubts(self.delivered if data.get("for_all") else self.delivered[:1]))
        return data


class AgainForm(FurtherMeetingFields):
    """Its cleaned data are the arguments of `rate_again`."""

    subjects = forms.TypedMultipleChoiceField(
        label=_("Who or what is evaluated"), coerce=int, widget=forms.CheckboxSelectMultiple
    )

    field_order = ("subjects",)

    def __init__(self, *args: Any, failed: list[Assessment], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.failed = failed
        subjects: Any = self.fields["subjects"]
        subjects.choices = [(about.pk, about.subject.name) for about in failed]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        subjects = [about for about in self.failed if about.pk in data["subjects"]]
        question(self, doubts_about_rating_again(subjects, data["day"]))
        return {"subjects": subjects, **self.cleaned_meeting}
