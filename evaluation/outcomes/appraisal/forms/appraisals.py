"""Forms for appraisals."""

from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import get_language, gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, DecimalNumberField, NumberField, ReasonField
from documents.forms.limits import LongTextField, UploadField
from evaluation.base.core.wording import join_words
from evaluation.base.roster.forms.tables import ENDINGS
from evaluation.base.roster.models import Congress, Term
from evaluation.base.table_reader.sheets import LARGEST_FILE
from evaluation.outcomes.appraisal.schemes import AS_BEFORE, presets
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.wording import number


def scheme_choices() -> list[tuple[str, str]]:
    """Label each preset with its name, in the user's language."""
    chinese = (get_language() or "").startswith("zh")
    return [(key, preset.name if chinese else preset.name_en) for key, preset in presets().items()]


class BeginForm(forms.Form):
    year = NumberField(label=_("Year"), min_value=2000, max_value=2100)
    scheme = forms.ChoiceField(label=_("Assessors and weightings"), choices=scheme_choices, widget=forms.RadioSelect)

    def __init__(self, *args: Any, congress: Congress | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        if congress is None:
            return
        if congress.appraisals.exists():
            self.fields["scheme"].choices = [(AS_BEFORE, _("As in the last appraisal")), *scheme_choices()]  # type: ignore[attr-defined]
            self.initial["scheme"] = AS_BEFORE
        if congress.terms.count() > 1:
            self.fields["term"] = TermField(
                congress.terms.all(),
                label=_("Whose deputies"),
                required=False,
                empty_label=_("The term that had most of the year"),
            )
            self.order_fields(["year", "term"])
        table = table_of(congress, self.initial.get("year") or timezone.localdate().year)
        bands = table.rules.bands if table else ()
        if own := join_words(f"{band.title} {number(band.at_least)}" for band in bands if band.at_least is not None):
            choices = [
                ("scheme", gettext("Those of the scheme chosen above")),
                ("table", gettext("Those of our points table: %(bands)s") % {"bands": own}),
            ]
            self.fields["bands"] = forms.ChoiceField(
                label=_("Bands and their lowest scores"),
                choices=choices,
                initial="scheme",
                required=False,
                widget=forms.RadioSelect,
            )

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if data.pop("bands", "") == "scheme":
            data["keeps_bands"] = True
        return data


class TermField(forms.ModelChoiceField):  # type: ignore[type-arg]  # generic in the stubs only
    def label_from_instance(self, obj: Term) -> str:
        return gettext("The deputies of term %(number)s") % {"number": obj.in_words}


class AskToCheckForm(forms.Form):
    check_until = DayField(label=_("Deadline for deputies to check"))


class EndCheckForm(forms.Form):
    ground = forms.ChoiceField(label=_("Why does the check end early?"), widget=forms.RadioSelect)
    reason = ReasonField(
        label=_("What shows this?"),
        longest=300,
        help_text=_("For example, a list that all have signed, with its date."),
    )

    def __init__(self, *args: Any, deputies: int, is_known: bool, **options: Any) -> None:
        super().__init__(*args, **options)
        grounds = [
            ("answered", gettext("Every deputy has checked and answered (%(count)s in all)") % {"count": deputies})
        ]
        if not is_known:
            grounds.append(("untold", gettext("No deputy was told, not even on paper: withdraw the check")))
        self.fields["ground"].choices = grounds  # type: ignore[attr-defined]  # a ChoiceField


class ReopenForm(forms.Form):
    reason = ReasonField(label=_("Reason for reopening"), longest=300)


class ExemptionForm(forms.Form):
    is_exempt = forms.BooleanField(label=_("Not appraised this year"), required=False)
    reason = ReasonField(required=False, help_text=_("For example, a long illness or a secondment."))


class ObjectionForm(forms.Form):
    words = LongTextField(longest=500, label=_("What is wrong?"), widget=forms.Textarea(attrs={"rows": 3}))


class ReplyForm(forms.Form):
    reply = LongTextField(longest=500, label=_("Reply to the objection"), widget=forms.Textarea(attrs={"rows": 3}))


class AllowanceForm(forms.Form):
    """Submitted by GET; nothing is saved."""

    year = NumberField(label=_("Year"), min_value=2000, max_value=2100)
    rate = DecimalNumberField(
        label=_("Half-day rate (yuan)"),
        min_value=0,
        max_digits=6,
        decimal_places=2,
        help_text=_("Use your office's rate. Huangcheng town pays 60 yuan a day."),
    )


class TableFileForm(forms.Form):
    table = UploadField(
        largest=LARGEST_FILE,
        label=_("Spreadsheet"),
        help_text=_("Excel, WPS or LibreOffice (.xlsx, .xls, .ods) or text (.csv), up to 10 MB."),
        widget=forms.ClearableFileInput(attrs={"accept": ENDINGS}),
    )

    def clean(self) -> dict[str, Any]:
        """Return the file's contents as `data`."""
        return {"data": self.cleaned_data["table"].read()} if "table" in self.cleaned_data else {}
