"""Sum up the drawn offices at the end of `make simulate`."""

import os
from collections import defaultdict

from tests.simulation.story import CONTRADICTIONS, Story, all_pairs

MOST_NAMED = 40


def pytest_terminal_summary(terminalreporter):
    if not os.environ.get("OFFICES"):
        return
    reports = [*terminalreporter.getreports("passed"), *terminalreporter.getreports("failed")]
    offices = [dict(report.user_properties) for report in reports if report.when == "call" and report.user_properties]
    refused = [office for office in offices if office["is_refused"]]
    faults, played = defaultdict(list), set()
    for office in offices:
        if office["fault"]:
            faults[office["fault"]].append(office["command"])
        elif not office["is_refused"]:
            played |= Story.read(office["story"]).pairs
    write = terminalreporter.write_line
    terminalreporter.section("simulated offices")
    for fault, commands in faults.items():
        write(f"{len(commands)} × {fault}\n    {min(commands, key=len)}")
    failed = sum(map(len, faults.values()))
    passed = len(offices) - len(refused) - failed
    write(f"{len(offices)} offices: {passed} played, {len(refused)} refused, {failed} failed.")
    rightly_refused = set().union(*(Story.read(office["story"]).contradictions for office in refused))
    write(f"Pairs refused at the plan, of {len(CONTRADICTIONS)} that contradict each other: {_named(rightly_refused)}")
    left = all_pairs() - played - rightly_refused
    write(f"Pairs not played to the end, {len(left)} of {len(all_pairs())}: {_named(left)}")


def _named(pairs):
    names = sorted("+".join(f"{road}={value}" for road, value in sorted(pair)) for pair in pairs)
    return ", ".join(names[:MOST_NAMED] + ["…"] * (len(names) > MOST_NAMED)) or "none"
