"""A ledger's date column may name a period: 上半年, 1-6月, 2026年. Pure."""

import re
from calendar import monthrange
from datetime import date

from evaluation.base.table_reader.cells import squeezed
from evaluation.outcomes.points.ledger.titles import PERIOD, months_in

_CELL = re.compile(rf"(?=.)(?:(?P<year>20\d\d)年度?)?(?P<period>{PERIOD})?")


def period_in(cell: object) -> str:
    """Return its words without the year; nothing for any other cell."""
    found = _CELL.fullmatch(squeezed(cell))
    return found["period"] or "全年" if found else ""


def end_of_period(cell: object, year: int) -> date | None:
    """`year` holds unless the cell has its own."""
    if not (found := _CELL.fullmatch(squeezed(cell))):
        return None
    year = int(found["year"] or year)
    month = months_in(period_in(cell))[-1]
    return date(year, month, monthrange(year, month)[1])
