"""Finds the addresses of the marked rows by itself, and the markers in whatever an address answers."""

import base64
import html
import io
import re
import zipfile
from collections import Counter, defaultdict
from urllib.parse import parse_qsl, unquote, urljoin, urlsplit

from django.apps import apps
from django.urls import Resolver404, get_resolver, resolve

from tests.architecture.private_facts.planting import MARKERS, SEARCH
from tests.architecture.test_permissions import names_of

FACT_OF = {marker: fact for fact, markers in MARKERS.items() for marker in markers}
TEXT_MARKER = re.compile(rb"QZ\d+X")
# a figure must stand alone: digests and the coordinates of a picture hold digits too
FIGURES = {
    marker: re.compile(rf"{re.escape(marker)}(?<![\w.#-]{re.escape(marker)})(?![0-9a-z.])".encode())
    for marker in FACT_OF
    if not TEXT_MARKER.fullmatch(marker.encode())
}
LINK = re.compile(r'(?:href|src|hx-get)="([^"#]+)')
DRAWN_FILE = re.compile(rb'<div id="paper" [^>]*data-file="([^"]*)"')
# In the list of filed papers, a file's size stands in the column before the last. It may happen to be a planted figure.
SIZE_OF_PAPER = re.compile(rb'<c r="G\d+"[^>]*><v>\d+</v></c>')
ARGUMENT = re.compile(r"<(?:\w+:)?\w+>")
ROUTES = {name: f"/{address}" for address, name in names_of(get_resolver())}
SAME_ROWS = {"sort", "page", "next", "per_page"}  # a query with one of these shows nothing new
UNMARKED = 2  # so many addresses of a route are tried that name no marked row


def facts_in(data):
    """Word, Excel and ZIP files are unpacked, also inside one another and inside the frame that draws one."""
    if drawn := DRAWN_FILE.search(data):
        return facts_in(base64.b64decode(drawn[1])) | facts_in(data.replace(drawn[0], b""))
    if data[:4] != b"PK\x03\x04":
        markers = {marker.decode() for marker in TEXT_MARKER.findall(data)} & FACT_OF.keys()
        markers |= {marker for marker, figure in FIGURES.items() if figure.search(data)}
        return {FACT_OF[marker] for marker in markers}
    with zipfile.ZipFile(io.BytesIO(data)) as packed:
        return {
            fact for name in packed.namelist() for part in (name.encode(), packed.read(name)) for fact in facts_in(part)
        }


def _without_sizes(workbook):
    with zipfile.ZipFile(io.BytesIO(workbook)) as packed:
        return b"".join(SIZE_OF_PAPER.sub(b"", packed.read(name)) for name in packed.namelist())


def read(response):
    body = b"".join(response.streaming_content) if response.streaming else response.content
    # the size of a page may happen to be one of the planted figures
    headers = {name: value for name, value in response.headers.items() if name != "Content-Length"}
    is_list_of_papers = body[:2] == b"PK" and response.request["PATH_INFO"].endswith("/papers.xlsx")
    return body, facts_in(_without_sizes(body) if is_list_of_papers else body) | facts_in(
        unquote(str(headers)).encode()
    )


def codes_of_marked_rows():
    """Also those of copies, which is why the database is asked and not whoever planted them."""
    coded = (model for model in apps.get_models() if any(field.name == "code" for field in model._meta.fields))
    return {row["code"] for model in coded for row in model._base_manager.values() if facts_in(str(row).encode())}


class Addresses:
    """Hands out each address once. What one reader's page links to is tried by all readers.

    An address of a row brings all routes that begin alike, whether or not a page links to them.
    `marked`: codes and numbers of the rows that matter. `others`: codes of rows like them that hold no marker.
    """

    def __init__(self, marked, others):
        self.marked, self.others = set(map(str, marked)), set(others)
        self.waiting, self.known, self.names = [], set(), set()
        self.drawn = set()
        self.rows, self.unmarked = defaultdict(set), Counter()
        for name, route in ROUTES.items():
            if "<" not in route:
                self._add(name, route)
        self.waiting.insert(0, f"{ROUTES['find']}?q={SEARCH}")

    def __iter__(self):
        while self.waiting or self._add_unlinked():
            yield self.waiting.pop(0)

    def follow(self, address, page):
        for link in set(LINK.findall(page)):
            place = urlsplit(urljoin(address, html.unescape(link)))
            if not place.netloc and not place.scheme:
                self._consider(place.path, place.query)

    def _consider(self, path, query):
        address, asked = f"{path}?{query}".rstrip("?"), dict(parse_qsl(query))
        if address in self.known or SAME_ROWS & set(asked) or asked.get("as") == "pdf":
            return
        if self.others & set(re.findall(r"\w+", address)):
            return
        try:
            match = resolve(path)
        except Resolver404:
            return
        name, first = match.view_name, str(next(iter(match.kwargs.values()), ""))
        prefix = ROUTES[name].partition("<")[0]
        if first and first not in self.marked and first not in self.rows[prefix] and self.rows[prefix]:
            return
        numbers = {str(value) for value in list(match.kwargs.values())[1:] if isinstance(value, int)}
        if (query or numbers) and not self.marked & {*asked.values(), *numbers}:
            alike = name, first, path if query else "", tuple(sorted(asked))
            self.unmarked[alike] += 1
            if self.unmarked[alike] > UNMARKED:
                return
        self._add(name, address)
        self._add_view(match, path)
        if first and first not in self.rows[prefix]:
            self.rows[prefix].add(first)
            for sibling, route in ROUTES.items():
                if route.startswith(f"{prefix}<") and route.count("<") == 1:
                    self._add(sibling, ARGUMENT.sub(first, route))

    def _add_view(self, match, path):
        """A list draws one paper at a time, so the first paper of each kind brings the address that draws it."""
        if match.view_name == "paper" and (kind := match.kwargs["key"].partition("-")[0]) not in self.drawn:
            self.drawn.add(kind)
            self._add("view_paper", f"{path}view/")

    def _add_unlinked(self):
        """Routes that no page led to are tried with the rows of their kind, else with every marked row."""
        for name in sorted(set(ROUTES) - self.names):
            route = ROUTES[name]
            for first in sorted(self.rows[route.partition("<")[0]] or self.marked):
                self._add(name, ARGUMENT.sub("1", ARGUMENT.sub(first, route, count=1)))
        return bool(self.waiting)

    def _add(self, name, address):
        self.names.add(name)
        if address not in self.known:
            self.known.add(address)
            self.waiting.append(address)
