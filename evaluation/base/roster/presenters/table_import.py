"""The preview of an imported table."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import islice, zip_longest
from typing import Any

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from evaluation.base.roster.importing.differences import Repeats, Row
from evaluation.base.roster.importing.replacing import Replacement
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.parsing import Finding
from evaluation.base.roster.presenters.account import FileAccount, Question
from evaluation.base.roster.presenters.columns import ColumnTables
from evaluation.base.roster.presenters.preview import SHOWN, CellLine, PageParts, corrected_lines
from evaluation.base.roster.wording import reason_of, reason_on_sheet, row_in_sentence, row_label
from evaluation.base.table_reader.layouts import Column
from evaluation.base.table_reader.records import Comparison, Overwritten, Reading, Record
from evaluation.base.table_reader.rows import FURTHER_NAME, SHEET

# -- The head of a preview: what a corrected file changes.


LONGEST_CELL = 200  # of a cell that does not change
MOST_LOST = 1_000  # changed and removed rows, until somebody asks for all


@dataclass(frozen=True, slots=True)
class ChangeRow:
    """`before` and `after`: each cell's text, and whether it differs."""

    what: str
    name: str
    before: list[tuple[str, bool]]
    after: list[tuple[str, bool]]
    why: str = ""


class ReplacementPage:
    def __init__(self, replacement: Replacement, most_lost: int | None) -> None:
        self.replacement, differences = replacement, replacement.differences
        self._differences, self._changed = differences, differences.visibly_changed
        self.counts = {"new": len(differences.new), "changed": len(self._changed), "gone": len(differences.gone)}
        self.unchanged = differences.unchanged + len(differences.known) + len(differences.changed) - len(self._changed)
        self.unchanged -= len(replacement.overwritten)
        self.rows = [*islice(self._lost_rows(), most_lost), *islice(self._other_rows(), SHOWN)]
        self.more = sum(self.counts.values()) + len(differences.staying) - len(self.rows)
        self.totals = replacement.totals[:SHOWN]
        self.more_totals = len(replacement.totals) - len(self.totals)
        self.offered = [(done, done in replacement.replaced) for done in replacement.offered]

    def _lost_rows(self) -> Iterator[ChangeRow]:
        """Yield the rows that lose a value."""
        yield from (_change(_("Removed"), row, None) for row in self._differences.gone)
        yield from (_change(_("Changed"), before, after) for before, after in self._changed)

    def _other_rows(self) -> Iterator[ChangeRow]:
        """New rows come last: they are many, and seldom a surprise."""
        differences = self._differences
        yield from (_change(_("Stays as it is"), before, after) for before, after in differences.staying)
        yield from (_change(_("Newly added"), None, row) for row in differences.new)


def _change(what: str, before: Row | None, after: Row | None) -> ChangeRow:
    name = " → ".join(dict.fromkeys(row.name for row in (before, after) if row))
    old, new = before.cells if before else (), after.cells if after else ()
    return ChangeRow(what, name, _cells(old, new), _cells(new, old), before.stays if before else "")


def _overwriting(row: Overwritten) -> ChangeRow:
    return ChangeRow(_("Changed"), row.name, _cells(row.before, row.after), _cells(row.after, row.before))


def _cells(cells: tuple[object, ...], others: tuple[object, ...]) -> list[tuple[str, bool]]:
    marked = ((cell, bool(others) and cell != opposite) for cell, opposite in zip_longest(cells, others))
    return [(_text(cell, in_full=differs), differs) for cell, differs in marked if cell not in {None, ""}]


def _text(cell: object, *, in_full: bool) -> str:
    if isinstance(cell, date):
        return date_format(cell)
    return str(cell) if in_full else Truncator(str(cell)).chars(LONGEST_CELL)


# -- The preview of any declared kind of table: questions, findings and records.


MOST_SLIPS = 3  # rows with one unknown word that are still offered for correction one by one
YEARS_BACK = 5  # a term


def digest_of(reading: Reading, replacement: Replacement | None) -> str:
    """Return what stands for a preview. It changes with anything that would be saved or removed."""
    if replacement:
        return replacement.digest
    warnings = [each for each in reading.warnings if each.code != "column_unread"]
    return reading.digest([*warnings, *reading.totals, *reading.overwritten])


class AdditionPage:
    """The choice between adding a file and replacing one of the `standing` imports."""

    def __init__(self, repeats: Repeats, standing: Sequence[TableImport]) -> None:
        self.repeats = repeats
        self.sources = [(done, repeats.by_import[done.pk]) for done in standing if repeats.by_import[done.pk]]
        self.other_imports = [done for done in reversed(standing) if not repeats.by_import[done.pk]]
        self.differing = [_change(_("Stays as it is"), before, after) for before, after in repeats.differing[:SHOWN]]


