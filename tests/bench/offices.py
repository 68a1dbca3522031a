"""Each page, save, import and download of a town and of a county, at the usual size and at ten times that. On SQLite.

    python -m tests.bench.offices town              # or county
    python -m tests.bench.offices town f43b4510b    # also ÷ that commit, whose own benchmark runs on the other core

The simulation's clerk works through a year on paper, and every request that she sends is timed. Then she imports the
rest of the roster, earlier reports, a ledger and suggestions. Whatever links lead to is opened when the votes are
counted, and again at the end. Times are processor time, without PDF copies.

At the usual size, a page has the budget of a city's page, and a sheet or a file that of a paper. At ten times the size,
nothing may take more than ten times as long.
"""

import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from contextlib import closing, contextmanager
from datetime import UTC, date, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch
from urllib.parse import urljoin

import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, transaction
from django.test import Client
from django.urls import resolve, reverse

from evaluation.outcomes.points.schemes import presets
from tests.bench.budgets import PAGE_MS, SHEET_MS, TENFOLD
from tests.bench.pages import set_up
from tests.bench.sources import sources
from tests.bench.tables import name as name_of
from tests.simulation import model
from tests.simulation.story import Story
from tests.table_habits import xlsx
from tests.tabs import Tab


class Size(NamedTuple):
    reporting: int
    seats: int


USUAL = {"town": Size(reporting=10, seats=50), "county": Size(reporting=10, seats=250)}
STORIES = {  # each group has its own meeting, because one meeting hears at most 60
    "town": "coverage=every_year,opinions=visits,rectification=yes,objections=five_days",
    "county": "coverage=every_year,evaluators=committee,held_by=groups,announce=on_the_spot,commends=yes,demanded=none",
}
SCALES = {"town": model.GRADES, "county": ("满意", "基本满意", "不满意")}
VISITS_A_DEPUTY = 6  # rows of the ledger
LINE = re.compile(r"^(.+): (\d+) ms, \d+ queries; tenfold: (\d+) ms", re.MULTILINE)


class Cost(NamedTuple):
    milliseconds: float
    queries: int

    def __str__(self):
        return f"{self.milliseconds:.0f} ms, {self.queries} queries"


class Stopwatch:
    """The cost of each request, by its kind and route. Work that is left to a worker counts as a request of its own."""

    def __init__(self):
        self.costs = defaultdict(list)
        self.last = ""
        self.subject = ""  # tells the imports apart, which share their preview

    @contextmanager
    def timing(self):
        """Yield a list, to which the block adds the name under which it is noted."""
        names, queries = [], []

        def count(execute, *arguments):
            queries.append(None)
            return execute(*arguments)

        started = time.process_time()
        with connection.execute_wrapper(count):
            yield names
        self.costs[names[0]].append(Cost((time.process_time() - started) * 1000, len(queries)))

    def request(self, send, client, **request):
        with self.timing() as names:
            response = send(client, **request)
            route = _route_of(request["PATH_INFO"], request["QUERY_STRING"])
            names.append(f"{_kind_of(request, response)} {route}{self.subject}")
        if request["REQUEST_METHOD"] == "POST":
            self.last = names[0]
        return response

    def work(self, run_due):
        with self.timing() as names:
            run_due()
            names.append(f"worker after {self.last}")

    def summed_up(self):
        """Return the highest cost of each. Of visits with equally many queries, only the fastest counts."""
        highest = {}
        for name, costs in self.costs.items():
            by_state = defaultdict(list)
            for cost in costs:
                by_state[cost.queries].append(cost.milliseconds)
            highest[name] = max(Cost(min(times), queries) for queries, times in by_state.items())
        return highest


def _kind_of(request, response):
    if request["REQUEST_METHOD"] == "POST":
        return "save"
    if "html" not in response.get("Content-Type", "html"):
        return "file"
    return "sheet" if b"data-sheet" in response.content else "page"


def _route_of(path, query):
    """Return the route's name, with the kind of paper or the format where the address has one."""
    match = resolve(path)
    details = [re.sub(r"-.*", "", str(value)) for key, value in match.kwargs.items() if key in {"key", "kind"}]
    return " ".join([match.url_name, *details, *re.findall(r"(?:format|as)=(\w+)", query)])


