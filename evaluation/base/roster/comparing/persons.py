"""Matches each table row to an existing or new person, or asks the user if it is ambiguous."""

import hashlib
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from documents.spelling import Spellings, comparable
from evaluation.base.roster.comparing.steps import Answers
from evaluation.base.roster.models import Deputy, StandingMember, VoterRep
from evaluation.base.roster.parsing.identity import (
    Marks,
    likeness,
    marks_of,
    resembles,
    same_seat,
    two_mandates,
    two_people,
)
from evaluation.base.table_reader.findings import Finding, Severity
from evaluation.base.table_reader.rows import SHEET, AnyRow, AttendanceRow, DeputyRow, VoterRow


@dataclass(frozen=True, slots=True)
class Question:
    """Is the person of this line one of `candidates`? `answer` is 1 for the first of them, 0 for somebody else.

    `candidate_rows`: for each candidate its row in the same table, or 0 for a stored person.
    """

    row: int
    name: str
    marks: Marks
    candidates: Sequence[Marks]
    answer: int | None = None
    candidate_rows: Sequence[int] = ()
    re_elected: bool | None = None  # as the row states it
    stored: str = ""  # the candidate's name, if the row would correct it

    @property
    def key(self) -> str:
        return f"person:{self.row}"


@dataclass(slots=True, eq=False)
class Entry[R: (DeputyRow, VoterRow, AttendanceRow), P: (Deputy, VoterRep, StandingMember)]:
    """One row. `first` is this person's first row. A row that `repeats` an earlier one is skipped."""

    row: R
    first: int
    person: P | None = None
    repeats: bool = False


@dataclass(slots=True)
class Identified[R: (DeputyRow, VoterRow, AttendanceRow), P: (Deputy, VoterRep, StandingMember)]:
    """`one_person`: digests of row pairs confirmed as the same person, so the user is not asked again."""

    entries: list[Entry[R, P]]
    questions: list[Question] = field(default_factory=list)
    one_person: list[str] = field(default_factory=list)
    findings: list[Finding] = field(default_factory=list)  # a warning for each row that was joined to another


class Identifier[R: (DeputyRow, VoterRow, AttendanceRow), P: (Deputy, VoterRep, StandingMember)]:
    """Matches rows to people, one name at a time.

    `decided` are the pairs that were called one person before.
    """

    def __init__(self, known: Iterable[tuple[P, Marks]], answers: Answers, decided: Collection[str]) -> None:
        self.answers, self.decided = answers, decided
        self.people: dict[str, list[tuple[P, Marks]]] = defaultdict(list)
        for person, marks in known:
            self.people[person.name].append((person, marks))

    def identify(self, rows: Iterable[R]) -> Identified[R, P]:
        found: Identified[R, P] = Identified([Entry(row, first=row.row) for row in self._in_one_spelling(rows)])
        lines: dict[str, list[Entry[R, P]]] = defaultdict(list)
        for entry in found.entries:
            lines[entry.row.name].append(entry)
        for name, entries in lines.items():
            done = self._certain(entries, self.people[name])
            for entry in entries:
                if entry not in done:
                    self._decide(entry, done, found)
                    done.append(entry)
        for entry in found.entries:
            if entry.repeats:
                found.findings.append(_take_into_first(entry, lines[entry.row.name]))
        found.entries = [entry for entry in found.entries if not entry.repeats]
        return found

    def _in_one_spelling(self, rows: Iterable[R]) -> Iterator[R]:
        """Spell each name as it is stored, or else as the table first spells it."""
        stored, new = Spellings(self.people), dict[str, str]()
        for row in rows:
            name = stored.find(row.name) or new.setdefault(comparable(row.name), row.name)
            yield row if name == row.name else replace(row, name=name)

    def _certain(self, entries: list[Entry[R, P]], people: list[tuple[P, Marks]]) -> list[Entry[R, P]]:
        """The lines whose person is beyond doubt."""
        alone = len(entries) == len(people) == 1
        claims = _claims([marks_of(entry.row) for entry in entries], [known for _person, known in people], alone=alone)
        done: list[Entry[R, P]] = []
        for line, claim in claims.items():
            entry = entries[line]
            person, known = people[claim.person]
            equals = [entries[other] for other in claims if claims[other] == claim]
            if known.former_term and any(self._are_rivals(entry, other) for other in equals):
                continue
            if known.former_term and _is_contradicted(entry.row, known, [marks for _person, marks in people]):
                continue
            if all(two_mandates(entry.row, earlier.row) for earlier in done if earlier.person == person):
                entry.person = person
                done.append(entry)
        return sorted(done, key=entries.index)

    def _are_rivals(self, entry: Entry[R, P], other: Entry[R, P]) -> bool:
        """Return whether two rows may be two people, so that their order must not decide who was re-elected."""
        if entry is other or two_mandates(entry.row, other.row) or _digest(entry.row, other.row) in self.decided:
            return False
        return likeness(marks_of(entry.row), marks_of(other.row)) != "same"

    def _decide(self, entry: Entry[R, P], done: list[Entry[R, P]], found: Identified[R, P]) -> None:
        marks = marks_of(entry.row)
        options: list[tuple[Marks, P | Entry[R, P]]] = []
        answer = self.answers.get(f"person:{entry.row.row}", "")
        for earlier in done:
            other = marks_of(earlier.row)
            like = likeness(marks, other)
            is_known = like == "same" or _digest(entry.row, earlier.row) in self.decided
            if earlier.row.row == entry.row.row or (answer != "0" and is_known):  # one line may list two levels
                self._join(entry, earlier)
                return
            if not two_people(marks, other):
                options.append((other, earlier))
        taken = [earlier.person for earlier in done]
        free = [(known, person) for person, known in self.people[entry.row.name] if person not in taken]
        options += [(known, person) for known, person in free if likeness(marks, known) != "other"]
        if not options:
            return
        question = Question(entry.row.row, entry.row.name, marks, [known for known, _who in options])
        chosen = int(answer) if answer.isdecimal() and int(answer) <= len(options) else None
        rows = [who.row.row if isinstance(who, Entry) else 0 for _known, who in options]
        re_elected = getattr(entry.row, "re_elected", None)
        found.questions.append(replace(question, answer=chosen, candidate_rows=rows, re_elected=re_elected))
        if chosen:
            _marks, who = options[chosen - 1]
            if isinstance(who, Entry):
                self._join(entry, who)
                found.one_person.append(_digest(entry.row, who.row))
            else:
                entry.person = who

    def _join(self, entry: Entry[R, P], earlier: Entry[R, P]) -> None:
        entry.person, entry.first = earlier.person, earlier.first
        entry.repeats = not two_mandates(entry.row, earlier.row)


