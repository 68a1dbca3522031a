"""Reads a file of vote totals, and joins its worksheets and halls."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import plain_word, word_of
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.lists import Lists, SheetList
from evaluation.base.table_reader.records import Reading, Record, drop_repeats
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import Sheet
from evaluation.cycle.result.sheets.columns import (
    PASSED,
    SUBJECT,
    UNCLEAR,
    check_present,
    counted_places,
    field_at,
    read_columns,
)
from evaluation.cycle.result.sheets.grade_order import GRADE, best_first, out_of_order
from evaluation.cycle.result.sheets.notes import (
    REMARKS,
    Note,
    cover_notes,
    gives_votes,
    has_figure,
    meaning_of,
    notes_of,
    stated_ballots,
)
from evaluation.cycle.result.sheets.questions import (
    COUNTED,
    LEFT_OUT,
    UNKNOWN,
    Expected,
    ask,
    copies_among,
    on_ballot,
    place_of,
)
from evaluation.cycle.result.sheets.totals_header import (
    BESIDE_GRADES,
    KNOWN,
    count_column,
    grade_in,
    prepared,
    read_count,
    roles_in,
    turned,
)

# -- The votes of several halls side by side in one row, with the office's own sum beside them.


ADDED, APART = "相加", "分别计"
SUM = re.compile(r".{0,4}(?:[合总共累]计|汇总|总数|总票数)(?:票数?)?")
HALL_LABEL = re.compile(r".*(?:场|票箱|投票[站点]\d*|组|团)|(?:会场|票箱|场次).{1,2}|第.+选区|[上下]午|线[上下]")
THEIRS = "theirs"  # in a record: grade → the office's own sum


def added_up(
    stated: Record, halls: Sequence[Record], grades: Sequence[str], own: set[str], findings: Findings
) -> Record:
    """The row of sums, with what the halls give for the fields that they have columns of their `own` for."""
    fields = [field for field in (*grades, *(column.field for column in BESIDE_GRADES)) if field in own]
    sums = {field: sum(read_count(hall.values.get(field)) or 0 for hall in halls) for field in fields}
    theirs = {field: figure for field in fields if (figure := read_count(stated.values.get(field))) is not None}
    words = {column.field: column.words[0] for column in BESIDE_GRADES}
    for field, figure in theirs.items():
        if figure != sums[field]:
            reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
            reason %= {"added": sums[field], "stated": figure}
            findings.warn("refused", stated.row, words.get(field, field), reason=reason)
    return Record(stated.row, stated.values | sums | {THEIRS: theirs})


# -- Reads tables of totals: a row for each name, and a column for each grade, best first.
#
# The grades are whatever the header says, so each list of a file gets a layout of its own.


REORDERED, AS_WRITTEN = "按等次高低", "按表中顺序"
_SUMMED = ("abstained", "invalid")  # 弃权 and 空白 may each have a column


@dataclass(frozen=True, slots=True)
class TotalsList:
    """One list of a file. A record has a value for each of the `grades`, and for the fields of `totals_header.KNOWN`.

    An empty cell is None. `issued`, `returned` and `void` are the ballots that titles and notes state.
    """

    row: int
    grades: tuple[str, ...]
    records: list[Record]
    words: dict[str, str]  # field → its heading, for the columns that the list has
    issued: int | None
    returned: int | None
    void: int


def layout_for(expected: Expected) -> Layout:
    """What a column can be said to hold."""
    grades = (count_column(grade, (grade,)) for grade in expected.columns if expected.is_ballot)
    return Layout("totals", (SUBJECT, *grades, *KNOWN.columns[1:]), people=False)


def read_totals(
    sheets: Sequence[Sheet], findings: Findings, *, fewest_grades: int = 2, expected: Expected = UNKNOWN
) -> list[TotalsList]:
    """The lists that could be read. What is wrong with them, or with others, goes to `findings`."""
    sheets, known = [_prepared(sheet, expected, findings) for sheet in sheets], layout_for(expected)
    words = {plain_word(cell) for sheet in sheets for line in sheet.cells for cell in line if isinstance(cell, str)}
    grades = {word: word for word in words if GRADE.fullmatch(word) or grade_in(word) in expected.columns}
    lists = Lists(sheets, grades | known.names(findings.answers), known.like, answers=findings.answers)
    offered = [(listed, roles_in(listed, known, expected, findings)) for listed in lists.offered]
    taken = [(listed, roles) for listed, roles in offered if len(counted_places(roles, KNOWN)) >= fewest_grades]
    taken += [
        (listed, roles)
        for listed, roles in offered
        if len(counted_places(roles, KNOWN))
        < fewest_grades
        <= len(counted_places(roles, KNOWN)) + [*roles.values()].count(UNCLEAR)
    ]
    taken.sort(key=lambda pair: pair[0].header.row)
    lists.account([listed for listed, _roles in taken], findings)
    if not taken:
        reason = _("No table of totals was found. It needs a column 姓名 and a column for each grade, best first.")
        findings.error("refused", lists.offered[0].header.row if lists.offered else 0, reason=reason)
    cover = cover_notes(sheets, lists, findings)
    read = [part for listed, roles in taken for part in _read_list(listed, roles, cover, expected, findings)]
    if read and not any(each.records for each in read):
        findings.error("no_rows", 0)
    entries: dict[int, list[tuple[str, str]]] = {each.row: [] for each in read}
    for each in read:
        entries[each.row] += [
            ("", repr([row.values[key] for key in ("name", "line", *each.grades)])) for row in each.records
        ]
    copies = copies_among(entries, findings)
    return [each for each in read if each.row not in copies]


def _prepared(sheet: Sheet, expected: Expected, findings: Findings) -> Sheet:
    if across := turned(sheet.cells, expected.columns):
        reason = _("The names stand side by side, so each column was read as a row: “row 2” is the second column.")
        findings.warn("refused", 0, reason=reason)
        if sheet.struck or sheet.hidden:
            rows = "、".join(map(str, sorted(sheet.struck | sheet.hidden)))
            findings.warn("rows_struck" if sheet.struck else "rows_hidden", 0, rows=rows)
        sheet = replace(sheet, cells=across, hidden=frozenset(), struck=frozenset())
    return replace(sheet, cells=prepared(sheet.cells, expected.columns))


def _read_list(
    listed: SheetList, roles: dict[int, str], cover: list[Note], expected: Expected, findings: Findings
) -> list[TotalsList]:
    """One for each criterion whose grades stand side by side."""
    header = listed.header
    records = read_columns(listed, roles, KNOWN, count_column, findings)
    notes = notes_of(listed, (row for row in findings.lines if row > header.row))
    stated = stated_ballots(notes, findings, cover)
    records = [record for record in records if _is_counted(record, listed, roles, findings)]
    is_whole = expected.is_ballot or check_present(listed, roles, list(map(grade_in, expected.columns)), findings)
    if UNCLEAR in roles.values() or not is_whole:
        return []
    _check_sums(listed, records, counted_places(roles, KNOWN), findings)
    _ask_about_corrections(notes, records, [roles[place] for place in counted_places(roles, KNOWN)], findings)
    read = []
    parts, halls = _without_halls(_parts(listed, roles, findings), listed, expected, findings)
    are_halls = len(parts) > 1 and not expected.lines and all(HALL_LABEL.fullmatch(label) for label, _own in parts)
    for label, own in parts:
        if "returned" not in own.values():
            own = {place: "returned" if role == "voted" else role for place, role in own.items()}  # noqa: PLW2901
        words = {role: header.word_at(place) for place, role in reversed(own.items())}
        grades = _in_order([own[place] for place in counted_places(own, KNOWN)], listed, words, expected, findings)
        rows = [_by_role(record, own, "" if are_halls else label) for record in records]
        if are_halls:
            rows = [Record(row.row, row.values | {"hall": label}) for row in rows]
        if halls:
            fields = {role for hall in halls for place, role in hall.items() if place not in own}
            words |= {role: header.word_at(at) for hall in halls for at, role in hall.items() if role not in words}
            rows = [
                added_up(row, [_by_role(record, hall, "") for hall in halls], grades, fields, findings)
                for row, record in zip(rows, records, strict=True)
            ]
        reading = Reading(Layout("totals", (SUBJECT,), unique=("name", "hall", "line")), rows, findings)
        drop_repeats(reading)
        read.append(
            TotalsList(header.row, grades, reading.records, words, stated.issued, stated.returned, stated.void or 0)
        )
    return read


def _ask_about_corrections(notes: list[Note], records: list[Record], grades: list[str], findings: Findings) -> None:
    """注：石晚晴复核后满意为17."""
    for note in notes:
        if gives_votes(note.text, grades) and any(str(record.values["name"]) in note.text for record in records):
            reason = (
                _("The remark “%s” may change this row. Correct its figures, or say how it counts.") % note.text[:40]
            )
            ask(findings, "note", note.text, ("以各行为准",), at=(note.row, ""), reason=reason)


def _without_halls(
    parts: list[tuple[str, dict[int, str]]], listed: SheetList, expected: Expected, findings: Findings
) -> tuple[list[tuple[str, dict[int, str]]], list[dict[int, str]]]:
    """The parts that are lists of their own, and the columns of the halls that add up to a part headed 合计."""
    sums = [own for label, own in parts if SUM.fullmatch(label)]
    others = [(label, own) for label, own in parts if not SUM.fullmatch(label)]
    if len(sums) != 1 or len(others) <= 1 or expected.lines:
        return parts, []
    if any({own[at] for at in counted_places(own, KNOWN)} - {*sums[0].values()} for _label, own in others):
        return parts, []
    if not all(HALL_LABEL.fullmatch(label) for label, _own in others):
        labels = "、".join(label for label, _own in others)
        reason = _("%s stand side by side before a total. Are they to be added up?") % labels
        choices = (ADDED,) if expected.is_ballot else (ADDED, APART)
        if ask(findings, "halls", labels, choices, at=(listed.header.row, ""), reason=reason) == APART:
            return others, []
    return [("", sums[0])], [own for _label, own in others]


def _by_role(record: Record, roles: dict[int, str], criterion: str) -> Record:
    values: dict[str, object] = dict.fromkeys(KNOWN.by_key) | {"name": record.values["name"]}
    for place, role in roles.items():
        value = record.values.get(field_at(place))
        if role in _SUMMED and values[role] is not None:
            values[role] = (read_count(values[role]) or 0) + (read_count(value) or 0)
        elif role != PASSED and values.get(role) is None:
            values[role] = value
    return Record(record.row, values | {"hall": squeezed(values["hall"]), "line": criterion or values["line"] or ""})


def _is_counted(record: Record, listed: SheetList, roles: dict[int, str], findings: Findings) -> bool:
    """A remark such as 另有废票1张 may change a row's figures."""
    remarks = {listed.header.word_at(place) for place, role in roles.items() if role in {PASSED, "name", "verdict"}}
    grades = [roles[place] for place in counted_places(roles, KNOWN)]
    for word, text in findings.lines[record.row].cell_texts:
        if word in remarks and (
            has_figure(word, text, grades) or (REMARKS.search(word) and meaning_of(word, text) != COUNTED)
        ):
            reason = _("The remark “%s” may change this row. Correct its figures, or say how it counts.") % text[:40]
            if ask(findings, "remark", text, (COUNTED, LEFT_OUT), at=(record.row, word), reason=reason) == LEFT_OUT:
                return False
    return True