def open_everything(browser):
    """Open one address of each route that links lead to. Open the quick ones again, with their templates compiled."""
    waiting, opened, again = ["/", "/find/?q=路灯"], set(), []
    for address in waiting:
        path, _mark, query = address.partition("?")
        if (route := _route_of(path, query)) in opened:
            continue
        opened.add(route)
        started = time.process_time()
        answer = browser.get(address)
        if time.process_time() - started < 1:
            again.append(address)
        if answer.status_code == 302:
            waiting.append(urljoin(address, answer["Location"]))
        elif "html" in answer["Content-Type"]:
            links = re.findall(r'<a [^>]*href="([/?][^"#]*)"', answer.text)
            waiting += [urljoin(address, link.replace("&amp;", "&")) for link in links if "/static/" not in link]
    for address in again:
        browser.get(address)


def import_tables(desk, size, stopwatch, work):
    from evaluation.outcomes.points.actions import adopt_table, draw_up_table  # noqa: PLC0415 - after django.setup()

    year, names = desk.today.year, [name_of(number) for number in range(size.seats - size.reporting)]
    level = {"town": "镇人大代表", "county": "县人大代表"}[desk.clerk.membership.congress.level]
    visits = [
        [name, date(year, 1, 1) + timedelta((number + 47 * visit) % 280), "走访选民", 1]
        for number, name in enumerate(names)
        for visit in range(VISITS_A_DEPUTY)
    ]
    tables = {
        "import_roster": [["代表姓名", "代表层级", "代表小组"], *([name, level, model.GROUPS[0]] for name in names)],
        "import_reports": [
            ["姓名", "年度", "参评人数", "满意", "不满意"],
            *([name, year - 1, 30, 28, 2] for name in names),
        ],
        "import_ledger": [["姓名", "日期", "项目", "数量"], *visits],
        "import_suggestions": [
            ["编号", "标题", "提出代表", "承办单位"],
            *([n, f"关于修复第{n}村路灯的建议", name, f"第{n % 20}局"] for n, name in enumerate(names, 1)),
        ],
    }
    browser, by = desk.clerk.browser, desk.clerk.membership
    rules = draw_up_table(congress=by.congress, rules=presets()["shigu"], by=by)
    adopt_table(table=rules, year=year, basis="主席团通过", by=by)
    for route, rows in tables.items():
        page = Tab(browser, reverse(route))
        (field,) = page.form.xpath(".//input[@type='file']/@name")[:1]
        for name, typed in {"series": "一次会议", "raised_on": desk.today, "handed_over_on": desk.today}.items():
            if page.controls(name):
                page.enter(name, str(typed))
        sent = page.press(files={field: SimpleUploadedFile("表.xlsx", xlsx(rows))})
        assert sent.status == 302, (route, sent.refusal)
        stopwatch.subject = f" of {route}"
        preview = browser.get(sent.response["Location"], follow=True)
        page = Tab(browser, preview.request["PATH_INFO"], response=preview)
        digests = page.root.xpath("//button[@name='confirm']/@value")
        assert digests, (route, " ".join(page.root.xpath("string(//main)").split()))
        assert browser.post(page.address, {"confirm": digests[0]}).status_code == 302, route
        work()
        stopwatch.subject = ""


@contextmanager
def taken_back():
    """Put the database back afterwards. A transaction would hold back the work that follows a commit."""
    with closing(sqlite3.connect(":memory:")) as copy:
        connection.ensure_connection()
        connection.connection.backup(copy)
        yield
        copy.backup(connection.connection)


def make_county(by):
    """Turn the simulation's town into a county, to which the city's deputies report."""
    from evaluation.base.roster.actions.other_terms import record_other_term  # noqa: PLC0415 - after django.setup()
    from evaluation.base.roster.models import Mandate  # noqa: PLC0415

    by.congress.level, by.congress.name = "county", "云岚县人大常委会"
    by.congress.save()
    Mandate.objects.update(level="city")
    began = date(model.FIRST_YEAR, 1, 10)
    record_other_term(congress=by.congress, level="city", place="示例市", number=8, started_on=began, by=by)


