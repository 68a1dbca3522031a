"""The slices hold every test once, and the command that a failure prints fails the same way."""

import os
import re
import subprocess
import sys

import pytest

from tests import sizes
from tests.once import ROOT

pytestmark = pytest.mark.slow
PLUGINS = ("pytest_randomly", "_hypothesis_pytestplugin", "tests.sizes", "tests.repeating")


def run(folder, command, **settings):
    (folder / "pytest.ini").write_text("[pytest]\nmarkers =\n" + "".join(f"  {name}\n" for name in sizes.NOT_QUICK))
    environment = {
        "PATH": os.environ["PATH"],
        "PYTHONPATH": str(ROOT),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTEST_ADDOPTS": " ".join(f"-p {plugin}" for plugin in PLUGINS),
        **settings,
    }
    command = ["sh", "-c", command.replace(".venv/bin/pytest", f"{sys.executable} -m pytest")]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False).stdout


def collected(folder, arguments):
    return re.findall(r"(?m)^\S+::\S+$", run(folder, f".venv/bin/pytest -q --collect-only {arguments}"))


def test_every_test_lies_in_exactly_one_slice(tmp_path):
    for number in range(90):
        (tmp_path / f"test_{number}.py").write_text(
            "import pytest\n"
            "def test_plain(): pass\n"
            "@pytest.mark.sweep\n"
            "@pytest.mark.parametrize('page', range(3))\n"
            "def test_sweep(page): pass\n"
        )
    slices = [collected(tmp_path, f"--slice {number}") for number in range(1, sizes.SLICES + 1)]
    everything = collected(tmp_path, "")
    assert len(everything) == 360
    assert all(slices)
    assert sorted(test for tests in slices for test in tests) == sorted(everything)


def test_a_test_is_quick_unless_it_is_marked_or_asks_for_a_browser(tmp_path):
    (tmp_path / "test_some.py").write_text(
        "import pytest\ndef test_plain(): pass\ndef test_page(chromium): pass\n"
        + "".join(f"@pytest.mark.{name}\ndef test_{name}(): pass\n" for name in sizes.NOT_QUICK)
    )
    assert collected(tmp_path, "-m quick") == ["test_some.py::test_plain"]


def test_the_printed_command_draws_the_same_examples_again(tmp_path):
    (tmp_path / "test_some.py").write_text(
        "import random\n"
        "from hypothesis import Phase, given, settings, strategies\n"
        "def test_passes(): pass\n"
        "def test_dice(): raise ValueError(f'drew {random.random()}')\n"
        "@settings(phases=[Phase.generate])\n"
        "@given(strategies.integers(10**6, 10**12))\n"
        "def test_property(number):\n"
        "    if number > 10**8: raise ValueError(f'drew {number}')\n"
    )

    def drawn(output):
        return set(re.findall(r"ValueError: drew ([\d.]+)$", output, re.MULTILINE))

    first = run(tmp_path, ".venv/bin/pytest")
    again = run(tmp_path, re.search(r"to repeat what failed =+\n(.*)", first)[1])
    assert "2 failed in" in again
    assert len(drawn(first)) == 2
    assert drawn(again) == drawn(first) != drawn(run(tmp_path, ".venv/bin/pytest", TEST_SEED="another"))
