"""Keys as files in DATA_DIR/keys, readable by the server's account only: the habit of one computer."""

import os
from pathlib import Path

from django.conf import settings

from documents.portable import sync_folder
from voting.key_errors import KeyMissing, KeyNotStored


def folder() -> Path:
    """Backups of DATA_DIR must leave it out."""
    keys = Path(settings.DATA_DIR) / "keys"
    keys.mkdir(mode=0o700, parents=True, exist_ok=True)
    return keys


def path(name: str) -> Path:
    return folder() / f"{name}.json"


def store(name: str, content: bytes) -> None:
    """Raises KeyNotStored, as on a full disk."""
    part = path(name).with_suffix(".part")
    try:
        with os.fdopen(os.open(part, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as stream:
            stream.write(content)
            stream.flush()
            os.fsync(stream.fileno())
        part.replace(path(name))
        sync_folder(folder())
    except OSError as error:
        part.unlink(missing_ok=True)
        raise KeyNotStored from error


def read(name: str, public: str = "") -> bytes:
    """`public`: the public key that must be in it. Raises KeyMissing."""
    try:
        content = path(name).read_bytes()
    except OSError as error:
        raise KeyMissing from error
    if public.encode() not in content:
        raise KeyMissing
    return content


def destroy(name: str) -> None:
    """May be repeated, and completes what a crash interrupted."""
    for file in (path(name), path(name).with_suffix(".part")):
        if file.exists():
            _overwrite(file)
            file.unlink()
    sync_folder(folder())


def _overwrite(file: Path) -> None:
    """Best effort: a solid-state disk may keep the old data."""
    with file.open("r+b") as stream:
        stream.write(b"\0" * file.stat().st_size)
        stream.flush()
        os.fsync(stream.fileno())
