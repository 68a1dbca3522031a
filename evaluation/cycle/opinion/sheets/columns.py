"""The columns of a list of opinions as a clerk keeps it in Excel."""

import re
from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from evaluation.base.table_reader.cells import NOTHING, squeezed
from evaluation.base.table_reader.common_columns import DAY, DEPUTY
from evaluation.base.table_reader.findings import Severity
from evaluation.base.table_reader.layouts import Column, Layout, read_text, read_yes
from evaluation.base.table_reader.records import ListReader, Reading, Record, read_records
from evaluation.cycle.opinion.actions.importing import OpinionRow
from evaluation.cycle.opinion.rules import says_nothing
from evaluation.cycle.opinion.states import NATURE_WORDS, Channel, Nature
from evaluation.cycle.opinion.topics.proposing import topic_list

PROBLEMS = (
    r"(?:存在|主要|反映)的?(?:主要)?(?:问题|不足)(?:[和与及]不足)?|不足(?:之处)?|批评意见|"
    r"(?:问题[和与及或]?|批评|主要|工作|具体|改进)?建议"
)
PRAISE = r"肯定|表扬|(?:主要)?(?:成绩|优点)$"
CHANNELS = {
    "走访": Channel.VISIT,
    "入户走访": Channel.VISIT,
    "上门走访": Channel.VISIT,
    "座谈": Channel.FORUM,
    "座谈会": Channel.FORUM,
    "联络站": Channel.STATION,
    "代表联络站": Channel.STATION,  # as the pages and the list that they export call it
    "电话": Channel.TELEPHONE,
    "来电": Channel.TELEPHONE,
    **dict.fromkeys(("问卷", "问卷调查", "调查问卷", "问卷星", "腾讯问卷"), Channel.SURVEY),
}


def _channel(value: object) -> str | None:
    text = squeezed(value)
    return text if text in Channel.values else CHANNELS[text].value if text in CHANNELS else None


def _is_problem(value: object) -> bool | None:
    """是 or 否, or the kind in words."""
    nature = NATURE_WORDS.get(squeezed(value))
    return nature == Nature.PROBLEM if nature else read_yes(value, "(?:反映)?问题")


def channel_words(channels: Collection[str]) -> list[str]:
    """What a list may say for these channels."""
    return [word for word in OPINIONS.by_key["channel"].choices if CHANNELS[word] in channels]


def _mark_problems(reader: ListReader) -> None:
    """What stands under 存在问题 or 建议 is a problem, and what stands under 肯定意见 is praise."""
    for record in reader.records:
        word = reader.sources.get(record.row) or reader.header.word("text")
        if re.fullmatch(PROBLEMS, word) and "is_problem" not in reader.line_of(record).cells:
            record.values["is_problem"] = True
        elif re.match(PRAISE, word) and f"cell:{record.row}:is_problem" not in reader.answers:
            record.values["is_problem"] = False
            reader.line_of(record).cells.update(is_problem="否", is_praise="是")


OPINIONS = Layout(
    "opinions",
    (
        DEPUTY,
        Column(
            "channel",
            ("方式", "渠道", "征求方式", "征求意见的渠道"),
            like=r"^(?!联系).*(?:方式|渠道|形式)$",
            read=_channel,
            needed=True,
            for_all=True,
            choices=("走访", "座谈", "联络站", "电话"),
        ),
        DAY,
        Column(
            "text",
            ("意见", "意见建议", "意见和建议", "内容"),
            like=rf"^(?!处理|办理|审核|领导|是否|.*(?:答复|回复|反馈|整改|部门|单位|主席团|征求)).*(?:意见|建议)(?:内容|摘要)?$|^(?:{PROBLEMS})$|^(?:主要)?(?:成绩|优点)$",
            read=read_text,
            apart=True,
            needed=True,
        ),
        Column("place", ("地点",), like=r"地点$", empty="", longest=80),
        Column(
            "is_problem",
            ("问题", "是否问题", "反映问题", "属于反映问题"),
            like=r"^是否.*问题$|^(?:意见的?)?性质$",
            read=_is_problem,
            empty=False,
            choices=("是", "否"),
            suspect=lambda text: read_yes(text) and not squeezed(text).isdecimal(),
        ),
    ),
    content="text",
    says_nothing=says_nothing,
    carried=("name", "channel", "day", "place"),
    complete=_mark_problems,
)
# a sheet lists what it cannot take for a nature, so it can also try a column that may hold topics
NATURE = replace(OPINIONS.by_key["is_problem"], words=("类别", "意见类别", "类型", "意见类型", "分类"))
TEXTS_ALONE = Layout("opinions", (replace(OPINIONS.by_key["text"], apart=False),), people=False)


def _says_no(reading: Reading, record: Record) -> bool:
    """A missing column or an empty cell is no 否."""
    written = squeezed(reading.cell(f"cell:{record.row}:is_problem"))
    return record.values["is_problem"] is False and written not in {"", "□", "☐", *NOTHING}


def _says_praise(reading: Reading, record: Record) -> bool:
    written = squeezed(reading.cell(f"cell:{record.row}:is_problem"))
    return NATURE_WORDS.get(written) == Nature.PRAISE or bool(reading.cell(f"cell:{record.row}:is_praise"))


def rows_of(reading: Reading) -> list[OpinionRow]:
    return [
        replace(
            row_of(record),
            is_no_problem=_says_no(reading, record),
            is_praise=_says_praise(reading, record),
        )
        for record in reading.records
    ]


def row_of(record: Record) -> OpinionRow:
    values = record.values
    return OpinionRow(
        row=record.row,
        deputy=str(values["name"] or ""),
        channel=str(values["channel"] or ""),
        heard_on=values["day"] if isinstance(values["day"], date) else None,
        text=str(values["text"] or ""),
        place=str(values["place"] or ""),
        is_problem=bool(values["is_problem"]),
    )


def read_with_topics(data: bytes, answers: Mapping[str, str] | None = None) -> Reading:
    """The list as the import reads it, each record with the title of its `topic`, or None. Raises UnreadableFile.

    Of a table that lacks other columns the texts are read. If it names no deputy, that is no error here.
    """
    reading = read_records(data, OPINIONS, answers)
    if not reading.records and (texts := read_records(data, TEXTS_ALONE)).records:
        unknown = {column.field: column.empty for column in OPINIONS.columns}
        reading.records.extend(Record(record.row, unknown | record.values) for record in texts.records)
        reading.findings.all[:] = [
            replace(finding, severity=Severity.WARNING) if finding.code == "columns_missing" else finding
            for finding in reading.findings.all
        ]
    for record in reading.records:
        topic = topic_list().topic_of(str(record.values["text"] or ""))
        topic = topic.without_problem() if topic and _says_no(reading, record) else topic
        record.values["topic"] = topic.title if topic else None
    return reading
