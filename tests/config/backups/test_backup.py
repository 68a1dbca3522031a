"""Only a complete backup that is on the disk replaces older ones, and a restore can be repeated."""

import os
import re
import sys
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from io import StringIO
from pathlib import Path
from unittest.mock import patch

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.management import CommandError, call_command
from django.db import connection
from pytest_django import Settings

from config.backups import disks, second_place, shelf, transfer
from config.backups import file as backup
from config.backups.keys import key_in_use, mark_of
from evaluation.administration.log.models import LogSeal
from evaluation.base.core.installation import schema
from evaluation.base.core.models import LastRun
from evaluation.base.roster.models import Congress
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People
from voting.models import Poll
from voting.states import State
from workflows import health

pytestmark = pytest.mark.django_db
FILE = "log/january.gz"


@pytest.fixture
def old(tmp_path: Path, settings: Settings, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An earlier backup of a site with one file. The database cannot be dumped inside a test's transaction."""
    settings.DATA_DIR, settings.MEDIA_ROOT = tmp_path, tmp_path / "files"
    monkeypatch.setattr(backup, "PUBLIC_KEY", tmp_path / "backup.key")
    monkeypatch.setattr(backup, "save_database", lambda folder: folder)
    backup.make_key()
    default_storage.save(FILE, ContentFile(b"events"))
    LogSeal.objects.create(
        congress=Congress.objects.create(code="songxi", level="town"), last_event=1, events=1, file=FILE
    )
    earlier = tmp_path / "duty-20200101-030000.tar.gz.age"
    earlier.touch()
    return earlier


@pytest.mark.slow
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

    monkeypatch.setattr(backup, "save_database", delete)
    call_command("back_up", old.parent)
    assert LastRun.objects.filter(name="backup").exists()


@pytest.mark.slow
def test_a_backup_is_on_the_disk_before_an_older_one_is_deleted(old: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shelf.claim_unmarked_names()
    written: list[tuple[int, bool]] = []
    monkeypatch.setattr(os, "fsync", lambda handle: written.append((os.fstat(handle).st_ino, old.exists())))
    call_command("back_up", old.parent, keep=1)
    [new] = old.parent.glob("*.age")
    assert written == [(new.stat().st_ino, True), (new.parent.stat().st_ino, True)]


def restorable(old: Path, monkeypatch: pytest.MonkeyPatch, database: str) -> Callable[[], None]:
    """Backs up and empties the site; returns its restore. `database`: the file that stands for the dump."""
    key = backup.make_key()
    (old.parent / "secret.key").write_text("old secret")
    (old.parent / database).touch()
    monkeypatch.setattr(backup, "save_database", lambda _folder: old.parent / database)
    call_command("back_up", old.parent, keep=1)
    (old.parent / "secret.key").write_text("new secret")
    default_storage.delete(FILE)
    monkeypatch.setattr(transfer, "occupied_tables", lambda _alias: [])
    monkeypatch.setattr(schema, "lacks_migrations", lambda _alias: False)

    def restore() -> None:
        monkeypatch.setattr(sys, "stdin", StringIO(key))
        call_command("restore", *old.parent.glob("*.age"))

    return restore


@pytest.mark.slow
def test_a_deputys_own_file_is_expected_and_comes_back(
    old: Path, people: People, monkeypatch: pytest.MonkeyPatch
) -> None:
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    report = open_report(assessment=about, by=people.insider)
    name = report.originals.create(name="报告.docx", file=ContentFile(b"PK\0\xff", "a.docx")).file.name
    assert name in transfer.referenced_files()
    restore = restorable(old, monkeypatch, backup.SQLITE)
    default_storage.delete(name)
    monkeypatch.setattr(backup, "_check_database", lambda _folder: None)
    monkeypatch.setattr(backup, "_load_database", lambda _folder: None)
    restore()
    assert (old.parent / "files" / name).read_bytes() == b"PK\0\xff"


@pytest.mark.slow
def test_a_backup_of_the_other_database_changes_nothing(old: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    restore = restorable(old, monkeypatch, backup.POSTGRES if connection.vendor == "sqlite" else backup.SQLITE)
    with pytest.raises(CommandError, match=r"This is a backup of .+ Nothing was changed"):
        restore()
    assert Congress.objects.exists()
    assert not default_storage.exists(FILE)


@pytest.mark.slow
def test_a_restore_that_failed_can_be_repeated_and_lists_the_lost_votes(
    old: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def load(_folder: Path) -> None:
        assert (old.parent / "secret.key").read_text() == "old secret"
        for state in (State.PRINTED, State.OPEN, State.ENDED):
            Poll.objects.create(title=f"vote-{state}", state=state, rules={}, public_key="0" * 64)

    def save_a_part(name: str, _content: object) -> None:
        (old.parent / "files" / name).write_bytes(b"eve")
        raise ConnectionError

    restore = restorable(old, monkeypatch, backup.SQLITE)
    monkeypatch.setattr(backup, "_check_database", lambda _folder: None)
    monkeypatch.setattr(backup, "_load_database", load)
    with patch.object(default_storage, "save", save_a_part), pytest.raises(CommandError, match="unfinished"):
        restore()
    assert not Poll.objects.exists()
    restore()
    assert list(backup.stored_files()) == [FILE]
    assert (old.parent / "files" / FILE).read_bytes() == b"events"
    assert re.findall(r"vote-(\w+)", capsys.readouterr().out) == [State.OPEN, State.ENDED]
    with pytest.raises(CommandError, match="already holds data"):
        restore()


def back_up_after(days: int, folder: Path, **options: object) -> Path:
    before = set(folder.glob("*.age"))
    with time_machine.travel(datetime(2030, 1, 15, 12, tzinfo=UTC) + timedelta(days)):
        call_command("back_up", folder, **options)
    [new] = set(folder.glob("*.age")) - before
    return new


@pytest.mark.slow
def test_the_last_backups_that_were_made_stay_whatever_their_dates(old: Path) -> None:
    others = {old.with_name(name) for name in ("duty-20200101-030000-key1234.tar.gz.age", "duty-mine.tar.gz.age")}
    for file in others:
        file.touch()
    made = [back_up_after(days, old.parent, keep=3) for days in (365, 366, 0, 1, 2)]
    assert set(old.parent.glob("*.age")) == {*made[-3:], *others}


@pytest.mark.slow
def test_the_command_deletes_no_backup_of_another_computer(old: Path) -> None:
    (other := old.with_name("duty-20200102-030000-key1234-pc000000-n1.tar.gz.age")).touch()
    made = [back_up_after(days, old.parent, keep=1) for days in (0, 0)]
    assert set(old.parent.glob("*.age")) == {other, made[-1]}


@pytest.mark.slow
@pytest.mark.parametrize("take_over", [False, True])
def test_the_command_takes_over_a_folder_only_when_told(old: Path, tmp_path_factory, take_over) -> None:
    (folder := tmp_path_factory.mktemp("drive") / "duty-backups-aaaaaa").mkdir()
    (folder / f"duty-20200102-030000-key{mark_of(key_in_use())}-pc000000-n1.tar.gz.age").touch()
    call_command("back_up", second_place=folder.parent, take_over=take_over)
    assert (second_place.chosen_folder() == folder, len(shelf.own_in(folder))) == (take_over, int(take_over))


@pytest.mark.slow
def test_one_backup_of_each_earlier_month_stays(old: Path) -> None:
    made = [back_up_after(days, old.parent, keep=1, months=2) for days in (0, 30, 31, 60, 61, 90, 91)]
    assert set(old.parent.glob("*.age")) == {made[2], made[4], made[6]}


@pytest.mark.slow
def test_no_backup_is_deleted_while_the_date_is_in_doubt(old: Path) -> None:
    LastRun.objects.create(name="sweep", at=datetime(2029, 1, 15, tzinfo=UTC))
    back_up_after(0, old.parent, keep=1)
    assert old.exists()


@pytest.mark.slow
def test_a_server_copies_its_backup_to_the_second_place(old: Path, tmp_path_factory: pytest.TempPathFactory) -> None:
    drive = tmp_path_factory.mktemp("drive")
    back_up_after(0, old.parent, also_there=True)
    call_command("back_up", second_place=drive)
    saved = back_up_after(1, old.parent, also_there=True)
    [folder] = drive.iterdir()
    assert [file.read_bytes() for file in folder.iterdir()] == [saved.read_bytes()]
    folder.rename(drive / "not mounted")
    with pytest.raises(CommandError, match="is saved, but could not be copied"):
        back_up_after(2, old.parent, also_there=True)
    assert not folder.exists()
    assert "已断开" in str([sign.words for sign in health.slow_checks() if not sign.well])


@pytest.mark.slow
def test_a_server_warns_until_its_backup_has_left_the_disk_and_a_week_after(old: Path, tmp_path_factory, monkeypatch):
    def advice_after(days: int) -> str:
        with time_machine.travel(datetime(2030, 1, 15, 12, tzinfo=UTC) + timedelta(days)):
            [sign] = [sign for sign in health.backup_checks(may_save=False) if sign.name == "second_place"]
        return "" if sign.well else str(sign.now)

    drive = tmp_path_factory.mktemp("drive")
    monkeypatch.setattr(disks, "is_off_the_disk", lambda folder: None if folder.is_relative_to(drive) else False)
    back_up_after(0, old.parent, also_there=True)
    assert "指定备份的第二存放位置" in advice_after(0)
    back_up_after(1, old.parent, also_there=True, second_place=drive)
    assert "不能确定" in advice_after(1)
    back_up_after(2, old.parent, also_there=True, second_place=drive, off_disk=True)
    assert (advice_after(8), "检查每晚的备份" in advice_after(10)) == ("", True)


def test_an_empty_installation_gives_neither_backup_nor_key(old: Path) -> None:
    LogSeal.objects.all().delete()
    Congress.objects.all().delete()
    default_storage.delete(FILE)
    key = backup.PUBLIC_KEY.read_text()
    with pytest.raises(CommandError, match="no office is set up"):
        call_command("back_up", old.parent, new_key=True, keep=1)
    assert (list(old.parent.glob("*.age")), backup.PUBLIC_KEY.read_text()) == ([old], key)


@pytest.mark.usefixtures("old")
def test_a_key_is_not_replaced_without_a_warning(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    key = backup.PUBLIC_KEY.read_text()
    monkeypatch.setattr(sys, "stdin", StringIO())
    terminal = patch.object(sys, "stdin", **{"isatty.return_value": True})
    with terminal, patch("builtins.input", return_value=""), pytest.raises(CommandError, match="not replaced"):
        call_command("back_up", new_key=True)
    assert backup.PUBLIC_KEY.read_text() == key
    capsys.readouterr()
    call_command("back_up", new_key=True)
    assert "WARNING: there is a key already" in capsys.readouterr().err
    assert backup.PUBLIC_KEY.read_text() != key