def costs_of(level, size):
    from evaluation.cycle.plan.models import Assessment  # noqa: PLC0415 - after django.setup()
    from tests.simulation import checks, clerk  # noqa: PLC0415
    from workflows.jobs.run import run_due  # noqa: PLC0415

    stopwatch, send = Stopwatch(), Client.request
    work, numbers = partial(stopwatch.work, run_due), range(size.reporting)

    def after_a_step(desk, _page):
        desk.clerk.opens(desk.year_address)
        names = dict(Assessment.objects.values_list("mandate__deputy__name", "code"))  # the year's page shows only 30
        desk.turns = {names[turn.deputy.name]: turn for turn in desk.year.turns}
        if all(turn.votes for turn in desk.year.rated) and desk.once("everything"):
            with transaction.atomic():  # a paper that is downloaded is kept, which the story does not know
                open_everything(desk.clerk.browser)
                transaction.set_rollback(True)

    with (
        taken_back(),
        time_machine.travel(datetime.now(UTC)) as clock,
        patch("documents.conversion.libreoffice.find_libreoffice", lambda: None),
        patch.object(Client, "request", lambda client, **request: stopwatch.request(send, client, **request)),
        patch.object(clerk, "run_due", work),
        patch.object(checks, "after_a_step", after_a_step),
        patch.multiple(
            model,
            GRADES=SCALES[level],
            NAMES=[f"安{name_of(number)[1:]}" for number in numbers],
            UNITS=[f"第{number:03}厂" for number in numbers],
            PLACES=[f"第{number:03}号路" for number in numbers],
        ),
    ):
        desk = clerk.Desk(Story.of(dict(Story.read(STORIES[level]).unusual) | {"deputies": size.reporting}), clock)
        if level == "county":
            make_county(desk.clerk.membership)
        desk.clerk.opens("/")
        stopwatch.costs.clear()  # the first request imports the views
        desk.play_year()
        import_tables(desk, size, stopwatch, work)
        open_everything(desk.clerk.browser)
    return stopwatch.summed_up()


def is_over(name, usual, tenfold):
    budget = {"page": PAGE_MS, "sheet": SHEET_MS, "file": SHEET_MS}.get(name.split()[0])
    return (budget and usual.milliseconds > budget) or tenfold.milliseconds > max(TENFOLD * usual.milliseconds, PAGE_MS)


def report(level):
    """Return the lines about this code, and how many requests are over their budget."""
    with tempfile.TemporaryDirectory() as folder:
        set_up(Path(folder), f"sqlite:///{folder}/db.sqlite3")
        tenfold = costs_of(level, Size(*(TENFOLD * count for count in USUAL[level])))  # it pays for the warming up
        usual = costs_of(level, USUAL[level])
    names = sorted(usual.keys() & tenfold.keys(), key=usual.get, reverse=True)
    over = [name for name in names if is_over(name, usual[name], tenfold[name])]
    lines = [f"{name}: {usual[name]}; tenfold: {tenfold[name]}{' <' * (name in over)}\n" for name in names]
    return f"{''.join(lines)}{len(over)} of {len(names)} are over their budget.\n", len(over)


def ratios(present, earlier):
    """Yield, for the requests that both reports have, present ÷ earlier at both sizes; then the medians by kind."""
    now, then = ({name: times for name, *times in LINE.findall(text)} for text in (present, earlier))
    by_kind = defaultdict(list)
    for name in (name for name in now if name in then):
        usual, tenfold = (int(one) / max(int(other), 1) for one, other in zip(now[name], then[name], strict=True))
        by_kind[name.split()[0]].append((usual, tenfold))
        yield f"{name}: {usual:.2f}; tenfold: {tenfold:.2f}\n"
    for kind, pairs in by_kind.items():
        usual, tenfold = map(statistics.median, zip(*pairs, strict=True))
        yield f"median of {len(pairs)} of the kind {kind}: {usual:.2f}; tenfold: {tenfold:.2f}\n"


def main(level, earlier=""):
    with sources(earlier) as (_present, *others):
        command = [".venv/bin/python", "-m", "tests.bench.offices", level]
        beside = [subprocess.Popen(command, cwd=source, stdout=subprocess.PIPE, text=True) for source in others]
        text, over = report(level)
        sys.stdout.write(text)
        for process in beside:
            before = process.communicate()[0]
            sys.stdout.writelines([f"\n÷ {earlier}, where {before.splitlines()[-1]}\n", *ratios(text, before)])
    return int(bool(over))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if sys.argv[1:2] in ([level] for level in USUAL) else __doc__)
