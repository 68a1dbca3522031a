"""Takes the documents out of an uploaded zip, as Windows, WPS and phones pack them.

As a process it reads the zip from standard input, and writes a line of JSON followed by the contents of the files.
"""

import json
import re
import sys
import zipfile
from pathlib import PurePosixPath
from typing import Final

from documents.sandbox import FileError
from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS, apply_limits
from documents.sandbox.package import Package, packed_name, unicode_name

_CHINESE: Final = re.compile("[\u2010-\u2027\u3000-\u9fff\uff00-\uffef]")  # with its punctuation
OWN_PARTS: Final = {"[Content_Types].xml", "mimetype", "content.xml", "OFD.xml"}
"""A zip with one of these is a document itself."""


def files_in(data: bytes) -> list[tuple[str, bytes]] | None:
    """Names and contents; None for a zip that is a document itself. Raises FileError."""
    package = Package(data)  # its directory is checked before anything is unpacked
    if OWN_PARTS & set(package.names):
        return None
    entries = [entry for entry in package.entries if not entry.is_dir()]
    encoding = _encoding_of([packed_name(entry) for entry in entries if unicode_name(entry) is None])
    return [
        (name, package.part(entry.filename) or b"")
        for entry in entries
        if not _is_leftover(name := _name_of(entry, encoding))
    ]


def _name_of(entry: zipfile.ZipInfo, encoding: str) -> str:
    name = unicode_name(entry) or packed_name(entry).decode(encoding, "replace")
    return PurePosixPath(name.partition("\0")[0].replace("\\", "/")).as_posix()


def _encoding_of(names: list[bytes]) -> str:
    """One for the whole zip. Chinese Windows writes GB18030, macOS and phones UTF-8, and none of them says so.

    Some short names are valid as both. In UTF-8 they are then Greek, Cyrillic or the like, and never Chinese.
    `documents.decoding` does not fit: names are too short for it, and it misreads some in GBK.
    """
    as_utf8, as_chinese = (_decoded(b"\n".join(names), encoding) for encoding in ("utf-8", "gb18030"))
    if as_utf8 is not None and (as_chinese is None or _CHINESE.search(as_utf8)):
        return "utf-8"
    return "gb18030"


def _decoded(data: bytes, encoding: str) -> str | None:
    try:
        return data.decode(encoding)
    except UnicodeDecodeError:
        return None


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
