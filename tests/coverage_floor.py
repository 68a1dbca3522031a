"""Fails if the tests on SQLite take a smaller share of the source's branches than before.

    python -m tests.coverage_floor .coverage.json

Not measured: browser tests, the programs that tests start, and those marked `sweep`.
"""

import json
import sys
from pathlib import Path

from tests.tools import what_is_left_out

# Percent. Raise it when the figure has risen; the simulated date and the random walks move that by a few tenths.
FLOOR = 86


def judge(summary, *, is_whole):
    """The line to print, and whether the run passes. A run that left tests out is only reported."""
    taken = summary["covered_branches"]
    share = 100 * taken / (taken + summary["missing_branches"])
    words = f"Branch coverage: {share:.1f}% (at least {FLOOR}%)"
    if not is_whole:
        return f"{words}; not enforced, because some tests did not run", True
    return words, share >= FLOOR


if __name__ == "__main__":
    line, passes = judge(json.loads(Path(sys.argv[1]).read_text())["summary"], is_whole=not what_is_left_out())
    sys.stdout.write(f"{line}\n")
    sys.exit(0 if passes else "It has fallen. The branches that no test takes are listed in that file.")
