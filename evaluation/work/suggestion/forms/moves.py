"""Forms for actions on a suggestion."""

from typing import Any

from django import forms
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, ReasonField
from evaluation.base.core.forms.photos import PhotosField
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Department, Membership
from evaluation.work.suggestion.actions.office import TAKES_OTHERS
from evaluation.work.suggestion.forms.fields import MOST_PHOTOS, area
from evaluation.work.suggestion.hints.similar_titles import alike
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.privacy import details_in
from evaluation.work.suggestion.queries import open_promise, rules_of
from evaluation.work.suggestion.series import KnownSeries
from evaluation.work.suggestion.states import LONGEST_TEXT, Decision, Satisfaction, Supervision


class MoveForm(forms.Form):
    """Base form for an action's inputs, with access to the suggestion and the acting member."""

    def __init__(self, *args: Any, suggestion: Suggestion, by: Membership, **options: Any) -> None:
        self.suggestion, self.by = suggestion, by
        super().__init__(*args, **options)


class ReasonForm(MoveForm):
    reason = ReasonField(longest=LONGEST_TEXT, widget=forms.Textarea(attrs={"rows": 3}))


class TextForm(MoveForm):
    text = area(_("Your comments"), 5)


class KeepPromiseForm(TextForm):
    done_on = DayField(label=_("Finished on"), required=False, help_text=_("If that was earlier than this report."))
    photos = PhotosField(most=MOST_PHOTOS)


class ContactForm(TextForm):
    in_person = forms.BooleanField(label=_("We spoke in person"), required=False)


