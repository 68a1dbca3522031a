"""The folder that a package installs: Python with its libraries in python/, the product in app/."""

import hashlib
import shutil
import subprocess
from importlib.metadata import distributions
from pathlib import Path

from config import portable_folder
from config.installers import pythons, trimming
from config.installers.pythons import LINUX, WINDOWS, CannotBuild, own_platform
from config.management.commands.check_packages import UNKNOWN, license_of
from config.places import PACKAGED, ROOT
from config.portable_folder import START


def fill(platform: str, target: Path, work: Path, wheels: Path | None = None) -> None:
    """Make the folder anew. `work` keeps the downloads and the Pythons for the next build."""
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(_python(platform, work, wheels), target / "python", symlinks=True)
    portable_folder.add_product(target)
    shutil.rmtree(target / "app" / "docs" / "pictures")
    (target / "app" / PACKAGED).touch()
    _compile(target / "app", _python(own_platform(), work, wheels))
    (target / "LICENSES.txt").write_text(licences({platform: target}), encoding="utf-8")


def licences(folders: dict[str, Path]) -> str:
    """Return the note on licences, with all that the filled folders of these platforms hold. Raises CannotBuild."""
    rows = set()
    for platform, folder in folders.items():
        for name in (folder / "python" / pythons.LICENCES).glob("*/SPDX"):
            rows.add(f"{name.parent.name}: {name.read_text(encoding='utf-8')}")
        for package in distributions(path=[str(pythons.site_packages(platform, folder / "python"))]):
            rows.add(f"{package.name}-{package.version}: {license_of(package)}")
    if unknown := sorted(row.rpartition(": ")[0] for row in rows if row.endswith(f": {UNKNOWN}")):
        raise CannotBuild(
            f"No licence is known for {', '.join(unknown)}. Read its licence file, and add it to WITHOUT_METADATA in "
            "config/management/commands/check_packages.py."
        )
    return "\n".join([(START / "LICENSES.txt").read_text(encoding="utf-8"), *sorted(rows, key=str.lower), ""])


def _python(platform: str, work: Path, wheels: Path | None) -> Path:
    """Return the Python with its libraries. It is made again when one of the files that decide it has changed."""
    lists = ["runtime", "windows"] if platform == WINDOWS else ["runtime"]
    sources = [pythons.PINS, pythons.TRUST, Path(pythons.__file__), Path(trimming.__file__)]
    sources += [ROOT / "requirements" / f"{name}.txt" for name in lists]
    folder = work / "pythons" / platform
    ready = folder / hashlib.sha256(b"".join(file.read_bytes() for file in sources)).hexdigest()[:12]
    if ready.exists():
        return ready
    shutil.rmtree(folder, ignore_errors=True)
    python = folder / "unfinished"
    pythons.lay_out(platform, python, work / "downloads")
    pythons.bind_to_product(platform, python)
    packages = pythons.site_packages(platform, python)
    systems = {name: portable_folder.linux_systems(processor) for processor, name in LINUX.items()}
    portable_folder.install(
        packages, wheels, systems.get(platform, ["win_amd64"]), lists, version=pythons.minor_version(platform)
    )
    trimming.trim(python, packages)
    _compile(python, python if platform == own_platform() else _python(own_platform(), work, wheels))
    return python.rename(ready)


def _compile(folder: Path, python: Path) -> None:
    """Compile the modules: under /opt nobody may, nor does the sandbox. By hash, since unpacking changes times."""
    command = [str(python / "bin" / "python3"), "-I", "-B", "-W", "ignore", "-m", "compileall", "-q"]
    command += ["--invalidation-mode", "checked-hash", "-s", str(folder), str(folder)]
    subprocess.run(command, check=True)  # noqa: S603 - the pinned Python
