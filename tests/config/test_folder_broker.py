"""The broker in a folder, where Windows refuses a file that another program holds."""

from pathlib import Path
from queue import Empty

import pytest
from kombu import Connection

from config.background import folder_broker
from config.background.settings import folder_options


def refuse(*_args, **_more):
    raise PermissionError


@pytest.fixture
def channel(tmp_path):
    with Connection(transport=folder_broker.Transport, transport_options=folder_options(tmp_path)) as connection:
        channel = connection.channel()
        channel._put("sweep", {"body": "ring"})
        yield channel


@pytest.mark.parametrize("step", ["rename", "read_bytes"])
def test_a_message_that_is_held_elsewhere_stops_no_worker(channel, monkeypatch, step):
    monkeypatch.setattr(Path, step, refuse)
    with pytest.raises(Empty):
        channel._get("sweep")


def test_a_message_that_cannot_be_deleted_is_delivered_once(channel, monkeypatch):
    monkeypatch.setattr(Path, "unlink", refuse)
    assert channel._get("sweep") == {"body": "ring"}
    with pytest.raises(Empty):
        channel._get("sweep")
