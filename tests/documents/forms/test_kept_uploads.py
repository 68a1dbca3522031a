"""A form that comes back keeps its files: for that person, for some hours, and unreadable on the disk."""

import pytest
import time_machine
from django import forms
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import HttpResponse
from django.test import Client
from django.urls import include, path, reverse
from django.utils import timezone
from lxml import etree

from config.backups import file as backup
from documents.forms import kept_uploads
from documents.forms.kept_uploads import BOX, KEPT_FOR
from documents.forms.limits import UploadField
from evaluation.base.core.forms.fields import FilesField
from evaluation.work.station.models import Concern
from tests.documents.test_photographs import photograph
from tests.factories import make_station
from workflows.jobs.runners.pruning import delete_what_is_over


class FilesForm(forms.Form):
    name = forms.CharField()
    sheet = UploadField(required=False, largest=100)
    pages = FilesField(required=False)
    key = UploadField(required=False, is_secret=True)


def receive(request):
    form = FilesForm(request.POST, request.FILES or None, prefix="part")
    form.fields["sheet"].required = "required" in request.GET
    if not form.is_valid():
        return HttpResponse(str(form), status=422)
    files = filter(None, [form.cleaned_data["sheet"], *form.cleaned_data["pages"], form.cleaned_data["key"]])
    return HttpResponse(" ".join(f"{file.name}={file.read().decode()}" for file in files))


urlpatterns = [path("files/", receive), path("", include("config.urls"))]
pytestmark = pytest.mark.urls(__name__)


@pytest.fixture(autouse=True)
def own_folder(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def file(name, content="content"):
    return SimpleUploadedFile(name, content.encode())


def send(client, name="", boxes=(), address="/files/", **files):
    return client.post(address, {"part-name": name, BOX: boxes, **{f"part-{key}": files[key] for key in files}})


def boxes_on(page):
    return etree.HTML(page.text).xpath(f"//input[@name='{BOX}'][@checked]/@value")


def stored(folder):
    return [path for path in folder.rglob("*") if path.is_file()]


def test_files_outlast_two_refusals_and_are_stored_once(clerk, tmp_path):
    refused = send(clerk, sheet=file("名册.csv", "甲"), pages=[file("1.txt", "乙"), file("2.txt", "丙")])
    assert "保留已附的“名册.csv”" in refused.text
    again = send(clerk, boxes=boxes_on(refused))
    assert send(clerk, "姓名", boxes_on(again)).text == "名册.csv=甲 1.txt=乙 2.txt=丙"
    assert len(stored(tmp_path)) == 3


def test_an_unticked_file_is_left_out_and_a_new_one_replaces_or_joins(clerk):
    sheet, _first, second = boxes_on(send(clerk, sheet=file("a"), pages=[file("1"), file("2")]))
    saved = send(clerk, "姓名", [sheet, second], sheet=file("b"), pages=[file("3")])
    assert saved.text == "b=content 2=content 3=content"


def test_a_file_that_is_chosen_again_arrives_once(clerk):
    assert send(clerk, "姓名", boxes_on(send(clerk, pages=[file("1")])), pages=[file("1")]).text == "1=content"


def test_the_browser_does_not_ask_for_a_required_file_that_is_kept(clerk):
    def is_asked(**files):
        page = send(clerk, address="/files/?required", **files)
        return bool(etree.HTML(page.text).xpath("//input[@name='part-sheet'][@required]"))

    assert (is_asked(), is_asked(sheet=file("a"))) == (True, False)


def test_a_key_and_a_file_that_its_field_refuses_are_not_kept(clerk, tmp_path):
    refused = send(clerk, key=file("key.txt"), sheet=file("large", "x" * 101))
    assert (boxes_on(refused), stored(tmp_path)) == ([], [])


def test_nobody_else_gets_the_file(clerk, people, signed_in):
    boxes = boxes_on(send(clerk, sheet=file("a")))
    answer = send(signed_in(people.colleague), "姓名", boxes)
    assert (answer.status_code, "“a”未能保留" in answer.text) == (422, True)


def test_the_stored_copy_tells_neither_name_nor_content_and_is_in_no_backup(clerk, tmp_path):
    send(clerk, sheet=file("roster.csv", "13900000000"))
    (copy,) = stored(tmp_path)
    assert "roster" not in copy.name
    assert b"13900000000" not in copy.read_bytes()
    assert list(backup.stored_files()) == []


def test_after_its_time_each_file_is_asked_for_again_and_deleted(clerk, people, signed_in, tmp_path):
    boxes = boxes_on(send(clerk, pages=[file("1"), file("2")]))
    delete_what_is_over()
    assert len(stored(tmp_path)) == 2
    with time_machine.travel(timezone.now() + KEPT_FOR):
        late = send(signed_in(people.insider), "姓名", boxes)
        assert (late.status_code, "“1”未能保留" in late.text, "“2”未能保留" in late.text) == (422, True, True)
        delete_what_is_over()
    assert stored(tmp_path) == []


def test_a_file_that_cannot_be_stored_is_asked_for_again(clerk, monkeypatch):
    def fail(*_given):
        raise OSError

    monkeypatch.setattr(default_storage, "save", fail)
    refused = send(clerk, sheet=file("a"))
    assert (refused.status_code, boxes_on(refused), "“a”未能保留" in refused.text) == (422, [], True)


@pytest.mark.slow
def test_a_voter_keeps_a_photo_until_the_room_for_visitors_is_full(people, clerk, monkeypatch):
    page, photo = reverse("meet", args=[make_station(people.insider).code]), photograph((80, 60))
    monkeypatch.setitem(kept_uploads.ROOM, "visitor", len(photo))
    voter, other = Client(), Client()
    for client in (voter, other):
        client.get(page)

    def without_text(client):
        return client.post(page, {"sent_once": "a" * 32, "photos": SimpleUploadedFile("路灯.jpg", photo)})

    typed = {"sent_once": "a" * 32, "text": "柳湾村路灯坏了三盏。", BOX: boxes_on(without_text(voter))}
    assert "“路灯.jpg”未能保留" in without_text(other).text
    assert boxes_on(send(clerk, sheet=file("a")))
    assert other.post(page, typed).status_code == 422
    assert voter.post(page, typed).status_code == 200
    assert Concern.objects.get().photos.count() == 1
