"""A sheet as HTML. Text boxes and ticks are written here, since a template for each takes seconds for 400 rows."""

from dataclasses import dataclass
from html import escape
from typing import TYPE_CHECKING, Any

from django import forms
from django.template.loader import render_to_string
from django.utils.html import conditional_escape, format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from documents.forms.sent_once import SHEET_MARK
from evaluation.base.table_reader.common_columns import DAY, DEPUTY
from evaluation.base.table_reader.layouts import NO, NUMBERING, YES
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, OpenChoiceCell, OwnTickCell, SubjectCell, TextCell

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow

_NUMBER = "__number__"  # sheet.js puts the number of a row that it adds here
_USUAL_HEADINGS = {"about": DEPUTY, "day": DAY}
_KNOWN_WORDS = {"numbering": NUMBERING, "yes": sorted(YES), "no": sorted(NO)}
_STYLED_KINDS = {"text", "day", "tick", "list"}
_KINDS = (
    (TextCell, "text"),
    (DayCell, "day"),
    (SubjectCell, "name"),
    (ChoiceCell, "choice"),
    (forms.BooleanField, "tick"),
    (forms.MultipleChoiceField, "list"),
)


@dataclass(frozen=True, slots=True)
class _Column:
    name: str
    label: str
    kind: str
    choices: list[str]
    is_key: bool
    placeholder: str
    words: tuple[str, ...]
    like: str
    is_folded: bool
    ticks_all: bool


def table_of(sheet: Sheet) -> SafeString:
    shown = [name for name, field in sheet.columns.items() if not field.widget.is_hidden]
    columns = [_column(sheet, name, place) for place, name in enumerate(shown)]
    new_row = _("Row %s")
    faulty = set(sheet.faulty_rows)
    rows = [_row(row, columns, new_row % place, is_faulty=row in faulty) for place, row in enumerate(sheet.rows, 1)]
    blank = _row(sheet.row_class(sheet, f"new{_NUMBER}"), columns, new_row % _NUMBER) if sheet.blank_rows else ""
    facts: dict[str, object] = {"columns": columns, "rows": SafeString("\n".join(rows)), "blank": SafeString(blank)}
    facts["has_folded"] = any(column.is_folded for column in columns)
    facts["may_repeat"] = sheet.row_class.may_repeat
    table = render_to_string("plan/sheet_table.html", {**facts, **_KNOWN_WORDS})
    return format_html('<input type="hidden" name="{}" value="yes">{}', SHEET_MARK, SafeString(table))


def _column(sheet: Sheet, name: str, place: int) -> _Column:
    field = sheet.columns[name]
    heading = sheet.row_class.headings.get(name, _USUAL_HEADINGS.get(name))
    return _Column(
        name,
        str(field.label),
        next((kind for field_class, kind in _KINDS if isinstance(field, field_class)), "short"),
        [str(label) for _key, label in field.choices] if isinstance(field, ChoiceCell) else [],
        is_key=place == 0 or name in sheet.row_class.identified_by,
        placeholder=_("As for all") if name in sheet.fields else "",
        words=heading.words if heading else (),
        like=heading.like if heading else "",
        is_folded=name in sheet.folded,
        ticks_all=isinstance(field, forms.BooleanField) and not isinstance(field, OwnTickCell),
    )


