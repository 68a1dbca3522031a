import io
import zipfile
from collections.abc import Callable

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from documents.papers import NAMES
from documents.templates import InvalidTemplate, default_file
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.wording import give_up_template, take_template
from evaluation.cycle.archive.models import OwnTemplate
from evaluation.cycle.archive.style.templating import OF_REVIEWS_ONLY, render_own
from evaluation.cycle.plan.papers.scheme import mobilisation_notice
from tests.factories import make_plan
from tests.people import People

SignIn = Callable[[Membership], Client]
KIND = "mobilisation_notice"


def reworded(old: str, new: str) -> bytes:
    """The standard template as somebody changed it in Word."""
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(default_file(KIND))) as source, zipfile.ZipFile(out, "w") as target:
        for item in source.infolist():
            data = source.read(item)
            if item.filename == "word/document.xml":
                text = data.decode()
                assert old in text
                data = text.replace(old, new, 1).encode()
            target.writestr(item, data)
    return out.getvalue()


def body(word: bytes) -> str:
    with zipfile.ZipFile(io.BytesIO(word)) as package:
        return package.read("word/document.xml").decode()


@pytest.mark.slow
def test_a_congress_speaks_in_its_own_words(people: People) -> None:
    plan = make_plan(people.town)
    paper = mobilisation_notice(plan)
    take_template(
        congress=people.town, kind=KIND, file_name="通知.docx", data=reworded("通知", "我镇通知"), by=people.insider
    )
    assert "我镇通知" in body(render_own(people.town, paper))
    assert "我镇通知" not in body(render_own(people.neighbour, paper))
    give_up_template(congress=people.town, kind=KIND, by=people.insider)
    assert "我镇通知" not in body(render_own(people.town, paper))
    assert OwnTemplate.objects.count() == 1  # on record


@pytest.mark.slow
def test_a_broken_placeholder_is_refused_with_its_place(people: People) -> None:
    with pytest.raises(InvalidTemplate) as refused:
        take_template(
            congress=people.town, kind=KIND, file_name="x.docx", data=reworded("{{", "{{没有"), by=people.insider
        )
    assert refused.value.errors
    assert not OwnTemplate.objects.exists()


def test_only_the_office_changes_the_wording(people: People) -> None:
    for who in (people.colleague, people.stranger, people.presidium):
        with pytest.raises(NotAllowed):
            take_template(congress=people.town, kind=KIND, file_name="x.docx", data=default_file(KIND), by=who)


@pytest.mark.slow
def test_the_pages(people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    page = browser.get(reverse("list_templates")).content.decode()
    assert all(name in page for kind, name in NAMES.items() if kind not in OF_REVIEWS_ONLY)
    for kind in NAMES:
        assert browser.get(reverse("template", args=[kind])).status_code == 200
    assert browser.get(reverse("template", args=["nothing"])).status_code == 404
    assert browser.get(reverse("download_template", args=[KIND])).content == default_file(KIND)

    def upload(data: bytes) -> int:
        file = SimpleUploadedFile("x.docx", data)
        return browser.post(reverse("take_template", args=[KIND]), {"file": file}).status_code

    assert upload(b"\x89PNG") == 409
    assert upload(reworded("{{", "{{没有")) == 409
    assert upload(reworded("通知", "我镇通知")) == 302
    assert browser.post(reverse("take_template", args=[KIND])).status_code == 422
    assert "我镇通知" in body(browser.get(reverse("download_template", args=[KIND])).content)
    standard = browser.get(reverse("download_template", args=[KIND]), {"which": "standard"})
    assert standard.content == default_file(KIND)
    assert browser.post(reverse("give_up_template", args=[KIND])).status_code == 302


@pytest.mark.slow
def test_a_template_is_seen_with_the_years_data_before_it_is_used(people: People, signed_in: SignIn) -> None:
    make_plan(people.town)
    file = SimpleUploadedFile("通知.docx", reworded("通知", "我镇通知"))
    shown = signed_in(people.insider).post(reverse("preview_template", args=[KIND]), {"file": file})
    assert "我镇通知" in body(shown.content)
    assert "青禾镇" in body(shown.content)
    assert not OwnTemplate.objects.exists()


@pytest.mark.slow
def test_a_ballot_without_names_is_refused(people: People) -> None:
    ballot = docx.Document(io.BytesIO(default_file("ballot")))
    for table in ballot.tables:
        table._tbl.getparent().remove(table._tbl)  # type: ignore[union-attr]
    file = io.BytesIO()
    ballot.save(file)
    with pytest.raises(InvalidTemplate, match="述职代表"):
        take_template(congress=people.town, kind="ballot", file_name="票.docx", data=file.getvalue(), by=people.insider)


@pytest.mark.slow
def test_a_placeholder_in_single_braces_is_refused(people: People) -> None:
    data = reworded("{{组织单位}}", "{组织单位}")
    with pytest.raises(InvalidTemplate, match=r"双层花括号|double braces"):
        take_template(congress=people.town, kind=KIND, file_name="通知.docx", data=data, by=people.insider)
