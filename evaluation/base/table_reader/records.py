"""Reads any declared kind of table into records and findings."""

import hashlib
import re
from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import chain

from evaluation.base.table_reader.cells import DITTO, NOTHING, is_formula, squeezed, text_of
from evaluation.base.table_reader.days import in_year, may_lack_nought, year_in
from evaluation.base.table_reader.excerpts import excerpt_of, guess_excerpt
from evaluation.base.table_reader.findings import ColumnUse, Finding, Findings, Severity, SkippedRow
from evaluation.base.table_reader.headers import FIELDS, find_header, plain_word
from evaluation.base.table_reader.layouts import Column, Layout, may_be_thousands
from evaluation.base.table_reader.lines import Body
from evaluation.base.table_reader.lists import Lists, SheetList
from evaluation.base.table_reader.names import is_bare_number, meant_by, name_on_record, why_no_name
from evaluation.base.table_reader.namesakes import ROW_BY_ROW, WHEREABOUTS, Namesake, question_about, told_apart
from evaluation.base.table_reader.rows import FURTHER_CELL, FURTHER_NAME, SHEET, Line, in_order, typed_cells
from evaluation.base.table_reader.sheets import Sheet, open_file

LEAP_YEAR = 2024  # has every day
MOST_NAMED = 3  # values of a column that is not read


@dataclass(frozen=True, slots=True)
class Record:
    """One row. `values` has every field of the layout; that of a cell which was not understood is None.

    `columns` are the fields for which its list has a column.
    """

    row: int
    values: dict[str, object]
    columns: frozenset[str] = field(default=frozenset(), compare=False, repr=False)


@dataclass(frozen=True, slots=True)
class Comparison:
    """One person's total as the file states it, beside ours. `why` explains a difference."""

    name: str
    theirs: str
    ours: str
    why: str = ""


@dataclass(frozen=True, slots=True)
class Overwritten:
    """A stored row that saving the file would change: its cells now, and afterwards."""

    key: Hashable
    name: str
    before: tuple[object, ...]
    after: tuple[object, ...]


