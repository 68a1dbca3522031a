"""Reads the units' table of replies, and matches its rows to suggestions."""

import re
from collections.abc import Iterable
from dataclasses import replace
from difflib import SequenceMatcher

from django.utils.translation import gettext as _

from documents.errors import Refusal
from documents.tables import Sheet, to_xlsx
from evaluation.base.table_reader.cells import squeezed, text_of
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.layouts import Column, Layout, read_text
from evaluation.base.table_reader.records import Record
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.rules import AnswerClass, Rules

# -- Which suggestion a row of replies is about: by its code, or by its number and title.


NUMBER = re.compile(r"(?:第|No\.?)?([0-9]{1,6})(?:\.0)?号?")
ALIKE = 0.6  # of two titles without their usual frame: offices shorten them


class WaitingSuggestions:
    """Numbers begin again with each session, so a title, where there is one, must fit too."""

    def __init__(self, suggestions: Iterable[Suggestion]) -> None:
        self._by_code: dict[str, Suggestion] = {}
        self._by_number: dict[int | None, list[Suggestion]] = {}
        for suggestion in suggestions:
            self._by_code[suggestion.code] = suggestion
            self._by_number.setdefault(suggestion.number, []).append(suggestion)

    def find(self, written: str, title: str) -> Suggestion:
        """Raises a Refusal that says why no single one is meant."""
        if written in self._by_code:
            return self._by_code[written]
        number = NUMBER.fullmatch(written)
        numbered = self._by_number.get(int(number[1]), []) if number else []
        if not numbered:
            raise Refusal(what=_("No suggestion awaiting a reply has this code or number."))
        fitting = [each for each in numbered if _subject(each.title) == _subject(title)] or [
            each for each in numbered if not title or _are_alike(each.title, title)
        ]
        if not fitting:
            what = _("The suggestion with this number has another title: %(title)s. Check the number.")
            raise Refusal(what=what, title=numbered[0].title)
        if len(fitting) > 1:
            raise Refusal(what=_("Several suggestions have this number. Add their titles, or use the download."))
        return fitting[0]


def _subject(title: str) -> str:
    return re.sub(r"^关于|的?(?:建议|议案)$", "", squeezed(title).strip("《》"))


def _are_alike(title: str, other: str) -> bool:
    whole, short = _subject(title), _subject(other)
    return short in whole or SequenceMatcher(None, whole, short).ratio() >= ALIKE


# -- Bulk replies in Excel: exports the pending suggestions and reads back the unit's replies.


# Column heading → `AnswerForm` field
COLUMNS = {
    "答复": "text",
    "答复类别": "answer_class",
    "承诺事项": "promise",
    "完成时限": "due_on",
    "联系人和电话": "contact",
    "发文字号": "document_number",
}
CODE = "识别码"  # identifies the suggestion even if other cells are edited
HEADINGS = (CODE, "编号", "标题", *COLUMNS)
NUMBERS = r"^(?:建议)?(?:编号|案号)$|^建议号$"  # identify it in a table that has no codes
DAY = "答复日期"
CLASSES = "答复类别说明"
# what lists write for a category → how its wording says that; read only where just one category does
_GISTS = {
    ("已解决", "已经解决", "基本解决", "已基本解决"): "已经?(?:基本)?解决",
    ("正在解决", "解决中"): "正在",
    ("列入计划", "列入规划", "已列入计划", "列入计划解决", "计划解决"): "列入.{0,4}[计规]划",
    ("留作参考", "暂不能解决", "暂时不能解决", "不能解决", "无法解决"): "参考|(?:不能|无法)解决",
}


def answer_sheet(waiting: Iterable[Suggestion], rules: Rules, contact: str, *, on_paper: bool = False) -> bytes:
    """Export one row per suggestion, with a second sheet explaining the reply categories."""
    lines = [[one.code, one.number, one.title, "", "", "", None, contact, ""] for one in waiting]
    classes = [[one.letter or one.words, one.words] for one in rules.classes]
    headings, lines = ((*HEADINGS, DAY), [[*line, None] for line in lines]) if on_paper else (HEADINGS, lines)
    return to_xlsx([Sheet("答复", headings, lines), Sheet(CLASSES, ("填写", "含义"), classes)])


def _read_contact(value: object) -> str | None:
    """A CSV may have a phone as a number: with ".0" at its end, or as 1.39E+10, of which the last digits are lost."""
    text = text_of(value)
    return None if re.search(r"\d\.\d+[Ee]\+\d", text) else re.sub(r"(?<=\d{7})\.0+(?!\S)", "", text)


def replies_layout(classes: Iterable[AnswerClass] | None) -> Layout:
    """Categories are read as the keys of the office's `classes`; without any, as they are written."""
    known = list(classes or ())
    keys = {
        squeezed(name): each.key for each in known for name in (each.key, each.letter, each.words, str(each)) if name
    }
    for said, meant in _GISTS.items():
        fitting = [each.key for each in known if re.search(meant, each.words)]
        keys = dict.fromkeys(said, fitting[0]) | keys if len(fitting) == 1 else keys

    def category(value: object) -> str | None:
        text = re.sub(r"^([A-Za-z])类?$", lambda letter: letter[1].upper(), squeezed(value))
        return keys.get(text) or keys.get(re.sub(r"类(?:\(.*\))?$", "", text)) if known else text

    columns = (
        Column("code", (CODE,), like=NUMBERS, read=squeezed),
        Column("title", ("标题", "建议标题", "建议题目", "案由"), repeats=True),  # the importer fills it in
        Column("text", ("答复", "答复内容", "答复意见", "办理答复", "办理情况"), read=read_text, needed=True),
        Column(
            "answer_class",
            ("答复类别", "类别", "办理类别"),
            read=category,
            empty="",
            choices=tuple(each.letter or each.words for each in known),
        ),
        Column("promise", ("承诺事项", "承诺", "承诺内容"), empty=""),
        Column(
            "due_on",
            ("完成时限",),
            like=r"(?:完成|承诺|办结).*(?:时限|时间|期限|日期)",
            read=read_date,
            wrong="day_unreadable",
            suspect=read_date,
        ),
        Column(
            "contact",
            ("联系人和电话", "联系人", "联系方式", "联系电话"),
            like=r"电话|手机|^(?:联系|经办)人",
            read=_read_contact,
            wrong="phone_lost",
            empty="",
            joined=True,
        ),
        Column("document_number", ("发文字号", "文号"), empty=""),
    )
    return Layout(
        "replies",
        columns,
        people=False,
        content="text",
        begun_by=("answer_class", "promise", "due_on"),
        unique=("code",),
        passed_over=NUMBERS,
    )


def paper_replies_layout(classes: Iterable[AnswerClass]) -> Layout:
    """For the office: each reply also has the day of the unit's letter."""
    layout = replies_layout(classes)
    day = Column("replied_on", (DAY, "答复时间", "成文日期"), read=read_date, wrong="day_unreadable", needed=True)
    return replace(layout, columns=(*layout.columns, day))


def typed_in(record: Record) -> dict[str, str]:
    """A record as the data of `AnswerForm`."""
    return {field: str(record.values[field] or "") for field in COLUMNS.values()}
