"""What the command says and does before there is a site: folders, keys, settings, and the demonstration apart."""

import errno
import os
import sqlite3
import subprocess
import sys
from contextlib import closing

import pytest
from django.core.management import CommandError, call_command, get_commands
from django.db import OperationalError
from django.template.loader import render_to_string

from config import command
from config.management.commands import prepare_site
from config.web.views import server_error
from evaluation.base.roster.models import Congress
from tests.once import OF_A_SERVER, ROOT
from workflows.management.commands import demo

READ_KEY = ("-c", "from config.settings import SECRET_KEY; print(SECRET_KEY)")
NOTICE = "演示系统"


def run(data, *arguments, **more):
    environment = {name: value for name, value in os.environ.items() if name not in {*OF_A_SERVER, "SECRET_KEY"}}
    environment |= {"DATA_DIR": str(data), "DJANGO_SETTINGS_MODULE": "config.settings", "LC_ALL": "C.UTF-8", **more}
    line = [sys.executable, *arguments]
    return subprocess.run(line, cwd=ROOT, env=environment, capture_output=True, text=True, check=False, timeout=200)


def refusal(done):
    assert done.returncode == 1
    assert "Traceback" not in done.stderr
    return done.stderr


@pytest.mark.slow
def test_an_empty_key_is_replaced_in_a_folder_without_data(tmp_path):
    (tmp_path / "secret.key").touch()
    with closing(sqlite3.connect(tmp_path / "db.sqlite3")) as left_by_the_failed_start:
        left_by_the_failed_start.execute("PRAGMA journal_mode=WAL")
    assert run(tmp_path, *READ_KEY).stdout.strip() == (tmp_path / "secret.key").read_text() != ""
    assert (tmp_path / "secret.key").stat().st_mode & 0o077 == 0


@pytest.mark.slow
def test_an_empty_key_beside_data_is_named_and_left(tmp_path):
    (tmp_path / "secret.key").touch()
    with closing(sqlite3.connect(tmp_path / "db.sqlite3")) as database:
        database.executescript("CREATE TABLE roster_congress (code); INSERT INTO roster_congress VALUES ('qinghe')")
    assert str(tmp_path / "secret.key") in refusal(run(tmp_path, *READ_KEY))
    assert (tmp_path / "secret.key").read_text() == ""


@pytest.mark.slow
def test_a_key_that_finds_no_room_leaves_no_file(tmp_path):
    limit = "import config, resource; resource.setrlimit(resource.RLIMIT_FSIZE, (10, 10)); import config.settings"
    assert str(tmp_path) in refusal(run(tmp_path, "-B", "-c", limit))
    assert not list(tmp_path.glob("secret*"))


@pytest.mark.slow
def test_a_file_as_data_folder_gets_a_sentence(tmp_path):
    (tmp_path / "file").touch()
    assert "DATA_DIR" in refusal(run(tmp_path / "file", "manage.py", "serve"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("PORT", "8OOO"), ("PORT", "80000"), ("IDLE_MINUTES", "half an hour"), ("TLS", "yse"), ("DEMO", "nno"),
        ("LOG_LEVEL", "loud"), ("DATABASE_URL", "postgress://duty:hidden@127.0.0.1/duty"),
        ("EMAIL_URL", "smtp://duty:hidden@127.0.0.1:ssl"), ("CERTIFICATE", "missing.pem"),
    ],
)  # fmt: skip
def test_a_mistyped_setting_is_named(tmp_path, name, value):
    with_no_site = "from config.management.commands import serve; serve.only_program = None; import config.command as c"
    said = refusal(run(tmp_path, "-c", f"{with_no_site}; c.run(['manage.py', 'serve'])", **{name: value}))
    assert name in said
    assert "hidden" not in said


def sqlite_error(code):
    cause = sqlite3.OperationalError("of SQLite")
    cause.sqlite_errorcode = code
    error = OperationalError("of SQLite")
    error.__cause__ = cause
    return error


