from typing import cast

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.base.core.wording import join_sentences

READERS = _("Read by the deputy, their reviewer, the office and the presidium.")


class SharedForm(forms.Form):
    """One of several that stand in one `<form>`: the browser must not demand the fields of the others."""

    use_required_attribute = False


class FeedbackForm(SharedForm):
    text = LongTextField(
        label=_("Written evaluation"),
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text=join_sentences(
            _("What the evaluators value and what they would like improved. This appears in the feedback letter."),
            READERS,
        ),
    )


class ObjectionForm(SharedForm):
    text = LongTextField(
        label=_("Your objection and reasons"), help_text=READERS, widget=forms.Textarea(attrs={"rows": 4})
    )


class AnswerForm(SharedForm):
    answer = LongTextField(
        label=_("Answer"),
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=join_sentences(_("The certified figures will not change. Say what was checked and how."), READERS),
    )


class ReplyForm(forms.Form):
    """What the deputy said about the result, as the office records it."""

    reply = forms.ChoiceField(
        label=_("The deputy's reply"),
        choices=[("acknowledge", _("Acknowledges the result")), ("object", _("Objects to the result"))],
        widget=forms.RadioSelect,
    )
    text = LongTextField(
        label=_("The objection and its reasons"),
        help_text=join_sentences(_("You can attach the deputy's letter instead."), READERS),
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    admit_late = forms.BooleanField(label=_("Deal with the objection even if it was made late"), required=False)

    def __init__(self, data: QueryDict | None, *, may_acknowledge: bool, may_object: bool, late: bool) -> None:
        super().__init__(data)
        offered = {"acknowledge": may_acknowledge, "object": may_object}
        reply = cast("forms.ChoiceField", self.fields["reply"])
        reply.choices = [choice for choice in cast("list[tuple[str, str]]", reply.choices) if offered[choice[0]]]
        if not may_object:
            del self.fields["text"]
        if not (may_object and late):
            del self.fields["admit_late"]

    def clean(self) -> None:
        if self.cleaned_data.get("reply") == "acknowledge" and self.cleaned_data.get("text"):
            self.add_error("text", _("You entered an objection. Choose that reply, or empty this field."))
