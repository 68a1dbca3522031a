"""The columns of a survey's export, once `exports.answers_in` has reduced it to the day and the answers."""

import hashlib
from dataclasses import replace
from typing import NamedTuple

from evaluation.base.table_reader.cells import squeezed, text_of
from evaluation.base.table_reader.names import BETWEEN_CHOICES
from evaluation.base.table_reader.records import ListReader, Record
from evaluation.cycle.opinion.sheets.columns import OPINIONS, complete_opinions, is_nobody
from evaluation.cycle.opinion.states import Channel

DAY_WORDS = ("提交答卷时间", "结束答题时间", "提交时间", "开始答题时间", "日期")  # of several, the first counts
WHOM = r"哪一?[位名]|哪[个些](?:评议对象|代表|部门|单位|项目)|(?:选择|评议|针对)的?(?:代表|对象)\W*$|代表的?姓名"
WHAT = rf"^(?!.*(?:{WHOM}|是否|满意|类[别型]|性质|主题|属于)).*(?:意见|建议|问题|不足|想说)"
_WHERE = r"(?:所在|居住|哪个|来自).*(?:村|社区)|^\d*\.?(?:您的)?(?:村|社区)"
_USUAL_IN_A_SURVEY = {"content_missing", "content_none", "names_split"}  # warnings that would be given for most rows


class Fingerprint(NamedTuple):
    """The checksums by which an answer is known in a later export, whatever the office has done with it since.

    `numbered` is of its serial, day and words. `worded` is of all that it says, for an export with other serials.
    """

    numbered: str
    worded: str


def question_about_name(written: str) -> str:
    """Return the key of the question whom a name means. With the closing colon, the answer is for this file alone."""
    return f"value:name:{written[:59]}:"


def _complete(reader: ListReader) -> None:
    complete_opinions(reader)
    answered = set()
    for record in reader.records:
        record.values.update(channel=Channel.SURVEY.value, fingerprint=_fingerprint(reader, record))
        if meant := reader.answers.get(question_about_name(text_of(reader.line_of(record).cells["name"]))):
            record.values["name"] = "" if is_nobody(meant) else meant
            answered.add((record.row, "name"))
    reader.findings.keep_only(
        finding
        for finding in reader.findings.all
        if finding.code not in _USUAL_IN_A_SURVEY and (finding.row, finding.facts.get("field")) not in answered
    )


def _fingerprint(reader: ListReader, record: Record) -> Fingerprint:
    """Return the fingerprint of the row as the file has it, without the preview's corrections."""
    cells: dict[str, str] = dict.fromkeys(("number", "day", "text", "name", "place"), "")
    for place, word in enumerate(reader.header.words):
        field = "number" if word == "编号" else reader.fields.get(word, "")
        if field in cells:
            cells[field] += squeezed(reader.cell_at(record.row, place))
    serial, day, text, names, village = cells.values()
    worded = _checksum(day, text, village, *sorted(names.split(BETWEEN_CHOICES)))
    return Fingerprint(_checksum(serial, day, text) if serial else worded, worded)


def _checksum(*texts: str) -> str:
    return hashlib.sha256("\n".join(texts).encode()).hexdigest()[:16]


_LISTED = OPINIONS.by_key
SURVEY = replace(
    OPINIONS,
    kind="survey",
    columns=(
        replace(_LISTED["name"], like=WHOM),
        replace(_LISTED["day"], words=("日期", *DAY_WORDS), like=""),
        replace(_LISTED["text"], like=WHAT),
        replace(_LISTED["place"], words=("地点", "村", "社区"), like=_WHERE),
        replace(_LISTED["is_problem"], words=(*_LISTED["is_problem"].words, "意见性质", "性质"), suspect=None),
        _LISTED["topic"],
    ),
    passed_over=r"^编号$",
    carried=(),
    complete=_complete,
)
