"""Every upload and text has a limit, the manual states it, and a refusal names it."""

import re
from contextlib import nullcontext
from urllib.parse import urlencode

import pytest
from django import forms
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import get_resolver, reverse

from config.catalogues import ROOT
from config.web import drafts, uploads
from documents.finals import reading as finals
from documents.forms import limits, paging
from documents.sandbox import limits as sandbox
from documents.sandbox.picture import LONGEST_SIDE
from documents.sandbox.tables import grid
from documents.templates import upload as templates
from evaluation.base.core.forms.scans import MOST_SCANS
from evaluation.base.core.free_text import submissions
from evaluation.base.table_reader.sheets import MOST_LINES
from evaluation.cycle.rectification import evidence
from evaluation.cycle.report.actions import MOST_FILES
from evaluation.outcomes.public.forms import ArticleForm
from evaluation.work.duty.forms import RecordForm
from evaluation.work.library.actions import MOST_ARTICLES
from evaluation.work.library.models import Text
from evaluation.work.station.forms import HearForm
from evaluation.work.suggestion.forms.writing import SuggestionForm

MB = sandbox.MEGABYTE
TYPED = "这是已经填写好的一段较长的文字，不应当因为超过上限而丢失。"


@pytest.mark.parametrize("page", ["limits.md", "limits.zh-CN.md"])
def test_the_manual_states_the_limits_of_the_code(page):
    text = (ROOT / "docs/reference" / page).read_text(encoding="utf-8")
    cells = [line.split("|")[2] for line in text.splitlines() if line.startswith("| ")]
    rows = [[int(figure) for figure in re.findall(r"\d+", cell.replace(",", ""))] for cell in cells]
    assert [row for row in rows if row] == [
        [drafts.LIFE.days],
        [sandbox.MAX_FILE / MB],
        [MOST_FILES, limits.MAX_REQUEST / MB],
        [finals.MAX_FILES, finals.MAX_TOTAL / MB],
        [templates.MAX_TEMPLATE / MB, templates.MAX_TAGS],
        [evidence.LARGEST / MB],
        [sandbox.MAX_PHOTO / MB],
        [MOST_SCANS],
        [form.base_fields["photos"].most for form in (RecordForm, SuggestionForm, HearForm)],
        [limits.MAX_PHOTOS / MB],
        [sandbox.MAX_JPEG_PIXELS / 1e6, sandbox.MAX_PIXELS / 1e6],
        [grid.LARGEST_FILE / MB, grid.LARGEST_UNPACKED / MB],
        [grid.MOST_SHEETS, grid.MOST_ROWS, grid.MOST_COLUMNS, grid.MOST_CELLS],
        [MOST_LINES],
        [limits.WHOLE_TEXT],
        [MOST_ARTICLES],
        [limits.PASTED_TABLE],
        [ArticleForm.base_fields["text"].longest],
        [SuggestionForm.base_fields["proposal"].longest],
        [submissions.LONGEST],
        [limits.LONG_TEXT],
        [settings.DATA_UPLOAD_MAX_NUMBER_FILES, limits.MAX_REQUEST / MB],
        [settings.DATA_UPLOAD_MAX_MEMORY_SIZE / MB],
        [settings.DATA_UPLOAD_MAX_NUMBER_FIELDS],
        [paging.MOST_CELLS, paging.MOST_MEGABYTES],
        [sandbox.PARSER_SECONDS, sandbox.PARSER_MEMORY / MB],
        [sandbox.PARSER_SECONDS, sandbox.PICTURE_MEMORY / MB],
        [sandbox.OFFICE_SECONDS, sandbox.OFFICE_MEMORY / MB],
        [sandbox.MAX_ENTRIES, sandbox.MAX_UNPACKED / MB, sandbox.MAX_PART / MB],
        [sandbox.MAX_CHARACTERS],
    ]
    assert f"{LONGEST_SIDE:,}" in text


def subclasses(parent):
    return [kind for child in parent.__subclasses__() for kind in (child, *subclasses(child))]


