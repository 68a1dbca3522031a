"""Drafting and adopting points tables."""

from django.utils import timezone

from evaluation.base.core import jobs
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.outcomes.points.errors import DraftExists, NeverScores
from evaluation.outcomes.points.models import PointsTable
from evaluation.outcomes.points.reach import dead_lines
from evaluation.outcomes.points.rules import Table
from evaluation.outcomes.points.schemes import table_data
from evaluation.outcomes.points.states import TableState
from evaluation.outcomes.points.transitions import ADOPT, DISCARD, DRAW_UP, EDIT


@action(DRAW_UP)
def draw_up_table(*, congress: Congress, rules: Table, by: Membership) -> Logged[PointsTable]:
    """Create a draft from existing rules. Raises DraftExists."""
    if congress.points_tables.filter(state=TableState.DRAFT).exists():
        raise DraftExists
    year = timezone.localdate().year
    table = PointsTable.objects.create(congress=congress, year=year, data=table_data(rules))
    return Logged(table, {"from": rules.key}, table)


@action(EDIT)
def edit_table(*, table: PointsTable, rules: Table, lock_version: int, by: Membership) -> Logged[PointsTable]:
    """Replace the rules of a draft. `lock_version` is the one that the writer saw. Raises ChangedMeanwhile."""
    if table.lock_version != lock_version:
        raise ChangedMeanwhile
    table.data, table.lock_version = table_data(rules), lock_version + 1
    table.save(update_fields=["data", "lock_version"])
    return Logged(table, {"lines": len(list(rules.lines))})


@action(DISCARD)
def discard_table(*, table: PointsTable, by: Membership) -> Logged[PointsTable]:
    return Logged(table)


@action(ADOPT)
def adopt_table(*, table: PointsTable, year: int, basis: str, by: Membership) -> Logged[PointsTable]:
    """Adopt a draft with effect from `year` and enqueue a recount. `basis` says who adopted it and when.

    Years before last year are only recounted on request. Raises NeverScores.
    """
    if dead := [dead.line.title for dead in dead_lines(table.rules)]:
        raise NeverScores(titles=join_words(dead))
    this_year, congress = timezone.localdate().year, table.congress_id
    for counted in range(max(year, this_year - 1), this_year + 1):
        facts = {"year": counted, "congress": congress}
        key = f"points:by:{table.pk}:{table.lock_version}:{counted}"
        jobs.enqueue(kind="points.count", key=key, congress_id=congress, facts=facts)
    table.year, table.basis, table.adopted_at, table.adopted_by = year, basis, timezone.now(), by
    table.save(update_fields=["year", "basis", "adopted_at", "adopted_by"])
    return Logged(table, {"year": year})
