"""The columns of a list of opinions as a clerk keeps it in Excel."""

import re
from collections.abc import Collection
from dataclasses import replace
from datetime import date

from evaluation.base.table_reader.cells import NOTHING, squeezed
from evaluation.base.table_reader.common_columns import DAY, DEPUTY
from evaluation.base.table_reader.layouts import Column, Layout, read_text, read_yes
from evaluation.base.table_reader.records import ListReader, Reading, Record
from evaluation.base.table_reader.rows import FURTHER_CELL, FURTHER_NAME
from evaluation.cycle.opinion.actions.importing import OpinionRow
from evaluation.cycle.opinion.rules import LONGEST_TITLE, says_nothing
from evaluation.cycle.opinion.states import NATURE_WORDS, Channel, Nature

PROBLEMS = (
    r"(?:存在|主要|反映)的?(?:主要)?(?:问题|不足)(?:[和与及]不足)?|不足(?:之处)?|批评意见|"
    r"(?:问题[和与及或]?|批评|主要|工作|具体|改进)?建议"
)
PRAISE = r"肯定|表扬|(?:主要)?(?:成绩|优点)$"
NO_DEPUTY, NO_SUBJECT = "不针对某位代表", "不针对某个评议对象"  # in the place of a name
_UNTICKED = frozenset({"", "□", "☐", *NOTHING})  # such a cell is no 否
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


def is_nobody(name: str) -> bool:
    """Return whether these words, in a name's place, say that the opinion is about no deputy."""
    return not name or name.startswith("不针对")


def complete_opinions(reader: ListReader) -> None:
    """Give each record its `nature`, and the name "" if it is about nobody."""
    for record in reader.records:
        if is_nobody(squeezed(reader.line_of(record).cells["name"])):
            record.values["name"] = ""
        _read_kind(reader, record)


def _read_kind(reader: ListReader, record: Record) -> None:
    """What stands under 存在问题 or 建议 is a problem, and what stands under 肯定意见 is praise.

    `nature` stays empty for a problem of which the list does not say whose it is.
    """
    cells, heading = reader.line_of(record).cells, reader.sources.get(record.row) or reader.header.word("text")
    if re.fullmatch(PROBLEMS, heading) and "is_problem" not in cells:
        record.values["is_problem"] = True
    elif re.match(PRAISE, heading) and f"cell:{record.row}:is_problem" not in reader.answers:
        record.values["is_problem"], cells["is_problem"] = False, "表扬"
    written = squeezed(cells.get("is_problem"))
    written = reader.answer("is_problem", written) or written
    nature = NATURE_WORDS.get(written, "")
    if nature == Nature.PROBLEM and "履职" not in written:
        nature = ""
    elif not nature and record.values["is_problem"] is False and written not in _UNTICKED:
        nature = Nature.OTHER.value
    record.values["nature"] = nature


OPINIONS = Layout(
    "opinions",
    (
        replace(
            DEPUTY,
            like=rf"{DEPUTY.like}|哪位代表|^涉及的?代表$",
            in_words=lambda written: written if is_nobody(written) else "",
        ),
        Column(
            "channel",
            ("方式", "渠道", "征求方式", "征求意见的渠道"),
            like=r"^(?!联系).*(?:方式|渠道|形式)$",
            read=_channel,
            needed=True,
            for_all=True,
            choices=("走访", "座谈", "联络站", "电话", "问卷"),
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
        Column("place", ("地点",), like=r"地点$|^(?:所在)?(?:村|社区|村社区|村居)$", empty="", longest=80),
        Column(
            "is_problem",
            ("问题", "是否问题", "反映问题", "属于反映问题"),
            like=r"^是否.*问题$|^(?:意见的?)?性质$",
            read=_is_problem,
            empty=False,
            choices=("是", "否", "履职问题", "公共事项", "表扬"),
            in_words=lambda written: written if written in NATURE_WORDS else "",
            suspect=lambda text: read_yes(text) and not squeezed(text).isdecimal(),
        ),
        Column("topic", ("主题", "意见主题", "话题"), empty="", longest=LONGEST_TITLE),
    ),
    may_be_nameless=True,
    content="text",
    says_nothing=says_nothing,
    carried=("name", "channel", "day", "place"),
    complete=complete_opinions,
)
# a sheet lists what it cannot take for a nature, so it can also try a column that may hold topics
NATURE = replace(OPINIONS.by_key["is_problem"], words=("类别", "意见类别", "类型", "意见类型", "分类"))


def rows_of(reading: Reading) -> list[OpinionRow]:
    """Return a row for each record. Those from one cell with several names have the same `cell`."""
    return [_row_of(record) for record in reading.records]


def _row_of(record: Record) -> OpinionRow:
    values = record.values
    return OpinionRow(
        row=record.row,
        deputy=str(values["name"] or ""),
        channel=str(values["channel"] or ""),
        heard_on=values["day"] if isinstance(values["day"], date) else None,
        text=str(values["text"] or ""),
        place=str(values["place"] or ""),
        is_problem=bool(values["is_problem"]),
        nature=str(values["nature"]),
        topic=str(values["topic"] or ""),
        cell=(record.row % FURTHER_NAME, record.row // FURTHER_CELL),
    )
