"""What the pages of the archive take in."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from django import forms
from django.utils.formats import date_format
from django.utils.functional import lazy
from django.utils.translation import gettext_lazy as _

from documents.facts.forms import WITH_A_CODE, Form
from documents.finals.reading import limits
from documents.forms.fields import DayField, NumberField, ReasonField
from documents.forms.limits import UploadField
from documents.templates.upload import MAX_TEMPLATE
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.forms.fields import FilesField, SeveralFiles
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.bundles.retention import classes_of
from evaluation.cycle.archive.models import Letter, LetterNumber, UpwardReport
from evaluation.cycle.plan.models import Plan


class SealForm(forms.Form):
    """Whoever seals has to tick if something `running` is cut off, or what was signed or sent is `outdated`."""

    cut_off = forms.BooleanField(label=_("I have read this and still want to seal the year"))

    def __init__(self, data: object = None, *, running: list[str], outdated: bool = False) -> None:
        super().__init__(data)  # type: ignore[arg-type]  # Django's own signature
        if not (running or outdated):
            del self.fields["cut_off"]


class UpwardForm(forms.ModelForm):  # type: ignore[type-arg]  # Django's class takes no argument when it runs
    class Meta:
        model = UpwardReport
        fields = ("addressee", "reported_on", "document_number")
        field_classes = {"reported_on": DayField}


NUMBER = ("code", "year", "number", "between")
STEPS = ("drafted", "checked", "countersigned", "signed")


class LetterForm(forms.ModelForm):  # type: ignore[type-arg]  # as above
    """The way of a letter, as far as it has come."""

    class Meta:
        model = Letter
        fields = (*(f"{step}_{what}" for step in STEPS for what in ("by", "on")), "copied_to", "printed_on")
        field_classes = {f"{step}_on": DayField for step in (*STEPS, "printed")}
        help_texts = {"countersigned_by": _("Only if another body needs to countersign.")}

    met_on: date | None = None  # the day of the meeting whose results the letter tells
    omissions: Sequence[str] = ()  # to be confirmed: what the letter would leave out

    def clean(self) -> dict[str, Any]:
        super().clean()
        question(self, [*self.omissions, *self._doubts()])
        return self.cleaned_data

    def _doubts(self) -> Iterator[str]:
        signed = self.cleaned_data.get("signed_on")
        if signed is None:
            return
        if self.met_on and signed < self.met_on:
            words = _("It was signed on %(signed)s, although it tells of a meeting on %(day)s.")
            yield words % {"signed": date_format(signed), "day": date_format(self.met_on)}
        if (year := self.cleaned_data.get("year")) and year != signed.year:
            words = _("Its number is of %(year)s, although it was signed on %(signed)s.")
            yield words % {"year": year, "signed": date_format(signed)}
        for name in (f"{step}_on" for step in STEPS):
            if (day := self.cleaned_data.get(name)) and day > signed:
                words = _("“%(step)s” is %(day)s, although it was signed earlier, on %(signed)s.")
                yield words % {"step": self.fields[name].label, "day": date_format(day), "signed": date_format(signed)}

    def steps(self) -> list[tuple[forms.BoundField, forms.BoundField]]:
        """Each with its person and its day, as they stand side by side on the dispatch sheet."""
        return [(self[f"{step}_by"], self[f"{step}_on"]) for step in STEPS]


class IssueForm(LetterForm):
    """What a letter needs when it goes out; who signed it, and its number."""

    code = forms.CharField(
        label=_("Document number prefix"),
        max_length=20,
        help_text=_("The characters before the year, for example “青人发”."),
    )
    year = NumberField(label=_("Year"), min_value=2000, max_value=2999)
    number = NumberField(label=_("Number"), min_value=1, max_value=9999)
    between = forms.CharField(
        label=_("What skipped numbers were used for"),
        max_length=200,
        required=False,
        help_text=_("Only needed if earlier numbers were used outside this site."),
    )

    def __init__(self, *args: object, asks: bool = False, form: Form = Form.DOCUMENT, **kwargs: object) -> None:
        """`asks`: for the addressee, which nobody has given yet. `form`: that of the paper."""
        super().__init__(*args, **kwargs)  # type: ignore[arg-type]  # Django's own signature
        if form not in WITH_A_CODE:
            example = LetterNumber(series=form, year=2026, number=3).printed
            self.fields["code"].required = False
            self.fields["code"].help_text = _("Without one, the number is printed like “%s”.") % example
        if asks:
            hint = _("For example “云岭县人大常委会”. It is kept in the office's settings for later reports.")
            self.fields["addressee"] = forms.CharField(label=_("Addressee"), max_length=80, help_text=hint)
        for name in ("signed_by", "signed_on", "printed_on"):
            self.fields[name].required = True


class UnsignedForm(IssueForm):
    """The same fields, none of them required yet."""

    def __init__(self, *args: object, asks: bool = False, form: Form = Form.DOCUMENT, **kwargs: object) -> None:
        super().__init__(*args, asks=asks, form=form, **kwargs)
        for field in self.fields.values():
            field.required = False


class WithdrawalForm(forms.Form):
    reason = ReasonField()


class AcceptanceForm(forms.Form):
    reason = ReasonField()
    seen = forms.CharField(required=False, widget=forms.HiddenInput)


class FinalVersionForm(forms.Form):
    uploads = FilesField(
        label=_("Word file, PDF or photos of the pages"),
        help_text=lazy(limits, str)(),
        allow_empty_file=True,  # refused with its name when it is read
        widget=SeveralFiles(attrs={"accept": ".docx,.doc,.wps,.odt,.rtf,.txt,.pdf,image/*"}),
    )


class TemplateForm(forms.Form):
    file = UploadField(
        label=_("Edited Word file"), largest=MAX_TEMPLATE, widget=forms.FileInput(attrs={"accept": ".docx"})
    )


class CorrectionForm(forms.Form):
    reason = ReasonField()


class DestructionForm(forms.Form):
    """What is destroyed, why, and who stands by."""

    retention_class = forms.ChoiceField(label=_("Material"))
    reason = ReasonField()
    witness = forms.ModelChoiceField(label=_("Witness"), queryset=Membership.objects.none())

    def __init__(self, *args: object, plan: Plan, by: Membership, **kwargs: object) -> None:
        super().__init__(*args, **kwargs)  # type: ignore[arg-type]  # Django's own signature
        finite = [(key, kind.title) for key, kind in classes_of(plan).items() if kind.years]
        self.fields["retention_class"].choices = finite  # type: ignore[attr-defined]
        self.fields["witness"].queryset = (  # type: ignore[attr-defined]
            Membership.objects.filter(congress_id=by.congress_id, ended_at=None)
            .exclude(user_id=by.user_id)
            .exclude(role=Role.SYSTEM)
            .select_related("user", "congress")
        )
