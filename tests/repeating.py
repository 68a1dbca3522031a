"""TEST_SEED decides the day, the order and the random examples of a run. A failure prints the command to repeat it."""

import os
import secrets
import shlex
from zlib import crc32

import pytest

SETTINGS = ("TEST_NOW", "TEST_SEED", "PYTHONHASHSEED", "OFFICES", "STORY")
MOST_NAMED = 20


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config):
    os.environ["TEST_SEED"] = os.environ.get("TEST_SEED") or secrets.token_hex(4)  # the workers of xdist inherit it
    seed = crc32(os.environ["TEST_SEED"].encode())
    if config.getoption("randomly_seed", None) == "default":
        config.option.randomly_seed = seed
    if config.getoption("hypothesis_seed", "") is None:
        config.option.hypothesis_seed = str(seed)


def pytest_terminal_summary(terminalreporter):
    reports = [*terminalreporter.getreports("failed"), *terminalreporter.getreports("error")]
    if failed := sorted({report.nodeid for report in reports}):
        settings = [f"{name}={shlex.quote(os.environ[name])}" for name in SETTINGS if name in os.environ]
        servers = [".venv/bin/python -m tests.with_services"] if os.environ.get("DATABASE_URL") else []
        tests = failed if len(failed) <= MOST_NAMED else sorted({test.partition("::")[0] for test in failed})
        terminalreporter.section("to repeat what failed")
        terminalreporter.write_line(" ".join([*settings, *servers, ".venv/bin/pytest", shlex.join(tests)]))
