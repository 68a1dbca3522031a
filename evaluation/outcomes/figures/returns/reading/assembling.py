"""Reads one file: whose returns it holds, for which year, and which of them each finding concerns."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from difflib import get_close_matches

from django.utils.translation import gettext as _

from documents.characters import one_line, printable
from documents.forms.fields import LONGEST_REASON
from evaluation.base.table_reader.cells import DASHES, NOTHING, squeezed
from evaluation.base.table_reader.days import year_in
from evaluation.base.table_reader.excerpts import guess_excerpt
from evaluation.base.table_reader.findings import Finding, Findings, Severity
from evaluation.base.table_reader.headers import chosen_fields
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import Sheet
from evaluation.cycle.result.sheets.questions import LEFT_OUT, ask, faulty_rows
from evaluation.outcomes.figures.returns import checks, columns
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.figures.returns.reading.offices import Offices, is_town, short_name
from evaluation.outcomes.figures.returns.reading.one_office import FIGURES, OfficeRows
from evaluation.outcomes.figures.returns.reading.parts import Part, Parts
from evaluation.outcomes.figures.returns.reading.tables import Row, Tables

_UNSTATED = "?"
_Key = tuple[str, str]  # the office and the year, as the file states them


@dataclass(slots=True)
class ReadReturn:
    """`row`: where it begins. `named_rows`: of `contents.named`. A year that nobody stated is 0."""

    contents: Contents
    row: int
    named_rows: tuple[int, ...]
    findings: list[Finding] = field(default_factory=list)  # about it alone
    filled_on: date | None = None  # 填报日期
    reasons: dict[str, str] = field(default_factory=dict)  # for which its conflicts are accepted, by their keys
    if_joined: Contents | None = None  # with the stored return, while the clerk is asked whether to join them


@dataclass(frozen=True, slots=True)
class ReadFile:
    """`general` are the findings that concern all its returns."""

    findings: Findings
    returns: list[ReadReturn]
    general: list[Finding]

    def is_good(self, read: ReadReturn) -> bool:
        return all(finding.severity is not Severity.ERROR for finding in (*self.general, *read.findings))


def read_returns(
    sheets: Sequence[Sheet], offices: Offices, year: int | None, answers: Mapping[str, str], file_name: str = ""
) -> ReadFile:
    """With no `offices`, any office may send; with no `year`, any year is right."""
    findings = Findings()
    findings.answers = dict(answers)
    parts, tables = Parts(offices, chosen_fields(answers)), Tables(offices, findings, year)
    _read_sheets(sheets, parts, tables, findings)
    _offer_columns(sheets, parts, findings)
    _complete(parts.all, offices, file_name)
    rows = [*tables.rows, *(row for part in parts.all for row in _labelled(part, findings))]
    grouped: dict[_Key, list[Row]] = defaultdict(list)
    for row in sorted(rows, key=lambda row: row.row):
        grouped[_sender(row, offices), row.text("year") or row.part.year].append(row)
    returns: dict[_Key, ReadReturn] = {}
    owners: dict[int, _Key] = {}
    own_findings: dict[int, _Key] = {}  # by place among the findings
    faulty = faulty_rows(findings)
    for key, own in grouped.items():
        before = len(findings.all)
        owners |= {row.row: key for row in own}
        others = _other_offices(key[0], own, offices, file_name if len(grouped) == 1 else "")
        if office := _office(key[0], own[0], others, offices, findings):
            office = "" if office == _UNSTATED else office
            returns[key] = _read_return(own, office, _year(key[1], own[0], year, findings), findings, faulty, offices)
        own_findings |= dict.fromkeys(range(before, len(findings.all)), key)
    for row_number, concerned in tables.about.items():
        if len(keys := {owners[row.row] for row in concerned}) == 1:
            owners[row_number] = keys.pop()
    if not grouped and not faulty:
        findings.error("refused", 0, reason=_no_figures())
    general = []
    for place, finding in enumerate(findings.all):
        if (owner := own_findings.get(place) or owners.get(finding.row)) is None:
            general.append(finding)
        elif owner in returns:
            returns[owner].findings.append(finding)
    return _without_empty(ReadFile(findings, list(returns.values()), general))


def _offer_columns(sheets: Sequence[Sheet], parts: Parts, findings: Findings) -> None:
    """If nothing was read, keep the likeliest table, so that somebody can name its columns in the preview."""
    if not findings.excerpts and not any(part.labels or part.format for part in parts.all):
        findings.excerpts += guess_excerpt(sheets, chosen_fields(findings.answers))


def _no_figures() -> str:
    return _("No figures were found. A return needs a column 姓名 and a column for each grade, or the blank's tables.")


def _without_empty(reading: ReadFile) -> ReadFile:
    """An office of which every figure is unknown has not reported. Beside others it is only named."""
    for read in list(reading.returns):
        if read.contents == Contents(read.contents.office, read.contents.year) and reading.is_good(read):
            reading.returns.remove(read)
            reason = _("No figure is stated for %s, so it is left out.") % read.contents.office
            severity, reason = (Severity.WARNING, reason) if reading.returns else (Severity.ERROR, _no_figures())
            reading.general.append(Finding(severity, "refused", read.row, facts={"reason": reason}))
    return reading


def _read_return(
    rows: Sequence[Row], office: str, year: int, findings: Findings, faulty: set[int], offices: Offices
) -> ReadReturn:
    """Each conflict is an error that asks for a reason, until the answers give one."""
    before, reader = len(findings.all), OfficeRows(rows, findings, faulty)
    contents, named_rows = reader.contents(office, year, offices)
    filled_on = next(filter(None, (row.part.filled_on for row in rows)), None)
    read = ReadReturn(replace(contents, filled_on=filled_on), rows[0].row, named_rows, filled_on=filled_on)
    if any(each.severity is Severity.ERROR and "question" not in each.facts for each in findings.all[before:]):
        return read  # its figures may be wrong only because of that
    for conflict in checks.conflicts_in(contents):
        question = f"value:reason:{read.row}_{conflict.key}:"
        reason, sentence = one_line(findings.answers.get(question, "")).strip(), conflict.sentence
        if len(reason) > LONGEST_REASON:
            sentence += _("Shorten the reason to %s characters.") % LONGEST_REASON
        elif reason:
            read.reasons[conflict.key] = reason
            continue
        same_column = (row for (_level, key), row in reader.rows_of_figures.items() if key == conflict.field)
        row = reader.rows_of_figures.get((conflict.level, conflict.field)) or next(same_column, read.row)
        column = FIGURES[conflict.field].words[0]
        findings.error("refused", row, column, reason=sentence, question=question, conflict=conflict.key)
    return read


def _read_sheets(sheets: Sequence[Sheet], parts: Parts, tables: Tables, findings: Findings) -> None:
    first_row = 0
    for number, sheet in enumerate(sheets):
        answer = findings.answers.get(f"sheet:{number}")
        if answer == "no" or not any(sheet.cells):
            continue
        if not sheet.visible and answer != "yes":
            findings.warn("sheet_hidden", 0, sheet=sheet.name)
            continue
        findings.sheet_names[first_row] = sheet.name
        cells = [[printable(cell) if isinstance(cell, str) else cell for cell in line] for line in sheet.cells]
        blocks = parts.blocks_of(sheet.name, cells, first_row)
        if sheet.name and not blocks and len(sheets) > 1 and not parts.all[-1].labels:
            findings.warn("sheet_unread", 0, sheet=sheet.name)
            parts.with_figures = {row: text for row, text in parts.with_figures.items() if row <= first_row}
        if blocks and sheet.strays:
            findings.warn("cells_stray", 0, cells="、".join(sheet.strays))
        first_row += SHEET * max([1, *(tables.read(block, sheet, first_row) for block in blocks)])
    lines_read = tables.lines_read | {finding.row for finding in findings.all}
    unread = [line for line in parts.with_figures.items() if line[0] not in lines_read]
    for row, text in [*parts.sentences, *unread] if tables.rows or any(part.labels for part in parts.all) else ():
        findings.warn("remark_unread", row, words=text[:120])
    for part in parts.all:
        if part.format > columns.FORMAT:
            reason = _("This return has format %s, which a later release wrote. Upgrade this site to read it.")
            findings.error("refused", part.row, reason=reason % part.format)


def _complete(parts: Sequence[Part], offices: Offices, file_name: str) -> None:
    """What a part does not state, the name of its sheet may, or the rest of the file, or the file's name."""
    stem = file_name.rpartition("/")[2].rpartition(".")[0]
    senders = {part.office for part in parts if offices.could_send(part.office)}
    years = {part.year for part in parts} - {""}
    only_sender, only_year = (next(iter(stated)) if len(stated) == 1 else "" for stated in (senders, years))
    for part in parts:
        named = (part.office, offices.in_title(part.sheet), only_sender, *map(offices.in_title, (stem, file_name)))
        part.office = next(filter(offices.could_send, named), part.office)
        part.year = part.year or year_in(part.sheet) or only_year