def _parts(listed: SheetList, roles: dict[int, str], findings: Findings) -> list[tuple[str, dict[int, str]]]:
    """(criterion, its columns). Where the grades come several times, the line above says what each set is about."""
    header, counted = listed.header, counted_places(roles, KNOWN)
    grades = [roles[place] for place in counted]
    if len(set(grades)) == len(grades):
        return [("", roles)]
    upper = next((line for line in reversed(listed.cells[max(header.line - 2, 0) : header.line]) if line), [])
    labels = [word_of(cell) for cell in upper]
    starts = [at for at, label in enumerate(labels) if label and (not at or label != labels[at - 1])]
    spans = [range(*ends) for ends in pairwise([*starts, len(roles)]) if any(ends[0] <= at < ends[1] for at in counted)]
    sets = [[roles[place] for place in span if place in counted] for span in spans]
    is_parted = sum(map(len, sets)) == len(grades) and all(1 < len(own) == len(set(own)) for own in sets)
    if not is_parted or len({labels[span[0]] for span in spans}) < len(spans):
        repeated = next(place for place in counted if grades.count(roles[place]) > 1)
        reason = _("Each grade must have one column, and the best grade must come first.")
        findings.error("refused", header.row, header.word_at(repeated), reason=reason)
        return []
    shared = {place: role for place, role in roles.items() if not any(place in span for span in spans)}
    return [(labels[span[0]], {place: roles[place] for place in span} | shared) for span in spans]


