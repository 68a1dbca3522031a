"""The tests that judge a commit after `make test`: the gate, one slice, and slow tests of what was changed last.

pytest --collect-only -qq --choose-into FILE     lists them there, and says what is left out

Only the commits, TEST_SEED and the recorded durations decide, so a second run gets the same.
"""

import os
import subprocess
from collections import Counter, defaultdict
from pathlib import Path
from zlib import crc32

import pytest

from tests.durations import seconds_of
from tests.sizes import slice_of, together_with

CODE = ("config", "workflows", "evaluation", "voting", "documents", "tests")
LATEST = 20  # so many commits that change code count as the latest
BUDGET = 900  # recorded seconds for the slice and the changed packages together
_SAID = pytest.StashKey()


def pytest_addoption(parser):
    parser.addoption("--choose-into", type=Path, help="list the tests that judge this commit in a file")


def pytest_collection_finish(session):
    if target := session.config.getoption("choose_into"):
        chosen, session.config.stash[_SAID] = _choose(session.items, session.config.rootpath, os.environ["TEST_SEED"])
        target.write_text("".join(f"{name}\n" for name in sorted(item.nodeid for item in chosen)))


def pytest_terminal_summary(terminalreporter, config):
    for line in config.stash.get(_SAID, ()):
        terminalreporter.write_line(line)


def _choose(items, root, seed):
    """Return the chosen tests, and lines that say what they are."""
    gate = [item for item in items if _is(item, "gate")]
    rest = [item for item in items if _cost(item) and not _is(item, "gate") and not _is(item, "faults")]
    drawn = slice_of(seed)
    changed = _changed_files(root)
    places = {_tests_of(file, root) for file in changed} - {None}
    groups = defaultdict(list)
    for item in rest:
        if _places_of(item, places) or slice_of(together_with(item)) == drawn:
            groups[together_with(item)].append(item)

    def turn(name):  # the slice comes first, then a test that was changed itself
        return slice_of(name) != drawn, name.partition("::")[0] not in changed, crc32(f"{seed}{name}".encode()), name

    room, taken, left_out = BUDGET, [], []
    for name in sorted(groups, key=turn):
        if (cost := _cost(*groups[name])) <= room:
            room -= cost
            taken += groups[name]
        else:
            left_out += groups[name]

    sliced = sum(slice_of(together_with(item)) == drawn for item in taken)
    said = [f"Chosen: the gate, {sliced} tests of slice {drawn}, and {len(taken) - sliced} of what was changed last."]
    if left_out:
        counts = Counter(max(_places_of(item, places), key=len, default=item.location[0]) for item in left_out)
        said.append(f"Left out, for want of {round(_cost(*left_out) / 60)} more minutes:")
        said += [
            f"  {count} of make part PART={place.removeprefix('tests/')}" for place, count in sorted(counts.items())
        ]
    return [*gate, *taken], said


def _is(item, marker):
    return item.get_closest_marker(marker) is not None


def _cost(*items):
    """Return the seconds on both databases. `make test` has run the quick tests on SQLite."""
    total = 0
    for item in items:
        on_postgresql = not _is(item, "once")
        if _is(item, "quick"):
            total += 0.25 * on_postgresql
        else:
            total += seconds_of(item) * (on_postgresql + (not _is(item, "services")))
    return total


def _changed_files(root):
    """A copy of the source without its history has none."""
    log = ["git", "log", f"--max-count={LATEST}", "--no-merges", "--name-only", "--format=", "--", *CODE]
    return set(subprocess.run(log, cwd=root, capture_output=True, text=True, check=False).stdout.split())


def _tests_of(file, root):
    """Return a test file itself, or else the nearest folder of tests that mirrors the file's package."""
    path = Path("tests", file.removeprefix("tests/"))
    if path.name.startswith("test_"):
        return file
    folders = (folder for folder in path.parents[:-2] if any((root / folder).glob("test_*.py")))
    return next((f"{folder.as_posix()}/" for folder in folders), None)


def _places_of(item, places):
    return [place for place in places if item.nodeid.startswith(place)]
