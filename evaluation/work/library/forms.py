"""The form for adding a text to the library."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from documents.forms.limits import WHOLE_TEXT, LongTextField, UploadField
from evaluation.base.core.forms.recording import add_recording_fields
from evaluation.base.roster.models import Mandate
from evaluation.work.library.states import Shelf


class TextForm(forms.Form):
    shelf = forms.ChoiceField(label=_("Category"), choices=Shelf.choices, widget=forms.RadioSelect)
    file = UploadField(
        label=_("File"),
        required=False,
        help_text=_("Word, a saved web page, Markdown or plain text. Templates are kept as files."),
    )
    text = LongTextField(
        label=_("Or paste the text"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 8}),
        longest=WHOLE_TEXT,
        help_text=_(
            "Copy it from the official website, title first. Chapters (第一章) and articles (第一条) are "
            "detected automatically."
        ),
    )
    title = forms.CharField(
        label=_("Title"), max_length=150, required=False, help_text=_("Leave blank to take the title from the text.")
    )
    replaces = forms.BooleanField(
        label=_("Replace the document with the same title"),
        required=False,
        help_text=_("It stays readable as an earlier version. Without this, both are listed."),
    )
    read_by = DayField(
        label=_("Reading deadline for all deputies"),
        required=False,
        help_text=_("It will appear in their to-dos and go on their duty record once read."),
    )
    is_shared = forms.BooleanField(label=_("Share with lower-level congresses"), required=False)

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if not data.get("file") and not data.get("text", "").strip():
            self.add_error("file", _("Choose a file, or paste the text."))
        return data


class ReadersForm(forms.Form):
    """Deputies who read a text on paper or studied it together."""

    mandates = forms.ModelMultipleChoiceField(
        Mandate.objects.none(), label=_("Who has read it"), widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args: Any, among: QuerySet[Mandate], **options: Any) -> None:
        super().__init__(*args, **options)
        field: Any = self.fields["mandates"]
        field.queryset, field.label_from_instance = among, lambda mandate: mandate.deputy.distinct_name
        add_recording_fields(self, day=str(_("Date read")), scans=False)
