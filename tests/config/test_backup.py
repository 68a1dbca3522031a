"""Only a complete backup that is on the disk replaces older ones."""

import os
from pathlib import Path

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.management import CommandError, call_command
from pytest_django import Settings

from config import backup
from evaluation.core.models import LastRun
from evaluation.log.models import LogSeal
from evaluation.roster.models import Congress

pytestmark = pytest.mark.django_db
FILE = "log/january.gz"


@pytest.fixture
def old(tmp_path: Path, settings: Settings, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An earlier backup of a site with one file. The database cannot be dumped inside a test's transaction."""
    settings.DATA_DIR, settings.MEDIA_ROOT = tmp_path, tmp_path / "files"
    monkeypatch.setattr(backup, "PUBLIC_KEY", tmp_path / "backup.key")
    monkeypatch.setattr(backup, "_save_database", lambda folder: folder)
    backup.make_key()
    default_storage.save(FILE, ContentFile(b"events"))
    LogSeal.objects.create(
        congress=Congress.objects.create(code="qinghe", level="town"), last_event=1, events=1, file=FILE
    )
    earlier = tmp_path / "duty-20200101-030000.tar.gz.age"
    earlier.touch()
    return earlier


def test_a_missing_file_fails_backups_until_it_is_accepted(old: Path, capsys: pytest.CaptureFixture[str]) -> None:
    default_storage.delete(FILE)
    with pytest.raises(CommandError, match="incomplete"):
        call_command("back_up", old.parent, keep=1)
    assert FILE in capsys.readouterr().err
    assert list(old.parent.glob("*-incomplete.tar.gz.age"))
    assert not LastRun.objects.filter(name="backup").exists()
    call_command("back_up", old.parent, keep=2, accept_missing=True)
    assert old.exists(), "the incomplete one is not one of the two"
    call_command("back_up", old.parent, keep=1)
    assert len(list(old.parent.glob("*.age"))) == 1
    LogSeal.objects.update(file="log/another.gz")
    with pytest.raises(CommandError, match="incomplete"):
        call_command("back_up", old.parent)


def test_a_file_deleted_with_its_row_meanwhile_is_not_missing(old: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def delete(folder: Path) -> Path:
        LogSeal.objects.all().delete()
        default_storage.delete(FILE)
        return folder

    monkeypatch.setattr(backup, "_save_database", delete)
    call_command("back_up", old.parent)
    assert LastRun.objects.filter(name="backup").exists()


def test_a_backup_is_on_the_disk_before_an_older_one_is_deleted(old: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    written: list[tuple[int, bool]] = []
    monkeypatch.setattr(os, "fsync", lambda handle: written.append((os.fstat(handle).st_ino, old.exists())))
    call_command("back_up", old.parent, keep=1)
    [new] = old.parent.glob("*.age")
    assert written == [(new.stat().st_ino, True), (new.parent.stat().st_ino, True)]
