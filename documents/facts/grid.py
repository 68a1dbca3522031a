"""A table whose columns depend on the ballot. Papers print it where the ballot is not one grade a name."""

from dataclasses import dataclass
from typing import Annotated

from documents.placeholder import P

FEW_COLUMNS = 2


@dataclass(frozen=True, kw_only=True, slots=True)
class GridRow:
    number: Annotated[str, P("行号", "rank, or position on the ballot")]
    name: Annotated[str, P("姓名", "name")]
    criterion: Annotated[tuple[str, ...], P("本行项目", "this row's criterion, if the table has such a column")] = ()
    cells: Annotated[tuple[str, ...], P("各格", "this row's other cells")]


@dataclass(frozen=True, kw_only=True, slots=True)
class Grid:
    first: Annotated[str, P("首栏", "heading of the first column (序号 / 名次)")] = "序号"
    columns: Annotated[tuple[str, ...], P("各栏", "headings of the columns that depend on the ballot")] = ()
    rows: Annotated[tuple[GridRow, ...], P("各行", "rows of the table for other ballots")] = ()
    vetoes: str = ""  # the votes behind each grade that a criterion's veto gave, in words

    @property
    def criterion(self) -> Annotated[tuple[str, ...], P("项目栏", "heading of the criteria column, if any")]:
        return ("测评项目",) if any(row.criterion for row in self.rows) else ()

    @property
    def is_narrow(self) -> Annotated[bool, P("栏数较少", "so few columns that long names have room")]:
        return len(self.columns) + len(self.criterion) <= FEW_COLUMNS


NO_GRID = Grid()


@dataclass(frozen=True, slots=True)
class CriteriaVotes:
    """The votes on each criterion, under a table that has room only for its grade."""

    columns: Annotated[tuple[str, ...], P("分项各栏", "headings of the votes on a criterion")] = ()
    rows: Annotated[tuple[GridRow, ...], P("分项各行", "votes by criterion; empty for other ballots")] = ()


NO_CRITERIA = CriteriaVotes()
