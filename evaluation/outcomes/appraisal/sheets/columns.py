"""The columns of spreadsheets of ratings and of earlier years' outcomes. Pure."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from decimal import Decimal
from statistics import median_low
from typing import cast

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.layouts import Column, Layout, read_number
from evaluation.base.table_reader.namesakes import WHEREABOUTS
from evaluation.base.table_reader.records import ListReader, Reading
from evaluation.outcomes.appraisal.rules import HUNDRED, Source
from evaluation.outcomes.appraisal.sheets.year_columns import YEAR_OF_HEADING, years_side_by_side

MOST_POINTS = 10_000
PER_CENT_OR_POINTS = ("百分比", "分数")
FAR_ABOVE = 3  # times the middle of a list
POOR = frozenset({"不合格", "不称职", "不满意", "待改进", "较差", "差"})  # band names that offices use for a poor year
BANDS = ("优秀", "良好", "称职", "基本称职", "合格", "基本合格", "满意", "基本满意", "一般", *sorted(POOR))


@dataclass(frozen=True, slots=True)
class Earlier:
    """An earlier year's outcome, with points, a band or both."""

    row: int
    name: str
    year: int
    points: Decimal | None
    band: str


@dataclass(frozen=True, slots=True)
class Rated:
    """One person's score from one source."""

    row: int
    name: str
    source: str
    points: Decimal


def _points(value: object) -> Decimal | None:
    points = read_number(value, "分")
    return points if points is not None and abs(points) < MOST_POINTS else None


def _band(value: object) -> str | None:
    return squeezed(value) if squeezed(value) in BANDS else None


def _rating(value: object) -> Decimal | None:
    """90% is 90 of 100."""
    points = _points(squeezed(value).removesuffix("%") if squeezed(value).endswith("%") else value)
    return points if points is not None and 0 <= points <= HUNDRED else None


def _year(value: object) -> int | None:
    """Parse 2025, 2025年 or 2025年度."""
    year = re.fullmatch(r"(20\d\d)(?:年度?)?", squeezed(value))
    return int(year[1]) if year else None


def _needs_outcome(reader: ListReader) -> None:
    """A row with neither points nor a band would be saved as a year without a fault."""
    for record in reader.records:
        cells = reader.line_of(record).cells
        if not squeezed(cells.get("points")) and not squeezed(cells.get("band")):
            key = "band" if "band" in reader.header.fields else "points"
            reader.findings.error("value_missing", record.row, reader.header.word(key), field=key)


def _doubt_points(reader: ListReader) -> None:
    """Scores go up to 100. Points (积分) have no top, so there only what is far above the others is doubted."""
    word = reader.header.word("points")
    given = {record.row: points for record in reader.records if isinstance(points := record.values["points"], Decimal)}
    usual = median_low(given.values()) if len(given) > 1 else HUNDRED
    most = HUNDRED if usual <= HUNDRED and "积分" not in word else max(HUNDRED, FAR_ABOVE * usual)
    for row, points in given.items():
        if not 0 <= points <= most:
            reader.findings.warn("points_implausible", row, word, value=str(points), field="points")


def _check_earlier(reader: ListReader) -> None:
    _needs_outcome(reader)
    _doubt_points(reader)


NAME = Column("name", ("姓名", "代表姓名", "代表"), like=r"代表姓名$")
EARLIER_RESULTS = Layout(
    "earlier-results",
    (
        NAME,
        Column(
            "year",
            ("年度", "年份", YEAR_OF_HEADING),
            like=r"^(?:考核|评议|述职|所属)年[度份]$",
            read=_year,
            wrong="year_unreadable",
            in_title=r"(?<!\d)20\d\d(?!\d|年\d+月|[./\-]\d\d?(?!\d))",
            needed=True,
        ),
        Column(
            "points",
            ("得分", "积分", "总分"),
            like=r"^(?:考核|年度|综合|最终|总)*(?:得分|总分|分数|积分|成绩)$",
            read=_points,
            wrong="points_unreadable",
            suspect=_points,
        ),
        Column(
            "band",
            ("等次",),
            like=r"等次$|等级$|^(?:考核|评定|评议)结果$",
            read=squeezed,
            empty="",
            longest=20,
            suspect=_band,
        ),
    ),
    one_of=("points", "band"),
    unique=("name", "year"),
    rearrange=years_side_by_side,
    complete=_check_earlier,
)


def _settle_fractions(reader: ListReader, field: str) -> None:
    """An old workbook does not say that 0.9 was typed as 90%."""
    small = [
        record for record in reader.records if isinstance(points := record.values[field], Decimal) and 0 < points <= 1
    ]
    small = [record for record in small if "%" not in squeezed(reader.line_of(record).cells[field])]
    if not any(record.values[field] != 1 for record in small):
        return
    word = reader.header.word(field)
    answer = reader.answer("per_cent", f"{word}:")
    if answer not in PER_CENT_OR_POINTS:
        about = {"question": f"value:per_cent:{word}:", "choices": "\n".join(PER_CENT_OR_POINTS)}
        reader.findings.error("fraction_unclear", small[0].row, word, value=str(small[0].values[field]), **about)
    for record in small if answer == PER_CENT_OR_POINTS[0] else ():
        record.values[field] = cast("Decimal", record.values[field]) * HUNDRED


def ratings_layout(sources: Iterable[Source], others: Collection[str] = ()) -> Layout:
    """A column for each source, under its title or the like: 主席团打分 is 主席团评分, and 互评 is 代表互评.

    评分 alone is that of the only source.
    `others` are the titles of sources that are known, but not imported under these rules.
    """
    sources = list(sources)
    columns = [
        Column(
            source.key,
            (source.title,),
            like=_like(source.title) + ("|^[评打]分$" if len(sources) == 1 else ""),
            read=_rating,
            wrong="rating_unreadable",
            suspect=_rating,
        )
        for source in sources
    ]
    fields = tuple(column.field for column in columns)

    def explain_others(reader: ListReader) -> None:
        for field in fields:
            _settle_fractions(reader, field)
        titles = "、".join(column.words[0] for column in columns)
        for word in [word for word in reader.unknown if any(re.search(_like(title), word) for title in others)]:
            reader.findings.warn("source_unused", reader.header.row, word, word=word, sources=titles)
            if reader.header.fields >= {*fields}:  # else it may be the office's word for one that is missing
                del reader.unknown[word]
                reader.fields[word] = ""

    return Layout("ratings", (NAME, *columns), one_of=fields, unique=("name",), complete=explain_others)


def _like(title: str) -> str:
    """代表小组 says where a deputy belongs, also beside a source that is called 小组评分."""
    who = re.sub(r"^代表(?=..)|评[分价议]$|测评$", "", title)
    return rf"^(?!{WHEREABOUTS})(?:代表)?{re.escape(who)}(?:[评打得]分|评[价议]|测评|分数?)*$"


def earlier_in(reading: Reading) -> list[Earlier]:
    return [
        Earlier(
            record.row,
            str(values["name"] or ""),
            cast("int", values["year"] or 0),
            cast("Decimal | None", values["points"]),
            str(values["band"] or ""),
        )
        for record in reading.records
        if (values := record.values)
    ]


def ratings_in(reading: Reading) -> list[Rated]:
    return [
        Rated(record.row, str(record.values["name"] or ""), source, points)
        for record in reading.records
        for source, points in record.values.items()
        if isinstance(points, Decimal)
    ]
