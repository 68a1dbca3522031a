"""The city's pages in this code ÷ in an earlier commit, by processor time. The two take turns page by page.

    python -m tests.bench.beside f43b4510b        # home pages, years, and a town's save of 300 opinions
    python -m tests.bench.beside f43b4510b all    # every page that both have

Each code runs in a process of its own, on a city of its own. DATABASE_URL and EARLIER_DATABASE_URL name two
databases on this machine in which the cities are kept for the next run.
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from itertools import cycle
from pathlib import Path
from typing import Any

from django.apps import apps
from django.db import transaction
from django.test import Client
from django.urls import resolve, reverse
from django.utils import timezone

# this file also runs in the earlier code: it imports only what that has too
from tests.bench.budgets import PAGE_MS
from tests.bench.pages import ROUNDS, age_database, milliseconds_of, set_up
from tests.throwaway import Postgres

OPINIONS = 300


def _visits(*, every: bool) -> dict[str, Callable[[], Any]]:
    """By a name that is the same in both cities, whose addresses differ."""
    from tests.large import BELOW, add_other_work, make_city, pages_of_city  # noqa: PLC0415 - after django.setup()
    from tests.people import sign_in  # noqa: PLC0415

    memberships = apps.get_model("roster.Membership").objects
    if not memberships.exists():
        make_city()
        add_other_work()
        age_database()
    visits: dict[str, Callable[[], Any]] = {}
    for name, visit in pages_of_city() if every else ():
        congress, role, address = name.split()
        path, mark, query = address.partition("?")
        visits[f"{congress} {role} {resolve(path).view_name}{mark}{query}"] = visit
    for congress in ("city", *BELOW):
        browser = sign_in(memberships.get(congress__code=congress, role="organiser"))
        for name, address in (("my_todos", "/"), ("year_of", browser.get(reverse("year"))["Location"])):
            assert browser.get(address).status_code == 200
            visits[f"{congress} organiser {name}"] = partial(browser.get, address)
    visits[f"{congress} organiser saves {OPINIONS} opinions"] = _saving_opinions(browser, congress)
    return visits


def _saving_opinions(browser: Client, congress: str) -> Callable[[], None]:
    """Paste new opinions about the deputies of this year's plan, and take the save back."""
    plan = apps.get_model("plan.Plan").objects.filter(congress__code=congress).latest("year")
    names = cycle([about.subject.name for about in plan.assessments.all()])
    pasted = {"day": timezone.localdate().isoformat(), "channel": "visit"}
    for number in range(OPINIONS):
        row = {"about": next(names), "text": f"第{number}号路灯坏了很久没有人修", "nature": "问题"}
        pasted |= {f"new{number}-{name}": typed for name, typed in row.items()}
    opinions = apps.get_model("opinion.Opinion").objects.filter(assessment__plan=plan)
    before = opinions.count()

    def save() -> None:
        with transaction.atomic():
            browser.post(reverse("opinion_sheet", args=[plan.code]), pasted)
            assert opinions.count() == before + OPINIONS
            transaction.set_rollback(True)

    return save


def _serve(folder: str, *wanted: str) -> None:
    """Say which pages there are, then the milliseconds of each that is asked for."""
    answers, sys.stdout = sys.stdout, sys.stderr
    set_up(Path(folder))
    visits = _visits(every="all" in wanted)
    print(json.dumps(list(visits)), file=answers, flush=True)
    for name in sys.stdin:
        print(milliseconds_of(visits[name.strip()]), file=answers, flush=True)


def _start(stack: ExitStack, source: Path, variable: str, wanted: tuple[str, ...]) -> subprocess.Popen[str]:
    database = os.environ.get(variable) or stack.enter_context(Postgres(durable=False)).url()
    subprocess.run(["make", "-s", "setup"], cwd=source, check=True)  # each commit has libraries of its own
    python = source / ".venv/bin/python"
    command = [python, "-P", __file__, "--serve", stack.enter_context(tempfile.TemporaryDirectory()), *wanted]
    environment, pipe = os.environ | {"PYTHONPATH": str(source), "DATABASE_URL": database}, subprocess.PIPE
    return stack.enter_context(
        subprocess.Popen(command, cwd=source, env=environment, stdin=pipe, stdout=pipe, text=True)
    )


def _ask(code: subprocess.Popen[str], name: str) -> float:
    print(name, file=code.stdin, flush=True)
    return float(code.stdout.readline())


def main(commit: str, *wanted: str) -> None:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        subprocess.run(["tar", "-xC", folder], input=subprocess.check_output(["git", "archive", commit]), check=True)
        both = _start(stack, Path.cwd(), "DATABASE_URL", wanted), _start(stack, folder, "EARLIER_DATABASE_URL", wanted)
        present, earlier = (json.loads(code.stdout.readline()) for code in both)
        names = [name for name in present if name in earlier]
        rounds = [[[_ask(code, name) for code in both] for name in names] for _ in range(ROUNDS)]
    ratios, over_now, over_then = [], 0, 0
    for name, *pairs in zip(names, *rounds, strict=True):
        ratios.append(statistics.median(now / then for now, then in pairs))
        now, then = map(statistics.median, zip(*pairs, strict=True))
        over_now += now > PAGE_MS
        over_then += then > PAGE_MS
        sys.stdout.write(f"{name}: {ratios[-1]:.2f} ({now:.0f} ms, before {then:.0f})\n")
    sys.stdout.write(f"{len(names)} pages. Median: {statistics.median(ratios):.2f}\n")
    sys.stdout.write(f"Over {PAGE_MS} ms: {over_now}, before {over_then}\n")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    _serve(*sys.argv[2:]) if sys.argv[1] == "--serve" else main(*sys.argv[1:])
