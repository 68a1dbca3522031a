"""Takes the documents out of an uploaded zip, as Windows, WPS and phones pack them.

As a process it reads the zip from standard input, and writes a line of JSON followed by the contents of the files.
"""

import json
import sys
import zipfile
from io import BytesIO
from pathlib import PurePosixPath
from typing import Final

from documents.sandbox import FileError
from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS, apply_limits
from documents.sandbox.package import Package

UTF8_NAME: Final = 0x800
OWN_PARTS: Final = {"[Content_Types].xml", "mimetype", "content.xml"}
"""A zip with one of these is a document itself."""


def files_in(data: bytes) -> list[tuple[str, bytes]] | None:
    """Names and contents; None for a zip that is a document itself. Raises FileError."""
    package = Package(data)  # its directory is checked before anything is unpacked
    if OWN_PARTS & set(package.names):
        return None
    return [
        (name, package.part(entry.filename) or b"")
        for entry in zipfile.ZipFile(BytesIO(data)).infolist()
        if not entry.is_dir() and not _is_leftover(name := _name_of(entry))
    ]


def _name_of(entry: zipfile.ZipInfo) -> str:
    """Chinese Windows writes names in GB18030 and does not say so."""
    name = entry.filename
    if not entry.flag_bits & UTF8_NAME:
        packed = name.encode("cp437", "replace")
        for encoding in ("utf-8", "gb18030"):
            try:
                name = packed.decode(encoding)
                break
            except UnicodeDecodeError:
                continue
    return PurePosixPath(name.replace("\\", "/")).as_posix()


def _is_leftover(name: str) -> bool:
    """What programs leave in folders: lock files of Word, folders of macOS, thumbnails."""
    path = PurePosixPath(name)
    return path.name.startswith((".", "~$")) or "__MACOSX" in path.parts or path.name in {"Thumbs.db", "desktop.ini"}


def main() -> None:
    apply_limits(PARSER_MEMORY, PARSER_SECONDS)
    answer: dict[str, object]
    try:
        files = files_in(sys.stdin.buffer.read())
        answer = {"files": files and [(name, len(content)) for name, content in files]}
    except FileError as error:
        files, answer = None, {"error": error.code, "facts": error.facts}
    sys.stdout.buffer.writelines([json.dumps(answer).encode(), b"\n", *(content for _name, content in files or ())])


if __name__ == "__main__":
    main()
