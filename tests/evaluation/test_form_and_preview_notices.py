"""Forms say who reads them, and previews say when their data is made up."""

from urllib.parse import unquote

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.cycle.archive.views.wording import default_file
from evaluation.cycle.report.forms import DraftForm, RemarkForm, ReviewForm
from evaluation.outcomes.points.forms.tables import HandEntryForm
from evaluation.outcomes.points.importers import LedgerImporter


@pytest.mark.parametrize(
    ("form", "field"),
    [(DraftForm, "text"), (RemarkForm, "about_passage"), (ReviewForm, "remarks"), (HandEntryForm, "title")],
)
def test_a_field_says_who_reads_it(form, field):
    assert "能看到" in str(form.base_fields[field].help_text)


def test_the_import_of_a_ledger_says_who_reads_it():
    assert "能看到" in str(LedgerImporter.caution)


@pytest.mark.slow
def test_a_preview_without_real_data_is_named_so(people, signed_in):
    file = SimpleUploadedFile("通知.docx", default_file("meeting_notice"))
    answer = signed_in(people.insider).post(reverse("preview_template", args=["meeting_notice"]), {"file": file})
    assert "示例数据" in unquote(answer["Content-Disposition"])