def _labelled(part: Part, findings: Findings) -> Iterator[Row]:
    """Figures such as 评议会场次：3, each as a table of one row."""
    for key, (row, text) in part.labels.items():
        figure = columns.read_figure(text)
        line = Row(row, row, is_named=False, part=part, office="", votes=(), values={})
        if figure is None and text not in NOTHING:
            findings.warn("remark_unread", row, FIGURES[key].words[0], words=text[:40])
        elif key != "present" and figure is not None:
            yield replace(line, values={key: figure})
        elif key != "present" and text in DASHES:
            yield replace(line, dashes=((key, FIGURES[key].words[0]),))


def _sender(row: Row, offices: Offices) -> str:
    """A county's return names its towns row by row, and is still one return."""
    whole = row.part.office
    is_whole = (whole in offices and row.office not in offices) if offices.names else bool(row.part.format)
    return whole if not row.office or (is_whole and whole and not is_town(whole)) else row.office


def _other_offices(stated: str, rows: Sequence[Row], offices: Offices, file_name: str) -> dict[str, str]:
    """Return the offices other than the stated one to which something points, each with what does."""
    if not (stated in offices if offices.names else is_town(stated)):
        return {}
    stem, part = file_name.rpartition("/")[2].rpartition(".")[0], rows[0].part
    clues = {_("the file's name"): next(filter(offices.could_send, map(offices.in_title, (stem, file_name))), "")}
    if not rows[0].office:
        clues[_("the title")] = part.titled
        clues[_("the sheet's name")] = offices.in_title(part.sheet) if file_name else ""
    if constituencies := [squeezed(row.text("constituency")) for row in rows if row.text("constituency")]:
        in_all = [name for name in offices.names if all(short_name(name) in each for each in constituencies)]
        clues[_("the constituencies")] = in_all[0] if in_all and stated not in in_all else ""

    def is_other(office: str) -> bool:
        return office in offices and office != stated if offices.names else is_town(office) and stated not in office

    return {office: clue for clue, office in reversed(clues.items()) if is_other(office)}


