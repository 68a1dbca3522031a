"""Compares imported voter representatives and committee attendees with the stored lists."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import Any

from django.db.models import QuerySet

from evaluation.base.roster.comparing.persons import Identified, Identifier
from evaluation.base.roster.comparing.steps import Answers, Change, ImportStep, differences
from evaluation.base.roster.models import Congress, ListedPerson
from evaluation.base.roster.parsing import AttendanceRow, VoterRow
from evaluation.base.roster.parsing.identity import marks_of


def compare_listed[Row: VoterRow | AttendanceRow](
    model: type[ListedPerson],
    congress: Congress,
    rows: Iterable[Row],
    answers: Answers,
    decided: Collection[str],
    groups: Mapping[str, str],
) -> tuple[list[ImportStep[Any, Any]], Identified[Any, Any]]:
    """Compare rows with the list. On who votes, the user's answers override the table."""
    people: QuerySet[ListedPerson] = QuerySet(model).filter(congress=congress)
    if "group" in model.FROM_TABLE:
        people = people.select_related("group", "constituency")  # type: ignore[misc]  # of voter representatives
    known = [(person, marks_of(person).regrouped(groups)) for person in people]
    identified = Identifier[Any, Any](known, answers, decided).identify(rows)
    steps = []
    for entry in identified.entries:
        row = _with_votes(entry.row, entry.person, answers)
        step: ImportStep[Any, Any] = ImportStep(row, entry.person)
        if entry.person is not None:
            step.changes = _changes(entry.person, row)
        steps.append(step)
    return steps, identified


def _with_votes[Row: VoterRow | AttendanceRow](row: Row, person: ListedPerson | None, answers: Answers) -> Row:
    if answer := answers.get(f"votes:{row.row}"):
        return replace(row, votes=answer == "yes")
    if person is not None and not row.entitlement.words and row.entitlement.votes:
        row = replace(row, entitlement=replace(row.entitlement, votes=person.votes_in_table))  # nothing is said
    if person is not None and person.votes_in_table == row.entitlement.votes:
        return replace(row, votes=person.votes)  # the table says nothing new, so what people set by hand stays
    return row


def _changes[Row: VoterRow | AttendanceRow](person: ListedPerson, row: Row) -> list[Change]:
    known = {name: getattr(person, name) for name in person.FROM_TABLE}
    known |= {name: str(known[name] or "") for name in ("group", "constituency") if name in known}
    changes = differences((name, value, getattr(row, name)) for name, value in known.items())
    changes += differences([("is_active", person.is_active, True), ("votes", person.votes, row.votes)])
    votes, before = row.entitlement.votes, person.votes_in_table
    if votes != before and (before is not None or votes != person.votes):
        changes.append(Change("votes_in_table", before, votes))
    return changes
