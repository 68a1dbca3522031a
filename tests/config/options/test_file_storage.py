"""Files on S3-compatible storage: pages alone hand them out, and backups take them along."""

import os
import re
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

import environ
import pytest
import time_machine
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage, storages
from django.test import Client
from django.urls import reverse

from config.options.storage import file_storage
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.report.models import ReportVersion
from tests.config.backups.test_move_data import python
from tests.factories import make_assessment, make_plan, open_report
from tests.once import with_tables
from tests.people import People
from tests.throwaway import Storage, free_port

pytestmark = [pytest.mark.services, pytest.mark.slow, pytest.mark.first]


@pytest.fixture(scope="module")
def server() -> Iterator[Storage]:
    with Storage() as running:
        yield running


@pytest.fixture(autouse=True)
def today(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """The storage refuses whoever's clock is wrong, and its own tells the real time."""
    now = time.time() - float(os.environ["TEST_SECONDS_AHEAD"])
    monkeypatch.setenv("TEST_SECONDS_AHEAD", "0")
    with time_machine.travel(now):
        yield


@pytest.fixture
def use(server: Storage, monkeypatch: pytest.MonkeyPatch, settings: object) -> Callable[[str], None]:
    """Makes a bucket, and keeps the files of this test and of the programs that it starts there."""

    def bucket(name: str) -> None:
        monkeypatch.setenv("FILES_URL", server.url(name))
        settings.STORAGES = {**settings.STORAGES, "default": file_storage(environ.Env())}  # type: ignore[attr-defined]
        default_storage.bucket.create()  # type: ignore[attr-defined]

    return bucket


@pytest.mark.django_db
def test_a_file_leaves_the_storage_only_through_its_page(
    people: People, signed_in: Callable[[Membership], Client], server: Storage, use: Callable[[str], None]
) -> None:
    use("archive")
    sealed = Bundle(plan=make_plan(people.town), sha256="0" * 64, size=2, sealed_by=people.insider)
    sealed.file.save("bundle.zip", ContentFile(b"PK"))
    page = f"/bundles/{sealed.pk}/"
    assert b"".join(signed_in(people.insider).get(page)) == b"PK"
    assert signed_in(people.strange_deputy).get(page).status_code == 404
    with pytest.raises(urllib.error.HTTPError, match="403") as refused:
        urllib.request.urlopen(f"http://127.0.0.1:{server.port}/archive/{sealed.file.name}")
    refused.value.close()


@pytest.mark.django_db
def test_whoever_looks_after_the_program_reads_that_the_storage_is_away(
    people: People, signed_in: Callable[[Membership], Client], monkeypatch: pytest.MonkeyPatch, settings: object
) -> None:
    monkeypatch.setenv("FILES_URL", f"http://key:secret@127.0.0.1:{free_port()}/files")
    settings.STORAGES = {**settings.STORAGES, "default": file_storage(environ.Env())}  # type: ignore[attr-defined]
    page = signed_in(people.administrator).get(reverse("health")).content.decode()
    assert "文件存储没有响应" in page


def test_a_pruned_text_is_read_from_the_storage_and_its_loss_is_explained(
    people: People, signed_in: Callable[[Membership], Client], use: Callable[[str], None]
) -> None:
    use("texts")
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    open_report(assessment=about, by=people.insider)
    browser, text = signed_in(people.deputy), "一年来走访选民二百户。"
    browser.post(reverse("write_report", args=[about.code]), {"text": text, "lock_version": "0"})
    browser.post(reverse("submit_report", args=[about.code]))
    signed_in(people.insider).post(reverse("accept_report", args=[about.code]))
    version, page = ReportVersion.objects.get(submitted=True), reverse("report", args=[about.code])
    version.move_text_to_file()
    assert text in browser.get(page).text
    default_storage.delete(version.text_in_file.name)
    assert "找不到本页所需的文件" in browser.get(page).text


@pytest.mark.faults
def test_a_backup_holds_the_files_and_brings_them_to_another_storage(
    use: Callable[[str], None], tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    use("before")
    default_storage.save("papers/plan.docx", ContentFile("一份文件".encode()))
    old = with_tables(tmp_path_factory, tmp_path / "old")
    python(old, "manage.py", "shell", "-c", "Congress.objects.create(code='qinghe', level='town')")
    saved = python(old, "manage.py", "back_up", "--new-key", str(tmp_path))
    assert saved.returncode == 0, saved.stderr
    (key,), (file,) = re.findall(r"AGE-SECRET-KEY-\w+", saved.stdout), tmp_path.glob("duty-*.age")
    use("after")
    restored = python(tmp_path / "new", "manage.py", "restore", str(file), typed=key)
    assert restored.returncode == 0, restored.stderr
    with default_storage.open("papers/plan.docx") as paper:
        assert paper.read().decode() == "一份文件"


def test_a_saved_file_and_its_folders_are_written_to_the_disk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    written: list[int] = []
    monkeypatch.setattr(os, "fsync", lambda handle: written.append(os.fstat(handle).st_ino))
    storage = storages.create_storage(file_storage(environ.Env()) | {"OPTIONS": {"location": tmp_path}})
    file = tmp_path / storage.save("texts/one.txt", ContentFile(b"text"))
    assert written == [path.stat().st_ino for path in (file, file.parent, tmp_path)]
