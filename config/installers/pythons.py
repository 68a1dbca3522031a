"""Fetches the pinned Python of a platform, and lays it out so that it runs from any folder."""

import hashlib
import json
import os
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from config.places import ROOT
from config.portable_folder import START

PINS: Final = ROOT / "requirements" / "pythons.lock"
WINDOWS: Final = "win-64"
LICENCES: Final = "licenses"  # in the Python's folder, with one folder for each package
_FOR_LINUX: Final = ("bin/python3", "bin/python3.[0-9][0-9]", "lib/python3.[0-9][0-9]", "lib/*.so*")
_FOR_WINDOWS: Final = (
    "Lib",
    "python*.exe",
    "python3*.dll",
    "vcruntime140*.dll",
    "msvcp140.dll",
    "DLLs/*.pyd",
    "Library/bin/ffi*.dll",
    "Library/bin/lib*.dll",
    "Library/bin/sqlite3.dll",
    "Library/bin/zlib.dll",
)


class CannotBuild(Exception):  # noqa: N818 - the answer, worded for the console
    """Says what stops the build, and what to do."""


@dataclass(frozen=True)
class Pin:
    platform: str
    name: str
    version: str
    build: str
    sha256: str

    @property
    def file_name(self) -> str:
        return f"{self.name}-{self.version}-{self.build}.conda"


def pins_of(platform: str) -> list[Pin]:
    lines = PINS.read_text(encoding="utf-8").splitlines()
    return [Pin(*line.split()) for line in lines if line.startswith(f"{platform} ")]


def minor_version(platform: str) -> str:
    """Return the version of the pinned Python as in 3.12."""
    return next(pin.version for pin in pins_of(platform) if pin.name == "python").rpartition(".")[0]


def site_packages(platform: str, python: Path) -> Path:
    return python / ("Lib" if platform == WINDOWS else f"lib/python{minor_version(platform)}") / "site-packages"


def fetch(pins: list[Pin], downloads: Path) -> dict[Pin, Path]:
    """Return the file of each package, downloaded unless it is there. Raises CannotBuild for another hash."""
    if not all(any(downloads.rglob(pin.file_name)) for pin in pins):
        command = ["micromamba", "create", "--yes", "--quiet", "--no-deps", "--download-only", "--override-channels"]
        command += ["--channel", "conda-forge", "--platform", pins[0].platform, "--prefix", str(downloads / "unused")]
        command += [f"{pin.name}={pin.version}={pin.build}" for pin in pins]
        subprocess.run(command, env=os.environ | {"CONDA_PKGS_DIRS": str(downloads)}, check=True)  # noqa: S603
    files = {pin: next(downloads.rglob(pin.file_name)) for pin in pins}
    for pin, file in files.items():
        if hashlib.sha256(file.read_bytes()).hexdigest() != pin.sha256:
            raise CannotBuild(f"{file} does not have the hash that {PINS.name} names. Delete it and build again.")
    return files


def lay_out(platform: str, python: Path, downloads: Path) -> None:
    """Fill a new folder. The packages are unpacked, not installed, which would write the build's path into them."""
    python.mkdir(parents=True)
    for pin, file in fetch(pins_of(platform), downloads).items():
        with TemporaryDirectory(dir=python.parent) as name:
            unpacked = Path(name) / "package"
            subprocess.run(["micromamba", "package", "extract", "--quiet", file, unpacked], check=True)  # noqa: S603, S607
            for pattern in _FOR_WINDOWS if platform == WINDOWS else _FOR_LINUX:
                for path in list(unpacked.glob(pattern)):
                    # on Windows side by side, as in python.org's embeddable package
                    target = python / (path.name if platform == WINDOWS else path.relative_to(unpacked))
                    target.parent.mkdir(exist_ok=True)
                    path.rename(target)
            _keep_licence(unpacked, python / LICENCES / f"{pin.name}-{pin.version}")
    if platform == WINDOWS:
        paths = python / f"python{minor_version(platform).replace('.', '')}._pth"
        paths.write_text("Lib\n.\n..\\app\nimport site\n", encoding="ascii")
    else:
        packages = site_packages(platform, python)
        (packages / "app.pth").write_text("../../../../app\n", encoding="ascii")
        shutil.copy(START / "linux" / "sitecustomize.py", packages)


def _keep_licence(unpacked: Path, target: Path) -> None:
    target.mkdir(parents=True)
    for texts in (unpacked / "info" / "licenses", unpacked / "share" / "licenses"):
        if texts.is_dir():
            shutil.copytree(texts, target, dirs_exist_ok=True)
    name = json.loads((unpacked / "info" / "index.json").read_bytes())["license"]
    (target / "SPDX").write_text(name, encoding="utf-8")
