"""A clerk makes a key and a backup in the browser, and restores it on the set-up page of another computer."""

import io
import os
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
from django.core.management import CommandError, call_command
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from config.backups import file as backup
from config.backups import keys, second_place
from config.backups.restoring import waiting_folder
from config.format_one import FORMAT_TWO
from config.management.commands import back_up, migrate
from config.management.commands import restore as restore_command
from config.web import uploads
from evaluation.administration.log.models import LogSeal
from evaluation.base.core.installation import schema
from evaluation.base.core.models import AuditEvent, LastRun
from evaluation.base.roster.actions import setting_up
from evaluation.base.roster.models import Congress, Membership, User
from evaluation.base.roster.states import Role
from tests.people import People, join
from workflows import health

pytestmark = [pytest.mark.django_db, pytest.mark.once]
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
    monkeypatch.setattr(backup, "save_database", database)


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


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.slow
@on_one_computer
def test_a_backup_of_any_size_waits_until_the_site_is_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(uploads, "MAX_REQUEST", 10)
    assert "正在恢复备份" in restore(a_backup()).text
    assert Client().get("/set-up/restore/", HTTP_HOST="127.0.0.1").status_code == 409
    loaded: list[Path] = []
    monkeypatch.setattr(backup, "_load_database", loaded.append)
    monkeypatch.setattr(schema, "lacks_migrations", lambda _alias: False)
    call_command("finish_restore")
    assert (loaded, waiting_folder().exists()) == ([waiting_folder()], False)
    assert default_storage.exists("papers/plan.docx")


@pytest.mark.slow
@on_one_computer
def test_the_restore_page_offers_the_newest_backup_on_a_stick_first(tmp_path_factory, monkeypatch) -> None:
    stick = tmp_path_factory.mktemp("stick")
    newest_first = [
        stick / "duty-backups-bbbbbb/duty-20270302-090000-key1234-pc00000b-c2-n2.tar.gz.age",
        stick / "duty-backups-bbbbbb/duty-20280301-090000-key1234-pc00000b-c1-n1.tar.gz.age",  # by a wrong clock
        stick / "duty-20270220-090000-key1234.tar.gz.age",
        stick / "duty-backups-aaaaaa/duty-20270201-090000-key1234-n9.tar.gz.age",
    ]
    for file in (*newest_first, stick / "duty-backups-aaaaaa/duty-20270401-090000-key1234-n10.tar.gz.age.part"):
        file.parent.mkdir(exist_ok=True)
        file.touch()
    newest_first[0].write_bytes(a_backup())
    monkeypatch.setattr(second_place, "other_drives", lambda: [stick])
    browser = Client(HTTP_HOST="127.0.0.1")
    offered = re.findall(r'name="found" value="(.+?)".*?( checked)?>', browser.get("/set-up/restore/").text)
    assert offered == [(str(file), " checked" if file == newest_first[0] else "") for file in newest_first]
    for refused in ({"key": KEY}, {"key": KEY, "found": str(stick)}):
        assert browser.post("/set-up/restore/", refused).status_code == 422
    assert "正在恢复备份" in browser.post("/set-up/restore/", {"key": KEY, "found": offered[0][0]}).text


@pytest.mark.slow
@on_one_computer
def test_an_office_that_was_set_up_meanwhile_is_not_overwritten() -> None:
    restore(a_backup())
    Congress.objects.create(code="qinghe", level="town")
    call_command("finish_restore")
    assert (waiting_folder().exists(), default_storage.exists("papers/plan.docx")) == (False, False)
    assert restore(a_backup())["Location"] == reverse("sign_in")


@pytest.mark.slow
@on_one_computer
def test_another_computer_needs_the_code_and_another_site_gets_nowhere() -> None:
    content, query = a_backup(), setting_up.set_up_path().removeprefix("/set-up/")
    assert restore(content, host="192.168.1.5").status_code == 403
    assert Client(enforce_csrf_checks=True).post("/set-up/restore/", HTTP_HOST="127.0.0.1").status_code == 403
    assert not waiting_folder().exists()
    assert f"/set-up/restore/{query}" in Client().get(f"/set-up/{query}").text
    assert restore(content, host="192.168.1.5", address=f"/set-up/restore/{query}").status_code == 200


