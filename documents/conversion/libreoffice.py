"""Converts files with LibreOffice: papers to PDF, and uploaded files to .docx."""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from time import monotonic
from typing import Final

from django.utils.translation import gettext_lazy as _

from documents.conversion.pdf_support import OLDEST_LIBREOFFICE, has_chinese_font, libreoffice_version
from documents.errors import Refusal
from documents.isolation import isolated, minimal_environment, run
from documents.layout.fonts import fontconfig_rules
from documents.portable import end_group, start_group
from documents.sandbox.limits import OFFICE_MEMORY, OFFICE_SECONDS

OPT: Final = Path("/opt")
_START_SECONDS, _SECONDS_PER_FILE, _POLL_SECONDS = 60, 20, 0.25
_DOCX_TIMEOUT: Final = OFFICE_SECONDS + 30
# PDF/A-2b with tags: readable in decades, and by screen readers
_FOR_ARCHIVES: Final = (
    '{"SelectPdfVersion":{"type":"long","value":"2"},"UseTaggedPDF":{"type":"boolean","value":"true"}}'
)
_FOR_PRINT: Final = '{"UseTaggedPDF":{"type":"boolean","value":"false"}}'
_SETTINGS: Final = (
    ("Office.Common/Security/Scripting", "DisableMacrosExecution", "true"),
    ("Office.Common/Security/Scripting", "MacroSecurityLevel", "3"),
    ("Office.Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"),
    ("Office.Common/Security/Scripting", "DisableActiveContent", "true"),
    ("Office.Writer/Content/Update", "Link", "0"),
    ("Office.Common/Misc", "UseLocking", "false"),
    # no first start, at which it copies samples and tests its graphics: that takes twice as long as a conversion
    ("Setup/Office", "ooSetupInstCompleted", "true"),
    ("Setup/Product", "ooSetupLastVersion", "999.0"),
)
_PROFILE: Final = (
    '<?xml version="1.0" encoding="UTF-8"?><oor:items xmlns:oor="http://openoffice.org/2001/registry">'
    + "".join(
        f'<item oor:path="/org.openoffice.{path}"><prop oor:name="{name}" oor:op="fuse">'
        f"<value>{value}</value></prop></item>"
        for path, name, value in _SETTINGS
    )
    + "</oor:items>"
)


class LibreOfficeMissing(Refusal):
    code = "libreoffice.missing"
    what = _("The PDF was not created.")
    why = _("LibreOffice, which converts Word files to PDF, is not installed on this computer.")
    now = _("Use the Word file, or ask the administrator to install LibreOffice (libreoffice-writer).")


class ConversionFailed(Refusal):
    """LibreOffice made no file, or took too long."""

    code = "libreoffice.conversion_failed"
    what = _("The PDF was not created.")
    why = _("LibreOffice could not convert the Word file to PDF.")
    now = _("Use the Word file. If the template was edited, check that it still opens in Word.")


class ChineseFontMissing(ConversionFailed):
    """LibreOffice would print empty boxes, and report no error."""

    code = "libreoffice.no_chinese_font"
    why = _("No Chinese font is installed on this computer, so the text would be empty boxes.")
    now = _("Use the Word file, or ask the administrator to install a Chinese font (fonts-noto-cjk).")


def find_libreoffice() -> str | None:
    """The path of the program; None when it is not installed."""
    return shutil.which("soffice") or shutil.which("libreoffice") or next(map(str, _off_the_path()), None)


def _off_the_path() -> Iterator[Path]:
    """Where its own installers put it."""
    for folder in filter(None, map(os.getenv, ("PROGRAMW6432", "PROGRAMFILES", "PROGRAMFILES(X86)"))):
        yield from Path(folder).glob("LibreOffice*/program/soffice.exe")
    yield from sorted(OPT.glob("libreoffice*/program/soffice"), reverse=True)


def can_make_pdf() -> bool:
    return find_libreoffice() is not None and has_chinese_font()


def why_no_archival_pdf() -> str:
    """What keeps this computer from making legible PDF/A, in the words of an archive; empty if nothing does."""
    program = find_libreoffice()
    if program is None:
        return "未安装 LibreOffice"
    if (libreoffice_version(program) or OLDEST_LIBREOFFICE) < OLDEST_LIBREOFFICE:
        return "的 LibreOffice 版本过低"
    return "" if has_chinese_font() else "未安装中文字体"


