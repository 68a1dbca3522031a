"""A clerk makes a key and a backup in the browser, and restores it on the set-up page of another computer."""

import io
import re
import sqlite3
import tarfile
from collections.abc import Callable
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pyrage
import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from config import backup, transfer, uploads
from config.backups import keys
from config.backups.restoring import waiting_folder
from config.format_one import FORMAT_TWO
from evaluation.core.models import AuditEvent, LastRun
from evaluation.log.models import LogSeal
from evaluation.roster import setting_up
from evaluation.roster.models import Congress, Membership, User
from evaluation.roster.states import Role
from tests.people import People, join

pytestmark = pytest.mark.django_db
on_one_computer = pytest.mark.skipif(connection.vendor != "sqlite", reason="the page restores SQLite only")
PASSWORD = {"password_again": "correct horse battery"}
KEY = keys.new_key()


def database(folder: Path, migrations=FORMAT_TWO) -> Path:
    """Stands for the dump, which cannot be made inside a test's transaction."""
    with closing(sqlite3.connect(folder / backup.SQLITE)) as saved, saved:
        saved.execute("CREATE TABLE django_migrations (app, name)")
        saved.executemany("INSERT INTO django_migrations VALUES (?, ?)", migrations)
    return folder / backup.SQLITE


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, settings, monkeypatch: pytest.MonkeyPatch) -> None:
    settings.DATA_DIR, settings.MEDIA_ROOT = tmp_path, tmp_path / "files"
    settings.MIGRATION_MODULES = {}  # the real ones: they tell which version made a backup
    monkeypatch.setattr(backup, "PUBLIC_KEY", tmp_path / "backup.key")
    monkeypatch.setattr(setting_up, "CODE_FILE", tmp_path / "set-up.code")
    monkeypatch.setattr(backup, "_save_database", database)


@pytest.fixture
def clerk(people: People, signed_in: Callable[[Membership], Client]) -> Client:
    """Works as the district's organiser, and is its administrator too."""
    user = people.superior.user
    user.set_password(PASSWORD["password_again"])
    user.save()
    join(user, people.district, Role.ADMINISTRATOR)
    return signed_in(people.superior)


def offered_key(clerk: Client, **more: str) -> str:
    return re.findall(r"AGE-SECRET-KEY-1\w{58}", clerk.post(reverse("backup_key"), PASSWORD | more).text)[0]


def test_a_key_is_used_only_once_its_owner_has_kept_it(clerk: Client) -> None:
    assert clerk.get(reverse("back_up"), follow=True).redirect_chain == [(reverse("backup_key"), 302)]
    assert clerk.post(reverse("backup_key"), {"password_again": "wrong"}).status_code == 422
    key, keep = offered_key(clerk), reverse("keep_backup_key")
    assert keys.read_key(clerk.post(keep, {"key": key, "file": "yes"}).text) == key
    assert clerk.post(keep, {"key": key}).status_code == 422
    assert clerk.post(keep, {"key": KEY, "kept": "on"}).status_code == 409, "not the one that was shown"
    assert not keys.key_in_use()
    clerk.post(keep, {"key": key, "kept": "on"})
    assert keys.key_in_use() == keys.public_half(key)
    assert key not in f"{dict(clerk.session)}{AuditEvent.objects.get(action='backup.set_key').facts}"


def test_a_key_is_replaced_only_after_a_warning_and_never_a_servers(clerk: Client, settings) -> None:
    backup.use_key(keys.public_half(KEY))
    refused = clerk.post(reverse("backup_key"), PASSWORD)
    assert (refused.status_code, "以前的备份只能用" in refused.text) == (422, True)
    key = offered_key(clerk, replace="on")
    assert clerk.post(reverse("check_backup_key"), {"key": key}).status_code == 422
    assert "密钥正确" in clerk.post(reverse("check_backup_key"), {"key": KEY}, follow=True).text
    settings.BEHIND_PROXY = True
    assert clerk.post(reverse("backup_key"), PASSWORD | {"replace": "on"}).status_code == 409


def test_a_backup_takes_the_password_is_logged_and_counts_when_it_has_been_sent(clerk: Client) -> None:
    backup.use_key(keys.public_half(KEY))
    default_storage.save("papers/plan.docx", ContentFile(b"plan"))
    assert clerk.post(reverse("back_up"), {"password_again": "wrong"}).status_code == 422
    download = clerk.post(reverse("back_up"), PASSWORD)
    assert f"-key{keys.mark_of(keys.key_in_use())}.tar.gz.age" in download["Content-Disposition"]
    assert not LastRun.objects.filter(name="backup").exists()
    plain = pyrage.decrypt(b"".join(download), [pyrage.x25519.Identity.from_str(KEY)])
    with tarfile.open(fileobj=io.BytesIO(plain)) as archive:
        assert {"db.sqlite3", "files/papers/plan.docx"} <= set(archive.getnames())
    assert LastRun.objects.filter(name="backup").exists()
    assert AuditEvent.objects.get(action="backup.save").role == Role.ADMINISTRATOR


