"""The reply and the lead deputy's rating, as an overview (建议办理情况一览表) has them beside each suggestion."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.recording import event_day_error
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.layouts import Column, read_text
from evaluation.base.table_reader.records import Reading, Record
from evaluation.base.table_reader.rows import Line
from evaluation.work.suggestion.replies import replies_layout
from evaluation.work.suggestion.rules import AnswerClass
from evaluation.work.suggestion.states import Satisfaction

RATINGS = {
    "满意": Satisfaction.SATISFIED.value,
    "基本满意": Satisfaction.BASICALLY.value,
    "不满意": Satisfaction.NOT.value,
    "未评价": "",
}
_ALSO = {"非常满意": "满意", "很满意": "满意", "未反馈": "未评价", "待评价": "未评价", "待反馈": "未评价"}
_LETTER = re.compile(r"[A-Da-d]类?")
NOT_REPLIED = "未答复"


@dataclass(frozen=True, slots=True)
class Outcome:
    """`replied_on` is None where the system has the reply already; `rated_on` is None without a rating."""

    replied_on: date | None = None
    category: AnswerClass | None = None
    text: str = ""
    contact: str = ""
    document_number: str = ""
    promise: str = ""
    due_on: date | None = None
    process: str = ""
    result: str = ""
    reason: str = ""
    rated_on: date | None = None


def _read_rating(value: object) -> str | None:
    return RATINGS.get(_ALSO.get(squeezed(value), squeezed(value)))


def outcome_columns(classes: Sequence[AnswerClass]) -> tuple[Column, ...]:
    replies = {column.field: column for column in replies_layout(classes).columns}
    category = replies["answer_class"]
    day: dict[str, Any] = {"read": read_date, "wrong": "day_unreadable", "yearless": True}
    rating: dict[str, Any] = {"read": _read_rating, "choices": tuple(RATINGS), "empty": ""}

    def read_category(value: object) -> object:
        return "" if re.fullmatch("未答复|尚未答复|办理中", squeezed(value)) else category.read(value)

    return (
        Column("replied_on", ("答复日期", "答复时间"), like=r"^(?:答复|回复|办复)(?:代表)?(?:日期|时间)$", **day),
        Column(
            "answer_class",
            ("答复类别", "办理类别", "办理结果", "答复分类"),
            like=r"^(?:答复|办理)(?:结果)?(?:类别|分类|类型)$",
            read=read_category,
            empty="",
            choices=(*category.choices, NOT_REPLIED) if classes else (),
        ),
        Column("reply", (*replies["text"].words, "答复摘要"), read=read_text, empty="", longest=20_000),
        Column("document_number", ("答复文号", "发文字号", "文号"), empty="", longest=60),
        Column("contact", ("承办人", "经办人", "联系人和电话"), empty="", longest=80),
        Column("promise", replies["promise"].words, empty="", longest=200),
        Column("due_on", ("完成时限",), like=r"(?:完成|承诺).*(?:时限|期限)|承诺.*(?:时间|日期)", **day),
        Column("process", ("办理态度",), like=r"(?:态度|过程).*(?:满意|评价)", **rating),
        Column(
            "result",
            ("代表评价", "满意度", "代表反馈", "反馈意见", "代表意见", "反馈情况"),
            like=r"满意|评价$|反馈(?:结果)?$",
            suspect=_read_rating,
            **rating,
        ),
        Column("reason", ("不满意原因", "具体意见"), empty="", longest=300),
        Column("rated_on", ("评价日期", "评价时间", "反馈日期", "反馈时间"), **day),
    )


class OutcomeCheck:
    """Reads the outcome of each row, and adds its findings to the reading."""

    def __init__(self, reading: Reading) -> None:
        self.reading, self.findings = reading, reading.findings
        self.is_overview = any(use.field in {"replied_on", "reply", "result"} for use in reading.findings.columns)

    def says_any(self, record: Record) -> bool:
        if self.is_overview:
            self._find_category(record)
        return any(record.values.get(key) for key in ("replied_on", "answer_class", "reply", "process", "result"))

    def of(self, record: Record, assigned_on: date, classes: Sequence[AnswerClass]) -> Outcome | None:
        """The reply and any rating. None if the row has neither, or an error."""
        values: dict[str, Any] = record.values
        if not self.says_any(record):
            return None
        replied_on = values["replied_on"] or self._day_for_all(record)
        if replied_on is None or not self.follows(record, "replied_on", replied_on, assigned_on):
            return None
        category = next((each for each in classes if each.key == values["answer_class"]), None)
        promise, due_on = values["promise"], values["due_on"]
        if due_on and due_on < replied_on:
            self._error(record, "due_on", _("A promise cannot be due before the reply that makes it."))
        elif due_on and category and category.is_done and not promise:
            due_on = None  # the day by which it was done
        elif promise and not due_on:
            self._error(record, "due_on", _("Enter the day by which this was promised."))
        elif category and category.needs_date and not due_on:
            reason = _("Replies of category %(category)s without “完成时限” are saved without a promise to follow up.")
            self.findings.warn("refused", 0, reason=reason % {"category": category.letter or category.words})
        elif category is None and classes:
            self.findings.warn("refused", 0, reason=_("A reply without a category is not counted as resolved."))
        return Outcome(
            replied_on,
            category,
            values["reply"],
            values["contact"],
            values["document_number"],
            (promise or values["reply"][:200] or values["title"]) if due_on else "",
            due_on,
            **self.rating_of(record, replied_on),
        )

    def rating_of(self, record: Record, replied_on: date) -> dict[str, Any]:
        """A single rating is that of the result. What the overview does not give stays unknown."""
        values: dict[str, Any] = record.values
        process, result = values["process"], values["result"]
        rated_on = values["rated_on"] or replied_on
        if not (process or result) or not self.follows(record, "rated_on", rated_on, replied_on):
            return {}
        reason = _("Each rating is recorded as the lead deputy's, and the co-signers' are not waited for.")
        self.findings.warn("refused", 0, reason=reason)
        if not values["rated_on"]:
            self.findings.warn("refused", 0, reason=_("A rating without a day is recorded on the day of the reply."))
        return {"process": process, "result": result, "reason": values["reason"], "rated_on": rated_on}

    def _find_category(self, record: Record) -> None:
        """A bare letter under 类别 or 办理情况 is the reply's category."""
        values, column = record.values, self.reading.layout.by_key["answer_class"]
        for key in ("area", "reply"):
            if not values["answer_class"] and _LETTER.fullmatch(squeezed(values[key])) and column.read(values[key]):
                values["answer_class"], values[key] = column.read(values[key]), ""

    def _day_for_all(self, record: Record) -> date | None:
        """A list without the column is asked for one day."""
        if any(use.field == "replied_on" for use in self.findings.columns):
            self._error(record, "replied_on", _("The row has a reply or a rating. Enter the day of the reply."))
            return None
        row = self.reading.records[0].row - 1
        typed = self.findings.answers.get(f"cell:{row}:replied_on", "")
        self.findings.lines.setdefault(row, Line(row, {})).cells["replied_on"] = typed
        if (day := read_date(typed)) is None:
            reason = _("The list has no column “答复日期”. Enter one day for all its replies.")
            self.findings.error("refused", row, "答复日期", reason=reason, field="replied_on", for_column=1)
        return day

    def follows(self, record: Record, key: str, day: date, earlier: date) -> bool:
        reason = event_day_error(day)
        if not reason and day < earlier:
            reason = _("A suggestion is assigned, answered and rated in that order, but %(first)s is after %(then)s.")
            reason %= {"first": date_format(earlier), "then": date_format(day)}
        if reason:
            self._error(record, key, reason)
        return not reason

    def _error(self, record: Record, key: str, reason: str) -> None:
        self.findings.error("refused", record.row, self.reading.word(key), reason=reason, field=key)
