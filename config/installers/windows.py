"""Packs a filled folder for Windows, as an installer and as a zip."""

import shutil
import subprocess
from pathlib import Path
from typing import Final

from config.desktop.entries import ENTRIES, TITLE
from config.places import NAME
from config.portable_folder import START, add_batch_files
from config.version import VERSION

_STEM: Final = f"{NAME}-{VERSION}-windows-x64"


def pack(folder: Path, out: Path) -> list[Path]:
    """Write both files. In the zip, the folder has the name that it has here."""
    add_batch_files(folder)
    shutil.copy(START / "windows" / "icon.ico", folder)
    installer = out / f"{_STEM}.exe"
    facts = {
        "NAME": NAME,
        "TITLE": TITLE,
        "VERSION": VERSION,
        "FOLDER": folder,
        "INSTALLER": installer,
        "MEGABYTES": sum(4096 + path.stat().st_size for path in folder.rglob("*")) // 2**20,
    }
    lines = [f'!define {name} "{fact}"' for name, fact in facts.items()]
    lines.append("!macro Entries")
    for entry in ENTRIES:
        python = "python" if entry.asks else "pythonw"
        lines.append(f'!insertmacro Entry "{entry.in_menu}" {python} {entry.action}')
    lines += ["!macroend", f'!include "{START / "windows" / "installer.nsi"}"']
    script = folder.with_suffix(".nsi")
    script.write_text("\n".join(lines), encoding="utf-8-sig")
    subprocess.run(["env", "LC_ALL=C.UTF-8", "makensis", "-V2", "-INPUTCHARSET", "UTF8", script], check=True)  # noqa: S603, S607
    return [installer, Path(shutil.make_archive(str(out / _STEM), "zip", folder.parent, folder.name))]
