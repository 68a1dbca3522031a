"""Writes a bundle. The order of the entries does not matter."""

import hashlib
import json
import zipfile
from collections.abc import Collection, Iterable, Iterator
from dataclasses import asdict, dataclass
from typing import BinaryIO, Final

from documents.bundle.content import BundleEntry, BundleMeta, Folder
from documents.bundle.index import (
    FILE_HEADINGS,
    HEADINGS,
    IndexRow,
    file_rows,
    index_rows,
    parse_index,
    table,
    with_files,
)
from documents.bundle.verify import (
    FORMAT,
    MANIFEST,
    NO_TIME,
    ORDINARY_FILE,
    PIECE,
    SHA256,
    SUCCESSOR_FORMAT,
    SUPPLEMENT_FORMAT,
    UNIX,
    digest_of,
    is_safe,
)

INDEX_NAME: Final = "归档目录.csv"
FILES_NAME: Final = "文件名和版本.csv"


@dataclass(frozen=True, slots=True)
class Sealed:
    """The written bundle. `sha256` identifies it, also in a later correction."""

    sha256: str
    size: int
    files: int


def write_bundle(out: BinaryIO, entries: Iterable[BundleEntry], index: Iterable[IndexRow], meta: BundleMeta) -> Sealed:
    """Writes the bundle into an empty file opened for writing and reading (`w+b`).

    Files are stored uncompressed: Word files and PDFs are compressed already, and versions of zlib differ.
    Raises ValueError for a path twice, an unsafe name, or a `corrects` or `supplements` that is no SHA-256.
    """
    for earlier in (meta.corrects, meta.supplements):
        if earlier is not None and not SHA256.fullmatch(earlier):
            raise ValueError(earlier)
    rows = list(index)
    index_entry = BundleEntry(Folder.INDEX, INDEX_NAME, lambda: table(HEADINGS, index_rows(rows)))
    files_entry = BundleEntry(
        Folder.INDEX, FILES_NAME, lambda: table(("档号", "题名", *FILE_HEADINGS), file_rows(rows))
    )
    tables = [index_entry, files_entry] if any(row.file_name for row in rows) else [index_entry]
    ordered = sorted([*tables, *entries], key=lambda entry: entry.path)
    _refuse_bad_paths([entry.path for entry in ordered])
    with zipfile.ZipFile(out, "w", zipfile.ZIP_STORED) as archive:
        files = [_add(archive, entry.path, entry.content()) for entry in ordered]
        _add(archive, MANIFEST, (_manifest(meta, files),))
    out.seek(0)
    return Sealed(digest_of(out), out.tell(), len(files) + 1)


def write_successor(out: BinaryIO, earlier: BinaryIO, destroyed: Collection[str]) -> Sealed:
    """Writes a valid bundle anew without the files of these paths. The others are copied byte for byte."""
    earlier.seek(0)
    predecessor = digest_of(earlier)
    with zipfile.ZipFile(earlier) as source, zipfile.ZipFile(out, "w", zipfile.ZIP_STORED) as archive:
        manifest = json.loads(source.read(MANIFEST))
        remaining = [file["path"] for file in manifest["files"] if file["path"] not in destroyed]
        files = [_add(archive, path, _pieces(source, path)) for path in remaining]
        manifest |= _about_files(files) | {
            "format": SUCCESSOR_FORMAT,
            "succeeds": [*manifest.get("succeeds", ()), predecessor],
            "destroyed": sorted({*manifest.get("destroyed", ()), *destroyed}),
        }
        _add(archive, MANIFEST, (_as_json(manifest),))
    out.seek(0)
    return Sealed(digest_of(out), out.tell(), len(files) + 1)


def _pieces(archive: zipfile.ZipFile, path: str) -> Iterator[bytes]:
    with archive.open(path) as file:
        while piece := file.read(PIECE):
            yield piece


def read_index(bundle: BinaryIO) -> list[IndexRow] | None:
    """The index as it was sealed; None if the file holds none."""
    try:
        with zipfile.ZipFile(bundle) as archive:
            rows = parse_index(archive.read(f"{Folder.INDEX.value}/{INDEX_NAME}"))
            files = f"{Folder.INDEX.value}/{FILES_NAME}"
            return with_files(rows, archive.read(files)) if files in archive.namelist() else rows
    except zipfile.BadZipFile, KeyError:
        return None


def _refuse_bad_paths(paths: list[str]) -> None:
    seen: set[str] = set()
    for path in paths:
        folded = path.casefold()  # equal names for Windows
        if folded in seen or not is_safe(path):
            raise ValueError(path)
        seen.add(folded)


def _add(archive: zipfile.ZipFile, path: str, pieces: Iterable[bytes]) -> dict[str, object]:
    entry = zipfile.ZipInfo(path, NO_TIME)
    entry.external_attr = ORDINARY_FILE
    entry.create_system = UNIX
    digest, size = hashlib.sha256(), 0
    with archive.open(entry, "w") as target:
        for piece in pieces:
            target.write(piece)
            digest.update(piece)
            size += len(piece)
    return {"path": path, "size": size, "sha256": digest.hexdigest()}


def _manifest(meta: BundleMeta, files: list[dict[str, object]]) -> bytes:
    about = asdict(meta)
    content = {
        "format": FORMAT,
        **{key: about[key] for key in ("congress", "fonds", "title", "year", "sealed_at", "corrects", "log_seal")},
        **_about_files(files),
    }
    content["why_no_pdf"] = meta.why_no_pdf if content["papers_without_pdf"] else ""
    if meta.supplements:
        content |= {"format": SUPPLEMENT_FORMAT, "supplements": meta.supplements, "reason": meta.reason}
    return _as_json(content)


def _about_files(files: list[dict[str, object]]) -> dict[str, object]:
    paths = {str(file["path"]) for file in files}
    papers = [path for path in sorted(paths) if path.endswith(".docx") and not path.startswith(Folder.INDEX.value)]
    lacking = [path for path in papers if f"{path.removesuffix('.docx')}.pdf" not in paths]
    return {"papers": len(papers), "papers_without_pdf": lacking, "files": files}


def _as_json(manifest: dict[str, object]) -> bytes:
    return json.dumps(manifest, ensure_ascii=False, indent=1, sort_keys=True).encode() + b"\n"