def _office(stated: str, first: Row, others: Mapping[str, str], offices: Offices, findings: Findings) -> str:
    """The office as the receiver calls it; empty for one that is to be left out."""
    at = (first.row if first.office else first.part.row, "")
    if others:
        other, clue = next(iter(others.items()))
        reason = _("The return says that it is from %(stated)s, but by %(clue)s it is from %(other)s. Whose is it?")
        reason %= {"stated": stated, "clue": clue, "other": other}
        answer = ask(findings, "office", stated, [*others, stated, LEFT_OUT], at=at, reason=reason)
        return "" if answer == LEFT_OUT else answer or _UNSTATED
    if stated in offices or (stated and not offices.names):
        return stated
    reason = _("“%s” is not among your lower-level offices.") % stated
    reason = (
        reason if stated else _("Nothing says whose return this is. Write the office in the title, or after 填报单位.")
    )
    choices = dict.fromkeys([*get_close_matches(stated, offices.names, cutoff=0.4), *offices.names, LEFT_OUT])
    answer = ask(findings, "office", stated, list(choices), at=at, reason=reason)
    return "" if answer == LEFT_OUT else answer or stated or _UNSTATED


def _year(stated: str, first: Row, expected: int | None, findings: Findings) -> int:
    at = first.row if first.text("year") else first.part.year_row or first.part.row
    if stated and expected and int(stated) != expected:
        reason = _("This return is for %(stated)s, not for %(year)s.")
        findings.error("refused", at, reason=reason % {"stated": stated, "year": expected})
    elif expected and not stated:
        findings.warn("refused", at, reason=_("No year is stated. It is read as the return for %s.") % expected)
    return int(stated or expected or 0)