def _row(row: SheetRow, columns: list[_Column], numbered: str, *, is_faulty: bool = False) -> str:
    heading = row.known.get(columns[0].name)
    errors = row.errors if is_faulty else {}
    hidden = "".join(row[name].as_widget() for name, field in row.fields.items() if field.widget.is_hidden)
    cells, folded = [], []
    for column in columns:
        label = escape(column.label)
        if column.name in row.fields:
            inside = _control(row, column, f"{row.name or numbered} {column.label}", errors.get(column.name))
        else:
            inside = _known(row.known.get(column.name, ""), is_bare=column is columns[0] or column.is_folded)
        inside = f"{inside}{hidden if column is columns[0] else ''}"
        about = f'data-label="{label}"' + f' data-kind="{column.kind}"' * (column.kind in _STYLED_KINDS)
        if column.is_folded:
            folded.append(f"<p {about}>{inside}</p>")
        else:
            is_heading = heading and column is columns[0]
            cell = f"<td {about}>{inside}</td>" if inside else "<td></td>"
            cells.append(f'<th scope="row">{inside}</th>' if is_heading else cell)
    further = ""
    if folded:
        names = [column.name for column in columns if column.is_folded and column.name in row.fields]
        is_open = bool(names) and (row.is_unfolded or _needs_look(row, names, errors))
        has_more = names or any(row.known.get(column.name) for column in columns if column.is_folded)
        cells.append(f"<td>{_more_button(row.name or numbered, is_open=is_open) if has_more else ''}</td>")
        further = f'<tr data-more{" data-open" * is_open}><td colspan="{len(cells)}">{"".join(folded)}</td></tr>'
    faults = "".join(f'<p class="errorlist">{escape(str(fault))}</p>' for fault in errors.get("__all__", ()))
    if below := f"{faults}{conditional_escape(row.below)}":
        further += f'<tr><td colspan="{len(cells)}">{below}</td></tr>'
    marks = " data-new" * (row.item is None) + " data-faulty" * is_faulty
    return f'<tbody id="{escape(str(row.prefix))}"{marks}><tr>{"".join(cells)}</tr>{further}</tbody>'


def _known(shown: object, *, is_bare: bool) -> str:
    """Wrap the text of an ordinary cell, which has no padding of its own so that a control fills it."""
    text = conditional_escape(str(shown))
    return text if is_bare or not text else f"<div>{text}</div>"


def _needs_look(row: SheetRow, names: Collection[str], errors: Collection[str]) -> bool:
    """Return whether one of these cells came back with a fault, or with something that was typed into it."""
    return any(name in errors or (row.is_bound and row.is_entered(row[name])) for name in names)


def _more_button(name_of_row: str, *, is_open: bool) -> str:
    more, state = _("More"), "true" if is_open else "false"
    label = escape(f"{name_of_row} {more}")
    return f'<button type="button" class="link" aria-expanded="{state}" aria-label="{label}">{more}</button>'


def _control(row: SheetRow, column: _Column, label: str, errors: Sequence[Any] | None) -> str:
    cell, field = row[column.name], row.fields[column.name]
    attributes: dict[str, object] = {"aria-label": label}
    faults = ""
    if errors:
        attributes |= {"id": cell.auto_id, "aria-invalid": "true", "aria-describedby": f"{cell.auto_id}_error"}
        faults = f'<span class="errorlist" id="{cell.auto_id}_error">{escape(" ".join(errors))}</span>'
    kind = type(field.widget)
    if kind not in (forms.TextInput, forms.Textarea, forms.CheckboxInput):
        return f"{cell.as_widget(attrs=attributes)}{faults}"  # type: ignore[arg-type]
    if column.choices:
        attributes |= {"list": f"choices-{column.name}"}
    if column.placeholder and kind is not forms.CheckboxInput:
        attributes["placeholder"] = field.widget.attrs.get("placeholder", column.placeholder)
    attributes = {"name": cell.html_name, **field.widget.attrs, **attributes}
    if isinstance(field, ChoiceCell) and not isinstance(field, OpenChoiceCell):  # the save names any other text
        attributes.pop("maxlength", None)
    if "maxlength" in attributes:
        attributes["data-longest"] = attributes.pop("maxlength")
    written = "".join(f' {name}="{escape(str(value))}"' for name, value in attributes.items() if value != "")
    value = cell.value()
    if kind is forms.CheckboxInput:
        return f'<input type="checkbox"{written}{" checked" * bool(value)}>{faults}'
    text = escape("" if value is None else str(value))
    if kind is forms.Textarea:
        return f"<textarea{written}>\n{text}</textarea>{faults}"
    return f'<input type="text"{written} value="{text}">{faults}'
