"""Every page that a role can reach by links, in both languages: whole, light, translated, without dead ends."""

import io
import re
import zipfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from functools import cache

import pytest
from django.db import connection
from django.test import Client
from django.urls import NoReverseMatch, Resolver404, get_resolver, resolve, reverse

from documents.conversion.libreoffice import LibreOfficeMissing, to_pdf
from documents.tables import MEDIA_TYPE
from evaluation.base.core.models import Job
from evaluation.base.core.pages.site_map import guide_entries
from evaluation.base.roster.models import Membership
from evaluation.outcomes.points.ledger.posting import bring_up_to_date
from evaluation.outcomes.points.models import YearCount
from tests.architecture.reading import Page, everything_in_the_database, faulty_controls
from tests.menus import QUERIES_OF_MENU, QUERIES_OF_OWN_STEPS
from tests.year import Year

pytestmark = [pytest.mark.sweep, pytest.mark.first]
LARGEST = 100 * 1024  # bytes of HTML
QUERIES = 25  # a page with a query for each row has more in the rehearsed year
# Excel files that sum up a whole year; a worker makes those of a large one
OF_A_YEAR = {"figures as Excel": 35, "own_return as Excel": 35, "export_archive_index": 40}
# pages that gather a whole paper, and the table of the whole term
DO_MORE = {"letter": 130, "write_paper": 130, "kept_copy": 130, "final_version of the office": 40, "term_table": 50}
DO_MORE |= {"assessment": 60, "year_outcome": 50}  # they gather every stage of a year: see test_at_a_glance.py
DO_MORE["points_of"] = 30  # one query for each source of points, beside a group leader's menu
DO_MORE["own_return"] = DO_MORE["own_figures"] = OF_A_YEAR["own_return as Excel"]  # they show that whole file
MACHINE_DATE = re.compile(r"\b20\d\d-\d\d-\d\d\b")
END_TAG = b"&lt;/"  # as it stands in the XML of a cell
OF_ONE = re.compile(r"\?(?:about|meeting)=")  # another page under the same name
InData = Callable[[str], bool]
ALIKE = 2  # so many pages of one name are looked at, one in the middle of the year: others are made alike
CLOSED = (403, 404, 405)
INLINE = re.compile(r"""<[^>]*\s(?:style|on[a-z]+)=|<script(?![^>]*\bsrc=)|<style""")
# when a year is under way, those who do its work
WORKING = ("organiser", "group_leader", "deputy")
BALLOTS = ("enter_paper",)  # a teller types them blind
IN_THE_MIDDLE = ("cycle.meeting",)
ROLES = ["organiser", "group_leader", "deputy", "collector", "teller", "presidium", "administrator"]


@pytest.fixture
def copies_compared(monkeypatch):
    """No worker runs here, and until it has, a page itself gathers the few papers that the walk has downloaded."""
    monkeypatch.setattr("evaluation.cycle.archive.comparing.outdated.comparisons", lambda _plan: Job.objects.none())


def _views() -> Iterator[str]:
    """The addresses of all named pages that need no argument."""
    for name in get_resolver().reverse_dict:
        if isinstance(name, str):
            try:
                yield reverse(name)
            except NoReverseMatch:
                continue


def _walk(client: Client, language: str, in_data: InData, alike: Counter[str], *, most: int = ALIKE) -> Iterator[str]:
    """From every view along every link: the faults of all pages that are passed. `alike` counts those of one name."""
    client.cookies["django_language"] = language
    waiting = dict.fromkeys(sorted(_views()), "")
    seen: set[str] = set()
    while waiting:
        path, came_from = waiting.popitem()
        seen.add(path)
        name = _name(path)
        alike[kind := name + "".join(OF_ONE.findall(path))] += 1
        if alike[kind] > most:
            continue
        answer, queries = _visit(client, path)
        assert answer.status_code < 500, path
        if came_from and answer.status_code in CLOSED:
            yield f"{came_from} leads to {path}, which answers {answer.status_code}"
        if answer.status_code in (301, 302):
            _wait(waiting, seen, {answer["Location"]}, path)
        elif answer.streaming:
            for close in vars(answer)["_resource_closers"]:  # close() itself would close the test's database too
                close()
        elif answer.get("Content-Type") == MEDIA_TYPE:
            yield from (f"{path}: {fault}" for fault in _faults_of_workbook(answer.content, name, queries))
        elif answer.get("Content-Type", "").startswith("text/html"):
            text = answer.content.decode()
            if "<html" in text:
                page = Page(path, text)
                # without LibreOffice a paper is gathered before a page refuses its PDF; papers have no such limit
                counted = 0 if "pdf" in path and answer.status_code == LibreOfficeMissing.status else queries
                yield from (f"{path}: {fault}" for fault in _faults(page, text, counted, in_data))
                _wait(waiting, seen, page.links(), path)


def _visit(client, path):
    """The answer, and how many queries it took. Django's log of queries would quote every value as well."""
    sent = []

    def count(execute, sql, *more):
        sent.append(sql)
        return execute(sql, *more)

    with connection.execute_wrapper(count):
        return client.get(path), len(sent)


@cache
def _name(path: str) -> str:
    """The name of the page behind an address; "" when there is none."""
    try:
        name = str(resolve(path.partition("?")[0]).view_name)
    except Resolver404:
        return ""
    of_the_office = name == "final_version" and path.startswith("/papers/office/")
    return name + " of the office" * of_the_office + " as Excel" * ("format=xlsx" in path)


