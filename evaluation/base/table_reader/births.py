"""Months of birth that Excel has changed. What one cell leaves open, the rest of its column may tell."""

import re
from collections.abc import Sequence

from evaluation.base.table_reader.cells import text_of
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.rows import Line

FIELD = "birth_month"
AGES = range(18, 101)  # 18 is the age of voting and of standing for election (选举法 art. 4)
EARLIEST = 1915  # where the year is not known: 1975.03 in a date cell is a day of 1905
_YEAR_AND_MONTH = re.compile(r"(19[3-9]\d|200\d)([1-9])")


def settle_months(lines: Sequence[Line], column: str, findings: Findings) -> None:
    """1973.1 is October beside 1973.05. 19753 is March 1975 beside 198210, and a day of 1954 beside 27468."""
    months = {line.row: text_of(line.cells.get(FIELD)) for line in lines}
    written = " ".join(months.values())
    keeps_noughts, pads_months = re.search(r"\d{4}\.10\b", written), re.search(r"\d{4}\.0\d", written)
    has_months = any(re.fullmatch(r"\d{6}", text) for text in months.values())
    has_days = any(re.fullmatch(r"\d{5}", text) and not _YEAR_AND_MONTH.fullmatch(text) for text in months.values())
    for line in lines:
        text, code = months[line.row], ""
        if isinstance(line.cells.get(FIELD), float) and re.fullmatch(r"\d{4}\.1", text) and not keeps_noughts:
            line.cells[FIELD], code = (f"{text}0", "") if pads_months else (None, "month_unclear")
        elif (parts := _YEAR_AND_MONTH.fullmatch(text)) and (has_months or not has_days):
            is_month = has_months and not has_days
            line.cells[FIELD], code = (f"{parts[1]}-{parts[2]}", "") if is_month else (None, "birth_implausible")
        if code:
            findings.warn(code, line.row, column, value=text, field=FIELD)


def is_plausible(month: str, this_year: int = 0) -> bool:
    """Whether somebody born in this month (YYYY-MM) can be on a list."""
    year = int(month[:4])
    return this_year - year in AGES if this_year else EARLIEST <= year < EARLIEST + AGES.stop
