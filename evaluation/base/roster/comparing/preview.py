"""The preview of everything an import would change."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from django.db.models import QuerySet

from documents.names import marked
from evaluation.base.roster.comparing.deputies import compare
from evaluation.base.roster.comparing.groups import GroupQuestion, group_questions
from evaluation.base.roster.comparing.listed import compare_listed
from evaluation.base.roster.comparing.persons import Identified, Question
from evaluation.base.roster.comparing.steps import Answers, ImportStep
from evaluation.base.roster.models import (
    Congress,
    Deputy,
    DeputyGroup,
    KnownRepeat,
    ListedPerson,
    StandingMember,
    Term,
    VoterRep,
)
from evaluation.base.roster.parsing import AttendanceRow, DeputyRow, Finding, Kind, ParsedTable, Severity, VoterRow
from evaluation.base.roster.queries.lists import Totals
from evaluation.base.roster.queries.people import running_term
from evaluation.base.roster.seats.own_terms import OwnTerms, higher_levels, is_own_level
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.groups import as_known

AnyStep = ImportStep[Any, Any]
LISTED: dict[str, type[ListedPerson]] = {"voters": VoterRep, "attendance": StandingMember}


@dataclass(frozen=True, slots=True)
class DoubtedTerm:
    """A roster's title names another term for this level than the recorded one."""

    level: str
    named: int
    running: int
    is_own: bool


@dataclass(frozen=True, slots=True)
class Preview:
    """`absent`: how many are known here and not in the table; they are left as they are."""

    kind: Kind | None
    parsed: ParsedTable
    steps: Sequence[AnyStep]
    term: Term | None
    absent: int
    identified: Identified[Any, Any] = field(default_factory=lambda: Identified([]))
    absent_members: Sequence[ListedPerson] = ()  # of the committee's list
    leaving: bool = False  # whether they are taken off the list
    doubted_term: DoubtedTerm | None = None  # the page asks about it, and the command only warns
    levels_without_term: Sequence[Level] = ()  # of higher congresses
    absent_names: Sequence[str] = ()  # of deputies and voter representatives
    group_questions: Sequence[GroupQuestion] = ()

    def _with(self, outcome: str) -> list[AnyStep]:
        return [step for step in self.steps if step.outcome == outcome]

    @property
    def created(self) -> list[AnyStep]:
        return self._with("created")

    @property
    def changed(self) -> list[AnyStep]:
        return self._with("changed")

    @property
    def left_alone(self) -> list[AnyStep]:
        return self._with("left_alone")

    @property
    def errors(self) -> list[Finding]:
        return self.parsed.errors

    @property
    def warnings(self) -> list[Finding]:
        return self.parsed.warnings

    @property
    def totals(self) -> Totals:
        """Of the committee's list as it will be, or of the voter representatives in the table."""
        votes = [step.row.votes for step in self.steps] if self.kind != "deputies" else []
        return Totals.of([*votes, *(member.votes for member in self.absent_members if not self.leaving)])

    @property
    def questions(self) -> list[Question]:
        """Namesakes that the user must confirm as the same person or different people."""
        return self.identified.questions

    @property
    def unanswered(self) -> int:
        people = sum(question.answer is None for question in self.questions)
        groups = sum(question.is_renamed is None for question in self.group_questions)
        return people + groups + self.totals.doubtful

    @property
    def renamed_groups(self) -> dict[str, str]:
        """Return the new name of each group that the user has called renamed."""
        return {question.was: question.now for question in self.group_questions if question.is_renamed}

    @property
    def digest(self) -> str:
        """A hash of the pending changes, which ensures that the user confirms exactly what was shown."""
        shown = [
            (step.person and step.person.pk, step.first, step.row, step.changes, step.new_years, step.new_mandate)
            for step in self.steps
        ]
        left = [member.pk for member in self.absent_members if self.leaving]
        return hashlib.sha256(repr((shown, left, self.renamed_groups)).encode()).hexdigest()


