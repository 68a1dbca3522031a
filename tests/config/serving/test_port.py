"""A free port is chosen once and remembered."""

import socket

import pytest

from config.serving import port
from evaluation.base.core.installation.ports import recent_port_change
from tests.throwaway import free_port


def test_the_remembered_port_is_kept_unless_it_is_taken_for_this_computer_or_for_phones(tmp_path, monkeypatch):
    own, other = free_port(), free_port()
    monkeypatch.setattr(port, "_OTHERS", [other])
    (tmp_path / "port").write_text(f"{own}\r\n", encoding="utf-8-sig")  # as Notepad saves it
    assert port.free_port(tmp_path, ["127.0.0.1", "127.0.0.2"]) == own
    with socket.create_server(("127.0.0.2", own)):
        assert port.free_port(tmp_path, ["127.0.0.1", "127.0.0.2"]) == other


@pytest.mark.parametrize("text", ["", "八千", "70000"])
def test_a_spoilt_file_counts_as_none(tmp_path, monkeypatch, text):
    monkeypatch.setattr(port, "USUAL", free_port())
    (tmp_path / "port").write_text(text)
    assert port.free_port(tmp_path, ["127.0.0.1"]) == port.USUAL


@pytest.mark.parametrize(
    ("was_used", "starts", "change"),
    [
        (False, [8001, 8001], None),
        (True, [8000], None),
        (True, [8001], (8000, 8001)),  # earlier releases had 8000
        (False, [8001, 8002, 8002], (8001, 8002)),
    ],
)
def test_only_a_port_that_may_be_in_print_counts_as_changed(tmp_path, settings, time_machine, was_used, starts, change):
    settings.DATA_DIR = tmp_path
    for chosen in starts:
        port.remember_port(tmp_path, chosen, was_used=was_used)
    time_machine.move_to((tmp_path / "port").stat().st_mtime)
    told = recent_port_change()
    assert (told and (told.before, told.now)) == change


def test_going_back_to_the_former_port_ends_the_notice(tmp_path):
    port.remember_port(tmp_path, 8001, was_used=True)
    (tmp_path / "port").write_text("8000")
    port.remember_port(tmp_path, 8000, was_used=True)
    assert not (tmp_path / "former-port").exists()
