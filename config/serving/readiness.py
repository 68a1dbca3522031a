"""Whether a start can do without `prepare_site`: `python -m config.serving.readiness` ends with status 0 if so.

It loads no app. `prepare_site` notes for which program, settings, migrations and static files it has run. If all are
the same and the database is sound, it would change nothing. In every other case it runs, and says what is wrong.
"""

import json
import os
import sys
import warnings
from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256
from importlib.util import find_spec, module_from_spec
from pathlib import Path
from typing import Any

import django
from django.conf import settings
from django.core.management.base import BaseCommand, SystemCheckError
from django.db import Error, connection

from config.backups.errors import DatabaseDamaged
from config.backups.integrity import check_integrity
from config.options.checks import CONFIGURATION
from config.places import ROOT
from documents.portable import write_whole
from evaluation.base.core.installation import damage, demonstration

PREPARED = "prepared"  # the note, in the data folder
OURS = ("config", "workflows", "evaluation", "voting", "documents")
LIBRARIES = Path(django.__file__).resolve().parent.parent


def is_ready() -> bool:
    if settings.SECRET_KEY_IS_LOST or damage.is_marked() or demonstration.is_unfinished():
        return False
    try:
        if not _is_sound_with_an_office() or _note().read_bytes() != _digest(program_state()):
            return False
        BaseCommand().check(tags=[CONFIGURATION])  # these also look at files, and their warnings are for every start
    except OSError, Error, DatabaseDamaged, SystemCheckError:
        return False
    return True


def note_as_prepared(program: list[object]) -> None:
    """`program`: its state from before the preparation, during which somebody may have updated it."""
    with suppress(OSError):  # the disk may be full
        write_whole(_note(), _digest(program))


def program_state() -> list[object]:
    """Return what tells this program from another. Libraries count by version, and our apps and an office's by file."""
    packages = {app.partition(".")[0] for app in settings.INSTALLED_APPS}
    folders = {ROOT / name for name in OURS}
    for spec in filter(None, map(find_spec, packages)):
        places = (Path(place).resolve() for place in spec.submodule_search_locations or ())
        folders |= {place for place in places if place.parent != LIBRARIES}
    libraries = sorted(library.name for library in LIBRARIES.glob("*.dist-info"))
    return [sys.version, libraries, sorted(file for folder in folders for file in _files(folder))]


def _note() -> Path:
    return Path(settings.DATA_DIR) / PREPARED


def _is_sound_with_an_office() -> bool:
    """Raises DatabaseDamaged."""
    if connection.vendor == "sqlite":
        if not Path(connection.settings_dict["NAME"]).stat().st_size:  # opening it would write to it
            return False
        check_integrity()
    return bool(_rows("SELECT 1 FROM roster_congress LIMIT 1"))


def _digest(program: list[object]) -> bytes:
    # with the times at which they were applied, so that another office's database differs too
    migrations = [list(map(str, row)) for row in _rows("SELECT app, name, applied FROM django_migrations ORDER BY id")]
    state = [program, _settings(), migrations, sorted(_files(settings.STATIC_ROOT))]
    return sha256(json.dumps(state, default=_plain).encode()).hexdigest().encode()


def _settings() -> dict[str, object]:
    """Read them afresh, because apps add to them as they load."""
    spec: Any = find_spec(settings.SETTINGS_MODULE)
    spec.loader.exec_module(module := module_from_spec(spec))
    return {name: value for name, value in vars(module).items() if name.isupper()}


def _plain(value: object) -> str:
    """Other objects would show their address in memory, or need the apps to be translated."""
    return str(value) if isinstance(value, Path) else type(value).__name__


def _rows(query: str) -> list[tuple[object, ...]]:
    with connection.cursor() as cursor:
        cursor.execute(query)
        return list(cursor.fetchall())


def _files(folder: Path | str) -> Iterator[tuple[str, int, int]]:
    """Yield the path, the size and the time of each file. No file is opened, which a virus scanner would make slow."""
    with os.scandir(folder) as entries:
        for entry in entries:
            if entry.is_file():
                yield entry.path, entry.stat().st_size, entry.stat().st_mtime_ns
            elif entry.is_dir() and entry.name != "__pycache__":
                yield from _files(entry.path)


if __name__ == "__main__":
    warnings.filterwarnings("ignore", "Accessing the database during app initialization")  # none is being loaded
    with suppress(KeyboardInterrupt):
        raise SystemExit(0 if is_ready() else 1)
    raise SystemExit(1)
