"""The columns and labels of a return. The workbook writes the first word of each; the reader knows them all."""

import re
from dataclasses import replace

from evaluation.base.table_reader.cells import NONE_WORDS, read_level, squeezed, text_of
from evaluation.base.table_reader.days import read_first_date, year_in
from evaluation.base.table_reader.layouts import Column, Layout, read_number, read_yes
from evaluation.cycle.result.sheets.columns import SUBJECT
from evaluation.cycle.result.sheets.grade_order import GRADE
from evaluation.cycle.result.sheets.totals_header import BESIDE_GRADES, VERDICT, VOTED, count_column
from evaluation.outcomes.figures.returns.contents import ORAL, WRITTEN, Counts

TITLE = "述职评议情况统计表"
FORMAT = 1  # of the layout. A change that an earlier release would misread gets the next number
FORMAT_LABEL, SENDER_LABEL, MISSING_LABEL, DAY_LABEL = "表式", "填报单位", "尚未报送", "填报日期"
LEVEL_WORDS = {
    "province": "省级",
    "city": "市级",
    "district": "区级",
    "county": "县级",
    "town": "乡镇级",
    "": "不分层级",
}
DELIVERY_WORDS = {ORAL: "口头", WRITTEN: "书面", "": ""}
WITHHELD = "不予公开"
NOTE = (
    "注：1.不掌握的数字留空，没有的填0。2.述职的代表列入第三部分，行数不够可插入。"
    "3.未公布的测评结果不填入第三部分，合计后填入第四部分，两处不得重复；"
    f"不足三人的不填票数，在备注栏写“{WITHHELD}”。4.各等次人数示例：优秀2人，称职1人。"
)
BASIS_LEAD = "说明（统计口径）："  # of a note that the workbook writes about its own figures
LONGEST_TEXT = 100
_UNITS = "人名场次条件个项"
_WORD = r"(?P<grade>[^\W\d]+?)"
_COUNT = r"(?P<count>\d{1,6}|暂?无|没有|零|[一二两三四五六七八九十]+(?=[人名位个]))[人名位个]?"
_GRADE_COUNTS = (  # each finds one grade with its count
    re.compile(rf"{_WORD}[:(]?{_COUNT}\)?[;,、。/]*"),
    re.compile(rf"{_COUNT}为?{_WORD}(?:[;,、。/]+|(?=\d)|$)"),
)


def read_figure(value: object) -> int | None:
    """3, 3场, 120人次, or 无 for 0."""
    if squeezed(value).rstrip(_UNITS) in NONE_WORDS:
        return 0
    number = read_number(value, _UNITS)
    return int(number) if number is not None and number >= 0 and number == int(number) else None


def _read_level(value: object) -> str | None:
    """A deputy of two levels has none that could be added up."""
    text = squeezed(value)
    is_several = re.fullmatch(
        r"(?:[省市县区]|乡?镇|乡)级?(?:[、,/和及]?(?:[省市县区]|乡?镇|乡)级?)+(?:两级)?(?:人大)?(?:代表)?", text
    )
    is_one = re.fullmatch(r"(?!非|不是|原)\w*?(?:[省市县州镇乡]|(?<![社选片])区)级?(?:人大)?(?:代表)?", text)
    return (read_level(text) if is_one else None) or ("" if is_several or text == LEVEL_WORDS[""] else None)


def _read_delivery(value: object) -> str | None:
    """Who spoke and handed the text in as well reported orally."""
    text = re.sub("述职|报告|汇报|发言|材料|方式|形式|提交", "", squeezed(value))
    if re.fullmatch("(?:口头|现场|会议|大会|会上|到会|当面)+(?:[+、和及加]书面)?|书面[+、和及加]口头", text):
        return ORAL
    return WRITTEN if re.fullmatch("(?:会议|大会)?书面", text) else None


def _read_grades(value: object) -> Counts | None:
    """优秀2 称职1, or 2人优秀、1人称职: the whole cell or nothing.

    A word that is no usual grade passes only as the workbook writes it, 甲等：2人, and is then asked about.
    """
    text = squeezed(value)
    if re.search(r"\d\s+\d", text_of(value)):
        return None
    is_as_written = re.fullmatch(r"(?:[^\W\d]+:\d+人(?:;|$))+", text)
    for pattern in _GRADE_COUNTS:
        parts = list(pattern.finditer(text))
        counts = {part["grade"].removesuffix("人数"): read_figure(part["count"]) for part in parts}
        is_whole = "".join(part[0] for part in parts) == text and len(counts) == len(parts)
        if is_whole and None not in counts.values() and (is_as_written or all(map(GRADE.fullmatch, counts))):
            return tuple((grade, count or 0) for grade, count in counts.items())
    return None


def _figure(field: str, word: str, like: str) -> Column:
    return Column(field, (word,), like=like, read=read_figure, wrong="figure_unreadable")