def preview_of(congress: Congress, parsed: ParsedTable, answers: Answers | None = None) -> Preview:
    """Compare a parsed table with the stored data, even if it has errors. Raises NoTerm for deputies."""
    answers = answers or {}
    if parsed.kind is None:
        return Preview(parsed.kind, parsed, [], None, 0)
    kind, parsed = parsed.kind, _with_known_groups(congress, parsed)
    decided = set(KnownRepeat.objects.filter(congress=congress).values_list("digest", flat=True))
    asked = list(group_questions(congress, kind, [*parsed.deputies(), *parsed.voters()], answers))
    groups = {question.was: question.now for question in asked}  # renamed or not, their members are the same people
    if kind == "deputies":
        term = running_term(congress)
        steps, odd, who = compare(congress, term, parsed.deputies(), answers, decided, groups)
        own_terms, levels = OwnTerms(congress), {row.level for row in parsed.deputies()}
        unknown = [level for level in higher_levels(levels, congress) if not own_terms.recorded(term, level)]
        doubted = list(_doubted_terms(own_terms, term, parsed))
        for doubt in doubted:
            facts: dict[str, str | int] = {"term": doubt.named, "running": doubt.running}
            odd.append(Finding(Severity.WARNING, "term_elsewhere", 0, facts=facts))
        findings = sorted([*parsed.findings, *odd, *who.findings], key=lambda finding: finding.row)
        there = Deputy.objects.filter(mandates__term=term, mandates__ended_on=None).distinct()
        seen = {step.person.pk for step in steps if step.person}
        names = [marked(name, mark) for pk, name, mark in there.values_list("pk", "name", "mark") if pk not in seen]
        parsed = replace(parsed, findings=tuple(findings))
        return Preview(
            "deputies",
            parsed,
            steps,
            term,
            len(names),
            who,
            doubted_term=doubted[0] if doubted and answers.get("term") != "yes" else None,
            levels_without_term=unknown,
            absent_names=names,
            group_questions=asked,
        )
    model = LISTED[kind]
    rows: list[VoterRow | AttendanceRow] = [*parsed.voters(), *parsed.attendance()]
    listed, people = compare_listed(model, congress, rows, answers, decided, groups)
    parsed = replace(parsed, findings=(*parsed.findings, *people.findings))
    seen = {step.person.pk for step in listed if step.person is not None}
    active: QuerySet[ListedPerson] = QuerySet(model).filter(congress=congress, is_active=True)
    gone = [person for person in active if person.pk not in seen]
    leaving = bool(gone) and answers.get("absent") == "no"
    on_list = gone if parsed.kind == "attendance" else []
    names = [] if on_list else [person.name for person in gone]
    return Preview(
        parsed.kind,
        parsed,
        listed,
        None,
        len(gone),
        people,
        on_list,
        leaving=leaving,
        absent_names=names,
        group_questions=asked,
    )


def _doubted_terms(own_terms: OwnTerms, roster: Term, parsed: ParsedTable) -> Iterator[DoubtedTerm]:
    for level, named in sorted(parsed.terms.items()):
        running = own_terms.of_level(roster, level, date.max).number
        if running and running != named.number:
            yield DoubtedTerm(level, named.number, running, is_own_level(level, own_terms.congress))


def _with_known_groups(congress: Congress, parsed: ParsedTable) -> ParsedTable:
    """Map group names to existing groups, and warn about voters whom no group would invite."""
    if parsed.kind == "attendance":
        return parsed
    known = list(DeputyGroup.objects.filter(congress=congress).values_list("name", flat=True))
    people: list[DeputyRow | VoterRow] = [*parsed.deputies(), *parsed.voters()]
    names = as_known([row.group for row in people], known)
    rows = tuple(replace(row, group=names.get(row.group, "")) for row in people)
    alone = sum(not row.group for row in parsed.voters())
    if not alone or not (known or names):
        return replace(parsed, rows=rows)
    odd = Finding(Severity.WARNING, "group_missing", 0, facts={"people": alone})
    return replace(parsed, rows=rows, findings=(odd, *parsed.findings))