class ImportPage:
    """`answers` are those given for this file, `remembered` those for all of its kind.

    `earlier` are those given for earlier files, which are only proposed.

    A file that is added has an `addition` if it could replace an import instead.
    """

    parts = PageParts("roster/table_summary.html", "roster/table_checks.html")
    shows_findings = True

    def __init__(
        self,
        reading: Reading,
        answers: Mapping[str, str],
        remembered: Mapping[str, str],
        replacement: Replacement | None = None,
        earlier: Mapping[str, str] | None = None,
        *,
        addition: AdditionPage | None = None,
        most_lost: int | None = MOST_LOST,
    ) -> None:
        self.replacement, self.addition = replacement, addition
        self.can_add = reading.is_settled and not replacement
        self._earlier = earlier or {}
        self.changes = ReplacementPage(replacement, most_lost) if replacement else None
        overwritten = self.changes.replacement.overwritten if self.changes else reading.overwritten
        self.overwritten = [_overwriting(row) for row in overwritten[:most_lost]]
        self.hides_lost = most_lost is not None and most_lost < max(len(overwritten), self._count_lost())
        self.reading, self._answers, self._remembered = reading, answers, remembered
        self._columns = reading.layout.by_key
        self.labels = {key: column.words[0] for key, column in self._columns.items()}
        errors = _folded(_once(reading.errors, reading), reading.errors)
        errors = [each for each in errors if each.row or "question" not in each.facts]
        warnings = [each for each in _once(reading.warnings, reading) if each.code != "column_unread"]
        warnings = [each for each in warnings if "question" not in each.facts]  # shown as questions
        self.errors = [self._cell_line(finding) for finding in errors[:SHOWN]]
        self.warnings = [self._cell_line(finding) for finding in warnings[:SHOWN]]
        self.more = len(errors) + len(warnings) - len(self.errors) - len(self.warnings)
        self.account = FileAccount(reading.findings)

    @property
    def digest(self) -> str:
        return digest_of(self.reading, self.replacement)

    def _count_lost(self) -> int:
        return self.changes.counts["gone"] + self.changes.counts["changed"] if self.changes else 0

    @property
    def differing(self) -> list[Comparison]:
        return [total for total in self.reading.totals if total.theirs != total.ours]

    @property
    def agreeing(self) -> list[Comparison]:
        return [total for total in self.reading.totals if total.theirs == total.ours]

    @property
    def value_questions(self) -> list[Question]:
        asked: dict[str, list[Finding]] = {}
        for finding in _once([*self.reading.errors, *self.reading.warnings], self.reading):
            if "question" in finding.facts:
                asked.setdefault(str(finding.facts["question"]), []).append(finding)
        return [self._question(key, findings) for key, findings in list(asked.items())[:SHOWN]]

    @property
    def asks_only_about_this_file(self) -> bool:
        """What an empty cell or a missing year means is not remembered."""
        doubts = {each.facts["question"] for each in self.reading.warnings if "doubt" in each.facts}
        return all(question.key.endswith(":") or question.key in doubts for question in self.value_questions)

    def _question(self, key: str, findings: list[Finding]) -> Question:
        rows = "、".join(str(row_in_sentence(each.row, self.reading.findings)) for each in findings[:8])
        about = {"row": rows + "…" * (len(findings) > 8), "column": findings[0].column}  # noqa: PLR2004 - a line's worth
        label = _("Row %(row)s, %(column)s: %(text)s") % {**about, "text": reason_of(findings[0])}
        label = label if findings[0].row else reason_of(findings[0])
        own = str(findings[0].facts.get("choices", "")).splitlines()  # where only the database knows them
        if findings[0].code == "year_missing":
            own = [str(timezone.localdate().year - back) for back in (*range(YEARS_BACK + 1), -1)]
        choices = own or self._columns[str(findings[0].facts["field"])].choices
        proposed = self._earlier.get(key, str(findings[0].facts.get("proposed", "")))
        shown = str(findings[0].facts.get("shown", proposed))  # an importer's word prevails over earlier answers
        return Question(key, label, [(word, word) for word in choices], shown)

    @property
    def corrected(self) -> list[CellLine]:
        findings = self.reading.findings
        return corrected_lines(self._answers, findings.placed | self.labels, lambda row: row_in_sentence(row, findings))

    @property
    def answered(self) -> list[tuple[str, str, str]]:
        """(key, the word of the file, what it is read as) of all answers about columns and values."""
        answered = []
        for key, answer in {**self._remembered, **self._answers}.items():
            if key.startswith("column:"):
                answered.append((key, key.removeprefix("column:"), self.labels.get(answer) or _("Not imported")))
            elif key.startswith("value:"):
                _value, field, text = key.split(":", 2)
                dated = self.labels.get(field.removesuffix("_year")) if field.endswith("_year") else ""
                answered.append((key, text.removesuffix(":") or dated or "—", answer))
        return answered

    @cached_property
    def as_read(self) -> ColumnTables:
        """Return the first rows under the file's headings. Texts of several columns stand in those, and not again."""
        further = {key: column.words[0] for key, column in self._columns.items() if not (column.apart or column.joined)}
        return ColumnTables(
            self.reading.findings,
            lambda _excerpt, _column: self.labels,
            values=self._values_read(),
            further=further,
            most_rows=SHOWN,
        )

    def _values_read(self) -> dict[int, dict[str, str]]:
        """Return the values of the rows that may be shown. A row that gives several records has those of all."""
        excerpted = {row for excerpt in self.reading.findings.excerpts for row in excerpt.rows}
        records: dict[int, list[Record]] = {}
        for record in self.reading.records:
            if (row := record.row % FURTHER_NAME) in excerpted:
                records.setdefault(row, []).append(record)
        values: dict[int, dict[str, str]] = {row: {} for row in records}
        for key, column in self._columns.items():
            words = {value: word for word in reversed(column.choices) if (value := column.read(word)) is not None}
            for row, own in records.items():
                texts = dict.fromkeys(self._cell(each, column, words) for each in own if column.field in each.values)
                if texts:
                    values[row][key] = "、".join(filter(None, texts))
        return values

    def _cell(self, record: Record, column: Column, chosen: dict[object, str]) -> str:
        value = record.values[column.field]
        words = column.in_words(self.reading.cell(f"cell:{record.row}:{column.field}")) if column.in_words else ""
        return words or _shown(chosen.get(value, value))

    def _cell_line(self, finding: Finding) -> CellLine:
        field = finding.facts.get("field")
        if "folded" in finding.facts:
            reason = _("%(reason)s Rows: %(count)s. Answer the question above once for all of them.")
            reason %= {"reason": reason_of(finding), "count": finding.facts["folded"]}
            place, leave = f"{row_label(finding.row, self.reading.findings)}…", str(finding.facts["leave"])
            return CellLine(finding.row, place, finding.column, reason.replace("。 ", "。"), "", "", leave=leave)
        key = f"cell:{finding.row}:{field}" if field else ""
        name = self.reading.cell(f"cell:{finding.row}:name")
        return CellLine(
            finding.row,
            row_label(finding.row, self.reading.findings),
            finding.column,
            reason_of(finding),
            key,
            self.reading.cell(key) if key else "",
            name=name if self.reading.layout.people else "",
            leave=str(finding.facts.get("leave", "")),
            is_listed=bool(name),
            is_header=finding.code == "column_unsaid" or "for_column" in finding.facts,
            suggested=tuple(str(finding.facts.get("suggested", "")).splitlines()),
        )


