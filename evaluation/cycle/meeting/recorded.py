"""Reads a meeting's recorded tally, and converts it into the same form as a certified poll's count."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict
from itertools import chain, count
from typing import Any

from django.utils import timezone

from documents.statements.count import BY_TIMES_TYPED, way
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import DeputyGroup
from evaluation.cycle.meeting.models import Meeting, RecordedRow, RecordedTally
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from voting.count.kinds import BallotSpec
from voting.count.outcomes import ScoreCount
from voting.count.totals import SheetTotals, TotalsRow, TotalsRules, decide_totals, grade_totals
from voting.models import Poll
from voting.specs import CertifiedTally, QuestionTally, SubjectTally
from voting.states import BEFORE_OPENING, Role, State

NAMES = "、"
OFFICES = {Role.CHIEF: "总监票人", Role.SCRUTINEER: "监票人", Role.TELLER: "计票人"}
AS_RECORDED = "会后补录"  # the stored reason when a tally changes how a deputy reported
HAND_COUNT = "人工计票，据签字计票单录入"  # the stored reason when a tally replaces a poll
WAYS = tuple(map(way, BY_TIMES_TYPED))  # indexed by `RecordedTally.times_typed`


def tally_of(meeting: Meeting) -> RecordedTally | None:
    """Return the meeting's current recorded tally, or None if it has none or the last one was withdrawn."""
    if meeting.poll_code or meeting.state != MeetingState.CLOSED:
        return None
    last = _last_tally(meeting)
    return None if last is None or last.withdrawn_because else last


@once_per_page
def _last_tally(meeting: Meeting) -> RecordedTally | None:
    return meeting.tallies.last()


def gives_way(poll: Poll | None) -> bool:
    """Return whether a recorded tally may replace this poll: it was never opened, or it is void."""
    return poll is None or poll.state in {*BEFORE_OPENING, State.VOID}


def proposed_title(plan: Plan, group: DeputyGroup | None = None) -> str:
    """Return the default title of a meeting. It is Chinese in every language, because papers print it."""
    return f"{plan.year}年{group.name if group else ''}{Rules.of(plan.parameters).meeting_name}"


def title_for(plan: Plan, group: DeputyGroup | None, heard: Sequence[Assessment]) -> str:
    """Return a unique title for a new meeting at which these deputies report, with their constituency or group."""
    rules, title = Rules.of(plan.parameters), proposed_title(plan, group)
    if rules.meets_by_constituency or (rules.evaluators == "voters" and group is None):
        seats = Assessment.objects.filter(pk__in=[about.pk for about in heard])
        areas = set(seats.values_list("mandate__constituency__name", flat=True))
        if len(areas) == 1 and (area := areas.pop()):
            title = f"{plan.year}年{area}{'选区' * ('选区' not in area)}{rules.meeting_name}"
    taken = set(plan.meetings.exclude(state=MeetingState.CANCELLED).values_list("title", flat=True))
    numbered = (f"{title}（第{number}场）" for number in count(2))
    return next(each for each in chain([title], numbered) if each not in taken)


def hour_is_known(meeting: Meeting) -> bool:
    """Return whether the meeting's start time is known. A tally entered without a time stores midnight."""
    begins = timezone.localtime(meeting.starts_at)
    return bool(begins.hour or begins.minute) or not meeting.tallies.exists()


def totals_rules(rules: Rules) -> TotalsRules:
    """Convert the plan's rules into the `TotalsRules` by which a tally sheet is checked and graded."""
    return TotalsRules(
        grades=rules.marks,
        ballot=rules.ballot,
        grading=rules.grading,
        quorum=rules.quorum,
        fewest_present=rules.fewest_voters(0),
        k=rules.smallest_group,
        blank_is=rules.blank_is,
        void_scope=rules.void_scope,
        recused_count=rules.own_line != "recused",
    )


def rows_of(tally: RecordedTally) -> list[RecordedRow]:
    return list(tally.rows.select_related("assessment__mandate__deputy"))


