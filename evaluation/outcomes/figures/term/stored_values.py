"""A stored report as a row of the office's list, and the report that a row and the stored values make together."""

from typing import Any

from documents.grades import RANKINGS, ranking_of
from evaluation.base.roster.models import Mandate, PriorReport
from evaluation.base.roster.seats.reported import ABSTAINED, INVALID
from evaluation.base.table_reader.records import Record
from evaluation.outcomes.figures.term.columns import DONE, OPEN, PROGRESS, Votes, field_of_grade


def values_of(stored: PriorReport, record: Record) -> dict[str, object]:
    """Return the stored values by field. The votes for each grade are a field, unless the row has another scale."""
    state = DONE if stored.is_rectified else OPEN if stored.problem else None
    values = {"day": stored.day, "voters": stored.voters, "grade": stored.grade, "problem": stored.problem}
    stated, counts = _stated_votes(record), dict(stored.votes)
    new, old = ({*grades} - {ABSTAINED, INVALID} for grades in (stated, counts))
    is_same_scale = not (new and old) or new & old or ranking_of(new | old)
    unstated = [grade for grade in counts if grade not in stated] if is_same_scale else []
    return values | {"state": state} | {field_of_grade(grade): Votes(grade, counts[grade]) for grade in unstated}


def agrees(record: Record, stored: PriorReport) -> bool:
    """Return whether the stored report has every result that the row states."""
    is_same = all(record.values[key] in {None, "", getattr(stored, key)} for key in ("voters", "grade"))
    return is_same and _stated_votes(record).items() <= dict(stored.votes).items()


def report_of(record: Record, mandate: Mandate, stored: PriorReport | None) -> PriorReport:
    """Return the unsaved report of a row that `values_of` has completed."""
    values: dict[str, Any] = record.values
    problem = values["problem"] or ""
    lacks_progress = "state" not in record.columns and stored and stored.problem.startswith(_before_progress(problem))
    return PriorReport(
        pk=stored.pk if stored else None,
        mandate=stored.mandate if stored else mandate,
        year=values["year"],
        is_listed=True,
        day=values["day"],
        voters=values["voters"],
        votes=_all_votes(record, stored),
        grade=values["grade"] or "",
        problem=stored.problem if stored and lacks_progress else problem,
        is_rectified=values["state"] == DONE,
    )


def _before_progress(problem: str) -> str:
    return problem.rstrip("。") + PROGRESS


def _stated_votes(record: Record) -> dict[str, int]:
    values: dict[str, Any] = record.values
    return dict(values["votes"])


def _all_votes(record: Record, stored: PriorReport | None) -> list[list[object]]:
    """Return the row's votes with the stored ones that it keeps. If it keeps any, they stay in the stored order."""
    stated, before = _stated_votes(record), dict(stored.votes if stored else ())
    kept = {grade for grade in before if field_of_grade(grade) in record.values}
    earlier = {grade: count for grade, count in before.items() if grade in kept or grade in stated} if kept else {}
    return [[grade, count] for grade, count in _with_noughts(earlier | stated, record).items()]


def _with_noughts(votes: dict[str, int], record: Record) -> dict[str, int]:
    """Add the grades of the row's scale whose cells are empty. What a vote is worth depends on the whole scale."""
    given = {grade for grade, count in votes.items() if count} - {ABSTAINED, INVALID}
    headed = ([grade for grade in ranking if field_of_grade(grade) in record.columns] for ranking in RANKINGS)
    scale = max((grades for grades in headed if given <= {*grades}), key=len, default=[])
    return dict.fromkeys(scale, 0) | votes if given and {*scale} - {*votes} else votes
