"""Parses tables from HTML or legacy Excel XML, filling merged cells as a spreadsheet program would."""

from html.parser import HTMLParser

Grid = list[list[object]]
WIDEST, LONGEST = 200, 20_000  # maximum span of a merged cell
OLDER_XML = {"row": "tr", "cell": "td"}


def tables_in(text: str) -> list[Grid]:
    """Every table with something in it."""
    reader = _Reader()
    reader.feed(text)
    reader.close()
    return [table for table in reader.tables if any(map(any, table))]


class _Reader(HTMLParser):
    """Vertically merged cells repeat in each row; horizontally merged cells fill only their first column."""

    def __init__(self) -> None:
        super().__init__()
        self.tables: list[Grid] = []
        self._below: dict[int, tuple[int, str]] = {}  # column → how many lines it still reaches, and its text
        self._words: list[str] | None = None
        self._span = (1, 1)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        tag = OLDER_XML.get(tag, tag)
        if tag == "table":
            self.tables.append([])
            self._below = {}
        elif tag == "tr" and self.tables:
            self._end_cell()
            self.tables[-1].append([])
        elif tag in ("td", "th") and self.tables and self.tables[-1]:
            self._end_cell()
            given = {name: int(value) for name, value in attrs if value and value.isdecimal()}
            down = given.get("rowspan") or given.get("ss:mergedown", 0) + 1
            self._span = (min(down, LONGEST), min(given.get("colspan") or given.get("ss:mergeacross", 0) + 1, WIDEST))
            self._words = []
            while len(self.tables[-1][-1]) + 1 < given.get("ss:index", 0) <= WIDEST:
                self.tables[-1][-1].append("")
        elif tag in ("br", "p", "div") and self._words:  # a line within the cell
            self._words.append(" ")

    def handle_endtag(self, tag: str) -> None:
        tag = OLDER_XML.get(tag, tag)
        if tag in ("td", "th", "tr", "table"):
            self._end_cell()
        if tag == "tr" and self.tables and self.tables[-1]:
            self._fill_joined()

    def handle_data(self, data: str) -> None:
        if self._words is not None:
            self._words.append(data)

    def _end_cell(self) -> None:
        if self._words is None:
            return
        text, (down, across), self._words = "".join(self._words).strip(), self._span, None
        line = self._fill_joined()
        if down > 1:
            self._below |= {len(line) + place: (down - 1, "" if place else text) for place in range(across)}
        line += [text, *[""] * (across - 1)]

    def _fill_joined(self) -> list[object]:
        """Append cells that span down from earlier rows at the current position."""
        line = self.tables[-1][-1]
        while (joined := self._below.get(len(line))) is not None and joined[0] > 0:
            self._below[len(line)] = (joined[0] - 1, joined[1])
            line.append(joined[1])
        return line
