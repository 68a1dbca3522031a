"""Checks an archive bundle: `python -m documents.bundle verify FILE`, or with this file alone `python verify.py FILE`.

A bundle is valid when it contains exactly the files of its manifest, each with its size and SHA-256, and no other byte:
no duplicate names, no names outside the folder, no data before, between or after the files. Needs only Python.
"""

import argparse
import hashlib
import io
import json
import re
import struct
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any, BinaryIO, Final, NamedTuple

FORMAT: Final = "duty-evaluation-bundle/1"
SUPPLEMENT_FORMAT: Final = "duty-evaluation-bundle/2"
"""Adds `supplements`, the SHA-256 of the bundle that this one adds to, and `reason`. Only supplements use it."""
SUCCESSOR_FORMAT: Final = "duty-evaluation-bundle/3"
"""What is left of a bundle or a supplement after some of its files were destroyed. It adds `destroyed`, their paths,
and `succeeds`: the SHA-256 of each bundle whose place it has taken, the oldest first."""
SHA256: Final = re.compile("[0-9a-f]{64}")
MANIFEST: Final = "manifest.json"
PIECE: Final = 1 << 20
MAX_MANIFEST: Final = 64 << 20
ZIP_VERSION, UTF8_NAME, UNIX, ORDINARY_FILE = 20, 0x800, 3, 0o100644 << 16
NO_TIME: Final = (1980, 1, 1, 0, 0, 0)
"""The earliest time of a zip. The real one would make every bundle different."""
Listed = dict[str, tuple[int, str]]
"""The files of a manifest: path → size and SHA-256."""
UNSAFE: Final = re.compile(r'(^|/)\.{0,2}(/|$)|[\x00-\x1f\x7f\\:<>"|?*]|^/')


class BundleError(NamedTuple):
    """`code`: unreadable, manifest, unsafe, duplicate, extra, missing, size, changed, hidden, corrects, supplements."""

    code: str
    path: str


MESSAGES: Final = {
    "unreadable": "不是完整的归档包，无法打开",
    "manifest": "清单缺失或无法识别（不是归档包，或者没有下载完整）",
    "unsafe": "文件名不安全",
    "duplicate": "同名文件重复",
    "extra": "清单中没有的文件",
    "missing": "清单中有而包内没有",
    "size": "大小与清单不符",
    "changed": "内容与清单不符",
    "hidden": "包内夹有清单之外的数据",
    "corrects": "不是对该归档包的更正",
    "supplements": "不是该归档包的补充卷",
}


def is_safe(path: str) -> bool:
    """Whether a path stays inside the folder into which a bundle is unpacked, on every system."""
    return bool(path) and UNSAFE.search(path) is None


def digest_of(file: BinaryIO) -> str:
    """SHA-256 of the rest of the file, 64 hexadecimal digits; one piece of a megabyte in memory at a time."""
    digest = hashlib.sha256()
    while piece := file.read(PIECE):
        digest.update(piece)
    return digest.hexdigest()


def verify(bundle: Path) -> list[BundleError]:
    """All errors of the bundle; empty when it is valid. Nothing is unpacked to the disk."""
    try:
        with bundle.open("rb") as file, zipfile.ZipFile(file) as archive:
            entries = archive.infolist()
            by_name = {entry.filename: entry for entry in entries}
            listed = _manifest(archive, by_name)
            if listed is None:  # a truncated bundle may end with a complete paper, which is a zip file itself
                return [BundleError("manifest", MANIFEST)]
            errors = list(_structure_errors(file, archive, entries))
            known = {error.path for error in errors}
            errors += [error for error in _name_errors(by_name, listed) if error.path not in known]
            if errors:
                return errors
            return list(_content_errors(archive, by_name, listed))
    except (zipfile.BadZipFile, OSError, ValueError, RuntimeError, NotImplementedError, EOFError) as error:
        return [BundleError("unreadable", str(error))]


def verify_correction(bundle: Path, earlier: Path) -> list[BundleError]:
    """Also checks that the bundle is a correction of the earlier one."""
    return _verify_naming(bundle, earlier, "corrects")


def verify_supplement(bundle: Path, earlier: Path) -> list[BundleError]:
    """Also checks that the bundle is a supplement to the earlier one."""
    return _verify_naming(bundle, earlier, "supplements")


def _verify_naming(bundle: Path, earlier: Path, key: str) -> list[BundleError]:
    errors = verify(bundle)
    if not earlier.is_file():
        errors.append(BundleError("unreadable", str(earlier)))
    if not errors and _named(bundle, key) not in _digests_of(earlier):
        errors.append(BundleError(key, str(earlier)))
    return errors


def _digests_of(bundle: Path) -> list[str]:
    """The SHA-256 of a file and, if it is a valid successor, those of the bundles whose place it has taken."""
    with bundle.open("rb") as file:
        own = digest_of(file)
    return [own] if verify(bundle) else [own, *(_named(bundle, "succeeds") or ())]


def _named(bundle: Path, key: str) -> Any:
    with zipfile.ZipFile(bundle) as archive:
        return json.loads(archive.read(MANIFEST)).get(key)


def _structure_errors(
    bundle: BinaryIO, archive: zipfile.ZipFile, entries: list[zipfile.ZipInfo]
) -> Iterator[BundleError]:
    seen: set[str] = set()
    offset = 0
    for entry in entries:
        folded = entry.filename.casefold()
        if not is_safe(entry.filename):
            yield BundleError("unsafe", entry.filename)
        if folded in seen:
            yield BundleError("duplicate", entry.filename)
        seen.add(folded)
        header = _header(entry)
        bundle.seek(offset)
        if entry.header_offset != offset or bundle.read(len(header)) != header:
            yield BundleError("hidden", entry.filename)
            return
        offset += len(header) + entry.file_size
    bundle.seek(offset)
    directory = b"".join(_directory_entry(entry) for entry in entries)
    end = struct.pack("<4s4H2LH", b"PK\5\6", 0, 0, *[len(entries)] * 2, len(directory), offset, 0)
    if bundle.read() != directory + end or archive.comment:
        yield BundleError("hidden", "")


