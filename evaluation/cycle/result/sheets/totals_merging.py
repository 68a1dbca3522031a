"""Matches the rows of tables of totals with a ballot, and adds up those of several halls."""

import re
from dataclasses import replace

from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.records import Record
from evaluation.base.table_reader.rows import SHEET
from evaluation.cycle.result.sheets.questions import Expected, ask, on_ballot, place_of
from evaluation.cycle.result.sheets.totals_file import TotalsList
from evaluation.cycle.result.sheets.totals_halls import ADDED, APART, THEIRS
from evaluation.cycle.result.sheets.totals_header import BESIDE_GRADES, read_count

_HALL = re.compile("场|票箱|投票[站点]|组|团|选区")


def with_entries_of_ballot(lists: list[TotalsList], expected: Expected, findings: Findings) -> list[TotalsList]:
    """Each record with a name and a criterion of the ballot. A table's sheet may name its criterion."""

    def line_of(listed: TotalsList, record: Record) -> str:
        return str(record.values["line"]) or (place_of(listed.row, findings) if expected.lines else "")

    pairs = [(listed, record) for listed in lists for record in listed.records][::-1]
    names = on_ballot(
        {str(row.values["name"]): row.row for _list, row in pairs}, expected.subjects, "subject", findings
    )
    written = {line_of(listed, record): record.row for listed, record in pairs}
    lines = {line: findings.sheet_of(row) for line, row in written.items() if findings.sheet_of(row) in expected.lines}
    if expected.lines:
        lines |= on_ballot(
            {line: written[line] for line in written if line not in lines}, expected.lines, "line", findings
        )
    elif len(written) > 1:
        findings.error("refused", 0, reason=_("The table has several criteria, but this meeting's ballot has none."))
    else:
        lines = dict.fromkeys(written, "")
    matched = []
    for listed in lists:
        first: dict[tuple[object, ...], Record] = {}
        for record in listed.records:
            name, line = names.get(str(record.values["name"])), lines.get(line_of(listed, record))
            if name is not None and line is not None:
                own = Record(record.row, record.values | {"name": name, "line": line})
                if (earlier := first.setdefault((name, line, record.values["hall"]), own)) is not own:
                    findings.error("repeat_differing", own.row, "", field="name", name=name, first=earlier.row % SHEET)
        matched.append(replace(listed, records=list(first.values())))
    return matched


def with_halls_added(lists: list[TotalsList], expected: Expected, findings: Findings) -> list[TotalsList]:
    """A name in several halls or tables may be one count. Without a ballot, only tables of halls are asked about."""
    rows: dict[tuple[object, ...], list[tuple[TotalsList, Record]]] = {}
    for listed in lists:
        for record in listed.records:
            scale = () if expected.is_ballot else listed.grades
            rows.setdefault((record.values["name"], record.values["line"], scale), []).append((listed, record))
    repeated = [own for own in rows.values() if len({(each.row, row.values["hall"]) for each, row in own}) > 1]
    if not repeated:
        return lists
    second = repeated[0][1][1]
    is_hall = second.values["hall"] or _HALL.search(findings.sheet_of(second.row))
    if not expected.is_ballot and not is_hall:
        reason = _("%s stands in several tables. Each is counted by itself.") % second.values["name"]
        findings.warn("refused", second.row, reason=reason)
        return lists
    reason = (
        _("%s has figures for several halls or in several tables. Are they to be added up?") % second.values["name"]
    )
    choices = (ADDED,) if expected.is_ballot else (ADDED, APART)
    if ask(findings, "halls", place_of(second.row, findings), choices, at=(second.row, ""), reason=reason) != ADDED:
        return lists
    added: dict[tuple[str, ...], TotalsList] = {}
    for own in rows.values():
        first, record = own[0]
        grades = tuple(dict.fromkeys(grade for listed, _record in own for grade in listed.grades))
        values = record.values | {field: _added(own, field) for field in (*grades, *(c.field for c in BESIDE_GRADES))}
        words = {"invalid": "无效"} | {field: word for listed, _record in own for field, word in listed.words.items()}
        listed = added.setdefault(grades, TotalsList(first.row, grades, [], words, None, None, 0))
        listed.records.append(Record(record.row, values | {"verdict": None, "hall": "", THEIRS: None}))
    return list(added.values())


def _added(rows: list[tuple[TotalsList, Record]], field: str) -> int | None:
    """Ballots and totals only where every hall states them. What a list states is shared by its halls."""
    figures = [read_count(record.values.get(field)) for _listed, record in rows]
    stated = {listed.row: {"issued": listed.issued, "returned": listed.returned}.get(field) for listed, _row in rows}
    if field == "invalid":
        figures += {listed.row: listed.void for listed, _record in rows if field not in listed.words}.values()
    elif field in {"issued", "returned", "total"} and None in figures:
        figures = list(stated.values())
        if None in figures:
            return None
    return sum(filter(None, figures))
