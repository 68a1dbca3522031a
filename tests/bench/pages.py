"""Every page of a city of 161 congresses and 9,950 deputies with ten years behind it: queries and processor time.

    python -m tests.bench.pages

Pages are found by their links, as people of the city, a county and a town. Processor time is that of the site and of
its PostgreSQL together. DATABASE_URL names a database on this machine in which the city is kept for the next run.

On a shared machine the same work takes up to twice as long from one second to the next, so the fastest visit of each
page is given beside the median. The bench fails by the median.
"""

import os
import re
import statistics
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import django
from django.conf import settings
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

from tests.bench.budgets import PAGE_MS, PAGE_QUERIES
from tests.throwaway import Postgres

if TYPE_CHECKING:
    from django.test import Client

ROUNDS = 5
BUDGET = f"budget: {PAGE_QUERIES} queries, {PAGE_MS} ms\n"


def queries_of(visit: Callable[[], Any], status: int = 200) -> int:
    visit()  # the first one of a minute writes the session
    with CaptureQueriesContext(connection) as asked:
        answer = visit()
    assert answer.status_code == status or answer["Location"].startswith("/lists/"), answer.status_code
    return len(asked)  # now: the next request forgets them


def milliseconds_of(visit: Callable[[], Any]) -> float:
    """Of the processor."""
    started = processor_seconds()
    visit()
    return (processor_seconds() - started) * 1000


def processor_seconds() -> float:
    """Of this program, and of the process of PostgreSQL that answers it."""
    if connection.vendor == "sqlite":
        return time.process_time()
    figures = Path(f"/proc/{connection.connection.info.backend_pid}/schedstat").read_text()
    return time.process_time() + int(figures.split()[0]) / 1e9


class Cost(NamedTuple):
    queries: int
    median: float  # milliseconds
    fastest: float

    def __str__(self) -> str:
        return f"{self.queries} queries, {self.median:.0f} ms, fastest {self.fastest:.0f}"


def measured(visits: Sequence[Callable[[], Any]], status: int = 200) -> list[Cost]:
    """Every round opens all: a machine's slow spell hits no page twice."""
    queries = [queries_of(visit, status) for visit in visits]
    rounds = [[milliseconds_of(visit) for visit in visits] for _ in range(ROUNDS)]
    return [Cost(asked, statistics.median(times), min(times)) for asked, *times in zip(queries, *rounds, strict=True)]


def set_up(folder: Path, database: str = "") -> None:
    """The product on the database of this address, of DATABASE_URL, or on one in the folder."""
    os.environ |= {
        "DJANGO_SETTINGS_MODULE": "config.settings",
        "DATA_DIR": str(folder),
        "CELERY_BROKER_URL": "memory://",
        "DATABASE_URL": database or os.environ.get("DATABASE_URL") or f"sqlite:///{folder / 'db.sqlite3'}",
    }
    django.setup()
    from django.core.management import call_command  # noqa: PLC0415 - after django.setup()

    call_command("migrate", verbosity=0)
    call_command("collectstatic", verbosity=0, interactive=False)
    if connection.vendor == "postgresql":  # the time of further processes would not be counted
        connection.cursor().execute("SET max_parallel_workers_per_gather = 0")
    settings.ALLOWED_HOSTS.append("testserver")  # no test environment: it copies the context of every template


def age_database() -> None:
    """Do the housekeeping that a database would have done by itself in ten years."""
    connection.cursor().execute("ANALYZE" if connection.vendor == "sqlite" else "VACUUM ANALYZE")


def within(pages: Sequence[tuple[Any, str]]) -> bool:
    """Open pages (who, address); return whether all are quick. `None`: nobody signed in."""
    from django.test import Client  # noqa: PLC0415 - after django.setup()

    from tests.people import sign_in  # noqa: PLC0415

    visits = [partial((sign_in(who) if who else Client()).get, url) for who, url in pages]
    slow = 0
    for (who, url), cost in zip(pages, measured(visits), strict=True):
        late = cost.queries > PAGE_QUERIES or cost.median > PAGE_MS
        sys.stdout.write(f"{who.role if who else '-'} {url}: {cost}{' <' * late}\n")
        sys.stdout.flush()
        slow += late
    sys.stdout.write(BUDGET)
    return not slow


