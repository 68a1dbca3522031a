"""Compares the deputies in a table with the roster."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date

from django.db.models import F, Subquery

from evaluation.base.core.recording import event_day_error
from evaluation.base.roster.comparing.persons import Identified, Identifier
from evaluation.base.roster.comparing.respelt import ask_about_names, name_warnings
from evaluation.base.roster.comparing.steps import Answers, Change, ImportStep, differences
from evaluation.base.roster.models import Congress, Deputy, Mandate, Term
from evaluation.base.roster.parsing import DeputyRow, Finding, Severity
from evaluation.base.roster.parsing.identity import Marks, marks_of
from evaluation.base.roster.seats.holding import end_of, start_of
from evaluation.base.roster.seats.re_election import with_re_election
from evaluation.base.table_reader.names import meant_by
from evaluation.base.table_reader.remarks import first_day, last_day
from evaluation.base.table_reader.rows import DETAIL_NAMES


def compare(
    congress: Congress,
    term: Term,
    rows: Iterable[DeputyRow],
    answers: Answers,
    decided: Collection[str],
    groups: Mapping[str, str],
) -> tuple[list[ImportStep[DeputyRow, Deputy]], list[Finding], Identified[DeputyRow, Deputy]]:
    """Compare in few queries for any number of people. `groups` has the table's new names for whole groups."""
    mandates: dict[int, list[Mandate]] = {}
    fetched = with_re_election(Mandate.objects.filter(term=term)).select_related("group", "constituency", "term")
    for mandate in fetched.prefetch_related("prior_reports"):
        mandates.setdefault(mandate.deputy_id, []).append(mandate)
    steps: list[ImportStep[DeputyRow, Deputy]] = []
    findings: list[Finding] = []
    earlier = _earlier_seats(congress, term)
    known = [
        (deputy, _marks(deputy, mandates.get(deputy.pk, []), earlier.get(deputy.pk, {})).regrouped(groups))
        for deputy in Deputy.objects.filter(congress=congress)
    ]
    identified = Identifier(known, answers, decided).identify(rows)
    listed = {entry.row.name for entry in identified.entries}
    unlisted = {deputy: marks for deputy, marks in known if deputy.name not in listed}
    sitting = {one: marks for one, marks in unlisted.items() if any(not m.ended_on for m in mandates.get(one.pk, ()))}
    former = {deputy: marks for deputy, marks in unlisted.items() if marks.former_term == term.number - 1 > 0}
    ask_about_names(identified, sitting, answers)
    left, former_details = _left_early(congress, term), _former_details(congress, term)
    for entry in identified.entries:
        if entry.person and entry.person.pk in earlier and "" < last_day(entry.row.ended_on) < str(term.started_on):
            steps.append(
                ImportStep(entry.row, entry.person, first=entry.first)
            )  # the row is about an earlier term's seat
            continue
        held = mandates.get(entry.person.pk, []) if entry.person else []
        step = _step(entry.row, entry.person, held)
        step.first = entry.first
        if entry.person:
            old = former_details.get((entry.person.pk, entry.row.started_on, entry.row.employer_title), {})
            step.changes = [change for change in step.changes if (change.field, change.after) not in old.items()]
        if step.new_mandate and entry.person and (seats := earlier.get(entry.person.pk)):
            last = seats.get(entry.row.level)
            step.is_returning = last is not None or not held
            step.is_re_elected = last is not None and _sat_until(last, term) and entry.row.re_elected is not False
            if last and last.constituency:
                step.moves = differences([("constituency", last.constituency.name, entry.row.constituency)])
        steps.append(step)
        findings.extend(_odd(step, held))
        findings.extend(_impossible_start(step, term))
        if step.new_mandate and not held and entry.person and entry.person.pk in left:
            about: dict[str, str | int] = {"name": entry.row.name, "day": left[entry.person.pk].isoformat()}
            findings.append(Finding(Severity.WARNING, "left_early", entry.row.row, facts=about))
    findings.extend(_unknown_re_elected(steps, term, {deputy.pk: deputy.name for deputy, _known in known}, earlier))
    warned = {finding.row for finding in findings if finding.code == "re_elected_unknown"}
    findings.extend(name_warnings([step for step in steps if step.row.row not in warned], sitting, former))
    return steps, findings, identified


def _unknown_re_elected(
    steps: list[ImportStep[DeputyRow, Deputy]],
    term: Term,
    names: dict[int, str],
    earlier: dict[int, dict[str, Mandate]],
) -> Iterable[Finding]:
    """Warn of new names marked as re-elected, where the previous term's roster of their level is on record."""
    previous = [seat for seats in earlier.values() for seat in seats.values() if seat.term.number == term.number - 1]
    listed = {step.row.name for step in steps}
    unknown = listed - set(names.values())
    for row in (step.row for step in steps if step.row.re_elected and step.row.name in unknown):
        if former := {names[seat.deputy_id] for seat in previous if seat.level == row.level}:
            _is_exact, similar = meant_by(row.name, former - listed)
            about: dict[str, str | int] = {"name": row.name, "field": "name", "suggested": "\n".join(similar)}
            yield Finding(Severity.WARNING, "re_elected_unknown", row.row, facts=about)


def first_day_in(term: Term, row: DeputyRow) -> date:
    """A month counts from its first day, and somebody elected before the term from the term's."""
    return max(date.fromisoformat(first_day(row.started_on)), term.started_on) if row.started_on else term.started_on


