"""A preview in words: what would be created, changed, left alone; what is wrong and where; what can be corrected."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.comparing.preview import Preview
from evaluation.base.roster.comparing.steps import Answers, Change
from evaluation.base.roster.models import Deputy, Mandate, StandingMember, VoterRep
from evaluation.base.roster.parsing import Finding
from evaluation.base.roster.parsing.reader import CHOICES, value_question
from evaluation.base.roster.presenters.account import FileAccount, Question
from evaluation.base.roster.presenters.columns import ColumnTables
from evaluation.base.roster.presenters.namesakes import Comparison, comparison_of
from evaluation.base.roster.presenters.voting import VotingGroup, voting_groups
from evaluation.base.roster.states import GroupRole, Level, Sex
from evaluation.base.roster.wording import reason_of, row_label
from evaluation.base.table_reader.cells import text_of
from evaluation.base.table_reader.headers import fields_of, meanings_of
from evaluation.base.table_reader.remarks import first_day
from evaluation.base.table_reader.rows import FURTHER_NAME, in_order, typed_cells

SHOWN = 100  # lines of each list on the page; the Excel table of the preview has all
# what a line says about somebody new, before the telephone and the years of earlier reports
ABOUT = ("level", "group", "group_role", "constituency", "township", "employer_title", "title", "trade", "village")
ABOUT_PERSON = ("sex", "birth_month")
MODELS = {"deputies": (Deputy, Mandate), "voters": (VoterRep,), "attendance": (StandingMember,)}
CLOSED: dict[str, dict[str, Any]] = {
    "sex": dict(Sex.choices),
    "group_role": dict(GroupRole.choices),
    "level": dict(Level.choices),
}
# facts that are usually noted in a remark and have no column
FROM_REMARKS = {"ended_on": gettext_lazy("Mandate ended on"), "leave_reason": gettext_lazy("On leave")}
FROM_REMARKS |= {"started_on": gettext_lazy("First day in office")}
HIDDEN = ("identity", "remark")  # read, and kept nowhere
_SHOWN_AS_READ = ("sex", "birth_month", "phone", "level", "group_role", "started_on", "ended_on")
_PHONES_IN_ONE_LINE = 4  # from so many missing numbers on


@dataclass(frozen=True, slots=True)
class CellLine:
    """Something about a line of the table. `key` names a cell that can be corrected, `value` is what it holds.

    `other` is the row that a repeat contradicts; `leave` are the keys that leave several rows out.
    """

    row: int
    place: int | str
    column: str = ""
    reason: str = ""
    key: str = ""
    value: str = ""
    other: int = 0
    name: str = ""
    leave: str = ""
    is_header: bool = False
    suggested: tuple[str, ...] = ()
    is_listed: bool = False  # the row is one of the list, also where no single cell of it is at fault

    @property
    def can_skip(self) -> bool:
        return bool(self.key or self.name or self.is_listed) and not self.is_header


def corrected_lines(
    answers: Mapping[str, str], labels: Mapping[str, object], place_of: Callable[[int], int | str]
) -> list[CellLine]:
    """List the corrected cells by their rows in the file: PostgreSQL does not keep the order of the answers."""
    typed = typed_cells(answers)
    return [
        CellLine(row, place_of(row), str(labels.get(field, "")), "", f"cell:{row}:{field}", text)
        for row in sorted(typed, key=in_order)
        for field, text in sorted(typed[row].items())
    ]


@dataclass(frozen=True, slots=True)
class PersonLine:
    row: int
    place: int | str
    name: str
    what: list[str]


class PageParts(NamedTuple):
    """The templates that fill in the preview: what saving would do, further questions and checks, and further rows."""

    summary: str
    checks: str
    rows: str = ""


class PreviewPage:
    """What the page of a preview shows. `row` is the line whose cells are being corrected."""

    parts = PageParts("roster/roster_summary.html", "roster/roster_checks.html", "roster/roster_rows.html")

    def __init__(
        self, preview: Preview, answers: Answers | None = None, *, row: int = 0, shown: int | None = SHOWN
    ) -> None:
        self.preview, self.parsed, self.answers = preview, preview.parsed, answers or {}
        self.row = row if row in self.parsed.lines else 0
        self.errors = [self._cell_line(finding) for finding in preview.errors]
        self.warnings = self._warning_lines()
        self.created = [self._person(step.row, _about(step.row)) for step in preview.created[:shown]]
        self.changed = [self._person(step.row, self._changes(step)) for step in preview.changed[:shown]]
        self.left_alone = [self._person(step.row, []) for step in preview.left_alone[:shown]]

    @property
    def has_no_list(self) -> bool:
        """Nothing on the page can correct this."""
        return any(error.code in {"no_header", "no_people"} for error in self.preview.errors)

    @property
    def account(self) -> FileAccount:
        return FileAccount(self.parsed.account)

    @property
    def value_questions(self) -> list[Question]:
        """Each unknown value of a closed list once, however many rows have it."""
        asked = {
            value_question(field, str(error.facts["value"])): (
                f"{error.column}：{error.facts['value']}",
                CHOICES[field],
            )
            for error in self.preview.errors
            if error.code in {"unreadable", "level_unclear"} and (field := str(error.facts["field"])) in CHOICES
        }
        return [Question(key, label, [(word, word) for word in words]) for key, (label, words) in asked.items()]

    @property
    def answered(self) -> list[tuple[str, str, str]]:
        """(key, the value, what it is read as) of the office's answers."""
        answers = self.parsed.account.answers.items()
        return [(key, key.split(":", 2)[2], answer) for key, answer in answers if key.startswith("value:")]

    @property
    def votes(self) -> list[VotingGroup]:
        """Whom the table leaves in doubt, by reason; the guests; those who vote."""
        return voting_groups(self.preview.steps) if self.preview.kind != "deputies" else []

    @cached_property
    def as_read(self) -> ColumnTables:
        """Return the first rows under the file's headings. The lists of who is created and changed have all."""
        meanings, findings = meanings_of(self.parsed.kind), self.parsed.account
        excerpted = {row for excerpt in findings.excerpts for row in excerpt.rows}
        lines = {row: self.parsed.lines[row].cells for row in excerpted if row in self.parsed.lines}
        values = {row: {field: text_of(cell) for field, cell in cells.items()} for row, cells in lines.items()}
        for person in (person for person in self.parsed.rows if person.row in values):
            read = {field: _value(field, getattr(person, field, "")) for field in _SHOWN_AS_READ}
            values[person.row] |= {field: text for field, text in read.items() if text}
        for row in {row % FURTHER_NAME for row in self.parsed.lines if row >= FURTHER_NAME} & values.keys():
            del values[row]["name"]  # a cell with several names is shown as it is
        for texts in values.values():  # an identity number is read, and shown nowhere
            texts["identity"] = "…" * bool(texts.get("identity"))
        return ColumnTables(findings, lambda _excerpt, _column: meanings, values=values)

    @property
    def shows_findings(self) -> bool:
        """Return whether there is a list of a known kind, in which cells can be corrected."""
        return bool(self.preview.kind) and not self.has_no_list

    @property
    def fields(self) -> dict[str, str]:
        """What a column of this table may hold."""
        return fields_of(self.preview.kind) if self.preview.kind else {}

    @property
    def row_label(self) -> int | str:
        return self._row_label(self.row)

    @property
    def level(self) -> str:
        """The level of all these deputies, where no column says it of each."""
        levels = {row.level for row in self.parsed.deputies() if "level" not in self.parsed.lines[row.row].cells}
        return levels.pop() if len(levels) == 1 else ""

    @property
    def levels(self) -> list[tuple[str, Any]]:
        return list(Level.choices) if self.level else []

    @property
    def cells(self) -> list[CellLine]:
        """Every cell of the line that is being corrected."""
        labels = {**self.fields, **(FROM_REMARKS if self.preview.kind == "deputies" else {})}
        keys = {f"cell:{self.row}:{field}": str(label) for field, label in labels.items() if field not in HIDDEN}
        return [CellLine(self.row, "", label, "", key, self.parsed.cell(key)) for key, label in keys.items()]

    @property
    def corrected(self) -> list[CellLine]:
        """The user's cell corrections, listed so that they can be undone."""
        return corrected_lines(self.answers, {**self.fields, **FROM_REMARKS}, self._row_label)

    @property
    def from_remarks(self) -> list[CellLine]:
        """The values extracted from remarks."""
        return list(self._facts_in_remarks())

    def _facts_in_remarks(self) -> Iterator[CellLine]:
        for row in (step.row for step in self.preview.steps if self.preview.kind == "deputies"):
            facts = {
                "reported": join_clauses(_reported(row.reported)),
                "started_on": row.started_on and _since(row.started_on),
                "ended_on": row.ended_on and _("mandate ended on %(day)s") % {"day": row.ended_on},
                "leave_reason": row.leave_reason and _("on leave"),
            }
            cells = self.parsed.lines[row.row].cells
            for field, fact in facts.items():
                if fact and field not in cells:
                    key, words = f"cell:{row.row}:{field}", text_of(cells.get("remark"))
                    yield CellLine(row.row, self._row_label(row.row), "", fact, key, words, name=row.name)

    @property
    def comparisons(self) -> list[Comparison]:
        """Each doubtful row beside its candidates; those without an answer come first."""
        questions = sorted(self.preview.questions, key=lambda question: question.answer is not None)
        return [comparison_of(question, self._row_label) for question in questions]

    @property
    def open_questions(self) -> str:
        """The keys of the questions about namesakes that nobody has answered, for one answer to all."""
        return " ".join(question.key for question in self.preview.questions if question.answer is None)

    @property
    def nothing_to_do(self) -> bool:
        return not (self.preview.created or self.preview.changed or self.preview.leaving)

    @property
    def what(self) -> str:
        """A description of the imported people for the button label: 12名市人大代表."""
        levels = {step.row.level for step in self.preview.steps} if self.preview.kind == "deputies" else set()
        kinds = {"deputies": _("deputies"), "voters": _("voter representatives"), "attendance": _("expected attendees")}
        level = str(CLOSED["level"][levels.pop()]) if len(levels) == 1 else ""
        facts = {"number": len(self.preview.steps), "level": level, "kind": kinds[self.preview.kind or "deputies"]}
        return _("%(number)s %(level)s %(kind)s") % facts

    @property
    def numbers(self) -> list[dict[str, Any]]:
        preview = self.preview
        return [
            {"label": _("Created"), "value": len(preview.created)},
            {"label": _("Changed"), "value": len(preview.changed)},
            {"label": _("Unchanged"), "value": len(preview.left_alone)},
            {"label": _("Not in spreadsheet (unchanged)"), "value": preview.absent},
        ]

    @property
    def absent(self) -> str:
        names = self.preview.absent_names
        return join_words(names[:SHOWN]) + "…" * (len(names) > SHOWN)

    def _warning_lines(self) -> list[CellLine]:
        """Return a line for each warning. Several people without a phone number share one."""
        warnings = [finding for finding in self.preview.warnings if finding.code != "column_unread"]
        without_phone = [finding for finding in warnings if finding.code == "phone_missing"]
        if len(without_phone) < _PHONES_IN_ONE_LINE:
            return [self._cell_line(finding) for finding in warnings]
        lines = [self._cell_line(finding) for finding in warnings if finding.code != "phone_missing"]
        reason = _("People without a phone number: %d. You can add their numbers later.") % len(without_phone)
        return [*lines, CellLine(0, "—", without_phone[0].column, reason)]

    def _cell_line(self, finding: Finding) -> CellLine:
        field, other = str(finding.facts.get("field", "")), int(finding.facts.get("other", 0))
        key = f"cell:{finding.row}:{field}" if field else ""
        value = self.parsed.cell(key) if key else ""
        leave = str(finding.facts.get("leave", ""))
        name = "" if leave else self.parsed.cell(f"cell:{finding.row}:name")
        place = self._row_label(finding.row)
        reason, similar = reason_of(finding), tuple(str(finding.facts.get("suggested", "")).splitlines())
        return CellLine(finding.row, place, finding.column, reason, key, value, other, name, leave, suggested=similar)

    def _person(self, row: Any, what: list[str]) -> PersonLine:
        return PersonLine(row.row, self._row_label(row.row), row.name, what)

    def _row_label(self, row: int) -> int | str:
        """The spreadsheet row number, prefixed with the sheet name if there are several sheets."""
        return row_label(row, self.parsed.account)

    def _changes(self, step: Any) -> list[str]:
        words = [self._change(change) for change in (*step.moves, *step.changes)]
        if step.is_returning:
            words.insert(0, _("Re-elected to this term") if step.is_re_elected else _("Elected again"))
        elif step.new_mandate:
            words.append(_("Additional mandate"))
        return words + _reported(step.new_years)

    def _change(self, change: Change) -> str:
        before, after = _value(change.field, change.before) or "—", _value(change.field, change.after)
        names = {f.name: f for model in MODELS[self.preview.kind or ""] for f in model._meta.concrete_fields}  # noqa: SLF001 - Django documents it
        what = names[change.field].verbose_name if change.field in names else change.field
        return _("%(what)s: %(before)s → %(after)s") % {"what": what, "before": before, "after": after}


def _about(row: Any) -> list[str]:
    words = [_value(field, getattr(row, field, "")) for field in (*ABOUT_PERSON, *ABOUT)]
    if getattr(row, "votes", True) is False:
        words.append(_("does not vote"))
    if phone := getattr(row, "phone", ""):
        words.append(_("phone %(number)s") % {"number": phone})
    words += _reported(getattr(row, "reported", ()))
    if started_on := getattr(row, "started_on", ""):
        words.append(_since(started_on))
    if getattr(row, "ended_on", ""):
        words.append(_("mandate ended: %(reason)s") % {"reason": row.end_reason or row.ended_on})
    return [word for word in words if word]


def _since(month_or_day: str) -> str:
    return _("in office from %(day)s") % {"day": first_day(month_or_day)}


def _reported(years: Iterable[int]) -> list[str]:
    return [_("Reported in %(year)s") % {"year": year} for year in years]


def _value(field: str, value: object) -> str:
    if isinstance(value, bool):
        return _("yes") if value else _("no")
    word = "" if value is None else str(value)
    return str(CLOSED.get(field, {}).get(word, word))
