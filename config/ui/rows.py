"""The rows of a list. In Python, not in a template: on a page of fifty rows they were three quarters of the work."""

from datetime import date
from html import escape
from typing import TYPE_CHECKING, Any

from django.forms.utils import flatatt
from django.utils.formats import localize
from django.utils.html import conditional_escape, format_html
from django.utils.safestring import mark_safe
from django_tables2.utils import signature

from config.ui import dates
from evaluation.base.core.lists.cells import reader

if TYPE_CHECKING:
    from collections.abc import Callable

    from django.utils.safestring import SafeString

    from evaluation.base.core.tables import Table


def rows_of(table: Table) -> SafeString:
    """The page's rows; the first cell names its row, on a phone each of the others stands beside its heading."""
    rows = list(table.paginated_rows)
    cells = [_cell_of(column, table, rows[0].record, first=not n) for n, column in enumerate(table.columns) if rows]
    written = "".join(f"<tr>{''.join(cell(row) for cell in cells)}</tr>\n" for row in rows)
    return mark_safe(written)  # noqa: S308 - each cell is escaped


def str_of(value: object) -> str:
    """A value as people read it: a date in words, nothing for None."""
    if isinstance(value, str):
        return value
    return dates.friendly(value) if isinstance(value, date) else "" if value is None else str(localize(value))


def _cell_of(column: Any, table: Table, example: object, *, first: bool) -> Callable[[Any], str]:
    """What writes the cells of a column: whatever is the same in every row is found out here, once."""
    read, (wanted, anything), render = reader(column, example), signature(column.render), column.render
    link = column.link
    of_link = flatatt(link.attrs or {}) if link else ""
    given = {"column": column.column, "bound_column": column, "table": table}
    if first:
        begin, end = '<th scope="row">', "</th>"
    else:
        begin, end = format_html('<td data-label="{}" {}>', column.header, column.attrs["td"].as_html()), "</td>"

    def write(row: Any) -> str:
        facts = {
            "value": read(row.record) if anything or link or "value" in wanted else None,
            "record": row.record,
            "bound_row": row,
            **given,
        }
        content = render(**(facts if anything else {name: facts[name] for name in wanted}))
        if link and (url := link.compose_url(**facts)):
            return f'{begin}<a href="{escape(url)}"{of_link}>{conditional_escape(content)}</a>{end}'
        return f"{begin}{conditional_escape(str_of(content))}{end}"

    return write