def _impossible_start(step: ImportStep[DeputyRow, Deputy], term: Term) -> Iterable[Finding]:
    row, day = step.row, first_day_in(term, step.row)
    end = last_day(row.ended_on) or str((step.mandate and step.mandate.ended_on) or date.max)
    if day != term.started_on and (event_day_error(day) or end < day.isoformat()):
        about: dict[str, str | int] = {"name": row.name, "day": row.started_on, "field": "started_on"}
        yield Finding(Severity.ERROR, "start_impossible", row.row, facts=about)
    elif step.new_mandate and end < day.isoformat():
        about = {"name": row.name, "day": row.ended_on, "field": "ended_on"}
        yield Finding(Severity.ERROR, "end_impossible", row.row, facts=about)


def _left_early(congress: Congress, term: Term) -> dict[int, date]:
    """Deputy → the day on which they left the previous term before its end."""
    previous = Term.objects.filter(congress=congress, number__lt=term.number).order_by("-number").values("pk")[:1]
    left = Mandate.objects.filter(term=Subquery(previous), ended_on__lt=F("term__ended_on"))
    return {deputy: day for deputy, day in left.values_list("deputy", "ended_on") if day}


def _former_details(congress: Congress, term: Term) -> dict[tuple[int, str, str | None], dict[str, str | None]]:
    """Return what earlier mandates kept, by deputy, first day and post: a row with all three is of that roster."""
    before = Mandate.objects.filter(term__congress=congress, term__number__lt=term.number)
    rows = before.values_list("deputy", "started_on", "last_post", "last_details")
    return {(pk, str(day), post): {"employer_title": post, **(kept or {})} for pk, day, post, kept in rows if day}


def _earlier_seats(congress: Congress, term: Term) -> dict[int, dict[str, Mandate]]:
    """Return each deputy's last mandate before this term, by level."""
    seats: dict[int, dict[str, Mandate]] = {}
    before = Mandate.objects.filter(term__congress=congress, term__number__lt=term.number)
    for mandate in before.select_related("group", "constituency", "term").order_by("term__number", "pk"):
        seats.setdefault(mandate.deputy_id, {})[mandate.level] = mandate
    return seats


def _sat_until(mandate: Mandate, term: Term) -> bool:
    return mandate.term.number == term.number - 1 and end_of(mandate) == mandate.term.ended_on


def _marks(deputy: Deputy, held: list[Mandate], earlier: dict[str, Mandate]) -> Marks:
    latest = earlier | {mandate.level: mandate for mandate in held}
    shown = held or sorted(earlier.values(), key=lambda mandate: -mandate.term.number)
    return replace(
        marks_of(deputy),
        group=next((mandate.group.name for mandate in shown if mandate.group), ""),
        constituency=next((mandate.constituency.name for mandate in shown if mandate.constituency), ""),
        seats=tuple(_seat(mandate) for mandate in latest.values()),
        former_term=shown[0].term.number if shown and not held else 0,
    )


def _seat(mandate: Mandate) -> tuple[str, str]:
    return mandate.group.name if mandate.group else "", mandate.constituency.name if mandate.constituency else ""


def _step(row: DeputyRow, deputy: Deputy | None, held: list[Mandate]) -> ImportStep[DeputyRow, Deputy]:
    if deputy is None:
        return ImportStep(row, None, new_mandate=True, new_years=row.reported)
    mandate = next((m for m in held if m.level == row.level), None)
    fields = "name", *DETAIL_NAMES
    step = ImportStep(row, deputy, differences((name, getattr(deputy, name), getattr(row, name)) for name in fields))
    if mandate is None:
        step.new_mandate, step.new_years = True, row.reported
        return step
    step.mandate = mandate
    if mandate.ended_on is None:
        recorded = {prior.year for prior in mandate.prior_reports.all()}
        step.new_years = tuple(year for year in row.reported if year not in recorded)
        step.changes += _of_mandate(mandate, row)
    if row.started_on and not (known := start_of(mandate).isoformat()).startswith(row.started_on):
        step.changes += differences([("started_on", known, first_day_in(mandate.term, row).isoformat())])
    return step


def _of_mandate(mandate: Mandate, row: DeputyRow) -> list[Change]:
    return differences(
        (
            ("group", mandate.group.name if mandate.group else "", row.group),
            ("group_role", mandate.group_role, row.group_role),
            ("constituency", mandate.constituency.name if mandate.constituency else "", row.constituency),
            ("re_elected", vars(mandate)["is_re_elected"], row.re_elected),
            ("ended_on", None, last_day(row.ended_on)),
            ("end_reason", mandate.end_reason, row.end_reason),
            ("leave_reason", mandate.leave_reason, row.leave_reason),
            ("leave_until", str(mandate.leave_until or ""), last_day(row.leave_until)),
        )
    )


def _odd(step: ImportStep[DeputyRow, Deputy], held: list[Mandate]) -> Iterable[Finding]:
    row = step.row
    if step.mandate is not None and step.mandate.ended_on is not None and not row.ended_on:
        yield Finding(Severity.WARNING, "mandate_ended", row.row, facts={"name": row.name})
    elif step.new_mandate and held and not step.is_returning:
        yield Finding(Severity.WARNING, "second_mandate", row.row, facts={"name": row.name})