def _once(findings: list[Finding], reading: Reading) -> list[Finding]:
    """Several records from one row share its cells; what is wrong with one of these is said once."""
    first: dict[tuple[object, ...], Finding] = {}
    for each in findings:
        cell = reading.cell(f"cell:{each.row}:{each.facts.get('field', '')}")
        first.setdefault((each.code, each.row % FURTHER_NAME, each.column, cell, *each.facts.items()), each)
    return list(first.values())


def _folded(findings: list[Finding], everywhere: list[Finding]) -> list[Finding]:
    """One line for a word that many rows have. Empty cells may each mean something else, and stay apart."""
    rows: dict[object, list[int]] = {}
    for each in everywhere:
        if "question" in each.facts and each.code != "value_blank" and each.row:
            rows.setdefault(each.facts["question"], []).append(each.row)
    kept = []
    for each in findings:
        same = rows.get(each.facts.get("question"), [])
        count = len({row % FURTHER_NAME for row in same}) if same and each.row == same[0] else 0
        if len(same) <= MOST_SLIPS:
            kept.append(each)
        elif count:
            leave = " ".join(f"cell:{row}:name" for row in same)
            kept.append(replace(each, facts={**each.facts, "folded": count, "leave": leave}))
    return kept


def _shown(value: object) -> str:
    if isinstance(value, tuple):
        return "、".join(map(str, value))
    return "" if value is None else str(value)


def reading_data(reading: Reading) -> dict[str, Any]:
    """A reading for programs: `read_table --json`. Findings about the whole table are reported at row 1."""
    return {
        "rows": [
            {"row": record.row % SHEET, **{name: _plain(value) for name, value in record.values.items()}}
            for record in reading.records
        ],
        "findings": [
            {
                "row": finding.row % SHEET or 1,
                "column": finding.column or None,
                "severity": finding.severity.value,
                "text": reason_on_sheet(finding, reading.findings),
            }
            for finding in _once([*reading.errors, *reading.warnings], reading)
        ],
    }


def _plain(value: object) -> object:
    if isinstance(value, tuple):
        return list(map(str, value))
    if isinstance(value, Decimal):
        return int(value) if value == value.to_integral_value() else float(value)
    return value if value is None or isinstance(value, int) else str(value) or None