def _in_order(
    grades: list[str], listed: SheetList, words: dict[str, str], expected: Expected, findings: Findings
) -> tuple[str, ...]:
    confirmed = [grade if expected.is_ballot else grade_in(word_of(grade)) for grade in expected.columns]
    if set(grades) <= set(confirmed):
        return tuple(grade for grade in confirmed if grade in grades)
    if not all(map(GRADE.fullmatch, grades)):
        findings.warn("refused", listed.header.row, reason=_("Read as grades, best first: %s") % "、".join(grades))
    if early := out_of_order(grades):
        reason = _("“%s” stands before a better grade, but the best grade must come first. Which order holds?") % early
        reordered = best_first(grades)
        choices = (REORDERED, AS_WRITTEN) if reordered else (AS_WRITTEN,)
        at = (listed.header.row, words[early])
        if ask(findings, "order", "、".join(grades), choices, at=at, reason=reason) != AS_WRITTEN and reordered:
            return reordered
    return tuple(grades)


def _check_sums(listed: SheetList, records: list[Record], places: list[int], findings: Findings) -> None:
    """The last row 合计 is a check on the rows above it."""
    header = listed.header
    rows = [each.row for each in findings.skipped if each.why == "total" and re.search("[合总]计", each.text)]
    for row in [row for row in rows if header.row < row <= header.first_row + len(listed.cells)][-1:]:
        line = listed.cells[row - header.first_row - 1]
        for place in places:
            stated = read_count(line[place]) if place < len(line) else None
            added = sum(read_count(record.values[field_at(place)]) or 0 for record in records)
            if stated not in {None, added}:
                reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
                findings.warn("refused", row, header.word_at(place), reason=reason % {"added": added, "stated": stated})


# -- Matches the rows of tables of totals with a ballot, and adds up those of several halls.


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