def has_a_limit(field):
    if isinstance(field, forms.FileField):
        return isinstance(field, limits.UploadField)
    is_text = isinstance(field, forms.CharField) and isinstance(field.widget, forms.Textarea | forms.TextInput)
    return not is_text or isinstance(field, limits.LongTextField) or field.max_length is not None


def test_every_upload_and_text_field_declares_a_limit():
    assert get_resolver().url_patterns  # imports every form
    ours = [
        form
        for form in subclasses(forms.BaseForm)
        if form.__module__.startswith(("evaluation.", "workflows.", "voting."))
    ]
    fields = {
        f"{form.__module__}.{form.__name__}.{name}": field for form in ours for name, field in form.base_fields.items()
    }
    assert "evaluation.work.library.forms.TextForm.file" in fields
    del fields["evaluation.base.roster.forms.signing.SignInForm.username"]  # Django gives it the length of its column
    assert not [name for name, field in fields.items() if not has_a_limit(field)]


def test_a_file_past_a_limit_is_named_and_what_was_typed_comes_back(people, signed_in, monkeypatch, settings, tmp_path):
    settings.FILE_UPLOAD_TEMP_DIR, settings.FILE_UPLOAD_MAX_MEMORY_SIZE = tmp_path / "missing", MB
    monkeypatch.setattr(uploads, "MAX_REQUEST", 2 * MB)  # past it, neither memory nor a temporary file is used
    client = signed_in(people.insider)
    for size, words in ((sandbox.MAX_FILE + 1, "“a.doc”超过20 MB"), (2 * MB, "合计超过2 MB")):
        file = SimpleUploadedFile("a.doc", bytes(size))
        answer = client.post(reverse("add_text"), {"file": file, "shelf": "template", "text": TYPED})
        assert (answer.status_code, words in answer.text, TYPED in answer.text) == (422, True, True)
    assert not Text.objects.exists()


def test_a_long_text_is_refused_on_its_own_form(people, signed_in):
    text = TYPED * 40_000  # over 3 MB
    answer = signed_in(people.insider).post(reverse("add_text"), {"shelf": "law", "text": text})
    assert (answer.status_code, str(limits.WHOLE_TEXT) in answer.text, text in answer.text) == (422, True, True)


@pytest.mark.parametrize("field", [limits.LongTextField, forms.CharField])
@pytest.mark.parametrize("more", [-1, 0, 1])
def test_a_text_without_a_limit_of_its_own_has_the_usual_one(field, more):
    form = forms.Form({"notes": "字\r\n".ljust(limits.LONG_TEXT + 1 + more, "字")})
    form.fields["notes"] = field()
    limits.limit_other_fields(form)
    assert form.is_valid() == (more <= 0)


@pytest.mark.slow
def test_a_request_past_a_limit_is_told_which(people, signed_in, settings):
    client, page = signed_in(people.insider), reverse("add_text")

    def files(number):
        return client.post(page, {"other": [SimpleUploadedFile("a.txt", b"a") for _ in range(number)]})

    def fields(origin):
        body = urlencode({"text": TYPED} | dict.fromkeys(range(settings.DATA_UPLOAD_MAX_NUMBER_FIELDS), 1))
        return client.post(page, body, content_type="application/x-www-form-urlencoded", headers={"Origin": origin})

    assert files(MOST_FILES + 1).status_code == 422  # it reaches the form
    assert "1000个文件" in files(1_001).text
    ours, foreign = fields("http://testserver"), fields("null")
    assert (ours.status_code, "10000个" in ours.text, TYPED in ours.text, TYPED in foreign.text) == (
        413,
        True,
        True,
        False,
    )
    settings.DATA_UPLOAD_MAX_MEMORY_SIZE = MB
    assert "不能超过1 MB" in client.post(page, {"text": "a" * (MB + 1)}).text


@pytest.mark.parametrize("more", [-1, 0, 1])
def test_a_file_may_be_as_large_as_its_limit(more):
    file = SimpleUploadedFile("报告.txt", b"x" * (1024 + more))
    with pytest.raises(forms.ValidationError) if more > 0 else nullcontext():
        assert limits.check_upload(file, 1024) is None
