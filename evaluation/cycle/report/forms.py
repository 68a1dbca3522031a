"""Forms of a report."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.formats import date_format
from django.utils.text import Truncator
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, ReasonField
from documents.forms.limits import MAX_REQUEST, WHOLE_TEXT, LongTextField, UploadField
from evaluation.base.core.forms.doubts import FIELD, question
from evaluation.base.core.forms.fields import FilesField, SeveralFiles
from evaluation.base.core.forms.recording import recording_data
from evaluation.cycle.plan.models import ContentItem
from evaluation.cycle.report.compare import Passage
from evaluation.cycle.report.models import DutyReport

READERS_OF_COMMENTS = _("Read by the deputy, and by others who can open this report.")


class DraftForm(forms.Form):
    """The draft, its optimistic lock and an optional Word file to replace it."""

    text = LongTextField(
        longest=WHOLE_TEXT,
        label=_("Report"),
        required=False,
        strip=False,
        help_text=_("The draft is read by the deputy, the group leader, the reviewer and the office."),
        widget=forms.Textarea(attrs={"rows": 16, "class": "paper"}),
    )
    lock_version = forms.IntegerField(widget=forms.HiddenInput, min_value=0)
    # set by writer.js: the ID of this save, and the IDs of saves that got no response
    attempt = forms.CharField(widget=forms.HiddenInput, required=False, max_length=24)
    unanswered = forms.CharField(widget=forms.HiddenInput, required=False, max_length=4000)
    file = UploadField(
        label=_("Word file"),
        required=False,
        allow_empty_file=True,  # text extraction gives a more helpful error
        help_text=_(
            "The text of the file replaces the text here. You can still read the earlier text in the version history."
        ),
        widget=forms.FileInput(attrs={"accept": ".docx,.doc,.odt,.wps,.rtf,.txt"}),
    )

    @property
    def draft(self) -> dict[str, Any]:
        """The arguments of `save_draft`."""
        given = self.cleaned_data
        named = {name: given[name] for name in ("text", "lock_version", "attempt")}
        return named | {"unanswered": given["unanswered"].split()}


class OriginalForm(forms.Form):
    file = UploadField(
        label=_("Word or PDF file"),
        help_text=_("The archive files it as it is. The text here does not change."),
        widget=forms.FileInput(attrs={"accept": ".docx,.doc,.odt,.wps,.rtf,.txt,.pdf,.ofd"}),
    )


class PassagesForm(forms.Form):
    """Asks which side to keep for each passage in an edit conflict."""

    mine = forms.CharField(widget=forms.HiddenInput, required=False, strip=False)
    lock_version = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(
        self, data: QueryDict | None = None, *, found: Sequence[Passage], mine: str, lock_version: int
    ) -> None:
        super().__init__(data, initial={"mine": mine, "lock_version": lock_version})
        self.passages = found
        for number, passage in enumerate(found):
            if not passage.same:
                choices = [("mine", _("Use mine")), ("theirs", _("Use theirs")), ("both", _("Keep both passages"))]
                if passage.complete:
                    choices = [(passage.complete, _("Keep this passage")), (passage.other, _("Leave it out"))]
                self.fields[f"passage-{number}"] = forms.ChoiceField(
                    label=_("What should the report say here?"),
                    choices=choices,
                    initial=passage.complete,
                    widget=forms.RadioSelect,
                )

    def rows(self) -> list[tuple[Passage, forms.BoundField | None]]:
        """Each passage, with the question if there is one."""
        names = (f"passage-{number}" for number in range(len(self.passages)))
        return [
            (passage, self[name] if name in self.fields else None)
            for passage, name in zip(self.passages, names, strict=True)
        ]

    @property
    def chosen(self) -> str:
        """The merged text."""
        answers = (self.cleaned_data.get(f"passage-{number}", "mine") for number in range(len(self.passages)))
        return "\n".join(
            text for passage, answer in zip(self.passages, answers, strict=True) for text in passage.chosen(answer)
        )


class HandInForm(forms.Form):
    """The content items that the deputy says the report covers. Those detected in the text are pre-ticked."""

    covered = forms.TypedMultipleChoiceField(
        label=_("The report covers"), coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, data: QueryDict | None = None, *, items: Mapping[ContentItem, bool]) -> None:
        super().__init__(data, initial={"covered": [item.order for item, found in items.items() if found]})
        self.fields["covered"].choices = [(item.order, item.text) for item in items]  # type: ignore[attr-defined]


class RemarkForm(forms.Form):
    """Marks one passage: a paragraph from the list, or words selected in the text. The button gives the kind."""

    quote = LongTextField(label=_("Passage to mark"), widget=forms.Select, required=False)
    about_passage = LongTextField(
        label=_("Comment text"), help_text=READERS_OF_COMMENTS, widget=forms.Textarea(attrs={"rows": 2}), required=False
    )

    def __init__(self, data: QueryDict | None = None, *, paragraphs: Sequence[str]) -> None:
        super().__init__(data)
        choices = [(text, Truncator(text).chars(40)) for text in paragraphs]
        self.fields["quote"].widget.choices = [("", _("Select text or choose a paragraph")), *choices]


class ReviewForm(forms.Form):
    """The reviewer's comments and any missing content items."""

    remarks = LongTextField(
        label=_("Comments for the deputy"),
        help_text=READERS_OF_COMMENTS,
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    missing = forms.TypedMultipleChoiceField(
        label=_("Missing from the report"), coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args: object, report: DutyReport, **kwargs: object) -> None:
        super().__init__(*args, **kwargs)  # type: ignore[arg-type]  # Django's own signature
        self.fields["missing"].choices = lambda: _content_of(report)  # type: ignore[attr-defined]  # seldom needed


def _content_of(report: DutyReport) -> list[tuple[int, str]]:
    """The plan's content items, marking those the deputy ticked."""
    version = report.versions.filter(submitted=True).last()
    covered = set(version.ticked_by_deputy) if version else set()
    ticked = _("%(item)s (ticked by the deputy)")
    items = report.assessment.plan.content_items.all()
    return [(item.order, ticked % {"item": item.text} if item.order in covered else item.text) for item in items]


class AcceptForm(ReviewForm):
    """The review form when accepting: `missing` is ignored."""

    def clean(self) -> dict[str, Any]:
        return {"remarks": self.cleaned_data.get("remarks", ""), **recording_data(self)}


class ExtensionForm(forms.Form):
    due_on = DayField(label=_("New deadline"))
    reason = ReasonField()

    def __init__(self, *args: Any, meetings_end: date | None = None, **options: Any) -> None:
        super().__init__(*args, **options)
        self.meetings_end = meetings_end

    def clean(self) -> dict[str, Any]:
        due_on = self.cleaned_data.get("due_on")
        if due_on and self.meetings_end and due_on > self.meetings_end:
            doubt = gettext("The plan's meetings end on %(day)s. The report would come after its meeting.")
            question(self, [doubt % {"day": date_format(self.meetings_end)}])
        return {name: value for name, value in self.cleaned_data.items() if name != FIELD}


class BatchForm(forms.Form):
    documents = FilesField(
        label=_("Word files"),
        help_text=_("Choose or drop all at once: Word, WPS, PDF or a zip of them."),
        allow_empty_file=True,  # reported later, in the table
        widget=SeveralFiles(attrs={"accept": ".docx,.doc,.odt,.wps,.rtf,.txt,.pdf,.ofd,.jpg,.jpeg,.png,.zip"}),
        largest=MAX_REQUEST,  # a zip; each report in it has its own limit
    )