def sheet_totals(tally: RecordedTally, rows: list[RecordedRow]) -> SheetTotals:
    return SheetTotals(
        due=tally.due,
        present=tally.present,
        issued=tally.issued,
        returned=tally.returned,
        invalid=tally.invalid,
        rows=tuple(line for row in rows for line in _lines(row)),
        scores=tuple(_scores(row.figures) for row in rows if row.figures and "sums" in row.figures),
    )


def _lines(row: RecordedRow) -> list[TotalsRow]:
    lines = row.figures.get("lines", ()) if row.figures else [(row.counts, row.abstained, row.invalid)]
    recused = int(row.recused), int(row.recused_absent)
    return [TotalsRow(tuple(counts), blank, invalid, *recused) for counts, blank, invalid in lines]


def _scores(figures: dict[str, Any]) -> ScoreCount:
    return ScoreCount(**{**figures, **{name: tuple(figures[name]) for name in ("sums", "highest", "lowest")}})


def row_columns(totals: SheetTotals, spec: BallotSpec) -> Iterator[dict[str, Any]]:
    """Yield the fields of a `RecordedRow` for each subject. This is the reverse of `sheet_totals`."""
    for scores in totals.scores:
        yield {"counts": [], "abstained": scores.abstain, "invalid": scores.invalid, "figures": asdict(scores)}
    size = len(spec.line_names)
    for start in range(0, len(totals.rows), size):
        lines = totals.rows[start : start + size]
        last, listed = lines[-1], [[list(line.grades), line.blank, line.invalid] for line in lines]
        yield {
            "counts": [] if size > 1 else list(last.grades),
            "figures": {"lines": listed} if size > 1 else None,
            "abstained": last.blank,
            "invalid": last.invalid,
            "recused": bool(last.recused),
            "recused_absent": bool(last.recused_absent),
        }


def signers_of(tally: RecordedTally) -> list[tuple[str, str]]:
    """Return the role and name of each person who signed, in their order on the tally sheet."""
    offices = ((Role.TELLER, tally.tellers), (Role.SCRUTINEER, tally.scrutineers), (Role.CHIEF, tally.chief))
    return [(OFFICES[role], name) for role, names in offices for name in names.split(NAMES) if name]


def graded(tally: RecordedTally) -> CertifiedTally:
    """Grade a recorded tally, and return it like a poll's count, but without a code, channels or ballot book."""
    rows = rows_of(tally)
    signed_by = tuple(name for _office, name in signers_of(tally))
    return graded_totals(tally.meeting, sheet_totals(tally, rows), [row.assessment for row in rows], signed_by)


def graded_totals(
    meeting: Meeting, totals: SheetTotals, rated: Sequence[Assessment], signed_by: tuple[str, ...] = ()
) -> CertifiedTally:
    """Grade the totals of a tally sheet as `graded` does. They need not have been saved."""
    rules, rows = rules_at(meeting), list(enumerate(rated, start=1))
    by_line = [] if totals.scores else [row for row in rows for _name in rules.ballot.line_names]
    outcomes = zip(rows, decide_totals(totals, totals_rules(rules)), strict=True)
    questions = (
        QuestionTally(
            number=order,
            title=about.subject.name,
            ref=about.code,
            grades=tuple(verdict["grades"]),
            **{name: verdict[name] for name in ("abstain", "invalid", "bases", "base", "grade")},
        )
        for (order, about), verdict in zip(by_line, grade_totals(totals, totals_rules(rules)), strict=True)
    )
    return CertifiedTally(
        code="",
        title=meeting.title,
        round=1,
        scale=rules.marks,
        ballot=rules.ballot,
        subjects=tuple(
            SubjectTally(order, about.subject.name, about.code, outcome) for (order, about), outcome in outcomes
        ),
        questions=tuple(questions),
        due=totals.due,
        present=totals.present,
        channels=(),
        total=totals.ballots,
        book_sha256="",
        signed_by=signed_by,
    )
