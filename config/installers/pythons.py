"""Fetches the pinned Python of a platform, and lays it out so that it runs from any folder.

`make python` runs this file by itself, with the computer's own Python: it imports nothing of the product.
"""

import hashlib
import json
import platform as this_computer
import shutil
from argparse import ArgumentParser
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.request import urlopen

from rattler import Channel
from rattler.package_streaming import extract

_SOURCE: Final = Path(__file__).resolve().parents[2]
PINS: Final = _SOURCE / "requirements" / "pythons.lock"
TRUST: Final = _SOURCE / "deploy" / "linux" / "sitecustomize.py"
LINUX: Final = {"x86_64": "linux-64", "aarch64": "linux-aarch64"}
"""The platform of each processor."""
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


def own_platform() -> str:
    """Return the platform of this computer. Raises CannotBuild if no Python is pinned for it."""
    if this_computer.system() != "Linux" or this_computer.machine() not in LINUX:
        raise CannotBuild("This needs Linux with an x86_64 or aarch64 processor.")
    return LINUX[this_computer.machine()]


def pins_of(platform: str) -> list[Pin]:
    lines = PINS.read_text(encoding="utf-8").splitlines()
    return [Pin(*line.split()) for line in lines if line.startswith(f"{platform} ")]


def minor_version(platform: str) -> str:
    """Return the version of the pinned Python as in 3.14."""
    return next(pin.version for pin in pins_of(platform) if pin.name == "python").rpartition(".")[0]


def site_packages(platform: str, python: Path) -> Path:
    return python / ("Lib" if platform == WINDOWS else f"lib/python{minor_version(platform)}") / "site-packages"


def fetch(pins: list[Pin], downloads: Path) -> dict[Pin, Path]:
    """Return the file of each package, downloaded unless it is there. Raises CannotBuild for another hash."""
    files = {pin: downloads / pin.platform / pin.file_name for pin in pins}
    for pin, file in files.items():
        if not file.exists():
            _download(pin, file)
        if hashlib.sha256(file.read_bytes()).hexdigest() != pin.sha256:
            raise CannotBuild(f"{file} does not have the hash that {PINS.name} names. Delete it and build again.")
    return files


def _download(pin: Pin, file: Path) -> None:
    address = f"{Channel('conda-forge').base_url}{pin.platform}/{pin.file_name}"
    try:
        with urlopen(address, timeout=60) as answer:  # noqa: S310 - the channel's own address
            content = answer.read()
    except OSError as error:
        raise CannotBuild(f"{address} could not be downloaded: {error}") from error
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(content)


def lay_out(platform: str, python: Path, downloads: Path) -> None:
    """Fill a new folder. The packages are unpacked, not installed, which would write the build's path into them."""
    python.mkdir(parents=True)
    for pin, file in fetch(pins_of(platform), downloads).items():
        with TemporaryDirectory(dir=python.parent) as name:
            unpacked = Path(name) / "package"
            extract(file, unpacked)
            for pattern in _FOR_WINDOWS if platform == WINDOWS else _FOR_LINUX:
                for path in list(unpacked.glob(pattern)):
                    # on Windows side by side, as in python.org's embeddable package
                    target = python / (path.name if platform == WINDOWS else path.relative_to(unpacked))
                    target.parent.mkdir(exist_ok=True)
                    path.rename(target)
            _keep_licence(unpacked, python / LICENCES / f"{pin.name}-{pin.version}")


def bind_to_product(platform: str, python: Path) -> None:
    """Let a Python that was laid out find the product in the folder app/ beside it."""
    if platform == WINDOWS:
        paths = python / f"python{minor_version(platform).replace('.', '')}._pth"
        paths.write_text("Lib\n.\n..\\app\nimport site\n", encoding="ascii")
    else:
        packages = site_packages(platform, python)
        (packages / "app.pth").write_text("../../../../app\n", encoding="ascii")
        shutil.copy(TRUST, packages)


def _keep_licence(unpacked: Path, target: Path) -> None:
    target.mkdir(parents=True)
    for texts in (unpacked / "info" / "licenses", unpacked / "share" / "licenses"):
        if texts.is_dir():
            shutil.copytree(texts, target, dirs_exist_ok=True)
    name = json.loads((unpacked / "info" / "index.json").read_bytes())["license"]
    (target / "SPDX").write_text(name, encoding="utf-8")


def main() -> None:
    parser = ArgumentParser(description="Fetch the pinned Python for this computer.")
    parser.add_argument("downloads", type=Path, help="keeps the packages; those that lie there are not fetched again")
    parser.add_argument("--into", type=Path, help="lay the Python out in this new folder")
    asked = parser.parse_args()
    try:
        platform = own_platform()
        fetch(pins_of(platform), asked.downloads)
        if asked.into:
            lay_out(platform, asked.into, asked.downloads)
            # among the standard modules, where virtual environments find it too
            shutil.copy(TRUST, site_packages(platform, asked.into).parent)
    except (CannotBuild, FileExistsError) as error:
        parser.exit(1, f"{error}\n")


if __name__ == "__main__":
    main()
