"""An office's own template is used, or the page says that it is not."""

import io
from zipfile import ZipFile

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.templates import default_file
from evaluation.cycle.archive.actions.wording import take_template
from evaluation.cycle.archive.models import OwnTemplate
from evaluation.cycle.archive.style.previews import is_made_up
from evaluation.cycle.single.pack import pack_of
from evaluation.outcomes.appraisal.papers.duty_files import all_files
from tests.evaluation.cycle.ballots.counted import page_text
from tests.evaluation.cycle.single.typed import hold
from tests.golden.reading_back import lines_of

OWN_WORDS, NOT_FOR_REVIEWS = "本单位的措辞", "不套用本单位的模板"


def take(kind, by):
    template, file = docx.Document(io.BytesIO(default_file(kind))), io.BytesIO()
    template.add_paragraph(OWN_WORDS)
    template.save(file)
    take_template(congress=by.congress, kind=kind, file_name="模板.docx", data=file.getvalue(), by=by)


@pytest.mark.parametrize("kind", ["investigation_report", "rating_rounds"])
def test_a_paper_of_reviews_alone_takes_no_template(people, signed_in, kind):
    client, upload = signed_in(people.insider), reverse("take_template", args=[kind])
    assert reverse("template", args=[kind]) not in page_text(client, "list_templates")
    assert upload not in page_text(client, "template", kind)
    for address in (upload, reverse("preview_template", args=[kind])):
        refused = client.post(address, {"file": SimpleUploadedFile("模板.docx", default_file(kind))})
        assert refused.status_code == 409
    assert not OwnTemplate.objects.exists()


def test_the_pages_say_that_templates_are_not_for_reviews(people, signed_in):
    client = signed_in(people.insider)
    assert NOT_FOR_REVIEWS in page_text(client, "list_templates")
    assert NOT_FOR_REVIEWS in page_text(client, "template", "feedback_letter")


@pytest.mark.slow
def test_a_meeting_about_units_is_not_shown_as_using_a_template(people, signed_in):
    take("agenda", people.insider)
    meeting = hold(signed_in(people.insider), subjects="department", reporting="镇水利站\n镇财政所")
    assert [paper.entry.kind for paper in pack_of(meeting) if paper.apart] == []
    assert is_made_up(people.town, "agenda")


@pytest.mark.slow
def test_the_duty_files_in_a_zip_are_in_the_offices_wording(people):
    take("duty_file", people.insider)
    with ZipFile(io.BytesIO(all_files(people.insider))) as files:
        assert OWN_WORDS in lines_of(files.read(files.namelist()[0]))
