"""Packs a filled folder as a .deb for Kylin, UOS and Debian."""

import shutil
import subprocess
from pathlib import Path
from typing import Final

from config.desktop.entries import ENTRIES
from config.places import NAME, ROOT
from config.portable_folder import START, desktop_entry
from config.version import VERSION

ARCHITECTURES: Final = {"linux-64": "amd64", "linux-aarch64": "arm64"}
HOME: Final = f"opt/{NAME}"


def add_system_files(root: Path, architecture: str) -> None:
    """Add the menu entries, the command and dpkg's own files. `root / HOME` is the filled folder."""
    icon = (ROOT / "config" / "static" / "config" / "icon.svg").read_text(encoding="utf-8")
    _write(root / "usr" / "share" / "icons" / "hicolor" / "scalable" / "apps" / f"{NAME}.svg", icon)
    for entry in ENTRIES:
        text = desktop_entry(entry, command=f"/{HOME}/start.sh {entry.action}", icon=NAME)
        _write(root / "usr" / "share" / "applications" / f"{NAME}-{entry.action}.desktop", text)
    shutil.copy(START / "linux" / "start.sh", root / HOME)
    # in whole blocks, as the files lie on a disk
    kilobytes = sum(4 + path.lstat().st_size // 4096 * 4 for path in root.rglob("*"))
    facts = {"@VERSION@": VERSION, "@ARCHITECTURE@": architecture, "@KILOBYTES@": str(kilobytes)}
    for source in (START / "debian").iterdir():
        text = source.read_text(encoding="utf-8")
        for mark, fact in facts.items():
            text = text.replace(mark, fact)
        _write(root / ("usr/bin" if source.name == NAME else "DEBIAN") / source.name, text)
    for path in (root, *root.rglob("*")):  # whatever the builder's umask is
        if not path.is_symlink():
            is_run = path.parent.name in {"bin", "DEBIAN"} or path.suffix == ".sh"
            path.chmod(0o755 if path.is_dir() or (is_run and path.name != "control") else 0o644)


def pack(root: Path, architecture: str, out: Path) -> Path:
    """Write the package with xz: the dpkg of UOS 20 knows no zstd."""
    add_system_files(root, architecture)
    file = out / f"{NAME}_{VERSION}_{architecture}.deb"
    command = ["dpkg-deb", "--root-owner-group", "-Zxz", "-z3", "--build", str(root), str(file)]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)  # noqa: S603 - a fixed command
    return file


def _write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding="utf-8")
