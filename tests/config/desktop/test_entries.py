"""What the entries of the menu do, with the real `serve` where a test is slow."""

import io
import socket
import sqlite3
import sys
from contextlib import closing
from queue import Queue
from threading import Thread
from unittest.mock import MagicMock

import pytest
import time_machine
from django.core.management import call_command

from config.desktop import __main__ as entries
from config.desktop import site, taking_over
from config.desktop.commands import reason_in
from config.desktop.telling import Trouble
from config.management.commands.serve import CRASHING, NOT_STARTED
from config.serving.programs import only_program
from config.upgrading import NEWER
from tests.config.backups.test_move_data import LIVED_IN, python
from tests.once import OF_A_SERVER, with_tables
from tests.throwaway import answers, free_port


@pytest.fixture(autouse=True)
def data(tmp_path, monkeypatch):
    for name in (*OF_A_SERVER, "PORT", "DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("DATA_DIR", str(tmp_path / "own"))
    monkeypatch.setenv("PHONE_HOST", "127.0.0.1")
    monkeypatch.setenv("DJANGO_SETTINGS_MODULE", "config.settings")
    return tmp_path / "own"


@pytest.fixture
def told(monkeypatch):
    texts = []
    monkeypatch.setattr(entries, "tell", lambda text, kind="info": texts.append((kind, text)))
    return texts


@pytest.fixture
def portable(tmp_path, tmp_path_factory):
    folder = tmp_path / "原来的 文件夹"
    folder.mkdir()
    with_tables(tmp_path_factory, folder / "data")
    (folder / "开始使用.bat").write_text('if not defined PORT set "PORT=8123"\r\n')
    (folder / "data" / "files").mkdir()
    (folder / "data" / "files" / "述职报告.docx").write_bytes(b"kept")
    return folder


def make_newer(folder):
    with closing(sqlite3.connect(folder / "db.sqlite3", isolation_level=None)) as rows:
        rows.execute("INSERT INTO django_migrations (app, name, applied) VALUES ('plan', '9999_later', '2099-01-01')")


def contents(folder):
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.slow
def test_two_clicks_start_one_site_on_a_free_port_and_it_can_be_stopped(data, tmp_path_factory, monkeypatch, told):
    with_tables(tmp_path_factory, data)
    opened, ends = Queue(), []
    monkeypatch.setattr(site.webbrowser, "open", lambda address: opened.put(address) or True)
    with socket.create_server(("127.0.0.1", 0)) as other:
        taken = other.getsockname()[1]
        (data / "port").write_text(str(taken))
        clicks = [Thread(target=lambda: ends.append(entries.main([]))) for _ in range(2)]
        for click in clicks:
            click.start()
        try:
            addresses = {opened.get(timeout=240) for _ in clicks}
            chosen = int((data / "port").read_text())
            assert addresses == {f"http://127.0.0.1:{chosen}"}
            assert (data / "former-port").read_text() == str(taken) != str(chosen)
            assert answers(chosen)
        finally:
            entries.main(["stop"])
    for click in clicks:
        click.join()
    assert not answers(chosen)
    assert (ends, told) == ([0, 0], [("info", "已停止运行，数据均已保留。")])
    assert (data / "start.log").read_text(encoding="utf-8").count(" serve ") == 1


@pytest.mark.parametrize(
    "case", ["made", "expired", "removed", "damaged", "phone access", "CERTIFICATE", "BEHIND_PROXY"]
)
def test_the_menu_starts_a_site_for_the_network_with_the_certificate_of_the_hall(data, settings, monkeypatch, case):
    monkeypatch.setenv("HOST", "" if case == "phone access" else "127.0.0.2")
    data.mkdir()
    settings.DATA_DIR = data
    with time_machine.travel("2020-01-01" if case == "expired" else "2026-12-26"):
        call_command("hall_certificate", "192.168.1.5")
    if case == "removed":
        call_command("hall_certificate", "--remove")
    elif case == "damaged":
        (data / "hall.key").write_text("")
    elif case.isupper():
        monkeypatch.setenv(case, "yes")
    for name in ("Logged", "tell", "telling_meanwhile"):
        monkeypatch.setattr(site, name, MagicMock())
    site.Logged.return_value.failure.return_value = ""
    site.start(data)
    flags = (f"--certificate={data / 'hall.pem'}", f"--key={data / 'hall.key'}")
    assert site.Logged.call_args.args[4:] == (flags if case in {"made", "expired"} else ())
    assert site.tell.called == (case == "damaged")


def test_stopping_what_never_ran_makes_no_folder(data, told):
    assert entries.main(["stop"]) == 0
    assert (told, data.exists()) == ([("info", "程序没有在运行。")], False)


@pytest.mark.slow
def test_data_of_a_newer_version_is_told_on_the_desktop(data, tmp_path_factory, told):
    make_newer(with_tables(tmp_path_factory, data))
    (data / "port").write_text(str(free_port()))
    assert entries.main([]) == 1
    assert told == [("error", f"未能启动。\n{NEWER.splitlines()[1]}\n\n详细记录：{data / 'start.log'}")]
    assert "plan.9999_later" in (data / "start.log").read_text(encoding="utf-8")
    assert not list(data.glob("copies/*/db.sqlite3"))


def test_a_data_folder_that_cannot_be_made_is_told(data, told):
    data.touch()
    assert entries.main([]) == 1
    ((kind, text),) = told
    assert (kind, text.startswith(f"无法写入数据文件夹 {data}。")) == ("error", True)


def test_a_start_during_a_restore_says_so(data, told):
    data.mkdir()
    with only_program(data, otherwise=""):
        assert entries.main([]) == 1
    assert "正由另一个程序使用" in told[0][1]


@pytest.mark.parametrize(
    ("errors", "expected"),
    [
        ("CommandError: The site still runs. / 网站仍在运行，请先停止。", "网站仍在运行，请先停止。"),
        (f"The folder /home/何清 is full.\n/home/何清 已满。\nCommandError: {NOT_STARTED}", "/home/何清 已满。"),
        (f'  File "/何清/x.py"\nImportError: no lxml\nCommandError: {NOT_STARTED}', "技术人员。\nImportError: no lxml"),
        (f"OSError: no socket\nCommandError: {CRASHING}", "技术人员。\nOSError: no socket"),
        ("", "技术人员。"),
    ],
)
def test_the_reason_is_the_chinese_sentence_or_else_the_last_error(errors, expected):
    reason = reason_in(errors.splitlines())
    assert reason == expected or (expected.startswith("技术人员") and reason.endswith(expected))


@pytest.mark.slow
def test_a_portable_folder_is_taken_over_with_its_port_and_only_read(portable, data, monkeypatch, capsys):
    with pytest.raises(Trouble, match="数据库已损坏"):  # files without an office
        taking_over.take_over(portable / "data", data)
    assert python(portable / "data", "-c", LIVED_IN).returncode == 0
    data.mkdir()
    (data / "secret.key").write_text("of a first look")
    before = contents(portable)
    monkeypatch.setattr(sys, "stdin", io.StringIO(f"'{portable}' \n"))
    assert entries.main(["take-over"]) == 0
    assert contents(portable) == before
    assert ((data / "files" / "述职报告.docx").read_bytes(), (data / "port").read_text()) == (b"kept", "8123")
    (kept,) = data.parent.glob("own-*")
    assert (kept / "secret.key").read_text() == "of a first look"
    assert str(kept) in capsys.readouterr().out


@pytest.mark.slow
def test_a_refused_folder_changes_nothing(portable, data, monkeypatch):
    source = portable / "data"
    data.mkdir()
    (data / "secret.key").write_text("own")
    with only_program(source, otherwise=""), pytest.raises(Trouble, match="仍在运行"):
        taking_over.take_over(source, data)
    with pytest.raises(Trouble, match="不必导入"):
        taking_over.take_over(source, source)
    make_newer(source)
    with pytest.raises(Trouble, match="更新的版本"):
        taking_over.take_over(source, data)
    usage = taking_over.shutil.disk_usage(data)._replace(free=1000)
    monkeypatch.setattr(taking_over.shutil, "disk_usage", lambda _folder: usage)
    with pytest.raises(Trouble, match="磁盘空间不足"):
        taking_over.take_over(source, data)
    assert contents(data) == {data / "secret.key": b"own"}
    assert [folder for folder in data.parent.glob("own*") if folder.is_dir()] == [data]


def test_an_office_s_data_is_not_set_aside_unasked(data, tmp_path, monkeypatch, capsys):
    data.mkdir()
    (tmp_path / "db.sqlite3").touch()
    with closing(sqlite3.connect(data / "db.sqlite3", isolation_level=None)) as rows:
        rows.execute("CREATE TABLE roster_congress AS SELECT '青禾镇人大' AS name")
    monkeypatch.setattr(sys, "stdin", io.StringIO(f"{tmp_path}\n\n"))
    assert entries.main(["take-over"]) == 1
    assert "这里已有青禾镇人大的数据" in capsys.readouterr().out
    assert list(tmp_path.glob("own*")) == [data]


def test_the_folder_is_found_however_it_was_dragged(tmp_path):
    source = tmp_path / "人大 1#楼" / "data"
    source.mkdir(parents=True)
    (source / "db.sqlite3").touch()
    for typed in (f'"{source.parent}"', f"'{source}' ", source.parent.as_uri(), str(source / "db.sqlite3")):
        assert taking_over.data_in(typed) == source
    for typed in ("", str(tmp_path), "没有这个文件夹"):
        with pytest.raises(Trouble, match="没有找到数据"):
            taking_over.data_in(typed)