@dataclass(frozen=True, slots=True)
class Reading:
    """What a file says. With an error, its records must not be saved. Importers add their own findings.

    `replacing`: the file takes the place of an earlier import, so its empty cells remove stored values.
    """

    layout: Layout
    records: list[Record] = field(default_factory=list)
    findings: Findings = field(default_factory=Findings)
    totals: list[Comparison] = field(default_factory=list)
    overwritten: list[Overwritten] = field(default_factory=list)
    replacing: bool = False

    @property
    def errors(self) -> list[Finding]:
        return self._of(Severity.ERROR)

    @property
    def warnings(self) -> list[Finding]:
        return self._of(Severity.WARNING)

    @property
    def is_settled(self) -> bool:
        """Return whether there is no error and no open `doubt`, which is a question that holds up the preview."""
        return not any(each.severity is Severity.ERROR or "doubt" in each.facts for each in self.findings.all)

    def digest(self, further: Iterable[object]) -> str:
        """Of the records and whatever else a preview shows. Piece by piece, as a table may be long."""
        digest = hashlib.sha256()
        for piece in chain(self.records, further):
            digest.update(repr(piece).encode())
        return digest.hexdigest()

    def _of(self, severity: Severity) -> list[Finding]:
        findings = (finding for finding in self.findings.all if finding.severity is severity)
        return sorted(findings, key=lambda finding: in_order(finding.row))

    def cell(self, key: str) -> str:
        """What the table, or somebody in the preview, says in the cell “cell:12:day”."""
        _cell, row, its_field = key.split(":")
        line = self.findings.lines.get(int(row))
        return text_of(line.cells.get(its_field)) if line else ""

    def says(self, record: Record, field: str) -> bool:
        """Return whether the row states a value for the field. What only stands in for an empty cell is none."""
        value = record.values.get(field)
        if value in (None, "", ()) or (record.row, field) in self.findings.assumed:
            return False
        empty = next((column.empty for column in self.layout.columns if column.field == field), None)
        return value not in (False, empty) or bool(self.cell(f"cell:{record.row}:{field}"))

    def skip(self, record: Record, why: str) -> None:
        """Leave a record out, with whatever was found about its row."""
        self.records.remove(record)
        self.findings.all[:] = [finding for finding in self.findings.all if finding.row != record.row]
        self.findings.skipped.append(SkippedRow(record.row, why, self.cell(f"cell:{record.row}:name")))

    def refuse_name(self, record: Record, names: Collection[str], *, may_have_left: bool = False) -> None:
        """Say why a record is about no single person of the roster's `names`, and who may be meant."""
        name = str(record.values["name"])
        namesakes, similar = meant_by(name, names)
        seated = [person.printed for person in _namesakes_then(record, self.layout)]
        similar = [other for other in similar if other in seated] or similar
        code = "person_several" if namesakes else "person_similar" if similar else "person_absent"
        self.findings.error(
            code,
            record.row,
            self.word("name"),
            value=name,
            names="、".join(similar),
            field="name",
            suggested="\n".join(similar),
            **self.whom_to_ask(name, record.row, seated),
            **({"may_have_left": "yes"} if may_have_left and not namesakes else {}),
        )

    def refuse_repeat(self, record: Record, key: object, first_rows: dict[object, int]) -> bool:
        """Return whether an earlier row has this key, which is an error: two spellings can lead to one person.

        `first_rows` is the caller's, and empty at first.
        """
        first = first_rows.setdefault(key, record.row)
        if first != record.row and not any(
            finding.code == "repeat_differing" and finding.row == record.row for finding in self.findings.all
        ):
            name = str(record.values["name"])
            self.findings.error(
                "repeat_differing", record.row, self.word("name"), field="name", name=name, first=first % SHEET
            )
        return first != record.row

    def whom_to_ask(self, name: str, row: int, among: Sequence[str] = ()) -> dict[str, str]:
        """The facts that make an error about a namesake a question, with one answer for all such rows of the file."""
        people, question = self.layout.namesakes.get(name, ()), question_about(name, row, self.findings)
        if not people or self.layout.unique == ("name",) or self.findings.answers.get(question) == ROW_BY_ROW:
            return {}
        choices = among or [person.printed for person in people]
        return {"question": question, "choices": "\n".join([*choices, ROW_BY_ROW])}

    def same_slips(self, key: str) -> list[str]:
        """The cells of the column that were refused for the same words as this one."""
        slips = [
            f"cell:{error.row}:{error.facts['field']}"
            for error in self.errors
            if key.endswith(f":{error.facts.get('field')}") and _is_slip(error)
        ]
        written = self.cell(key) if key in slips else ""
        return [other for other in slips if self.cell(other) == written] if written else []

    def word(self, key: str) -> str:
        """What the file calls a column, else its usual word."""
        words = (use.word for use in self.findings.columns if use.field == key)
        return next(words, self.layout.by_key[key].words[0] if key in self.layout.by_key else "")


def _namesakes_then(record: Record, layout: Layout) -> Sequence[Namesake]:
    """Return the namesakes who held a seat in the row's year; all of them if none did, or the year is unknown."""
    people, day = layout.namesakes.get(str(record.values.get("name")), ()), record.values.get("day")
    year = record.values.get("year") or (day.year if isinstance(day, date) else layout.year)
    if not isinstance(year, int):
        return people
    return [person for person in people if any(first <= year <= last for first, last in person.years)] or people


def _is_slip(error: Finding) -> bool:
    """Namesakes, repeats and days out of order are decided row by row, and a question has its own answer for all."""
    if error.code == "refused":
        return "suggested" in error.facts
    return error.code not in {"person_several", "repeat_differing", "day_unclear"} and "question" not in error.facts


def read_records(data: bytes, layout: Layout, answers: Mapping[str, str] | None = None) -> Reading:
    """Read a file. Raises UnreadableFile for what is no table at all.

    `answers` are those of the preview: "sheet:1" → "no", "column:WORD" → a field or nothing, "value:FIELD:TEXT" → a
    word that the column knows, "cell:ROW:FIELD" → the corrected text.
    """
    return records_of(open_file(data), layout, answers or {})


