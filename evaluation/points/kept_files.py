"""The columns of a ledger that is to be kept, and of a list of opening balances. Pure."""

import re
from dataclasses import replace
from datetime import date
from decimal import Decimal

from evaluation.points.ledger_file import ledger_layout
from evaluation.points.rules import Table
from evaluation.roster.parsing.days import in_year, read_first_date
from evaluation.roster.parsing.layouts import POSTS, Column, Layout, read_number

MOST_POINTS = 10_000
NAME = Column("name", ("姓名", "代表姓名", "代表"), like=r"代表姓名$")


def _points(value: object) -> Decimal | None:
    """To the hundredth at most: 1.030 could be a thousand and thirty."""
    points = read_number(value, "分")
    if points is None or abs(points) >= MOST_POINTS or re.search(r"\.\d{3}", str(points)):
        return None
    return points


BALANCES = Layout(
    "balances",
    (
        NAME,
        Column(
            "points",
            ("期初积分", "积分", "得分", "总分"),
            like=r"^(?:期初|累计|合计|现有|年度|履职|总)+(?:积分|得分|分数|分)$",
            read=_points,
            wrong="points_unreadable",
            needed=True,
            suspect=_points,
        ),
    ),
    unique=("name",),
)


def kept_ledger_layout(table: Table, year: int) -> Layout:
    """As a ledger that is tried, with each row's description and own points. “2月16日” is a day of `year`."""

    def day(value: object) -> date | None:
        return read_first_date(in_year(value, year) or value)

    tried = ledger_layout(table)
    changes = {"day": {"read": day}, "item": {"choices": tuple(line.title for line in table.lines if not line.granted)}}
    columns = [replace(column, **changes.get(column.field, {})) for column in tried.columns]  # type: ignore[arg-type]
    columns += [
        Column("note", ("说明", "备注", "摘要", "具体内容"), empty=""),
        Column("points", ("得分", "积分", "分值", "分数", "计分"), read=_points, wrong="points_unreadable"),
    ]
    return replace(tried, columns=columns, passed_over=POSTS)
