"""Writes the return (述职评议情况统计表), blank or filled in. The layout is described in docs/reference/files.md."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date

from documents.form_sheets import Part, RuledTable, form_as_xlsx
from documents.tables import Value
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import (
    USUAL_SCALE,
    Contents,
    Counts,
    LevelFigures,
    NamedResult,
    Scale,
    UnnamedTotal,
)

_BLANK_ROWS = 14  # for names: the blank then fits one page


def blank_workbook(
    year: int, scale: Scale = (), due_on: date | None = None, levels: Sequence[str] = ("county", "town")
) -> bytes:
    """The return that goes down: with the receiver's grades, the day due and a row for each of these levels."""
    contents = Contents(
        "",
        year,
        levels=tuple(map(LevelFigures, levels)),
        named=(NamedResult("", ""),) * _BLANK_ROWS,
        unnamed=tuple(UnnamedTotal("", level) for level in levels),
    )
    return filled_workbook(contents, scale or USUAL_SCALE, due_on)


def filled_workbook(
    contents: Contents,
    scale: Scale = (),
    due_on: date | None = None,
    filled_on: date | None = None,
    notes: Sequence[str] = (),
) -> bytes:
    """The return that goes up. `scale` heads the tables if no row has votes."""
    grades = max(map(len, contents.scales or (scale,)))
    weights = [3, 7, *[7] * _has_offices(contents), 5.5, 7, 5.5, 7, 5.5, *[5.5] * grades, 4, 5.5]
    name = workbook_name(contents.year, contents.office)
    *parts, signed = workbook_parts(contents, scale, due_on, filled_on)
    return form_as_xlsx("统计表", name, [*parts, *((columns.BASIS_LEAD + note,) for note in notes), signed], weights)


def _has_offices(contents: Contents) -> bool:
    offices = {row.office for row in contents.named} | {row.office for row in contents.unnamed}
    return bool(offices - {contents.office})


def workbook_parts(
    contents: Contents, scale: Scale = (), due_on: date | None = None, filled_on: date | None = None
) -> list[Part]:
    """Every line and table of the workbook, so that a page can show exactly what leaves."""
    scales, has_offices = contents.scales or (scale,), _has_offices(contents)
    due = f"报送期限：{_in_words(due_on)}" if due_on else ""
    return [
        (f"{columns.SENDER_LABEL}（盖章）：{contents.office}", due),
        RuledTable(
            "一、评议会和问题整改",
            [column.words[0] for column in columns.OFFICE_FIGURES],
            [[getattr(contents, column.field) for column in columns.OFFICE_FIGURES]],
        ),
        RuledTable(
            "二、代表述职",
            [column.words[0] for column in (columns.LEVEL, *columns.LEVEL_FIGURES)],
            [
                [columns.LEVEL_WORDS[row.level], *(getattr(row, column.field) for column in columns.LEVEL_FIGURES)]
                for row in contents.levels or (LevelFigures(""),)
            ],
        ),
        *(
            _named_table(caption, own_scale, rows, has_offices=has_offices)
            for caption, own_scale, rows in _by_scale("三、述职代表及具名的测评结果（票）", contents.named, scales)
        ),
        *(
            _unnamed_table(caption, own_scale, rows, has_offices=any(row.office != contents.office for row in rows))
            for caption, own_scale, rows in _by_scale("四、未逐人列出的测评结果（票）", contents.unnamed, scales)
        ),
        *([(f"{columns.MISSING_LABEL}：{'、'.join(contents.missing)}",)] if contents.missing else []),
        (columns.NOTE,),
        (
            "填表人：",
            "联系电话：",
            f"{columns.DAY_LABEL}：{_in_words(filled_on)}",
            f"{columns.FORMAT_LABEL}：第{columns.FORMAT}版",
        ),
    ]


def _in_words(day: date | None) -> str:
    return f"{day.year}年{day.month}月{day.day}日" if day else ""


def workbook_name(year: int, office: str = "") -> str:
    """The name of the file, without its ending."""
    return f"{office}{year}年度{columns.TITLE}"


def _by_scale[Stated: (NamedResult, UnnamedTotal), Row: (NamedResult, UnnamedTotal)](
    caption: str, rows: Sequence[Stated], scales: Sequence[Scale]
) -> Iterator[tuple[str, Scale, list[Stated]]]:
    """A table for each scale in use. Rows without votes stand in the first."""
    used = [scale for scale in scales if any(row.scale == scale for row in rows)] or [scales[0]]
    for scale in used:
        is_first = scale == used[0]
        own = [row for row in rows if row.scale == scale or (is_first and not row.votes)]
        yield caption if is_first else f"{caption}（续）", scale, own


def _votes(row: NamedResult | UnnamedTotal, scale: Scale) -> list[Value]:
    return [*map(dict(row.votes).get, scale), row.abstained]


def _named_table(caption: str, scale: Scale, rows: Sequence[NamedResult], *, has_offices: bool) -> RuledTable:
    before = (
        columns.NAME,
        *[columns.OFFICE] * has_offices,
        columns.LEVEL,
        columns.CONSTITUENCY,
        columns.DELIVERY,
        columns.DAY,
        columns.PRESENT,
    )
    after = (columns.ABSTAINED, columns.GRADE_GIVEN)
    heading = ["序号", *(column.words[0] for column in before), *scale, *(column.words[0] for column in after)]
    lines: list[list[Value]] = [
        [
            number,
            row.name,
            *[row.office] * has_offices,
            row.level and columns.LEVEL_WORDS[row.level],
            row.constituency,
            columns.DELIVERY_WORDS[row.delivery],
            row.day,
            row.voters,
            *_votes(row, scale),
            row.grade,
        ]
        for number, row in enumerate(rows, 1)
    ]
    voted = [dict(row.votes) for row in rows if row.votes]
    sums = [sum(votes[grade] for votes in voted) if voted else None for grade in scale]
    abstained = [row.abstained for row in rows if row.abstained is not None]
    total: list[Value] = [None, "合计", *[None] * (len(before) - 1), *sums, sum(abstained) if abstained else None, None]
    return RuledTable(caption, heading, [*lines, total] if lines else [[None] * len(heading)])


def _unnamed_table(caption: str, scale: Scale, rows: Sequence[UnnamedTotal], *, has_offices: bool) -> RuledTable:
    before = (*[columns.OFFICE] * has_offices, columns.LEVEL, columns.UNNAMED)
    after = (columns.ABSTAINED, columns.GRADES_GIVEN, columns.REMARK)
    heading = [*(column.words[0] for column in before), *scale, *(column.words[0] for column in after)]
    lines: list[list[Value]] = [
        [
            *[row.office] * has_offices,
            columns.LEVEL_WORDS[row.level],
            row.deputies,
            *_votes(row, scale),
            _grades_in_words(row.grades),
            columns.WITHHELD if row.is_withheld else "",
        ]
        for row in rows
    ]
    if len(rows) > 1 and all(row.deputies for row in rows):
        figures = zip(*([row.deputies, *_votes(row, scale)] for row in rows), strict=True)
        stated = ([figure for figure in column if isinstance(figure, int)] for column in figures)
        grades = sum((Counter(dict(row.grades)) for row in rows), Counter[str]())
        sums = [sum(column) if column else None for column in stated]
        lines.append(["合计", *[None] * has_offices, *sums, _grades_in_words(tuple(grades.items())), ""])
    return RuledTable(caption, heading, lines or [[None] * len(heading)])


def _grades_in_words(grades: Counts) -> str:
    return "；".join(f"{grade}：{count}人" for grade, count in grades)
