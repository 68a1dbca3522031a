"""The form on which an office gives its own scheme."""

from contextlib import suppress
from functools import cached_property
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.errors import Refusal
from documents.extraction import extract_text
from documents.forms.fields import NumberField
from documents.forms.limits import WHOLE_TEXT, LongTextField, UploadField
from evaluation.cycle.plan.forms.drawing_up import YearForm
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.schemes.from_text import proposed_year, read


class TextForm(YearForm):
    """The office's scheme, of this year or an earlier one: a file, or its text."""

    file = UploadField(
        label=gettext_lazy("Your plan (Word file)"),
        required=False,
        help_text=gettext_lazy(".docx, .doc, .odt or .wps, up to 20 MB."),
    )
    text = LongTextField(
        longest=WHOLE_TEXT,
        label=gettext_lazy("Or paste the plan text"),
        required=False,
        strip=False,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    year = NumberField(
        label=gettext_lazy("Plan year"),
        min_value=2000,
        max_value=2100,
        required=False,
        help_text=gettext_lazy("Leave blank to take the year that the plan states."),
    )
    field_order = ("file", "text", "year")

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        if not cleaned.get("file") and not (cleaned.get("text") or "").strip() and "file" not in self.errors:
            self.add_error("file", _("Choose a Word file or paste the plan text."))
        elif cleaned.get("file") and (cleaned.get("text") or "").strip():
            self.add_error("text", _("Use either the file or the pasted text, not both."))
        if not self.errors and cleaned["year"] is None:
            cleaned["year"] = this_year = timezone.localdate().year
            with suppress(Refusal):  # saving reads the file again, and shows why it cannot be read
                cleaned["year"] = proposed_year(read(clean(self.scheme["text"])), this_year)
        return super().clean()

    @cached_property
    def scheme(self) -> dict[str, Any]:
        """What was sent, as `read_plan` takes it. Raises the refusals of `documents.extraction`."""
        file = self.cleaned_data["file"]
        if not file:
            return {"text": self.cleaned_data["text"]}
        file.seek(0)
        name, data = file.name or "", file.read()
        return {"text": extract_text(data, name).text_with_rows, "file_name": name, "data": data}
