"""Parses spreadsheets of ratings and of earlier years' outcomes. Pure."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal, InvalidOperation

from evaluation.appraisal.rules import HUNDRED, Source
from evaluation.roster.parsing.cells import squeezed
from evaluation.roster.parsing.findings import Finding, Findings
from evaluation.roster.parsing.plain import PlainLine, read_plain

MOST_POINTS = 10_000
EARLIER = {"姓名": "name", "年度": "year", "年份": "year", "得分": "points", "积分": "points", "等次": "band"}


@dataclass(frozen=True, slots=True)
class Earlier:
    """An earlier year's outcome, with points, a band or both."""

    row: int
    name: str
    year: int
    points: Decimal | None
    band: str


@dataclass(frozen=True, slots=True)
class Rated:
    """One person's score from one source."""

    row: int
    name: str
    source: str
    points: Decimal


def read_earlier(data: bytes) -> tuple[list[Earlier], list[Finding]]:
    """Read earlier years' outcomes. Raises UnreadableFile."""
    findings = Findings()
    found = [_earlier(line) for line in read_plain(data, EARLIER, {"year"}, findings)]
    return found, findings.all


def _earlier(line: PlainLine) -> Earlier:
    written = squeezed(line.cell("points"))
    points = line.read("points", _points, "points_unreadable") if written else None
    year = line.read("year", _year, "year_unreadable") or 0
    return Earlier(line.row, line.name, year, points, squeezed(line.cell("band")))


def read_ratings(data: bytes, sources: Iterable[Source]) -> tuple[list[Rated], list[Finding]]:
    """Read each source's scores from the column with its title. Raises UnreadableFile."""
    findings, columns = Findings(), {source.title: source.key for source in sources}
    found = [
        Rated(line.row, line.name, key, points)
        for line in read_plain(data, {"姓名": "name"} | columns, (), findings)
        for key in columns.values()
        if squeezed(line.cell(key)) and (points := line.read(key, _rating, "rating_unreadable")) is not None
    ]
    return found, findings.all


def _points(value: object) -> Decimal | None:
    try:
        points = Decimal(squeezed(value).removesuffix("分"))
    except InvalidOperation:
        return None
    return points if points.is_finite() and abs(points) < MOST_POINTS else None


def _rating(value: object) -> Decimal | None:
    points = _points(value)
    return points if points is not None and 0 <= points <= HUNDRED else None


def _year(value: object) -> int | None:
    """Parse 2025, 2025年 or 2025年度."""
    year = re.fullmatch(r"(20\d\d)(?:年度?)?", squeezed(value))
    return int(year[1]) if year else None
