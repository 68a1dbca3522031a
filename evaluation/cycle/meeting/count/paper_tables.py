"""The tables that papers have in place of one grade a name: to mark, to count by hand, and with the figures."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from documents.facts.grid import NO_CRITERIA, CriteriaVotes, Grid, GridRow
from documents.speaking import in_chinese
from documents.statements.result import vetoed
from documents.vocabulary import DEPUTY, reword
from evaluation.cycle.meeting.count.standing_words import Named, StandingsTable, counts_table, results_table
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.plan.parameters import Rules

SIDE_BY_SIDE, IN_A_BOX = 6, 4  # criteria, and characters of a grade, that fit across a page
OTHERS = ("弃权", "无效")


def _empty(names: Sequence[str], columns: Iterable[str], criteria: Sequence[str] = ()) -> Grid:
    headings = tuple(columns)
    rows = (
        GridRow(number=str(number), name=name, criterion=(line,) if line else (), cells=("",) * len(headings))
        for number, name in enumerate(names, start=1)
        for line in criteria or ("",)
    )
    return Grid(columns=headings, rows=tuple(rows))


def _criteria(rules: Rules) -> tuple[str, ...]:
    return rules.ballot.marked_names if rules.ballot.kind == "criteria" else ()


def ballot_grid(rules: Rules, names: Sequence[str]) -> Grid:
    """Criteria stand side by side with a box for each grade, so that a dozen names fit on a page; else in rows."""
    spec = rules.ballot
    if spec.is_scored:
        return _empty(names, (f"{each.name}\n{each.maximum}分" for each in spec.criteria))
    if 0 < len(criteria := _criteria(rules)) <= SIDE_BY_SIDE and max(map(len, rules.scale)) <= IN_A_BOX:
        boxes = "\n".join(f"□{grade}" for grade in rules.scale)
        grid = _empty(names, criteria)
        return replace(grid, rows=tuple(replace(row, cells=(boxes,) * len(criteria)) for row in grid.rows))
    return _empty(names, rules.scale[:1] if spec.kind == "choose" else rules.scale, _criteria(rules))


def counting_grid(rules: Rules, names: Sequence[str]) -> Grid:
    """In the order in which the figures are typed afterwards."""
    spec = rules.ballot
    if not spec.is_scored:
        return _empty(names, (*rules.scale, *OTHERS, "合计"), _criteria(rules))
    dropped = (f"最高的{spec.trim}个总分", f"最低的{spec.trim}个总分") if spec.trim else ()
    return _empty(names, (*(f"{each.name}分数合计" for each in spec.criteria), *dropped, *OTHERS))


def blank_results_grid(rules: Rules, names: Sequence[str], vocabulary: str = DEPUTY) -> Grid:
    spec = rules.ballot
    votes = OTHERS if spec.is_scored else (*rules.scale, *OTHERS)
    decides = rules.grading or spec.bands or spec.seats or spec.last or spec.majority
    last = [("得分", spec.has_score), ("名次", spec.has_ranks), (reword("测评结果", vocabulary), decides)]
    return _empty(names, (*votes, *(heading for heading, is_asked in last if is_asked)), _criteria(rules))


def _filled(table: StandingsTable, *, by_criteria: bool = False) -> Grid:
    skip = int(by_criteria)
    rows = (
        GridRow(number=row.number, name=row.name, criterion=tuple(row.cells[:skip]), cells=tuple(row.cells[skip:]))
        for row in table.rows
    )
    return Grid(first=table.first, columns=tuple(table.columns[skip:]), rows=tuple(rows))


def results_grid(named: Named, *, in_order: bool = False) -> Grid:
    with in_chinese():
        grid = _filled(results_table(named, in_order=in_order))
    return replace(grid, vetoes="".join(_veto_of(name, standing) for name, standing in named if standing.vetoed_by))


def _veto_of(name: str, standing: Standing) -> str:
    """Without a number for weighted groups, whose votes are not added up."""
    line = next((line for line in standing.lines if line.name == standing.vetoed_by and not standing.groups), None)
    votes = (standing.scale[-1], line.counts[-1]) if line else None
    return vetoed(name, standing.vetoed_by, standing.grade, votes)


def counts_grid(named: Named) -> Grid:
    with in_chinese():
        return _filled(counts_table(named), by_criteria=any(each.kind == "criteria" for _name, each in named))


def criteria_votes(named: Named) -> CriteriaVotes:
    """Nothing for weighted groups, whose votes are not added up."""
    if not any(each.kind == "criteria" and not each.groups for _name, each in named):
        return NO_CRITERIA
    grid = counts_grid(named)
    return CriteriaVotes(grid.columns, grid.rows)