@dataclass(frozen=True, slots=True)
class _Claim:
    grounds: tuple[bool, ...]
    person: int  # an index into the stored namesakes


def _claims(rows: Sequence[Marks], people: Sequence[Marks], *, alone: bool) -> dict[int, _Claim]:
    """Return, by index, the rows that fit one person better than any other; the best fits come first."""
    claims = {}
    for line, marks in enumerate(rows):
        grounds = [_grounds(marks, known, alone=alone) for known in people]
        best = max(grounds, default=())
        if any(best) and grounds.count(best) == 1:
            claims[line] = _Claim(best, grounds.index(best))
    return dict(sorted(claims.items(), key=lambda pair: pair[1].grounds, reverse=True))


def _grounds(row: Marks, known: Marks, *, alone: bool) -> tuple[bool, ...]:
    """Return what speaks for a match, the strongest ground first."""
    return likeness(row, known) == "same", same_seat(row, known), resembles(row, known, alone=alone)


def _is_contradicted(row: AnyRow, known: Marks, namesakes: Sequence[Marks]) -> bool:
    """Return whether a row says "not re-elected" or has a job that may be a namesake's, and nothing settles it."""
    marks = marks_of(row)
    other_jobs = {other.unit for other in namesakes if not two_people(marks, other)} - {"", known.unit}
    has_other_job = bool(other_jobs) and marks.unit not in {"", known.unit}
    is_newcomer = isinstance(row, DeputyRow) and row.re_elected is False
    return (is_newcomer or has_other_job) and likeness(marks, known) != "same"


def _take_into_first(repeat: Entry[Any, Any], namesakes: list[Entry[Any, Any]]) -> Finding:
    """Give the person's first row the years of a repeated one, and return the warning that says so."""
    kept = [entry for entry in namesakes if entry.first == repeat.first and not entry.repeats]
    first = next((entry for entry in kept if not two_mandates(entry.row, repeat.row)), kept[0])
    if isinstance(first.row, DeputyRow) and isinstance(repeat.row, DeputyRow):
        first.row = replace(first.row, reported=tuple(sorted({*first.row.reported, *repeat.row.reported})))
    facts: dict[str, str | int] = {"name": repeat.row.name, "first": first.row.row % SHEET}
    return Finding(Severity.WARNING, "repeat_joined", repeat.row.row, facts=facts)


def _digest(one: AnyRow, other: AnyRow) -> str:
    """Identify a pair of rows without storing their contents."""
    pair = sorted(repr((row.name, marks_of(row))) for row in (one, other))
    return hashlib.sha256(repr(pair).encode()).hexdigest()
