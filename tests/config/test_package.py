"""The package for pip, built and installed without a network: its dependencies are those of the tests' own Python."""

import os
import re
import sqlite3
import subprocess
import sys
import sysconfig
import venv
import zipfile
from contextlib import closing
from email import message_from_bytes
from importlib.metadata import packages_distributions
from pathlib import Path

import environ
import pytest
from django.db import NotSupportedError
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from config import command, places
from config.options.databases import database
from config.version import VERSION
from tests.once import ROOT
from tests.upgrade.offered import PACKAGES

PIP = (sys.executable, "-m", "pip", "--isolated", "--quiet", "--disable-pip-version-check")
OFFLINE = ("--no-deps", "--no-index")
HELP = """
from django.core.management import call_command
from django.test import Client
call_command("collectstatic", verbosity=0, interactive=False)
print(Client().get("/help/hold-the-meeting/").text)
"""


@pytest.mark.slow
def test_the_wheel_works_outside_the_source_folder(tmp_path):
    subprocess.run([*PIP, "wheel", *OFFLINE, "--no-build-isolation", "--wheel-dir", tmp_path, ROOT], check=True)
    (wheel,) = tmp_path.glob("*.whl")
    with zipfile.ZipFile(wheel) as archive:
        packed = set(archive.namelist())
        metadata = message_from_bytes(archive.read(f"duty_evaluation-{VERSION}.dist-info/METADATA"))
    layers = ("config", "workflows", "evaluation", "voting", "documents")
    sources = [file for layer in layers for file in (ROOT / layer).rglob("*.*") if file.suffix != ".pyc"]
    assert {re.sub(r"\.po$", ".mo", str(file.relative_to(ROOT))) for file in sources} - packed == set()
    hold_ranges_against_pins(metadata.get_all("Requires-Dist"))

    python, home, desk = tmp_path / "python", tmp_path / "home", tmp_path / "1#楼 a%20b"
    venv.create(python, symlinks=True)
    (next(python.glob("lib/*/site-packages")) / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    install = ["--python", python / "bin" / "python", "install", *OFFLINE, "--no-compile", wheel]
    subprocess.run([*PIP, *install], check=True, cwd=tmp_path)
    (desk / "config").mkdir(parents=True)
    (desk / "config" / "__init__.py").write_text("raise SystemExit('a folder of the user was imported')")

    def run(*arguments, **more):
        environment = {"PATH": os.environ["PATH"], "HOME": str(home), "LANG": "C.UTF-8", **more}
        program = python / "bin" / "duty-evaluation"
        done = subprocess.run([program, *arguments], cwd=desk, env=environment, capture_output=True, check=False)
        assert done.returncode == 0, done.stderr.decode()
        return done.stdout.decode()

    assert run("--version") == f"duty-evaluation {VERSION}\n"
    assert not home.exists()
    assert "qinghe-organiser" in run("rehearse", "--scheme", "town", "--out", "year"), "it says how to sign in"
    assert (home / ".local/share/duty-evaluation/secret.key").exists()
    assert list((desk / "year").glob("*.zip"))
    assert list((desk / "year" / "papers").iterdir())
    page = run("shell", "--no-imports", "-c", HELP, DATA_DIR="year/data")
    title = (ROOT / "docs/how-to/hold-the-meeting.zh-CN.md").read_text("utf-8").splitlines()[0].lstrip("# ")
    assert title in page
    assert "跳到" in page, "the translations are compiled"


def hold_ranges_against_pins(declared):
    lists = "".join((ROOT / "requirements" / f"{name}.txt").read_text() for name in ("runtime", "servers", "windows"))
    pins = {canonicalize_name(name): pin for name, pin in re.findall(r"^([\w.-]+)\S*==(\S+)", lists, re.MULTILINE)}
    wanted = {canonicalize_name(line.name): line for line in map(Requirement, declared)}
    for name, line in wanted.items():
        assert ">=" in str(line.specifier), name
        assert pins[name] in line.specifier, name
    assert wanted["django"].marker is None
    assert not wanted["pywin32"].marker.evaluate()
    assert wanted["django-storages"].marker.evaluate({"extra": "servers"})


def test_the_source_folder_keeps_its_data_in_var():
    assert places.default_data_folder() == ROOT / "var"


@pytest.mark.parametrize("name", ["1#楼", "a%20b", "a?b"])
def test_the_database_lies_in_the_data_folder_whatever_its_name(tmp_path, monkeypatch, name):
    monkeypatch.delenv("DATABASE_URL", raising=False)
    assert Path(database(environ.Env(), tmp_path / name)["NAME"]) == tmp_path / name / "db.sqlite3"


def test_a_database_that_an_earlier_release_misplaced_is_fetched(tmp_path, monkeypatch):
    monkeypatch.delenv("DATABASE_URL", raising=False)
    with closing(sqlite3.connect(tmp_path / "1")) as misplaced:
        misplaced.execute("CREATE TABLE office AS SELECT '青禾' AS name")
    used, new = tmp_path / "1#楼" / "data", tmp_path / "1#楼" / "new"
    (used / "static").mkdir(parents=True)
    new.mkdir()
    assert not Path(database(environ.Env(), new)["NAME"]).exists()
    with closing(sqlite3.connect(database(environ.Env(), used)["NAME"])) as fetched:
        assert fetched.execute("SELECT name FROM office").fetchall() == [("青禾",)]
    assert (tmp_path / "1").exists()


def test_a_database_that_is_too_old_is_refused_with_a_sentence(monkeypatch):
    def refuse(_arguments):
        raise NotSupportedError("PostgreSQL 15 or later is required (found 13.4).")

    monkeypatch.setattr(command, "execute_from_command_line", refuse)
    with pytest.raises(SystemExit, match=r"too old: PostgreSQL 15 .* Upgrade it"):
        command.run(["manage.py", "migrate"])


# loaded by Django, from `PASSWORD_HASHERS`, and by `zoneinfo`
NOT_IMPORTED = {"argon2-cffi", "tzdata"}


@pytest.mark.slow
def test_the_product_imports_every_library_that_it_installs():
    source = "\n".join(file.read_text("utf-8") for top in PACKAGES for file in (ROOT / top).rglob("*.py"))
    modules = set(re.findall(r"^ *(?:from|import) (\w+)", source, re.MULTILINE))
    provided = packages_distributions()
    imported = {canonicalize_name(name) for module in modules for name in provided.get(module, ())}
    declared = re.findall(r"^[\w-]+", (ROOT / "requirements/runtime.in").read_text("utf-8"), re.MULTILINE)
    assert set(map(canonicalize_name, declared)) - imported == NOT_IMPORTED