class NumberForm(MoveForm):
    series = forms.CharField(
        label=_("Session"),
        max_length=60,
        help_text=_("Numbering is by session, for example “十五届人大三次会议” or “闭会期间”."),
    )
    number = NumberField(
        label=_("Number"),
        min_value=1,
        max_value=99_999,
        required=False,
        help_text=_("If blank, it gets the next number of its session."),
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        known = KnownSeries(self.suggestion.congress_id, self.suggestion.term_id)
        self.fields["series"].initial = known.proposed_for(self.suggestion.clock_from)


class AcceptForm(NumberForm):
    field = forms.ChoiceField(label=_("Policy area"), required=False)
    is_confidential = forms.BooleanField(label=_("Only visible to those handling it"), required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        names = rules_of(self.suggestion).fields
        self.fields["field"].choices = [("", "—"), *((name, name) for name in names)]  # type: ignore[attr-defined]
        self.details = details_in(self.suggestion)
        self.fields["is_confidential"].initial = bool(self.details)


class RegisterForm(NumberForm):
    committee = forms.ModelChoiceField(
        Department.objects.none(),
        label=_("Reviewing committee"),
        required=False,
        help_text=_("Choose from the handling units. Towns have no committees and can leave this blank."),
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        here = Department.objects.filter(congress=self.suggestion.congress_id).order_by(Natural("name"))
        self.fields["committee"].queryset = here  # type: ignore[attr-defined]


class DecideForm(MoveForm):
    decision = forms.ChoiceField(label=_("Decision"), choices=Decision.choices, widget=forms.RadioSelect)
    reason = ReasonField(
        longest=LONGEST_TEXT,
        widget=forms.Textarea(attrs={"rows": 3}),
        required=False,
        help_text=_("Required if it is not accepted as a motion. Deputies will see this."),
    )
    session_ends = DayField(
        label=_("Session closing date"),
        required=False,
        help_text=_("The period for review after the session starts on this date."),
    )


class HandOverForm(MoveForm):
    lead = forms.ModelChoiceField(Department.objects.none(), label=_("Lead unit"))
    others = forms.ModelMultipleChoiceField(
        Department.objects.none(),
        label=_("Supporting units"),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text=_("They send their comments to the lead unit."),
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        here = Department.objects.filter(congress=self.suggestion.congress_id).order_by(Natural("name"))
        self.fields["lead"].queryset = self.fields["others"].queryset = here  # type: ignore[attr-defined]
        wished = self.suggestion.wished.strip()
        self.fields["lead"].initial = next((one.pk for one in here if wished and wished in one.name), None)


class MergeForm(MoveForm):
    into = NumberField(label=_("Other suggestion's number"), min_value=1)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        series = Suggestion.objects.filter(term=self.suggestion.term_id, series=self.suggestion.series)
        others = series.filter(state__in=TAKES_OTHERS).exclude(pk=self.suggestion.pk)
        if like := alike(self.suggestion.title, others):
            self.fields["into"].initial = like[0].number
            self.fields["into"].help_text = join_words(f"{one.number} {one.title}" for one in like)


class KeyForm(MoveForm):
    supervision = forms.ChoiceField(label=_("Supervised by"), choices=Supervision.choices, widget=forms.RadioSelect)
    supervisor = forms.CharField(label=_("Supervisor"), max_length=40)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.initial = {name: getattr(self.suggestion, name) for name in ("supervision", "supervisor")}


class ConfineForm(MoveForm):
    is_confidential = forms.BooleanField(label=_("Only visible to those handling it"), required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["is_confidential"].initial = self.suggestion.is_confidential
        self.details = details_in(self.suggestion)


class UntilForm(MoveForm):
    until = DayField(label=_("Until"))

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["until"].initial = self.suggestion.longer_until


class AskForTimeForm(ReasonForm):
    until = DayField(label=_("Until"))


class AnswerForm(MoveForm):
    text = area(_("Answer"), 10, help_text=_("Reply to each point, saying what has been done and what is planned."))
    answer_class = forms.ChoiceField(label=_("Reply category"), widget=forms.RadioSelect)
    is_done = forms.BooleanField(label=_("The problem has been solved"), required=False)
    promise = forms.CharField(
        label=_("Promised action"),
        max_length=200,
        required=False,
        help_text=_("If work remains, be specific so anyone can tell on the due date whether it is done."),
    )
    due_on = DayField(label=_("Complete by"), required=False)
    contact = forms.CharField(label=_("Contact name and phone number"), max_length=80)
    document_number = forms.CharField(
        label=_("Document number"),
        max_length=60,
        required=False,
        help_text=_("Enter your unit's document number to format the reply as an official letter from your unit."),
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        classes = rules_of(self.suggestion).classes
        self.fields["answer_class"].choices = [(one.key, str(one)) for one in classes]  # type: ignore[attr-defined]
        del self.fields["is_done" if classes else "answer_class"]
        if self.by.department_id:  # the office copies the contact from the unit's letter
            self.fields["contact"].initial = f"{self.by.user.name} {self.by.user.phone}".strip()


class NewDayForm(ReasonForm):
    due_on = DayField(label=_("New completion date"))

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        if promise := open_promise(self.suggestion):
            self.fields["due_on"].help_text = f"{promise.text}（{date_format(promise.due_on)}）"
            if promise.asked_until:
                self.initial.update(due_on=promise.asked_until, reason=promise.note)


class RateForm(MoveForm):
    process = forms.ChoiceField(
        label=_("How it was handled"),
        choices=Satisfaction.choices,
        widget=forms.RadioSelect,
        help_text=_("Did they act promptly, take it seriously and talk to you?"),
    )
    result = forms.ChoiceField(
        label=_("What was achieved"),
        choices=Satisfaction.choices,
        widget=forms.RadioSelect,
        help_text=_("Is the problem resolved, or will it be?"),
    )
    reason = ReasonField(
        label=_("Specific comments"),
        longest=300,
        required=False,
        widget=forms.Textarea(attrs={"rows": 2}),
        help_text=_("Required if you are not satisfied."),
    )


class WithdrawForm(MoveForm):
    reason = ReasonField(longest=300, required=False)
