"""Builds a folder to carry to an office's computer. Nothing is installed there: a double-click on 开始使用 begins.

    python -m config.portable_folder python-3.15.1-embed-amd64.zip dist/windows
    python -m config.portable_folder cpython-3.15-x86_64-unknown-linux-gnu-install_only.tar.gz dist/linux

For Windows the archive is python.org's “embeddable package”, for Linux a Python that runs from any folder (with
`python/bin/python3` in it). `--wheels FOLDER` takes the packages from a folder instead of the internet.
"""

import re
import shutil
import subprocess
import sys
import tarfile
import zipfile
from argparse import ArgumentParser
from pathlib import Path
from typing import Final

from config.catalogues import compile_all
from config.desktop.entries import ENTRIES, Entry
from config.places import ROOT

START: Final = ROOT / "deploy"
PRODUCT: Final = (
    "config",
    "workflows",
    "evaluation",
    "voting",
    "documents",
    "docs",
    "manage.py",
    "LICENSE",
    "README.md",
)
VERSIONS: Final = ("3.14", "3.15")
WINDOWS_PATHS: Final = "{name}.zip\n.\n..\\app\nimport site\n"
"""Where Python looks for modules there; the last line makes it read `Lib/site-packages`, too."""
OTHER_PROCESSOR: Final = (
    "No folder can be built with {name}: its name must contain {known}. For other processors, such as LoongArch, the "
    "packages have no ready wheels."
)
OTHER_VERSION: Final = "No folder can be built with {name}: it must hold one of Python {known}."


class OtherVersion(ValueError):  # noqa: N818 - the answer, worded for the console
    """The archive holds no Python that the product runs on."""


class OtherProcessor(ValueError):  # noqa: N818 - the answer, worded for the console
    """The Python is for a processor whose packages cannot be fetched."""


def processor_of(python: Path) -> str:
    """By the name of the archive. Raises OtherProcessor."""
    known = ("amd64",) if python.suffix == ".zip" else ("x86_64", "aarch64")
    for processor in known:
        if processor in python.name.lower():
            return processor
    raise OtherProcessor(OTHER_PROCESSOR.format(name=python.name, known=" or ".join(known)))


def version_of(python: Path) -> str:
    """By the files in the archive, or else by its name. Raises OtherVersion."""
    if python.suffix == ".zip":
        with zipfile.ZipFile(python) as zipped:
            names = zipped.namelist()
    else:
        with tarfile.open(python) as packed:
            names = packed.getnames()
    match = re.search(r"(?:^|/)c?python-?3\.?(\d+)[./-]", "\n".join([*names, python.name]), re.MULTILINE)
    if not match or f"3.{match[1]}" not in VERSIONS:
        raise OtherVersion(OTHER_VERSION.format(name=python.name, known=", ".join(VERSIONS)))
    return f"3.{match[1]}"


def build(python: Path, target: Path, *, wheels: Path | None = None) -> None:
    """Fill a new folder. Raises OtherProcessor, OtherVersion, FileExistsError; CalledProcessError from pip."""
    processor_of(python)
    version = version_of(python)
    target.mkdir(parents=True)
    (_for_windows if python.suffix == ".zip" else _for_linux)(python, target, wheels, version)
    add_product(target)


def add_product(target: Path) -> None:
    compile_all()
    for name in PRODUCT:
        _copy(ROOT / name, target / "app" / name)
    shutil.copy(START / "LICENSES.txt", target)


def _for_windows(python: Path, target: Path, wheels: Path | None, version: str) -> None:
    with zipfile.ZipFile(python) as archive:
        archive.extractall(target / "python")  # noqa: S202 - a zip file, whose paths Python keeps inside
    name = f"python{version.replace('.', '')}"
    (target / "python" / f"{name}._pth").write_text(WINDOWS_PATHS.format(name=name), encoding="ascii")
    install(target / "python" / "Lib" / "site-packages", wheels, ["win_amd64"], ["runtime", "windows"], version=version)
    add_batch_files(target)


def add_batch_files(target: Path) -> None:
    shutil.copy(START / "windows" / "start.py", target)
    script = (START / "windows" / "start.bat").read_text(encoding="utf-8")
    for entry in ENTRIES:
        text = script.replace("@PYTHON@", "python" if entry.asks else "pythonw").replace("@ACTION@", entry.action)
        (target / f"{entry.name}.bat").write_text(text, encoding="utf-8", newline="\r\n")  # a .bat takes no others


def _for_linux(python: Path, target: Path, wheels: Path | None, version: str) -> None:
    subprocess.run(["tar", "--extract", "--file", python, "--directory", target], check=True)  # noqa: S603, S607
    systems = linux_systems(processor_of(python))
    install(
        target / "python" / "lib" / f"python{version}" / "site-packages", wheels, systems, ["runtime"], version=version
    )
    shutil.copy(START / "linux" / "start.sh", target / "start.sh")
    for entry in ENTRIES:
        command = f"""sh -c 'file="$1"; exec sh "$(dirname "${{file#file://}}")/start.sh" {entry.action}' start %k"""
        file = target / f"{entry.name}.desktop"
        file.write_text(desktop_entry(entry, command=command, icon="x-office-document"), encoding="utf-8")
        file.chmod(0o755)  # desktops start nothing else


def linux_systems(processor: str) -> list[str]:
    """Return the kinds of wheels that run on glibc 2.28, which UOS 20 has. Some packages have none for older ones."""
    return [f"manylinux_2_{glibc}_{processor}" for glibc in (28, 17)] + [f"manylinux2014_{processor}"]


def desktop_entry(entry: Entry, *, command: str, icon: str) -> str:
    text = (START / "linux" / "start.desktop").read_text(encoding="utf-8")
    return text.format(name=entry.in_menu, command=command, icon=icon, terminal=str(entry.asks).lower())


def install(
    folder: Path, wheels: Path | None, systems: list[str], lists: list[str], version: str = VERSIONS[0]
) -> None:
    command = [sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-compile"]
    command += ["--require-hashes", "--no-deps", "--target", str(folder), "--only-binary", ":all:"]
    command += ["--python-version", version, "--implementation", "cp"]
    command += [word for system in systems for word in ("--platform", system)]
    command += ["--no-index", "--find-links", str(wheels)] if wheels else []
    command += [word for name in lists for word in ("-r", str(ROOT / "requirements" / f"{name}.txt"))]
    subprocess.run(command, check=True)  # noqa: S603 - our own lists


def _copy(source: Path, target: Path) -> None:
    target.parent.mkdir(exist_ok=True)
    if source.is_dir():
        shutil.copytree(source, target, ignore=shutil.ignore_patterns("__pycache__", "*.po"))
    else:
        shutil.copy(source, target)


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("python", type=Path)
    parser.add_argument("target", type=Path)
    parser.add_argument("--wheels", type=Path)
    asked = parser.parse_args()
    try:
        build(asked.python, asked.target, wheels=asked.wheels)
    except (OtherProcessor, OtherVersion) as error:
        parser.exit(1, f"{error}\n")
    except FileExistsError:
        parser.exit(1, f"{asked.target} exists and may hold an office's data. Name a new folder.\n")
    sys.stdout.write(f"{asked.target} is ready. Copy it to the other computer and open 开始使用 there.\n")


if __name__ == "__main__":
    main()
