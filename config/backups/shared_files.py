"""The stored files of all copies on this computer. Each content is kept once, under its checksum."""

import hashlib
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import IO, NamedTuple

from django.core.files.storage import default_storage

from config.backups.notes import copies_folder
from config.backups.working import put_in_place, working_folder
from documents.sandbox.limits import MEGABYTE


class Entry(NamedTuple):
    """A stored file. `sha256` is empty until the file has been read."""

    size: int
    modified: float
    sha256: str = ""

    @property
    def path(self) -> Path:
        return content_path(self.sha256)

    @property
    def is_kept(self) -> bool:
        return bool(self.sha256) and self.path.is_file() and self.path.stat().st_size == self.size


Listing = dict[str, Entry]  # by the name in the storage


def _store() -> Path:
    return copies_folder() / "files"


def content_path(checksum: str) -> Path:
    return _store() / checksum


def sha256_of(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def list_files(names: Iterable[str], earlier: Mapping[str, Entry]) -> Listing:
    """List the files without reading them. One with the size and time that it had earlier is taken as unchanged."""
    listing = {}
    for name in names:
        with suppress(FileNotFoundError):  # deleted meanwhile
            entry = Entry(default_storage.size(name), default_storage.get_modified_time(name).timestamp())
            known = earlier.get(name)
            listing[name] = known if known and known._replace(sha256="") == entry and known.is_kept else entry
    return listing


def keep_files(listing: Listing) -> Listing:
    """Copy the files that are not kept yet, and return the listing with their checksums."""
    _store().mkdir(mode=0o700, parents=True, exist_ok=True)
    kept = {}
    with working_folder() as folder:
        for name, entry in listing.items():
            with suppress(FileNotFoundError):  # deleted meanwhile
                kept[name] = entry if entry.sha256 else _keep(name, entry, folder / "part")
    return kept


def _keep(name: str, entry: Entry, part: Path) -> Entry:
    digest = hashlib.sha256()
    with default_storage.open(name) as source, part.open("wb") as target:
        while piece := source.read(MEGABYTE):
            digest.update(piece)
            target.write(piece)
    kept = Entry(part.stat().st_size, entry.modified, digest.hexdigest())
    put_in_place(part, kept.path)
    return kept


def open_file(name: str, entry: Entry) -> IO[bytes] | None:
    """Open a file of a copy. If its kept content is lost or damaged, the stored file of that name stands in."""
    with suppress(OSError):
        if entry.is_kept:
            if sha256_of(entry.path) == entry.sha256:
                return entry.path.open("rb")
            entry.path.unlink()  # so that the next copy keeps it anew
    with suppress(FileNotFoundError):
        return default_storage.open(name)
    return None


def delete_all_but(needed: Collection[str]) -> None:
    for path in _store().glob("*"):
        if path.name not in needed:
            path.unlink()