def steps(people: Any) -> list[tuple[str, int]]:
    """A deputy saves a draft and hands in, the organiser accepts, a collector writes down: queries of each POST."""
    from django.urls import reverse  # noqa: PLC0415

    from tests.factories import make_assessment, make_plan, open_report  # noqa: PLC0415
    from tests.people import sign_in  # noqa: PLC0415

    assessment = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    open_report(assessment=assessment, by=people.insider)
    said = {"text": "一年来走访选民二百户。", "lock_version": "0"}
    heard = {"text": "路灯坏了没人修", "channel": "visit", "heard_on": "2026-11-08", "assessment": str(assessment.pk)}
    deputy, code = sign_in(people.deputy), [assessment.code]
    forms: list[tuple[str, Client, str, dict[str, str]]] = [
        ("a deputy saves a draft", deputy, reverse("write_report", args=code), said),
        ("a deputy hands in", deputy, reverse("submit_report", args=code), {}),
        ("the organiser accepts", sign_in(people.insider), reverse("accept_report", args=code), {}),
        ("a collector writes down", sign_in(people.collector), reverse("add_opinion"), heard),
    ]
    counted = []
    for words, client, address, data in forms:
        client.get(reverse("list_notices"))  # the first visit of a minute writes the session
        with CaptureQueriesContext(connection) as asked:
            answer = client.post(address, data)
        assert answer.status_code == 302, (words, answer.status_code)
        counted.append((words, len(asked)))
    return counted


def publishing() -> str:
    """The city's organiser presses the button for next year's plan, in which all 400 deputies report."""
    from django.test import TestCase  # noqa: PLC0415 - after django.setup()
    from django.urls import reverse  # noqa: PLC0415

    from tests.large import approved_plan_of_city  # noqa: PLC0415
    from tests.people import sign_in  # noqa: PLC0415

    plan, organiser = approved_plan_of_city()
    browser, address = sign_in(organiser), reverse("publish_plan", args=[plan.code])
    form = {"seen": re.findall(r'name="seen" value="(.+?)"', browser.get(address).text)[0], "reviewer": organiser.pk}
    started = time.perf_counter()
    with CaptureQueriesContext(connection) as asked, TestCase.captureOnCommitCallbacks(execute=True):
        assert browser.post(address, form).status_code == 302
    spent, opened = time.perf_counter() - started, plan.assessments.filter(report__isnull=False).count()
    return f"publishing: {opened} reports opened, {len(asked)} queries, {spent:.2f} s (limit: 2)\n"


def sum_up(what: str, costs: Sequence[Cost]) -> Cost:
    """Print the median and the highest figures; return the highest."""
    columns = list(zip(*costs, strict=True))
    middle, most = Cost._make(map(statistics.median_high, columns)), Cost._make(map(max, columns))
    sys.stdout.write(f"{len(costs)} {what}. Median: {middle}. At most: {most}\n")
    return most


def main() -> int:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        set_up(folder, os.environ.get("DATABASE_URL") or stack.enter_context(Postgres(durable=False)).url())
        from evaluation.base.roster.models import Congress  # noqa: PLC0415 - after django.setup()
        from tests.large import add_other_work, make_city, pages_of_city  # noqa: PLC0415
        from tests.people import make_people  # noqa: PLC0415

        if not Congress.objects.exists():
            make_city()
            add_other_work()
            age_database()
        pages = dict(pages_of_city())
        seen = measured(list(pages.values()))
        for who, cost in zip(pages, seen, strict=True):
            if cost.queries > PAGE_QUERIES or cost.median > PAGE_MS:
                sys.stdout.write(f"{who}: {cost}\n")
        with transaction.atomic():
            taken = dict(steps(make_people()))
            sys.stdout.write(publishing())
            transaction.set_rollback(True)
    for words, queries in taken.items():
        sys.stdout.write(f"step, {words}: {queries} queries\n")
    kinds = defaultdict(list)
    for name, cost in zip(pages, seen, strict=True):
        kinds["Excel files" if name.endswith("xlsx") else "searches" if "?q=" in name else "pages"].append(cost)
    highest = [sum_up(kind, costs) for kind, costs in kinds.items()]
    sys.stdout.write(BUDGET)
    quick = all(cost.queries <= PAGE_QUERIES and cost.median <= PAGE_MS for cost in highest)
    return 0 if quick else 1


if __name__ == "__main__":
    raise SystemExit(main())