def records_of(sheets: Sequence[Sheet], layout: Layout, answers: Mapping[str, str]) -> Reading:
    reading, names = Reading(layout), layout.names(answers)
    reading.findings.answers = dict(answers)
    if layout.rearrange:
        sheets = [replace(sheet, cells=layout.rearrange(sheet.cells)) for sheet in sheets]
    needed = {key for key, column in layout.by_key.items() if column.needed} - {"name"}
    names_alone = not needed and not layout.one_of
    lists = Lists(sheets, names, layout.like, answers=answers, names_alone=names_alone, year=layout.year)
    # a sheet with names and none of the other columns is some other list, unless there is nothing else
    telling = {*needed, *layout.one_of}
    taken = [
        each for each in lists.offered if not telling or telling & each.header.fields or lists.is_chosen(each.sheet)
    ]
    taken = taken or lists.offered
    lists.account(taken, reading.findings)
    for each in taken:
        reading.records.extend(ListReader(each, layout, answers, reading.findings).read())
    if not taken and not lists.of_other_years:
        _ask_for_header(sheets, layout, answers, reading.findings)
    elif not reading.records and not reading.errors:
        reading.findings.error("no_rows", 0)
    drop_repeats(reading)
    return reading


def _ask_for_header(sheets: Sequence[Sheet], layout: Layout, answers: Mapping[str, str], findings: Findings) -> None:
    """No column is known as the first. Where others are, the rest of their line can be matched by hand."""
    needed = [layout.columns[0], *(column for column in layout.columns[1:] if column.needed and not column.in_title)]
    findings.error("columns_missing", 0, columns="、".join(column.words[0] for column in needed))
    names = layout.names(answers)
    findings.excerpts += guess_excerpt(sheets, names)
    for sheet in sheets:
        if header := find_header(sheet.cells, {word: "name" for word, key in names.items() if key}, ()):
            for word in filter(None, header.words):
                findings.columns.append(ColumnUse(word, names.get(plain_word(word))))
            return


def _usual_words(layout: Layout) -> str:
    return "、".join(column.words[0] for column in layout.columns if not column.repeats)


def drop_repeats(reading: Reading) -> None:
    """A row that repeats another is left out; one that contradicts it is an error."""
    if not reading.layout.unique:
        return
    first: dict[tuple[object, ...], Record] = {}
    kept = []
    for record in reading.records:
        key = tuple(record.values[name] for name in reading.layout.unique)
        earlier = record if None in key else first.setdefault(key, record)
        people = _namesakes_then(record, reading.layout)
        if earlier is not record and len(people) > 1:  # two people, until somebody says which
            for each in (earlier, record):
                reading.refuse_name(each, [person.printed for person in people])
                each.values["name"] = None
            first[key] = replace(earlier, values=earlier.values | {"name": key[0]})
            earlier = record
        about: dict[str, str | int] = {"name": str(key[0]), "first": earlier.row % SHEET}
        if earlier is not record and earlier.values == record.values:
            reading.findings.warn("repeat_identical", record.row, reading.word("name"), **about)
            reading.findings.skipped.append(SkippedRow(record.row, "repeat", str(key[0])))
            continue
        if earlier is not record:
            reading.findings.error("repeat_differing", record.row, reading.word("name"), field="name", **about)
        kept.append(record)
    reading.records[:] = kept