def _fixed(entry: zipfile.ZipInfo) -> tuple[bytes, bytes]:
    """The common part of the two headers of a file, exactly as the writer writes it, and the name."""
    name = entry.filename.encode()
    flags = 0 if entry.filename.isascii() else UTF8_NAME
    size = entry.file_size
    return struct.pack("<5H3L2H", ZIP_VERSION, flags, 0, 0, 33, entry.CRC, size, size, len(name), 0), name


def _header(entry: zipfile.ZipInfo) -> bytes:
    shared, name = _fixed(entry)
    return b"PK\3\4" + shared + name


def _directory_entry(entry: zipfile.ZipInfo) -> bytes:
    shared, name = _fixed(entry)
    written_by = struct.pack("<2B", ZIP_VERSION, UNIX)
    tail = struct.pack("<3H2L", 0, 0, 0, ORDINARY_FILE, entry.header_offset)
    return b"PK\1\2" + written_by + shared + tail + name


def _name_errors(entries: dict[str, zipfile.ZipInfo], listed: Listed) -> Iterator[BundleError]:
    for path in sorted(entries.keys() - listed.keys() - {MANIFEST}):
        yield BundleError("extra", path)
    yield from (BundleError("missing", path) for path in listed if path not in entries)


def _content_errors(
    archive: zipfile.ZipFile, entries: dict[str, zipfile.ZipInfo], listed: Listed
) -> Iterator[BundleError]:
    for path, (size, sha256) in listed.items():
        if entries[path].file_size != size:
            yield BundleError("size", path)
        elif _digest_within(archive, entries[path]) != sha256:
            yield BundleError("changed", path)


def _digest_within(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> str:
    try:
        with archive.open(entry) as file:
            return digest_of(file)  # type: ignore[arg-type]
    except zipfile.BadZipFile:  # its checksum or its own header does not fit
        return ""


def _manifest(archive: zipfile.ZipFile, entries: dict[str, zipfile.ZipInfo]) -> Listed | None:
    """None when the manifest is missing, too large or invalid."""
    entry = entries.get(MANIFEST)
    if entry is None or entry.file_size > MAX_MANIFEST:
        return None
    try:
        content = json.loads(archive.read(entry), object_pairs_hook=_unique_keys)
        listed = {file["path"]: (int(file["size"]), str(file["sha256"])) for file in content["files"]}
    except (ValueError, KeyError, TypeError, ArithmeticError, zipfile.BadZipFile, RecursionError):
        return None
    is_valid = _has_known_format(content) and len(listed) == len(content["files"]) and MANIFEST not in listed
    return listed if is_valid else None


def _has_known_format(content: dict[str, Any]) -> bool:
    if content.get("format") == SUCCESSOR_FORMAT:
        earlier = content.get("succeeds")
        supplemented = [content["supplements"]] if "supplements" in content else []
        return isinstance(earlier, list) and bool(earlier) and all(map(_is_digest, earlier + supplemented))
    if "succeeds" in content:
        return False
    if content.get("format") == SUPPLEMENT_FORMAT:
        return _is_digest(content.get("supplements"))
    return content.get("format") == FORMAT and "supplements" not in content


def _is_digest(value: object) -> bool:
    return isinstance(value, str) and SHA256.fullmatch(value) is not None


def _unique_keys(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    content = dict(pairs)
    if len(content) != len(pairs):  # programs differ in which of two values they read
        raise ValueError
    return content


def report(bundle: Path, earlier: Path | None = None, supplemented: Path | None = None) -> int:
    """Prints the errors, or the digest of a valid bundle. Returns the exit status: 0 when valid, 1 when not."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # for consoles without Chinese
    errors = verify_correction(bundle, earlier) if earlier else verify(bundle)
    if supplemented and not errors:
        errors = verify_supplement(bundle, supplemented)
    for error in errors:
        sys.stdout.write(f"{MESSAGES[error.code]} ({error.code}): {_printable(error.path)}\n")
    if errors:
        return 1
    with bundle.open("rb") as file:
        sys.stdout.write(f"完好 (sound): {_printable(bundle.name)}\nSHA-256: {digest_of(file)}\n")
    if original := _named(bundle, "supplements"):
        sys.stdout.write(f"补充卷，原卷为 (supplements): {original}\n")
    for predecessor in _named(bundle, "succeeds") or ():
        sys.stdout.write(f"部分文件已销毁，本卷接替 (succeeds): {predecessor}\n")
    return 0


def _printable(name: str) -> str:
    """A file name without line breaks, which could imitate another line of this report."""
    return "".join(sign if sign.isprintable() else ascii(sign)[1:-1] for sign in name)


def add_arguments(parser: argparse.ArgumentParser) -> argparse.ArgumentParser:
    parser.add_argument("file", type=Path)
    parser.add_argument("--corrects", type=Path, help="the earlier bundle that this one should correct")
    parser.add_argument("--supplements", type=Path, help="the sealed bundle that this one should supplement")
    return parser


if __name__ == "__main__":
    options = add_arguments(argparse.ArgumentParser(prog="python verify.py")).parse_args()
    sys.exit(report(options.file, options.corrects, options.supplements))
