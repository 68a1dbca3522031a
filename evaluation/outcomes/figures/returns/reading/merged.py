"""A figure in a cell that is merged over several rows counts once. The sandbox repeats it in each of them."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import Header
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import Sheet
from evaluation.outcomes.figures.returns import columns

if TYPE_CHECKING:
    from evaluation.outcomes.figures.returns.reading.tables import Row

_WITHOUT_LEVEL = {column.field for column in (*columns.OFFICE_FIGURES, *columns.OF_ONE_LEVEL)}


def counted_once(
    rows: Sequence[Row], roles: Mapping[int, str], header: Header, sheet: Sheet, findings: Findings
) -> list[Row]:
    """Return the rows, and a row without a level for what several levels share. `roles`: place → a figure's field."""
    values = {row.row: dict(row.values) for row in rows}
    by_line = {row.row % SHEET: row for row in rows}
    shared: dict[int, dict[str, object]] = defaultdict(dict)
    for top, place, bottom in sheet.merged:
        if (role := roles.get(place)) is None:
            continue
        spanned = [by_line[line] for line in range(top, min(bottom, len(sheet.cells)) + 1) if line in by_line]
        if not spanned[1:] or not (figure := spanned[0].figure(role)):
            continue
        if len({row.office for row in spanned}) > 1:
            reason = _(
                "One cell gives “%(column)s” as %(figure)s for several offices. Give each office its own figure."
            )
            reason %= {"column": header.word_at(place), "figure": figure}
            for row in spanned:
                findings.error("refused", row.row, header.word_at(place), reason=reason)
            continue
        is_of_several_levels = role not in _WITHOUT_LEVEL and len({row.text("level") for row in spanned}) > 1
        for row in spanned if is_of_several_levels else spanned[1:]:
            values[row.row].pop(role, None)
        if is_of_several_levels:
            shared[spanned[0].row][role] = figure
    apart = [
        replace(row, values={"year": row.text("year"), **shared[row.row]}, dashes=())
        for row in rows
        if row.row in shared
    ]
    return [*(replace(row, values=values[row.row]) for row in rows), *apart]