def test_a_missing_file_is_named_and_can_be_given_up(clerk: Client, people: People) -> None:
    backup.use_key(keys.public_half(KEY))
    LogSeal.objects.create(congress=people.town, last_event=1, events=1, file="log/january.gz")
    refused = clerk.post(reverse("back_up"), PASSWORD).text
    assert ("log/january.gz" in refused, 'name="accept_missing"' in refused) == (True, True)
    assert b"".join(clerk.post(reverse("back_up"), PASSWORD | {"accept_missing": "on"})).startswith(b"age-")


def test_nobody_saves_the_data_of_an_office_that_is_not_below_theirs(clerk: Client) -> None:
    assert reverse("back_up") in clerk.get(reverse("settings")).text
    Congress.objects.create(code="other", level="county")
    assert clerk.post(reverse("backup_key"), PASSWORD).status_code == 404


def test_the_home_page_says_when_the_last_backup_is_old(clerk: Client) -> None:
    def reminded(days: float | None) -> bool:
        if days is not None:
            LastRun.objects.update_or_create(name="backup", defaults={"at": timezone.now() - timedelta(days=days)})
        return "立即备份" in clerk.get("/").text

    assert not reminded(None), "on the first day"
    User.objects.update(date_joined=timezone.now() - timedelta(days=2))
    assert [reminded(days) for days in (None, 7, 7.99, 8, 9, -30)] == [True, False, False, True, True, True]


def test_a_key_is_read_as_people_type_it() -> None:
    body = " ".join(keys.groups_of(KEY)[1:])
    misread = body.replace("0", "O").replace("L", "1").replace("8", "B")
    assert {keys.read_key(text) for text in (KEY.lower(), body, misread, keys.key_file(KEY))} == {KEY}
    assert {keys.read_key(text) for text in ("", KEY[:-1], "人大")} == {None}


def a_backup() -> bytes:
    backup.use_key(keys.public_half(KEY))
    name, file = default_storage.save("papers/plan.docx", ContentFile(b"plan")), io.BytesIO()
    backup.write_to(file)
    default_storage.delete(name)
    return file.getvalue()


def restore(content: bytes, key: str = KEY, host: str = "127.0.0.1", address: str = "/set-up/restore/"):
    files = {"file": SimpleUploadedFile("b.age", content), "key_file": SimpleUploadedFile("k", key.encode())}
    return Client().post(address, files, HTTP_HOST=host)


@on_one_computer
def test_a_backup_of_any_size_waits_until_the_site_is_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(uploads, "MAX_REQUEST", 10)
    assert "正在恢复备份" in restore(a_backup()).text
    assert Client().get("/set-up/restore/", HTTP_HOST="127.0.0.1").status_code == 409
    loaded: list[Path] = []
    monkeypatch.setattr(backup, "_load_database", loaded.append)
    monkeypatch.setattr(transfer, "lacks_migrations", lambda _alias: False)
    call_command("finish_restore")
    assert (loaded, waiting_folder().exists()) == ([waiting_folder()], False)
    assert default_storage.exists("papers/plan.docx")


@on_one_computer
def test_an_office_that_was_set_up_meanwhile_is_not_overwritten() -> None:
    restore(a_backup())
    Congress.objects.create(code="qinghe", level="town")
    call_command("finish_restore")
    assert (waiting_folder().exists(), default_storage.exists("papers/plan.docx")) == (False, False)
    assert restore(a_backup())["Location"] == reverse("sign_in")


@on_one_computer
def test_another_computer_needs_the_code_and_another_site_gets_nowhere() -> None:
    content, query = a_backup(), setting_up.set_up_path().removeprefix("/set-up/")
    assert restore(content, host="192.168.1.5").status_code == 403
    assert Client(enforce_csrf_checks=True).post("/set-up/restore/", HTTP_HOST="127.0.0.1").status_code == 403
    assert not waiting_folder().exists()
    assert f"/set-up/restore/{query}" in Client().get(f"/set-up/{query}").text
    assert restore(content, host="192.168.1.5", address=f"/set-up/restore/{query}").status_code == 200


@on_one_computer
def test_what_cannot_be_restored_is_refused_with_its_reason(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    whole = a_backup()
    assert "打不开这份备份" in restore(whole, keys.new_key()).text
    assert "该文件中没有备份密钥" in restore(whole, "a letter").text
    for damaged in (b"PK a Word file", whole[:-20], whole[:100], whole[:-20] + bytes(20)):
        assert "已损坏" in restore(damaged).text
    monkeypatch.setattr(backup, "_save_database", lambda at: database(at, [*FORMAT_TWO, ("plan", "9999_later")]))
    assert "更新的版本" in restore(a_backup()).text
    monkeypatch.setattr(backup, "_save_database", lambda at: database(at).rename(at / backup.POSTGRES))
    assert "单机版" in restore(a_backup()).text
    assert {path.name for path in tmp_path.iterdir()} == {"backup.key", "files"}
