"""The product without what only Linux has (`tests/windows`): simulated, not run on Windows."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.config.test_serve import ON_ONE_CORE, Site
from tests.once import with_tables
from tests.throwaway import free_port

ROOT = Path(__file__).resolve().parents[2]
WINDOWS = {"PYTHONPATH": str(ROOT / "tests" / "windows")}


def on_windows(code: str) -> str:
    """What it prints."""
    return subprocess.check_output([sys.executable, "-c", code], env=os.environ | WINDOWS, text=True).strip()


def test_the_windows_half_is_what_runs() -> None:
    assert on_windows("from documents import portable; print(portable.UNIX)") == "False"


def test_a_small_vote_runs_to_its_end() -> None:
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:xdist", "-p", "no:cacheprovider"]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")} | WINDOWS
    done = subprocess.run(
        [*command, "tests/voting/test_whole_vote.py"],
        cwd=ROOT, env=environment, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout


def test_the_site_starts_keeps_others_off_its_data_and_stops(
    tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    data = with_tables(tmp_path_factory, tmp_path / "var")
    site = Site(data, free_port(), ON_ONE_CORE, **WINDOWS)
    try:
        site.wait_until_it_serves()
        assert on_windows(f"from config.programs import Path, is_used; print(is_used(Path('{data}')))") == "True"
        site.process.send_signal(signal.SIGINT)
        assert "Stopped. The data is kept." in site.rest()
    finally:
        site.process.kill()