@pytest.mark.slow
@on_one_computer
def test_what_cannot_be_restored_is_refused_with_its_reason(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    whole = a_backup()
    assert "打不开这份备份" in restore(whole, keys.new_key()).text
    assert "该文件中没有备份密钥" in restore(whole, "a letter").text
    for damaged in (b"PK a Word file", whole[:-20], whole[:100], whole[:-20] + bytes(20)):
        assert "已损坏" in restore(damaged).text
    monkeypatch.setattr(backup, "save_database", lambda at: database(at, [*FORMAT_TWO, ("plan", "9999_later")]))
    assert "更新的版本" in restore(a_backup()).text
    monkeypatch.setattr(backup, "save_database", lambda at: database(at).rename(at / backup.POSTGRES))
    assert "单机版" in restore(a_backup()).text
    assert {path.name for path in tmp_path.iterdir()} == {"backup.key", "files"}


@pytest.mark.slow
@on_one_computer
@pytest.mark.parametrize(("data", "restores"), [("vote_left_open", False), ("years", True)])
def test_an_unfinished_vote_of_the_first_release_is_refused_beforehand(monkeypatch, data: str, restores) -> None:
    def first_release(at: Path) -> Path:
        with tarfile.open(Path(__file__).parents[2] / f"upgrade/releases/23196a0/{data}.tar.xz") as stored:
            entry = next(entry for entry in stored if entry.name.endswith(backup.SQLITE))
            (at / backup.SQLITE).write_bytes(stored.extractfile(entry).read())
        return at / backup.SQLITE

    monkeypatch.setattr(backup, "save_database", first_release)
    page = restore(a_backup()).text
    assert ("备份完好" in page, waiting_folder().exists(), "无法接续" not in page) == (restores,) * 3


def test_the_command_says_that_it_restored_what_it_cannot_upgrade(monkeypatch) -> None:
    monkeypatch.setattr("sys.stdin", io.StringIO(KEY))
    monkeypatch.setattr(restore_command, "_restore", lambda *_given, **_more: timezone.now())
    monkeypatch.setattr(restore_command.format_one, "is_format_one", lambda _applied: True)
    monkeypatch.setattr(restore_command, "unfinished_votes", lambda _connection: ["第一次会议"])
    with pytest.raises(CommandError, match=r"restored .* not upgraded.*\n第一次会议"):
        call_command("restore", "b.age")


@pytest.mark.slow
def test_several_highest_offices_are_saved_by_whoever_may_hold_all(clerk: Client, people: People, settings) -> None:
    def offered(**where: str) -> set[bool]:
        pages = [clerk.get(reverse(name), **where).text for name in ("settings", "health")]
        opens = clerk.get(reverse("backup_key"), **where).status_code == 200
        return {opens, *(reverse("back_up") in page for page in pages)}

    other = Congress.objects.create(code="other", level="county")
    assert (offered(), offered(HTTP_HOST="127.0.0.1")) == ({False}, {True})
    assert offered(HTTP_HOST="127.0.0.1", REMOTE_ADDR="192.168.1.5") == {False}
    assert "运行本系统的电脑" in clerk.get(reverse("health")).text
    settings.BEHIND_PROXY = True
    assert offered(HTTP_HOST="127.0.0.1") == {False}
    assert "back_up命令" in clerk.get(reverse("health")).text
    join(people.superior.user, other, Role.ADMINISTRATOR)
    assert offered() == {True}
    backup.use_key(keys.public_half(KEY))
    b"".join(clerk.post(reverse("back_up"), PASSWORD))
    logged = AuditEvent.objects.filter(action="backup.save").values_list("congress", flat=True)
    assert sorted(logged) == [people.district.pk, other.pk]


@pytest.mark.slow
def test_the_page_says_that_a_backup_is_made_once_it_is_sent(clerk: Client) -> None:
    backup.use_key(keys.public_half(KEY))
    page = reverse("back_up")
    health.backed_up()
    download = clerk.post(page, PASSWORD)
    assert clerk.get(f"{page}?sent").status_code == 204
    b"".join(download)
    assert clerk.get(f"{page}?sent").status_code == 200
    assert ["备份已完成" in clerk.get(page).text for _visit in range(2)] == [True, False]


@pytest.mark.slow
@pytest.mark.parametrize("by_command", [False, True])
def test_a_replaced_key_is_warned_of_until_the_next_backup(clerk: Client, by_command) -> None:
    User.objects.update(date_joined=timezone.now() - timedelta(days=2))
    backup.use_key(keys.public_half(KEY))
    health.backed_up()
    if by_command:
        call_command("back_up", new_key=True)
    else:
        clerk.post(reverse("keep_backup_key"), {"key": offered_key(clerk, replace="on"), "kept": "on"})
    assert all("密钥已更换" in clerk.get(page).text for page in ("/", reverse("back_up")))
    b"".join(clerk.post(reverse("back_up"), PASSWORD))
    assert "密钥已更换" not in clerk.get("/").text


@pytest.mark.slow
@on_one_computer
def test_a_restored_installation_knows_the_day_of_its_backup(monkeypatch: pytest.MonkeyPatch) -> None:
    def old(at: Path) -> Path:
        os.utime(database(at), (1_700_000_000, 1_700_000_000))
        return at / backup.SQLITE

    monkeypatch.setattr(backup, "save_database", old)
    restore(a_backup())
    monkeypatch.setattr(backup, "_load_database", lambda _folder: None)
    monkeypatch.setattr(schema, "lacks_migrations", lambda _alias: False)
    call_command("finish_restore")
    assert LastRun.objects.get(name="backup").at.timestamp() == 1_700_000_000


def test_a_key_may_be_typed_in_full_width() -> None:
    assert keys.read_key("".join(chr(ord(character) + 0xFEE0) for character in KEY)) == KEY


def test_the_command_names_a_missing_folder_and_itself(people: People, tmp_path: Path, monkeypatch) -> None:
    with pytest.raises(CommandError, match="there is no folder"):
        call_command("back_up", tmp_path / "stick", new_key=True)
    monkeypatch.setattr(back_up, "program", lambda: "duty-evaluation")
    with pytest.raises(CommandError, match="duty-evaluation back_up --new-key"):
        call_command("back_up", tmp_path)


def test_a_quiet_upgrade_shows_its_steps() -> None:
    command = migrate.Command(stdout=(said := io.StringIO()))
    command.verbosity, command._steps_shown = 0, 0
    for action in ("apply_start", "apply_success", "apply_start"):
        command.migration_progress_callback(action)
    assert re.findall(r"第(\d)步", said.getvalue()) == ["1", "2"]


def test_a_form_that_saves_nothing_does_not_speak_of_saving(clerk: Client) -> None:
    page = clerk.post(reverse("check_backup_key"), {"key": "wrong"}).text
    assert ("请先改正" in page, "尚未保存，" in page) == (True, False)


def test_the_list_of_congresses_has_no_column_of_personal_names(people: People, signed_in) -> None:
    page = signed_in(people.administrator).get(reverse("congresses")).text
    assert "姓名" not in re.findall(r"<thead.*?</thead>", page, re.DOTALL)[0]
