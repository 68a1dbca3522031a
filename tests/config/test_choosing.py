"""A commit is judged by the gate, a slice, and the slow tests of what was changed, as far as they fit."""

import os
import subprocess
import sys

import pytest

from tests import choosing, databases, durations, sizes
from tests.once import ROOT

SLOW = "import pytest\n@pytest.mark.slow\ndef test_slow(): pass\ndef test_quick(): pass\n"
SEED = "seed"


@pytest.fixture
def project(tmp_path):
    markers = "".join(f"  {name}\n" for name in (*sizes.NOT_QUICK, "gate", "once"))
    (tmp_path / "pytest.ini").write_text(f"[pytest]\naddopts = --import-mode=importlib\nmarkers =\n{markers}")
    git(tmp_path, "init")
    return tmp_path


def git(project, *arguments):
    identity = ["-c", "user.name=Nobody", "-c", "user.email=nobody@example.org"]
    subprocess.run(["git", *identity, *arguments], cwd=project, check=True, capture_output=True)


def write(project, files):
    for name, text in files.items():
        (project / name).parent.mkdir(parents=True, exist_ok=True)
        (project / name).write_text(text)


def commit(project, files):
    write(project, files)
    git(project, "add", *files)
    git(project, "commit", "-m", "Change")


def run(project, *arguments, before=""):
    plugins = [f"-ptests.{name}" for name in ("sizes", "databases", "durations", "choosing")]
    program = f"import pytest, sys\n{before}\nsys.exit(pytest.main())"
    environment = {"PATH": os.environ["PATH"], "TEST_SEED": SEED, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-P", "-c", program, *plugins, *arguments]
    environment["PYTHONPATH"] = str(ROOT)
    return subprocess.run(command, cwd=project, env=environment, capture_output=True, text=True, check=True).stdout


def chosen(project):
    said = run(project, "--collect-only", "-qqq", "--choose-into=chosen.txt")
    return (project / "chosen.txt").read_text().split(), said


@pytest.mark.needs("git")
def test_the_gate_a_slice_and_the_slow_tests_of_a_changed_package_are_chosen(project):
    names = (f"tests/voting/test_{number}.py" for number in range(1000))
    in_slice = next(name for name in names if sizes.slice_of(name) == sizes.slice_of(SEED))
    changed, untouched = "tests/evaluation/cycle/report/test_a.py", "tests/evaluation/cycle/plan/test_a.py"
    gate = "import pytest\n@pytest.mark.gate\ndef test_gate(): pass\n"
    write(project, {in_slice: SLOW, changed: SLOW, untouched: SLOW, "tests/config/test_gate.py": gate})
    commit(project, {"evaluation/cycle/report/templates/report/page.html": ""})
    for number in range(choosing.LATEST):
        commit(project, {f"docs/{number}.md": ""})
    tests, said = chosen(project)
    assert tests == ["tests/config/test_gate.py::test_gate", f"{changed}::test_slow", f"{in_slice}::test_slow"]
    assert "Left out" not in said


@pytest.mark.needs("git")
def test_what_does_not_fit_is_named_and_a_changed_test_comes_first(project):
    sweeps = "import pytest\n@pytest.mark.sweep\n@pytest.mark.parametrize('n', range(100))\ndef test_sweep(n): pass\n"
    write(project, {"tests/workflows/test_many.py": sweeps})
    commit(project, {"workflows/flows.py": "", "tests/workflows/test_new.py": sweeps.replace("100", "3")})
    tests, said = chosen(project)
    fitting = choosing.BUDGET // durations.UNKNOWN["sweep"]
    assert len(tests) == fitting
    assert sum("test_new.py" in test for test in tests) == 3
    assert f"{103 - fitting} of make part PART=workflows/" in said
    assert chosen(project)[0] == tests


@pytest.mark.needs("git")
def test_a_slice_that_is_too_long_is_cut_to_the_budget(project):
    sweeps = "import pytest\n@pytest.mark.sweep\n@pytest.mark.parametrize('n', range(2000))\ndef test_sweep(n): pass\n"
    write(project, {"tests/voting/test_many.py": sweeps})
    tests, said = chosen(project)
    assert len(tests) == choosing.BUDGET // durations.UNKNOWN["sweep"]
    assert "of make part PART=voting/test_many.py" in said


@pytest.mark.needs("git")
def test_a_run_records_its_own_tests_and_keeps_the_others(project):
    sweep = "import pytest\n@pytest.mark.sweep\ndef test_sweep(): pass\n"
    write(project, {"test_a.py": SLOW, "test_b.py": sweep, "record": "9 test_a.py::test_slow\n7 test_c.py::test_c\n"})
    elsewhere = "import pathlib, tests.durations\ntests.durations.RECORD = pathlib.Path('record')"
    run(project, "--record-durations", "-Wignore", before=elsewhere)
    assert (project / "record").read_text() == "1 test_b.py::test_sweep\n7 test_c.py::test_c\n"


def test_the_tests_for_postgresql_exist():
    assert [name for name in databases.BEGINNINGS if not (ROOT / name).exists()] == []