class ListReader:
    """Reads one list. A layout's `complete` gets it, with `records` read and `unknown` columns not yet reported."""

    def __init__(self, listed: SheetList, layout: Layout, answers: Mapping[str, str], findings: Findings) -> None:
        self.header, self.layout, self.answers, self.findings = listed.header, layout, answers, findings
        self._cells, self._typed = listed.cells, typed_cells(answers)
        self.body = Body(
            listed.cells,
            self.header,
            findings,
            self._typed,
            people=layout.people,
            carried=layout.carried,
            may_be_nameless=layout.may_be_nameless,
            spellings=layout.spellings,
        )
        self.sources: dict[int, str] = {}  # row of a record → word of the `apart` column that it comes from
        self.records: list[Record] = []
        self._columns, self._names = layout.by_key, layout.names(answers)
        self.fields: dict[str, str] = {}  # word of a column → key
        self.unknown: dict[str, list[str]] = {}  # word of a column → its different values
        self._title = f"{self.header.title} {self.header.titles[0]}"
        self._sort_columns()
        word = next((word for word in self.header.words if re.search(WHEREABOUTS, word)), "")
        is_declined = self._names.get(plain_word(word)) == ""
        if word and not is_declined and layout.people and layout.namesakes and "group" not in self._columns:
            self.body.take_groups_from(word)

    def read(self) -> list[Record]:
        missing = [key for key, column in self._columns.items() if column.needed and key not in self.header.fields]
        titled = [key for key in missing if self._columns[key].in_title or self._columns[key].for_all]
        missing = [key for key in missing if key not in titled]
        if self.layout.one_of and not self.header.fields & {*self.layout.one_of}:
            missing += self.layout.one_of
        is_complete = not missing and sum(map(self._fill_from_title, titled)) == len(titled)
        if missing:
            words = "、".join(self._columns[key].words[0] for key in missing)
            sheet, usual = self.header.titles[0], _usual_words(self.layout)
            self.findings.error("columns_lacking", self.header.row, columns=words, usual=usual, sheet=sheet)
        if not is_complete:
            waiting = (SkippedRow(line.row, "waiting", text_of(line.cells.get("name"))) for line in self.body.lines)
            self.findings.skipped.extend(waiting)
        else:
            self.records = [record for line in self._lines() if (record := self._record(line))]
            if self.layout.complete:
                self.layout.complete(self)
            self._tell_apart_in_their_years()
            columns = frozenset(self.fields.values())
            self.records = [Record(record.row, record.values, columns | record.columns) for record in self.records]
        self._account_for_columns()
        self._keep_excerpt()
        return self.records

    def _tell_apart_in_their_years(self) -> None:
        """Try again among those who held a seat then. A row's year is known only after `complete`."""
        for record in self.records:
            if len(people := _namesakes_then(record, self.layout)) > 1:
                name = str(record.values["name"])
                record.values["name"] = told_apart(name, record.row, self.findings, {name: people})

    def line_of(self, record: Record) -> Line:
        return self.findings.lines[record.row]

    def cell_at(self, row: int, place: int) -> object:
        """A cell by its place in the row, as the file has it."""
        cells = self._cells[row % SHEET - 1]
        return cells[place] if 0 <= place < len(cells) else ""

    def answer(self, key: str, text: str) -> str | None:
        """What somebody said that this value means."""
        return self.answers.get(f"value:{key}:{text[:60]}")

    def ask(self, row: int, key: str, word: str, text: str, code: str = "") -> None:
        """A value that is not understood is a question, asked once for all rows that have it."""
        code = code or ("value_unknown" if text else "value_blank")
        self.findings.error(code, row, word, value=text[:60], field=key, question=f"value:{key}:{text[:60]}")

    def _fill_from_title(self, key: str) -> bool:
        """Give all rows the one value that the title and the sheet's name state, or ask for it."""
        column, row = self._columns[key], self.header.row
        stated = set(re.findall(column.in_title, self._title) if column.in_title else ())
        text = self._typed.get(row, {}).get(key, stated.pop() if len(stated) == 1 else "")
        self.findings.lines.setdefault(row, Line(row, {})).cells[key] = text
        if column.read(text) is None:
            code = column.wrong if text and not column.choices else "column_unsaid"
            self.findings.error(code, row, column.words[0], value=text, field=key, choices="\n".join(column.choices))
            return False
        self.findings.warn("value_for_all", row, column.words[0], value=text, field=key)
        for line in self.body.lines:
            if column.for_all and key not in line.cells:
                self.findings.assumed.add((line.row, key))
            line.cells.setdefault(key, text)
        return True

    def _lines(self) -> Iterator[Line]:
        """The lines, with `joined` columns put together and `apart` columns parted."""
        places = {
            key: [at for at, word in enumerate(self.header.words) if self.fields.get(word) == key]
            for key, column in self._columns.items()
            if column.joined or column.apart
        }
        places = {key: several for key, several in places.items() if len(several) > 1}
        above: dict[int, object] = {}
        for line in self.body.lines:
            if line.row >= FURTHER_NAME:  # the names of one row share its cells, and so their corrections
                shared = self._typed.get(line.row % FURTHER_NAME, {})
                line.cells.update(
                    {key: shared[key] for key in shared.keys() - {"name"}} | self._typed.get(line.row, {})
                )
            parted: list[Line] = []
            for key, several in places.items():
                written = dict(enumerate(self._cells[line.row % SHEET - 1]))
                for at in several:
                    above[at] = above.get(at, written[at]) if squeezed(written.get(at)) in DITTO else written.get(at)
                filled = {at: above[at] for at in several if squeezed(above[at]) not in {"", *NOTHING}}
                if self._columns[key].apart:
                    parted += self._parted(line, key, filled)
                elif key not in self._typed.get(line.row, {}):
                    line.cells[key] = " ".join(map(text_of, filled.values()))
            yield from parted or [line]

    def _parted(self, line: Line, key: str, filled: Mapping[int, object]) -> Iterator[Line]:
        for number, (at, cell) in enumerate(filled.items()):
            row = line.row + number * FURTHER_CELL
            if self._typed.get(row, {}).get("name") == "":
                self.findings.skipped.append(SkippedRow(row, "left_out", text_of(cell)[:60]))
                continue
            self.sources[row] = self.header.word_at(at)
            yield replace(line, row=row, cells={**line.cells, key: cell, **self._typed.get(row, {})})

    def _sort_columns(self) -> None:
        values: dict[str, dict[str, None]] = {}
        for line in self.body.lines:
            for word, text in line.cell_texts:
                if text not in NOTHING:
                    values.setdefault(word, {})[text] = None
        placed = {word: key for key, word in self.header.columns.values()}
        for word in dict.fromkeys([*map(self.header.word_at, range(len(self.header.words))), *values]):
            named = self._names.get(plain_word(word))
            key = next((key for key, like in self.layout.like if like.search(word)), None) if named is None else named
            if word in placed or (key in self._columns and self._columns[key].may_recur):
                self.fields[word] = placed.get(word) or str(key)
            elif named == "" or re.search(self.layout.passed_over, word):
                self.fields[word] = ""
            elif word in values:
                self.unknown[word] = list(values[word])

    def _account_for_columns(self) -> None:
        absent = [column for key, column in self._columns.items() if key not in self.fields.values()]
        for word, texts in self.unknown.items():
            might_be = [column for column in absent if column.suspect and any(map(column.suspect, texts))]
            examples = "、".join(texts[:MOST_NAMED])[:40]
            if might_be and plain_word(word) not in FIELDS:
                self.findings.error("column_unclear", self.header.row, word, word=word, values=examples)
            else:
                self.findings.warn("column_unread", self.header.row, word, word=word)
            self.findings.columns.append(ColumnUse(word, None))
        self.findings.columns += [ColumnUse(word, "" if key == "number" else key) for word, key in self.fields.items()]
        for at, word in enumerate(self.header.words):
            column = self._columns.get(self.fields.get(word, ""))
            if column and not column.may_recur and at != self.header.words.index(word):
                self.findings.warn("column_twice", self.header.row, word, word=word)

    def _keep_excerpt(self) -> None:
        """Keep the first rows for the preview, with what each column was read as."""
        header = self.header
        width = max([len(header.words), *map(len, self._cells[header.line + 1 :])])
        words = [header.word_at(place) for place in range(width)]
        fields: dict[int, str | None] = {}
        for place, word in enumerate(words):
            key = self.fields.get(word, "")
            is_read = key in self._columns and (self._columns[key].may_recur or place == words.index(word))
            if word in self.unknown:
                fields[place] = None
            elif key or any(header.words[place : place + 1]):
                fields[place] = key if is_read else ""
        first = header.first_row
        rows = sorted(
            {line.row for line in self.body.lines}
            | {row for row in self.findings.lines if header.row < row <= first + len(self._cells)},
            key=in_order,
        )
        self.findings.excerpts.append(excerpt_of(self._cells, header, rows, fields))

    def _record(self, line: Line) -> Record | None:
        self.findings.lines[line.row] = line
        content, says_nothing = self.layout.content, self.layout.says_nothing
        written = text_of(line.cells.get(content))
        if content and (not squeezed(written) or (says_nothing and says_nothing(written))):
            self.findings.skipped.append(SkippedRow(line.row, "no_content", text_of(line.cells["name"])))
            if self.layout.people or line.cells.keys() & {*self.layout.begun_by}:
                word = self.sources.get(line.row) or self.header.word(content)
                text = written or dict(line.cell_texts).get(word, "")
                about = {"value": text} if squeezed(written) or text in NOTHING else {}
                self.findings.warn(
                    "content_none" if about else "content_missing", line.row, word, field=content, **about
                )
            return None
        values = {
            column.field: self._name(line) if key == "name" and self.layout.people else self._value(line, key, column)
            for key, column in self._columns.items()
            if not column.repeats
        }
        return Record(line.row, values)

    def _name(self, line: Line) -> str | None:
        text = text_of(line.cells["name"])
        if not text:  # only a layout that allows it gets such a line
            return ""
        untitled = re.sub(r"(?<=\S\S)\s*(?:同志|代表)$", "", text)
        if name := name_on_record(untitled, self.layout.spellings):
            return told_apart(name, line.row, self.findings, self.layout.namesakes)
        self.findings.error(why_no_name(text), line.row, self.header.word("name"), value=text[:40], field="name")
        return None

    def _unread(self, row: int, key: str, word: str, cell: object) -> object:
        """Report a cell that was not understood. A missing year is asked once for a column, and only for this file."""
        column, text, day = self._columns[key], text_of(cell)[:40], None
        if column.holds_days and column.read(in_year(cell, LEAP_YEAR) or ""):
            if not (year := self.answer(f"{key}_year", "")):
                self.findings.error("year_missing", row, word, value=text, field=key, question=f"value:{key}_year:")
                return None
            day = column.read(in_year(cell, year))
        if day is None:
            is_unclear = may_be_thousands(cell) and column.read("1") is not None
            self.findings.error("number_unclear" if is_unclear else column.wrong, row, word, value=text, field=key)
        return day

    def _with_year(self, cell: object, word: str) -> object:
        if not ((year := year_in(self._title)) and (dated := in_year(cell, year))):
            return cell
        self.findings.warn("year_from_title", self.header.row, word, year=year)
        return dated

    def _why_never_read(self, cell: object, column: Column) -> str:
        """Return the code of the error about a cell that no importer may read, however its column reads others."""
        if is_formula(squeezed(cell)):
            return "formula_unsaved"
        if column.holds_days and may_lack_nought(cell):
            return "day_unclear"
        if column.field == "name" and is_bare_number(cell) and squeezed(cell) not in self.findings.awaited:
            return "number_for_name"
        return ""

    def _value(self, line: Line, key: str, column: Column) -> object:
        if column.shared:
            return None
        cell, word = line.cells.get(key), self.header.word(key) or column.words[0]
        if column.keeps_dashes and key not in line.cells:
            cell = dict(line.cell_texts).get(word)
        text = squeezed(cell)
        if not text:
            if column.needed:
                self.findings.error("value_missing", line.row, word, field=key)
            return column.empty
        if code := self._why_never_read(cell, column):
            self.findings.error(code, line.row, word, value=text[:40], field=key)
            return None
        value = column.read(self._with_year(cell, word) if column.yearless else cell)
        if value is None and column.choices:
            text = text if self.answer(key, text) else column.gist(text)
            value = column.read(answer) if (answer := self.answer(key, text)) else None
            if value is None:
                self.ask(line.row, key, word, text, "" if column.wrong == "unreadable" else column.wrong)
        elif value is None:
            value = self._unread(line.row, key, word, cell)
        elif column.longest and len(str(value)) > column.longest:
            self.findings.error("too_long", line.row, word, longest=column.longest, field=key)
        return value
