"""What this computer has for making PDFs: which LibreOffice, and which Chinese fonts."""

import os
import re
import shutil
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Final

from documents.isolation import run
from documents.layout.fonts import ALL

OLDEST_LIBREOFFICE: Final = (7, 4)  # earlier ones ignore the options for PDF/A
_SAMPLE: Final = "述职评议"
_FONT_SECONDS: Final = 60  # the first call builds fontconfig's cache
_known_fonts: set[str] = set()


def libreoffice_version(program: str) -> tuple[int, int] | None:
    """None if it cannot be told. Read from a file: on Windows, `--version` waits for a key."""
    folder = Path(program).resolve().parent
    for file in (folder / "bootstraprc", folder / "bootstrap.ini"):
        with suppress(OSError):
            if match := re.search(rb"^ProductKey=\D*(\d+)\.(\d+)", file.read_bytes(), re.MULTILINE):
                return int(match[1]), int(match[2])
    return None


def chinese_fonts() -> frozenset[str]:
    """The names of the installed fonts that have simplified Chinese."""
    return _fonts_with(_SAMPLE)


def latin_fonts() -> frozenset[str]:
    return _fonts_with("Az09")


def _fonts_with(sample: str) -> frozenset[str]:
    return frozenset(_listed_by_fontconfig(sample) if shutil.which("fc-list") else _in_font_folders(sample))


def has_chinese_font() -> bool:
    """Looks again each time until there is one, so that installing it needs no restart."""
    if not _known_fonts:
        _known_fonts.update(chinese_fonts())
    return bool(_known_fonts)


def missing_official_fonts(installed: frozenset[str]) -> list[str]:
    return [font.name for font in ALL if font.name not in installed]


def _listed_by_fontconfig(sample: str = _SAMPLE) -> Iterator[str]:
    """With the converter's environment, so without the fonts in the home folder, which it does not see either."""
    wanted = " ".join(f"{ord(sign):x}" for sign in sample)
    command = ["fc-list", "--format=%{family},", f":charset={wanted}"]
    _status, output = run(command, stdin=b"", seconds=_FONT_SECONDS)
    yield from filter(None, output.decode(errors="replace").split(","))


def _font_folders() -> list[Path]:
    windows = {"SYSTEMROOT": "Fonts", "LOCALAPPDATA": "Microsoft/Windows/Fonts"}
    folders = [Path(os.environ[name], below) for name, below in windows.items() if name in os.environ]
    return folders or [Path("/usr/share/fonts"), Path("/System/Library/Fonts"), Path("/Library/Fonts")]


def _in_font_folders(sample: str = _SAMPLE) -> Iterator[str]:
    for file in (file for folder in _font_folders() for file in folder.rglob("*.[OoTt][Tt][CcFf]")):
        with suppress(OSError):
            status = file.stat()
            yield from _names_in(file, sample, (status.st_mtime_ns, status.st_size))


@cache
def _names_in(file: Path, sample: str, _version: tuple[int, int]) -> tuple[str, ...]:
    """Return the font's names if it has the sample. Reading all of a computer's fonts takes seconds."""
    from fontTools.ttLib import TTFont  # noqa: PLC0415 - slow to load, and only needed without fontconfig

    # a damaged font can fail in any way, and is of no use then; a file that cannot be opened is tried again
    with file.open("rb") as content, suppress(Exception), TTFont(content, fontNumber=0, lazy=True) as font:
        if set(map(ord, sample)) <= font.getBestCmap().keys():
            return tuple(name.toUnicode(errors="replace") for name in font["name"].names if name.nameID == 1)
    return ()