def to_pdf(
    files: Sequence[bytes],
    *,
    ending: str = "docx",
    on_progress: Callable[[int], object] = lambda _count: None,
    for_print: bool = False,
) -> list[bytes]:
    """The PDF of each Word file (or other text file, by its `ending`), converted by one LibreOffice process.

    `on_progress` is called several times a second with the number of finished files.
    `for_print`: without the tags of PDF/A, which take most of the time in a long table.
    Raises LibreOfficeMissing, ConversionFailed.
    """
    program = find_libreoffice()
    if program is None:
        raise LibreOfficeMissing
    if not files:
        return []
    if not has_chinese_font():
        raise ChineseFontMissing
    with tempfile.TemporaryDirectory(prefix="papers-") as name:
        folder = Path(name)
        sources = [folder / f"{number:05d}.{ending}" for number in range(len(files))]
        for source, data in zip(sources, files, strict=True):
            source.write_bytes(data)
        (folder / "fonts.conf").write_text(fontconfig_rules(), encoding="utf-8")
        _convert_to_pdf(program, folder, sources, on_progress, _FOR_PRINT if for_print else _FOR_ARCHIVES)
        results = [source.with_suffix(".pdf") for source in sources]
        if not all(result.exists() for result in results):
            raise ConversionFailed
        return [result.read_bytes() for result in results]


def _convert_to_pdf(
    program: str, folder: Path, sources: Sequence[Path], on_progress: Callable[[int], object], options: str
) -> None:
    process = start_group(
        [
            *isolated(),
            program,
            new_profile(folder),
            "--headless",
            "--norestore",
            "--convert-to",
            f"pdf:writer_pdf_Export:{options}",
            "--outdir",
            str(folder),
            *map(str, sources),
        ],
        cwd=folder,
        env={**minimal_environment(folder), "FONTCONFIG_FILE": str(folder / "fonts.conf")},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    deadline = monotonic() + _START_SECONDS + _SECONDS_PER_FILE * len(sources)
    try:
        while not _has_ended(process):
            if monotonic() > deadline:
                raise ConversionFailed
            on_progress(len(list(folder.glob("*.pdf"))))
    finally:
        if process.poll() is None:
            end_group(process)
            process.wait()


def _has_ended(process: subprocess.Popen[bytes]) -> bool:
    """Waits for _POLL_SECONDS at most."""
    try:
        process.wait(_POLL_SECONDS)
    except subprocess.TimeoutExpired:
        return False
    return True


def new_profile(folder: Path) -> str:
    """Make a user profile in the folder, and return the option that names it.

    With a profile of its own a conversion can run beside others and beside an open LibreOffice.
    """
    settings = folder / "profile" / "user" / "registrymodifications.xcu"
    settings.parent.mkdir(parents=True, exist_ok=True)
    settings.write_text(_PROFILE)
    return f"-env:UserInstallation={(folder / 'profile').as_uri()}"


def to_docx(data: bytes, kind: str) -> bytes:
    """An uploaded file as .docx. `kind`: its file ending.

    Macros and links are disabled, memory and time are limited.
    Raises LibreOfficeMissing, ConversionFailed, TimeoutError.
    """
    program = find_libreoffice()
    if program is None:
        raise LibreOfficeMissing(
            what=_("This system cannot currently read .%(kind)s files."),
            why=_("They must be converted by LibreOffice, which is not installed on the server."),
            now=_("Save the file as .docx, paste the text or ask the administrator to install LibreOffice."),
            kind=kind,
        )
    with tempfile.TemporaryDirectory(prefix="reading-") as name:
        folder = Path(name)
        source = folder / f"source.{kind}"
        source.write_bytes(data)
        command = [
            sys.executable,
            "-m",
            "documents.sandbox.limits",
            str(OFFICE_MEMORY),
            str(OFFICE_SECONDS),
            *isolated(),
            program,
            new_profile(folder),
            "--headless",
            "--norestore",
            "--nolockcheck",
            "--nodefault",
            "--convert-to",
            "docx:MS Word 2007 XML",
            "--outdir",
            str(folder / "result"),
            str(source),
        ]
        run(command, stdin=b"", seconds=_DOCX_TIMEOUT, home=folder)
        result = folder / "result" / "source.docx"
        if not result.is_file():
            raise ConversionFailed(
                what=_("LibreOffice could not convert the file."),
                why=_("It may be damaged, or saved in a version that LibreOffice does not support."),
                now=_("Open it in Word or WPS, save it as .docx and upload that."),
            )
        return result.read_bytes()
