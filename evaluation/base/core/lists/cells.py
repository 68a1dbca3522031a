"""Reads the cells of a list as django-tables2 does, but inspects each column once instead of each cell."""

from collections.abc import Callable, Iterator, Sequence
from operator import attrgetter
from typing import Any

from django.core.exceptions import ObjectDoesNotExist
from django.db.models import Model
from django.utils.encoding import force_str
from django_tables2 import Column
from django_tables2.utils import Accessor, signature


def exportable(table: Any) -> dict[str, Any]:
    """Return the columns that can be exported, by name."""
    return {column.name: column for column in table.columns.iterall() if not column.column.exclude_from_export}


def values_of(table: Any, names: Sequence[str] | None = None) -> Iterator[list[Any]]:
    """Yield the heading row and then the data rows of the Excel file.

    An empty name in `names` gives an empty column.
    """
    by_name = exportable(table)
    usual = [name for name in by_name if name not in table.optional]
    columns = [by_name[name] if name else None for name in (usual if names is None else names)]
    yield [str(column.header) if column else "" for column in columns]
    cells: list[Callable[[Any], object]] = []
    for row in table.rows:
        cells = cells or [_value_of(column, table, row.record) for column in columns]
        yield [force_str(cell(row), strings_only=True) for cell in cells]


def _value_of(column: Any, table: Any, example: object) -> Callable[[Any], object]:
    if column is None:
        return lambda _row: None
    is_default = getattr(column.value, "__func__", None) is Column.value  # the default only calls `render`
    convert = column.column.render if is_default else column.value
    read, (wanted, anything) = reader(column, example), signature(convert)
    given = {"column": column.column, "bound_column": column, "table": table}

    def value(row: Any) -> object:
        cell_value = read(row.record) if anything or "value" in wanted else None
        facts = {"value": cell_value, "record": row.record, "bound_row": row, **given}
        return convert(**(facts if anything else {name: facts[name] for name in wanted}))

    return value


def reader(column: Any, example: object) -> Callable[[Any], object]:
    """Return a function that reads this column's value from a record. For a field with choices it gives the label."""
    path = Accessor(column.accessor)

    attribute = attrgetter(".".join(path.bits)) if isinstance(example, Model) else None

    def read(record: Any) -> object:
        try:
            if attribute and not callable(value := attribute(record)):
                return value
        except ObjectDoesNotExist:
            return None
        except AttributeError:
            pass  # fall back on the library's accessor, which handles more cases but is ten times slower
        try:
            return path.resolve(record)
        except AttributeError, KeyError, TypeError, ValueError:
            return None  # the column decides whether this is an error

    if not isinstance(example, Model) or not (labels := dict(getattr(path.get_field(example), "flatchoices", ()))):
        return read
    label_of = {value: str(label) for value, label in labels.items()}  # in the active language

    def read_choice(record: Any) -> object:
        value = read(record)
        return label_of.get(value, value)

    return read_choice


def percent_of(share: str) -> float | None:
    """Return the number in a text such as “74.7%”, for Excel. Return None if the text is not a percentage."""
    return float(share.removesuffix("%")) if share.endswith("%") else None
