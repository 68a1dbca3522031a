"""The programs that tests need beside Python, and the packages that bring them.

python3 -m tests.tools install     installs what is missing, as root or by a sudo that asks for no password
python3 -m tests.tools report [COMMAND LEFT_OUT]     the last line of a command that ran tests

With CI=true both fail if anything is missing. Only the standard library is used: this runs before `make setup`.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

CHROMIUM = os.environ.get("CHROMIUM", "/usr/bin/chromium-headless-shell")
NGINX = "/usr/sbin/nginx"
STORAGE = "seaweedfs"  # not in Debian; conda-forge has it
STORAGE_HOME = "/opt/seaweedfs"
GET_STORAGE = ("create", "-q", "-y", "-p", STORAGE_HOME, "-c", "conda-forge", "--override-channels", STORAGE)
APT = ("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-o", "DPkg::Lock::Timeout=60")


def weed():
    return shutil.which("weed") or shutil.which(f"{STORAGE_HOME}/bin/weed")


def _office_has(library):
    program = shutil.which("soffice") or shutil.which("libreoffice")
    return program and (Path(program).resolve().parent / library).exists()


# whether each package is there
PACKAGES = {
    "chromium-headless-shell": lambda: shutil.which(CHROMIUM),
    "fonts-noto-cjk": lambda: any(Path("/usr/share/fonts").rglob("NotoSansCJK*")),
    "libreoffice-writer": lambda: _office_has("libswlo.so"),
    "libreoffice-calc": lambda: _office_has("libsclo.so"),
    "postgresql": lambda: any(Path("/usr/lib/postgresql").glob("*/bin/postgres")) or shutil.which("postgres"),
    "redis-server": lambda: shutil.which("redis-server"),
    "nginx-light": lambda: shutil.which(NGINX),
    "systemd": lambda: shutil.which("systemd-analyze"),
    "openssl": lambda: shutil.which("openssl"),
    "git": lambda: shutil.which("git"),
    STORAGE: weed,
}


class Tool(NamedTuple):
    tests: str
    packages: tuple[str, ...]


# a test names one of these: @pytest.mark.needs("libreoffice"), or need("libreoffice") in a fixture or helper
TOOLS = {
    "chromium": Tool("browser tests", ("chromium-headless-shell", "fonts-noto-cjk")),
    "libreoffice": Tool("LibreOffice tests", ("libreoffice-writer", "libreoffice-calc", "fonts-noto-cjk")),
    "services": Tool("tests on PostgreSQL and Redis", ("postgresql", "redis-server")),
    "nginx": Tool("nginx tests", ("nginx-light",)),
    "systemd": Tool("the check of systemd units", ("systemd",)),
    "openssl": Tool("key holder tests", ("openssl",)),
    "git": Tool("the choice of tests for a commit", ("git",)),
    "storage": Tool("S3 storage tests", (STORAGE,)),
}


class Missing(Exception):  # noqa: N818 - a fact about the machine, not a fault
    """A program is not installed; the message names the packages."""


def is_strict():
    return os.environ.get("CI") == "true"


def lacking(*tools):
    """The packages that these tools still need."""
    packages = dict.fromkeys(package for tool in tools for package in TOOLS[tool].packages)
    return [package for package in packages if not PACKAGES[package]()]


def need(*tools):
    assert not (tools and os.environ.get("ONLY_PYTHON")), f"`make test` runs no {tools[0]}: mark this test `needs`."
    if packages := lacking(*tools):
        raise Missing(" ".join(packages))


def what_is_left_out():
    """The tests that cannot run here and the command that would add them, in one line; empty if all can."""
    tests = [tool.tests for name, tool in TOOLS.items() if lacking(name)]
    if not tests:
        return ""
    commands = []
    if packages := _of_debian(*TOOLS):
        commands.append(f"as root: apt install --no-install-recommends {' '.join(packages)}")
    if lacking("storage"):
        commands.append(f"as root with conda-forge's micromamba: micromamba {' '.join(GET_STORAGE)}")
    return f"NOT RUN: {', '.join(tests)}. To add them, run {'; and '.join(commands)}"


def install():
    packages, micromamba = _of_debian(*TOOLS), shutil.which("micromamba") if lacking("storage") else None
    if not (packages or micromamba):
        return
    root = _as_root()
    if root is None:
        _say(f"Not installed, because that takes root or sudo without a password: {' '.join(lacking(*TOOLS))}")
        return
    if packages and shutil.which("apt-get"):
        _say(f"Installing for the tests (INSTALL=no prevents it): {' '.join(packages)}")
        _run(*root, *APT, "update")
        installing = (*root, *APT, "install", "-y", "--no-install-recommends", "--no-remove")
        if not _run(*installing, *packages):
            for tool in TOOLS:  # one package that cannot be had must not keep the others away
                if (its := _of_debian(tool)) and its != packages:
                    _run(*installing, *its)
    if micromamba:
        _say(f"Installing for the tests (INSTALL=no prevents it): {STORAGE} from conda-forge, in {STORAGE_HOME}")
        _run(*root, micromamba, *GET_STORAGE)


def _of_debian(*tools):
    return [package for package in lacking(*tools) if package != STORAGE]


def _as_root():
    """What to put before a command; None if we may not. It never asks for a password: nobody may be there."""
    if os.geteuid() == 0:
        return ()
    return ("sudo", "-n") if shutil.which("sudo") and _run("sudo", "-n", "true") else None


def _run(*command):
    return subprocess.run(command, stdin=subprocess.DEVNULL, check=False).returncode == 0


def _say(line):
    print(line, flush=True)  # noqa: T201 - the program's answer


def main(command, name="make test", by_design=""):
    if command == "install" and os.environ.get("INSTALL") != "no":
        install()
    left_out = what_is_left_out()
    if left_out and is_strict():
        _say(f"With CI=true nothing may be left out. {left_out}")
        return 1
    if command == "report":
        _say(" ".join(filter(None, (f"{name}: what ran ended well.", by_design, left_out))))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if sys.argv[1:2] in (["install"], ["report"]) else __doc__)
