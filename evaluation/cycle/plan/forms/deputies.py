"""Choosing deputies, what happens to one of them, and publishing."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, ReasonField
from evaluation.base.core.forms.fields import TicksField
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Membership
from evaluation.cycle.plan.forms.paper_stages import PaperStagesFields
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.states import Delivery


class LeaveForm(forms.Form):
    reason = ReasonField(
        help_text=_(
            "Documents kept in the office, such as the minutes, may print this. A report to an outside body omits it. "
            "Leave out private details."
        )
    )


class ReplaceForm(LeaveForm):
    mandate = forms.ModelChoiceField(label=_("Replacement deputy"), queryset=Mandate.objects.none())
    field_order = ("mandate", "reason")

    def __init__(self, *args: Any, mandates: QuerySet[Mandate], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["mandate"].queryset = mandates  # type: ignore[attr-defined]


class RemoveForm(forms.Form):
    mandate = forms.ModelChoiceField(
        label=_("The deputy who was meant"), queryset=Mandate.objects.none(), required=False
    )

    def __init__(self, *args: Any, mandates: QuerySet[Mandate] | None, **kwargs: Any) -> None:
        """`mandates`: None if the deputy has left the round already, so that there is no place to take."""
        super().__init__(*args, **kwargs)
        if mandates is None:
            del self.fields["mandate"]
        else:
            self.fields["mandate"].queryset = mandates  # type: ignore[attr-defined]


class DeliveryForm(LeaveForm):
    delivery = forms.ChoiceField(label=_("Form of report"), choices=Delivery.choices, widget=forms.RadioSelect)
    field_order = ("delivery", "reason")


class WrittenForm(LeaveForm):
    """`shown`: who was ticked on the page, for a request without a page token."""

    is_paged = True
    written = forms.MultipleChoiceField(
        label=_("Tick the deputies who report in writing"), required=False, widget=forms.CheckboxSelectMultiple
    )
    shown = forms.CharField(required=False, widget=forms.HiddenInput)
    field_order = ("written", "reason")

    def __init__(
        self, data: Any = None, *, assessments: list[Assessment], reason: str, elsewhere: Sequence[Assessment] = ()
    ) -> None:
        """`elsewhere`: those on the other pages of the list."""
        shown, others = (
            [each.code for each in part if each.delivery == Delivery.WRITTEN] for part in (assessments, elsewhere)
        )
        super().__init__(data, initial={"written": [*shown, *others], "shown": " ".join(shown), "reason": reason})
        names = [(about.code, about.subject.name) for about in assessments]
        boxes: Any = self.fields["written"]
        boxes.choices = [*names, *((about.code, "") for about in elsewhere)]
        boxes.widget.choices = names


class ReviewerForm(forms.Form):
    """Empty: the office."""

    reviewer = forms.ModelChoiceField(
        label=_("Handled by"),
        queryset=Membership.objects.none(),
        required=False,
        empty_label=_("The office"),
    )

    def __init__(self, *args: Any, reviewers: QuerySet[Membership], aside: Sequence[str] = (), **kwargs: Any) -> None:
        """`aside`: the names of those who are not offered because they are evaluated too."""
        super().__init__(*args, **kwargs)
        if aside:
            words = _("Evaluated too, and so standing aside: %(names)s.")
            self.fields["reviewer"].help_text = words % {"names": join_words(aside)}
        self.fields["reviewer"].queryset = reviewers  # type: ignore[attr-defined]


class SeenForm(forms.Form):
    """Carries a fingerprint of what the page showed, to prevent decisions based on stale data."""

    seen = forms.CharField(widget=forms.HiddenInput)


class ChoosingForm(SeenForm):
    """The ticks of those who report, on all pages. The page writes the boxes itself."""

    is_paged = merges_hidden_fields = True
    mandate = TicksField()


class ApprovalForm(SeenForm):
    """Which meeting approved the draft, and when."""

    body = forms.CharField(
        label=_("Approving meeting"),
        help_text=_("As it appears in documents, without the number."),
        max_length=120,
    )
    number = NumberField(
        label=_("Meeting number"),
        help_text=_("Enter 12 for 第12次会议. Leave blank if there is no number."),
        min_value=1,
        max_value=999,
        required=False,
    )
    decided_on = DayField(label=_("Meeting date"))


class PublishForm(SeenForm, PaperStagesFields):
    """Asks for a reason and a reviewer only where the draft needs them."""

    reason = ReasonField(label=_("Why those left off are not reporting this year"))
    reviewer = forms.ModelChoiceField(label=_("Reviewer if none is appointed"), queryset=Membership.objects.none())

    def __init__(
        self, data: Any = None, *, seen: str, left_off: bool, unreviewed: bool, reviewers: QuerySet[Membership]
    ) -> None:
        super().__init__(data, initial={"seen": seen})
        self.fields["reviewer"].queryset = reviewers  # type: ignore[attr-defined]
        for name, asked in (("reason", left_off), ("reviewer", unreviewed)):
            if not asked:
                del self.fields[name]

    def ask_who_holds(self) -> None:
        """Quorum, majority and who signs depend on it."""
        rule = PARAMETERS["held_by"]
        choices = [(key, rule.choices[key]) for key in ("organiser", "session")]
        self.fields["held_by"] = forms.TypedChoiceField(
            label=str(rule.label),
            choices=choices,
            initial="organiser",
            empty_value="organiser",
            required=False,
            widget=forms.RadioSelect,
        )
