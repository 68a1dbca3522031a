"""How long tests take with three of them running on two cores, as `durations.txt` records it.

pytest --record-durations …     writes down what the tests of this run took, and keeps the other lines
"""

from collections import defaultdict
from functools import cache
from pathlib import Path
from statistics import mean

RECORD = Path(__file__).with_name("durations.txt")
SHORT = 1  # seconds; a test that is no longer gets no line
UNKNOWN = {"sweep": 60, "e2e": 25}  # seconds; every known test of these kinds has a line


def seconds_of(item):
    unknown = max((UNKNOWN.get(marker.name, SHORT) for marker in item.iter_markers()), default=SHORT)
    return _recorded().get(_function(item.nodeid), unknown)


def _function(name):
    return name.partition("[")[0]


@cache
def _recorded():
    lines = (line.split() for line in RECORD.read_text().splitlines())
    return {name: int(seconds) for seconds, name in lines}


def pytest_addoption(parser):
    parser.addoption("--record-durations", action="store_true", help=f"write what tests took into {RECORD.name}")


def pytest_terminal_summary(terminalreporter, config):
    if not config.getoption("record_durations"):
        return
    passed = {report.nodeid: report for report in terminalreporter.getreports("passed")}
    taken = defaultdict(float)
    for report in [*passed.values(), *terminalreporter.getreports("")]:  # the latter: setting up and tearing down
        taken[report.nodeid] += report.duration
    cases, always = defaultdict(list), set()
    for name, report in passed.items():
        if "quick" not in report.keywords:
            cases[_function(name)].append(taken[name])
        if UNKNOWN.keys() & report.keywords:
            always.add(_function(name))
    measured = {name: max(round(mean(seconds)), SHORT) for name, seconds in cases.items()}
    kept = {name: seconds for name, seconds in _recorded().items() if name not in measured}
    lines = kept | {name: seconds for name, seconds in measured.items() if seconds > SHORT or name in always}
    RECORD.write_text("".join(f"{lines[name]} {name}\n" for name in sorted(lines)))