@pytest.mark.parametrize(
    ("error", "sentence"),
    [
        (OSError(errno.ENOSPC, "No space left on device"), "is full"),
        (OSError(errno.EROFS, "Read-only file system"), "cannot be written"),
        (sqlite_error(sqlite3.SQLITE_FULL), "is full"),
        (sqlite_error(sqlite3.SQLITE_READONLY_DIRECTORY), "cannot be written"),
    ],
)
def test_a_full_or_read_only_folder_gets_a_sentence(monkeypatch, error, sentence):
    def fail(_arguments):
        raise error

    monkeypatch.setattr(command, "execute_from_command_line", fail)
    with pytest.raises(SystemExit, match=sentence):
        command.run(["manage.py", "prepare_site"])


@pytest.mark.parametrize("arguments", [[], ["help"], ["--help"]])
def test_the_command_alone_lists_the_commands_of_an_office(capsys, arguments):
    command.run(["duty-evaluation", *arguments])
    listed = {line.split()[0] for line in capsys.readouterr().out.splitlines() if line.startswith("  ")}
    ours = {name for name, app in get_commands().items() if app.startswith(("config", "workflows", "evalu", "voting"))}
    assert listed == ours - {"migrate", "finish_restore", "copy_at_stop"}


@pytest.fixture
def folder(settings, tmp_path, monkeypatch, db):
    """The commands that prepare a site are noted, not run."""
    settings.DATA_DIR, settings.MEDIA_ROOT = tmp_path, tmp_path / "files"
    settings.ran = []
    monkeypatch.setattr(prepare_site, "call_command", lambda name, **_options: settings.ran.append(name))
    monkeypatch.setattr(prepare_site, "refuse_data_of_a_trial_version", lambda: None)
    return tmp_path


def test_a_real_office_is_not_started_in_the_demonstration(folder, settings):
    call_command("prepare_site", demo=True)
    before = set(folder.iterdir())
    with pytest.raises(CommandError, match=r"holds the demonstration(.|\n)*DATA_DIR"):
        call_command("prepare_site", for_office=True)
    assert set(folder.iterdir()) == before
    call_command("prepare_site", demo=True)
    assert settings.ran.count("demo") == 2


def test_a_demonstration_of_an_earlier_release_opens_as_before_and_says_what_it_is(folder, capsys):
    (folder / "demonstration").touch()
    call_command("prepare_site", demo=True)
    call_command("prepare_site", for_office=True)
    assert "holds the demonstration" in capsys.readouterr().err


def test_the_demo_command_keeps_out_of_a_real_office_and_marks_its_own_folder(folder, monkeypatch):
    monkeypatch.setattr(demo.Command, "_create", lambda _self, _there: None)
    typed = demo.Command()
    typed._called_from_command_line = True
    office = Congress.objects.create(code="real", name="实有人大", level="town")
    with pytest.raises(CommandError, match="DATA_DIR"):
        call_command(typed)
    assert not (folder / "demonstration").exists()
    office.delete()
    call_command(typed)
    assert (folder / "demonstration").exists()


@pytest.mark.slow
def test_pages_of_the_demonstration_say_so(folder, client):
    assert NOTICE not in client.get("/help/").text
    (folder / "demonstration").touch()
    for path in ("/help/", "/set-up/", "/v/NOSUCHVOTE/", "/no-such-page/"):
        assert NOTICE in client.get(path, follow=True).text, path
    assert NOTICE in render_to_string("errors/500.html")


def test_every_frame_of_a_page_has_the_notice():
    frames = [
        file for layer in ("config", "workflows", "evaluation", "voting") for file in (ROOT / layer).rglob("*.html")
    ]
    lacking = {file.name for file in frames if "<body" in (text := file.read_text()) and "demonstration" not in text}
    assert lacking == {"mail.html", "paper_view.html"}  # the latter is drawn inside a page that has it


def test_a_full_disk_is_named_to_a_voter(rf):
    try:
        raise OperationalError("database or disk is full")  # noqa: TRY301
    except OperationalError:
        answer = server_error(rf.post("/v/VOTE/cast/"))
    assert (answer.status_code, "磁盘已满" in answer.text) == (503, True)


def test_an_office_that_is_created_in_the_demonstration_is_warned(folder, capsys):
    (folder / "demonstration").touch()
    term = {"level": "town", "term": 5, "since": "2021-12-20", "administrator": "heqing"}
    call_command("create_congress", "qinghe", "青禾镇人民代表大会", *(f"--{name}={v}" for name, v in term.items()))
    assert "holds the demonstration" in capsys.readouterr().err
