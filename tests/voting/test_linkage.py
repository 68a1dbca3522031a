"""With everything an insider could have, linking is no better than chance; planted leaks are found."""

import sys

import pytest

from tests.throwaway import run_with_children
from tests.voting.linkage.figures import detectable, quantile, tail
from tests.voting.linkage.leaks import LEAKS

pytestmark = [pytest.mark.slow, pytest.mark.first]


def attack(leak: str, meetings: int, *, postgres: bool) -> tuple[int, str]:
    command = [sys.executable, "-m", "tests.voting.linkage", "--leak", leak, "--meetings", str(meetings)]
    done = run_with_children(command + ["--postgres"] * postgres, seconds=280)  # less than a test may take
    assert done.returncode in {0, 1}, done.stderr
    assert "meetings of 30" in done.stdout, done.stderr[-3000:]
    return done.returncode, done.stdout


@pytest.mark.parametrize(
    "postgres",
    [
        pytest.param(False, marks=pytest.mark.once, id="sqlite"),
        pytest.param(True, marks=pytest.mark.services, id="pg"),
    ],
)
def test_the_box_gives_no_better_than_chance(*, postgres: bool) -> None:
    status, output = attack("none", 12, postgres=postgres)
    assert status == 0, output


@pytest.mark.once
@pytest.mark.parametrize("leak", [n for n, kind in LEAKS.items() if "sqlite" in kind.databases and n != "none"])
def test_each_leak_planted_alone_is_found_on_sqlite(leak: str) -> None:
    status, output = attack(leak, 1, postgres=False)
    assert status == 1, output
    assert LEAKS[leak].shows in output, output


@pytest.mark.services
@pytest.mark.parametrize("leak", [name for name, kind in LEAKS.items() if "postgresql" in kind.databases])
def test_each_leak_planted_alone_is_found_on_postgresql(leak: str) -> None:
    status, output = attack(leak, 1, postgres=True)
    assert status == 1, output
    assert LEAKS[leak].shows in output, output


def test_the_power_of_the_attack_is_what_we_say() -> None:
    """300 permutations (100 meetings of 3 questions), 40 sources."""
    threshold = quantile(300, 1e-4 / 40)
    assert tail(300, threshold) <= 1e-4 / 40 < tail(300, threshold - 1)
    share = detectable(300, threshold)
    assert tail(300 * (1 + 29 * share), threshold) >= 0.99
    assert tail(300 * (1 + 29 * (share - 1e-4)), threshold) < 0.99
    assert share < 0.02