NAME = replace(
    SUBJECT,
    words=("姓名", "代表姓名"),
    like=r"^(?:(?:述职|被?(?:测评|评议))(?:人大)?(?:代表|人员?|对象)|(?:人大)?代表)的?(?:姓名)?$",
    longest=LONGEST_TEXT,
)
OFFICE = Column(
    "office",
    ("乡镇街道",),
    like=r"^(?:所[在属])?(?:乡镇?|镇|街道|镇街|乡镇街道?|镇乡|镇街道|县市?区?|区县|(?:填报|报送|上报)单位)(?:人大)?(?:名称|别)?$",
    longest=LONGEST_TEXT,
)
YEAR = Column("year", ("年度", "年份"), read=lambda cell: year_in(squeezed(cell)) or None, wrong="year_unreadable")
LEVEL = Column(
    "level",
    ("代表层级", "层级", "代表级别", "级别"),
    read=_read_level,
    choices=tuple(LEVEL_WORDS.values()),
)
CONSTITUENCY = Column("constituency", ("选区",), like=r"^(?:所[在属]|原)?选区(?:名称)?$", longest=LONGEST_TEXT)
DELIVERY = Column("delivery", ("述职方式", "方式", "述职形式"), read=_read_delivery, choices=("口头", "书面"))
DAY = Column(
    "day",
    ("述职日期",),
    like=r"^(?:述职|评议|述职评议|测评|会议)?(?:日期|时间)$",
    read=read_first_date,
    wrong="day_unreadable",
    yearless=True,
)
PRESENT = count_column(
    "present",
    ("参评人数",),
    rf"{VOTED.like}|^(?:(?:参[加会评与]|[实]?到会?|出席)(?:测评|评议)?的?)?(?:选民(?:代表)?)?(?:人?数)$|^(?:参[加会评]选民|实到)$",
)
ABSTAINED, INVALID, ISSUED, RETURNED, ROW_TOTAL = BESIDE_GRADES
GRADE_GIVEN = replace(VERDICT, field="grade", longest=LONGEST_TEXT)

MEETINGS = _figure(
    "meetings",
    "评议会场次",
    r"^(?:召开|举[办行])?(?:代表)?(?:述职)?(?:评议)?(?:大?会议?[场次]*[场次数]|场次数?)$"
    r"|^(?:召开|举[办行])(?:代表)?(?:述职)?(?:评议)?大?会议?$",
)
VOTERS = _figure(
    "voters", "参加选民人次", r"^(?:参[加会与评](?:评议)?的?)?选民(?:代表)?(?:人次|人?数)?$|^参[加会评]人[次数]$"
)
RAISED = _figure(
    "problems_raised", "提出问题数", r"^(?:选民)?(?:提出|收集|征集|反映|发现)的?问题[条件个]?数?$|^问题[总条]?数$"
)
SOLVED = _figure(
    "problems_solved", "已解决问题数", r"^已?(?:解决|整改|办结|完成整改|整改完成)的?(?:问题)?[条件个]?数?$"
)
DEPUTIES = _figure("deputies", "代表总数", r"^(?:[现实]有)?(?:人大)?代表总?人?数$")
REPORTED = _figure("reported", "本年述职人数", r"^(?:[本当今]年度?)?已?述职(?:代表)?人?数$|^[本当今]年度?已?述职$")
ORALLY = _figure("orally", "其中口头述职", r"^(?:其中)?口头(?:述职)?(?:人?数)?$")
IN_WRITING = _figure("in_writing", "其中书面述职", r"^(?:其中)?书面(?:述职)?(?:人?数)?$")
IN_TERM = _figure("reported_in_term", "本届已述职人数", r"^(?:本届|届内)(?:以来)?(?:累计)?已?述职(?:代表)?(?:人?数)?$")
UNNAMED = _figure("unnamed", "不具名人数", "")
GRADES_GIVEN = Column("grades", ("各等次人数",), read=_read_grades, wrong="grades_unreadable")
REMARK = Column("remark", ("备注",), read=squeezed)

OFFICE_FIGURES = (MEETINGS, VOTERS, RAISED, SOLVED)
LEVEL_FIGURES = (DEPUTIES, REPORTED, ORALLY, IN_WRITING, IN_TERM)
_LEVEL_SIGNS = {"province": "省", "city": "市", "district": "区", "county": "县", "town": "(?:乡?镇|乡)"}
# 县代表总数 or 镇代表述职人数, where a table has one row for all levels: column → its level and figure
OF_ONE_LEVEL = {
    _figure(
        f"{level}_{column.field}",
        LEVEL_WORDS[level] + column.words[0],
        column.like.replace("^", f"^{sign}级?(?:(?:人大)?代表)?"),
    ): (level, column.field)
    for level, sign in _LEVEL_SIGNS.items()
    for column in LEVEL_FIGURES
}
# figures that offices add, which are no grades however they stand
_OTHER = Column(
    "other", ("其他数字",), like=r"建议|意见[条件]?数|^(?:提出|收集|征[集求])意见|走访|接待|活动|届[次别]|应到|应参"
)
_TICKS = tuple(replace(column, read=lambda cell: read_yes(cell) or False) for column in (ORALLY, IN_WRITING))

# a row for each deputy
NAMED_LIST = Layout(
    "returns",
    (
        NAME,
        OFFICE,
        YEAR,
        LEVEL,
        CONSTITUENCY,
        DELIVERY,
        *_TICKS,
        DAY,
        PRESENT,
        *BESIDE_GRADES,
        GRADE_GIVEN,
        RAISED,
        SOLVED,
        REMARK,
        _OTHER,
    ),
    people=False,
)
# a row for an office or a level. Such a table has no column that names its rows, so the reader adds `LINE`
LINE = Column("name", ("行",))
FIGURES_LIST = Layout(
    "returns",
    (
        LINE,
        OFFICE,
        YEAR,
        LEVEL,
        *OFFICE_FIGURES,
        *LEVEL_FIGURES,
        *OF_ONE_LEVEL,
        UNNAMED,
        ABSTAINED,
        INVALID,
        ROW_TOTAL,
        GRADES_GIVEN,
        REMARK,
        _OTHER,
    ),
    people=False,
)