def _wait(waiting: dict[str, str], seen: set[str], paths: Iterable[str], came_from: str) -> None:
    fresh = [path for path in paths if path.startswith("/") and path not in seen and path not in waiting]
    waiting.update(dict.fromkeys(fresh, came_from))


@pytest.fixture(autouse=True)
def _no_copies_of_contexts(monkeypatch):
    monkeypatch.setattr("django.test.client.store_rendered_templates", lambda *_args, **_more: None)


@pytest.fixture
def one_pdf(monkeypatch: pytest.MonkeyPatch) -> None:
    """LibreOffice needs seconds to start: it converts the first file of each format. `tests/golden` has all papers."""
    made: dict[str, list[bytes]] = {}

    def convert(files: list[bytes], ending: str = "docx") -> list[bytes]:
        return made.get(ending) or made.setdefault(ending, to_pdf(files, ending=ending))

    for module in ("evaluation.base.core.papers", "documents.pictures.pdf"):
        monkeypatch.setattr(f"{module}.to_pdf", convert)


# the page of the hall looks up this computer's own address by a UDP socket that sends nothing
@pytest.mark.allow_hosts(["127.0.0.1", "::1", "localhost", "192.0.2.1", "10.255.255.255"])
@pytest.mark.usefixtures("one_pdf", "copies_compared")
@pytest.mark.timeout(1200)  # some thousand pages, beside the other parts of `make test`
def test_every_page_of_every_role(rehearsed: Callable[[str], Year], signed_in: Callable[[Membership], Client]) -> None:
    faults: dict[str, None] = {}
    second = connection.vendor != "sqlite"
    for until in ("",) if second else (*IN_THE_MIDDLE, ""):
        year, seen_in_english = rehearsed(until), Counter[str]()
        for counted in YearCount.objects.all():  # as at night; else the page that the walk meets first counts anew
            bring_up_to_date(counted.congress, counted.year)
        in_data = everything_in_the_database()
        for role in WORKING if until else ROLES:
            most = ALIKE if role in WORKING and not (until or second) else 1
            walks = [_walk(signed_in(year.people[role]), "zh-hans", in_data, Counter(), most=most)]
            if not (until or second):  # a page says the same in English to everybody who sees it
                walks.append(_walk(signed_in(year.people[role]), "en", in_data, seen_in_english))
            faults |= dict.fromkeys(f"{until} {role}: {fault}" for found in walks for fault in found)
    assert not faults, "\n".join(faults)


@pytest.mark.django_db
@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_every_page_of_a_passer_by(language: str) -> None:
    assert not list(_walk(Client(), language, lambda _words: False, Counter()))


@pytest.mark.django_db
@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_every_guide(language):
    """A walk reads two of them, whichever it meets first."""
    client = Client(headers={"accept-language": language})
    paths = [path for path in Page("/help/", client.get("/help/").text).links() if _name(path) == "guide"]
    assert len(paths) == len(guide_entries)
    texts = {path: client.get(path).text for path in paths}
    faults = {path: list(_faults(Page(path, text), text, 0, lambda _words: False)) for path, text in texts.items()}
    assert {path: found for path, found in faults.items() if found} == {}


def _faults(page: Page, text: str, queries: int, in_data: InData) -> Iterator[str]:
    if len(text.encode()) > LARGEST:
        yield f"{len(text.encode())} bytes"
    if queries > DO_MORE.get(_name(page.path), QUERIES) + QUERIES_OF_MENU + QUERIES_OF_OWN_STEPS:
        yield f"{queries} queries"
    if found := INLINE.search(text):
        yield f"inline: {found.group(0)[-60:]}"
    if len(page.root.findall(".//h1")) != 1:
        yield f"{len(page.root.findall('.//h1'))} headings of the first rank"
    yield from _doubled(page)
    if _name(page.path) not in BALLOTS:
        yield from faulty_controls(page.root)
    ids = Counter(str(element.get("id")) for element in page.root.iter() if element.get("id"))
    if twice := [name for name, count in ids.items() if count > 1]:
        yield f"two elements of one id, so that labels point wrong: {', '.join(twice)}"
    for words in filter(MACHINE_DATE.search, page.words):
        yield f"a date as machines write it: {words.strip()}"
    if not " ".join(page.root.findtext(".//title", "").split()).split(" · ")[0]:
        yield "no title"
    for words in page.untranslated(in_data):
        yield f"not translated: {words}"


def _faults_of_workbook(content, name, queries):
    if queries > OF_A_YEAR.get(name, QUERIES):
        yield f"{queries} queries"
    with zipfile.ZipFile(io.BytesIO(content)) as parts:
        if any(END_TAG in parts.read(part) for part in parts.namelist()):
            yield "the markup of a page in a cell"


def _doubled(page: Page) -> Iterator[str]:
    if len(actions := page.main_actions()) > 1:
        yield f"several main actions: {', '.join(actions)}"
    if repeated := page.links_twice():
        yield f"a link twice: {', '.join(repeated)}"


def test_a_second_main_action_and_a_repeated_link_are_noticed():
    body = """<a class="button primary" href="/a/">甲</a><button class="primary">乙</button><a href="/a/">丙</a>
    <a href="/b/">丁</a><a href="/c/">丁</a><ul><li><a href="/a/">戊</a></li></ul>
    <details><button class="primary">己</button></details>"""
    page = Page("/", f"<html><body><main>{body}</main></body></html>")
    assert page.main_actions() == ["甲", "乙"]
    assert set(page.links_twice()) == {"甲", "丙", "丁"}
