from collections.abc import Collection, Sequence
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import PASTED_TABLE, LongTextField, UploadField
from evaluation.base.core.forms.doubts import question
from evaluation.base.roster.comparing.steps import ANSWER
from evaluation.base.roster.forms.table_answers import QUESTION, displaced_columns
from evaluation.base.roster.parsing import ParsedTable
from evaluation.base.roster.parsing.reader import CHOICES
from evaluation.base.table_reader.headers import meanings_of
from evaluation.base.table_reader.sheets import LARGEST_FILE

ENDINGS = ".xlsx,.xls,.xlsm,.et,.ods,.csv,.tsv,.txt,.docx,.doc,.wps,.htm,.html,.mht"
KINDS = [
    ("deputies", _("Deputies")),
    ("voters", _("Voter representatives")),
    ("attendance", _("Expected committee attendees")),
]


class TableForm(forms.Form):
    """Which table, and what it holds."""

    unremarked = True  # one of the two is needed: neither is “optional”

    table = UploadField(
        largest=LARGEST_FILE,
        label=_("Spreadsheet"),
        help_text=_(
            "Excel, WPS or LibreOffice (.xlsx, .xls, .ods) or text (.csv), up to 10 MB. You can leave in titles, "
            "notes and signature lines."
        ),
        widget=forms.ClearableFileInput(attrs={"accept": ENDINGS}),
        required=False,
    )
    pasted = LongTextField(
        longest=PASTED_TABLE,
        label=_("Or paste the table"),
        help_text=_("Copy it from Excel, WPS or Word, including the header row."),
        widget=forms.Textarea(attrs={"rows": 4}),
        required=False,
        strip=False,
    )
    # how a table pasted from Word or Excel looks, with its joined cells; paste.js fills it in
    markup = forms.CharField(widget=forms.HiddenInput, required=False)

    def clean(self) -> dict[str, Any]:
        """`file_name` and `data`, wherever the table comes from."""
        table, pasted = self.cleaned_data.get("table"), self.cleaned_data.get("pasted", "")
        if table is None and not pasted.strip() and "table" not in self.errors:
            self.add_error("table", _("Choose a file, or paste the table below."))
        self.cleaned_data["file_name"] = table.name if table else gettext("Pasted table")
        self.cleaned_data["data"] = table.read() if table else (self.cleaned_data.get("markup") or pasted).encode()
        return self.cleaned_data


def answers_in(posted: QueryDict, parsed: ParsedTable) -> dict[str, str]:
    """The answers submitted in a preview. Unchanged cells are ignored.

    A button answers for one person or for several: “votes:12 votes:13=no”.
    """
    keys, _equals, pressed = posted.get("answer", "").partition("=")
    texts = {key: _changed(posted.getlist(key), key, parsed) for key in posted}
    if texts.get("level") == posted.get("level_shown") and "settings" not in posted:
        texts.pop("level", None)  # nobody has confirmed it, so its warning stays
    given = {key: text for key, text in texts.items() if ANSWER.fullmatch(f"{key}={text}")}
    typed = {key: text for key, text in given.items() if key[:5] != "cell:" or text != parsed.cell(key)}
    return typed | {key: pressed for key in keys.split() if ANSWER.fullmatch(f"{key}={pressed}")}


def _changed(values: list[str], key: str, parsed: ParsedTable) -> str:
    """A cell may have several fields on the page: the one that was typed in counts."""
    texts = [value.strip() for value in values]
    known = parsed.cell(key) if key.startswith("cell:") and ANSWER.fullmatch(f"{key}=") else None
    return next((text for text in reversed(texts) if text != known), texts[-1])


def columns_in(posted: QueryDict, parsed: ParsedTable, earlier: Collection[str]) -> dict[str, str]:
    """Return the changed meanings of columns: question → field, which is empty for a column that is not to be read.

    `earlier` are the questions that were answered before.
    """
    fields = {"", *meanings_of(parsed.kind)}
    asked = (key for key in posted if key.startswith("column:") and QUESTION.fullmatch(key))
    answers = {key: field for key in asked for field in posted.getlist(key) if field in fields}
    return displaced_columns(answers, parsed.account, earlier, recurring=("remark",)) | answers


def values_in(posted: QueryDict) -> dict[str, str]:
    """What unknown values of the closed lists were said to mean."""
    asked = (key for key in posted if key.startswith("value:") and QUESTION.fullmatch(key))
    return {key: str(posted[key]) for key in asked if posted[key] in CHOICES.get(key.split(":")[1], ())}


class UndoForm(forms.Form):
    """Has nothing to fill in, unless there are doubts to confirm."""

    def __init__(self, *args: Any, doubts: Sequence[str]) -> None:
        super().__init__(*args)
        self.doubts = doubts

    def clean(self) -> dict[str, Any]:
        question(self, self.doubts)
        return {}
