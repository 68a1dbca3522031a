"""The columns of a session's list of suggestions."""

import re
from dataclasses import replace
from datetime import date

from django.utils.translation import gettext as _

from documents.spelling import NO_NAMES, Spellings
from evaluation.base.table_reader.cells import squeezed, text_of
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.headers import SEARCHED_LINES, plain_word
from evaluation.base.table_reader.layouts import Column, Layout, read_number, read_text, read_yes
from evaluation.base.table_reader.names import name_on_record, names_in
from evaluation.base.table_reader.records import ListReader, Record
from evaluation.base.table_reader.sheets import Cells

SERIAL = "建议序号"  # what 序号 is called where a list has no other number
NUMBER_WORDS = ("编号", "建议编号", "建议号", "案号", "件号", "号", "流水号", SERIAL)
NUMBER_LIKE = r"^(?!代表|.*证).*编号$"
HIGHEST = 999_999_999
_NUMBER = re.compile(r"(?:[^\d-]*20\d\d(?:[^\d.]+))?(?:[^\d-]+-?)?(\d{1,9})(?:号(?:建议)?)?")
_OTHERS = re.compile(r"等\s*(?:[\d一二三四五六七八九十]+\s*[人名位])?(?:代表)?(?:联名)?$")
_ROLE = re.compile(
    r"[(（]\s*(领衔|附议|联名)[^()（）]{0,3}[)）]|(?:^|(?<=[\s,，、;；]))(领衔|附议|联名)(?:代表|人)?[:：]"
)


def read_suggestion_number(value: object) -> int | None:
    """12, 012, 第12号, 第十二号, A12 and 〔2026〕12号."""
    text = squeezed(value)
    written = _NUMBER.fullmatch(text)
    number = int(written[1]) if written else read_number(text.removeprefix("第"), "号")
    return int(number) if number and number == int(number) and 0 < number <= HIGHEST else None


def read_raisers(value: object, spellings: Spellings = NO_NAMES) -> tuple[str, ...] | None:
    """The names in a cell, one marked 领衔 first. Of “柳承安等12人” only the one name is known."""
    text = _OTHERS.sub("", "、".join(filter(None, map(text_of, re.split(r"[\n/]", read_text(value))))))
    text = _ROLE.sub(lambda role: "（领衔）" if role[1] == "领衔" else "、", text)
    written = sorted(names_in(text), key=lambda name: "（领衔）" not in name)
    untitled = [re.sub(r"（领衔）|(?<=\S\S)\s*(?:同志|代表)$", "", name) for name in written]
    names = [name_on_record(name, spellings) for name in untitled]
    return tuple(dict.fromkeys(filter(None, names))) if names and all(names) else None


def _read_key(value: object) -> bool | None:
    return squeezed(value) in {"★", "☆", "*"} or (
        False if squeezed(value) in {"一般", "一般建议", "普通"} else read_yes(value, "重点(?:督办)?(?:建议)?")
    )


def _read_deadline(value: object) -> date | str | None:
    """A day, or the words of a period such as 3个月."""
    return read_date(value) or (text_of(value) if re.search("个月|月内|天|工作日", text_of(value)) else None)


def leaves_unnamed(written: str) -> bool:
    return _OTHERS.search(written) is not None


def _with_number_column(cells: Cells) -> Cells:
    words = [{plain_word(cell) for cell in line} for line in cells[:SEARCHED_LINES]]
    if any(word in NUMBER_WORDS or re.search(NUMBER_LIKE, word) for line in words for word in line):
        return cells
    return [[SERIAL if squeezed(cell) == "序号" else cell for cell in line] for line in cells]


def _complete(reader: ListReader) -> None:
    """Add the co-signers to the raisers, and say what the list leaves open."""
    findings, word = reader.findings, reader.header.word
    further = _further_rows(reader)
    if word("name") == SERIAL:
        reason = _("The list has no column “编号”, so its serial numbers are taken as the suggestions' numbers.")
        findings.warn("refused", reader.header.row, "序号", reason=reason)
    for record in reader.records:
        cells, raisers = reader.line_of(record).cells, record.values["raisers"]
        for key in ("raisers", "co_signers"):
            if leaves_unnamed(text_of(cells.get(key))):
                reason = _("“%(value)s” does not name everybody. Only those named are recorded as signers.")
                findings.warn("refused", record.row, word(key), reason=reason % {"value": cells[key]}, field=key)
        if isinstance(raisers, tuple) and squeezed(cells.get("co_signers")):
            others = read_raisers(cells["co_signers"], reader.layout.spellings)
            record.values["raisers"] = others and tuple(dict.fromkeys((*raisers, *others)))
            if others is None:
                value = text_of(cells["co_signers"])[:40]
                findings.error("unreadable", record.row, word("co_signers"), value=value, field="co_signers")
    _add_raisers(reader, further)


def _add_raisers(reader: ListReader, further: list[tuple[Record, int]]) -> None:
    findings, word = reader.findings, reader.header.word
    for record, row in further:
        for key in ("raisers", "co_signers"):
            cell, known = findings.lines[row].cells.get(key), record.values["raisers"]
            if squeezed(cell) and (names := read_raisers(cell, reader.layout.spellings)) is None:
                findings.error("unreadable", row, word(key), value=text_of(cell)[:40], field=key)
            elif squeezed(cell) and isinstance(known, tuple):
                record.values["raisers"] = tuple(dict.fromkeys((*known, *(names or ()))))


def _further_rows(reader: ListReader) -> list[tuple[Record, int]]:
    """Take out the rows that only name further raisers of the suggestion above, its other cells merged or blank."""
    findings, records = reader.findings, {record.row: record for record in reader.records}
    numberless = {each.row for each in findings.all if each.code == "name_missing" and each.row - 1 in findings.lines}
    further: list[tuple[Record, int]] = []
    above: Record | None = None
    last_row = 0
    for row in sorted({*records, *numberless}):
        own = {key: squeezed(cell) for key, cell in findings.lines[row].cells.items() if squeezed(cell)}
        first = {key: squeezed(cell) for key, cell in findings.lines[above.row].cells.items()} if above else {}
        differing = {key for key, text in own.items() if text != first.get(key)} - {"number"}
        if above and row == last_row + 1 and differing and differing <= {"raisers", "co_signers"}:
            further.append((above, row))
        else:
            above = records.get(row)
        last_row = row
    rows = {row for _record, row in further}
    reader.records[:] = [record for record in reader.records if record.row not in rows]
    findings.all[:] = [each for each in findings.all if each.row not in rows]
    return further


_CO_SIGNING = "附议|联名"
SUGGESTIONS = Layout(
    "suggestions",
    (
        Column("number", NUMBER_WORDS, like=NUMBER_LIKE, read=read_suggestion_number),
        Column(
            "title",
            ("标题", "建议标题", "案由", "题目", "建议名称", "建议题目", "事由"),
            like=r"标题|案由|题目",
            needed=True,
            longest=100,
        ),
        Column(
            "raisers",
            ("提出代表", "领衔代表", "代表", "代表姓名", "姓名", "建议人", "提出人", "领衔人", "提案人"),
            like=r"^(?!.*(?:电话|手机|单位|团|组|日期|时间|数))(?:领衔|第一|提出?(?:建议)?|建议).*(?:代表|人|者)(?:姓名)?$",
            read=read_raisers,
            needed=True,
        ),
        Column(
            "co_signers",
            ("联名代表", "附议代表", "附议人", "联名人"),
            like=rf"^(?:其他)?(?:{_CO_SIGNING})(?!.*数)",
            repeats=True,
            joined=True,
        ),
        Column(
            "raised_on",
            ("提出日期", "提出时间", "日期", "时间"),
            read=read_date,
            wrong="day_unreadable",
            like=r"(?:提出|提交|收到|收件|建议|登记)(?:日期|时间)",
            suspect=read_date,
            yearless=True,
        ),
        Column(
            "unit",
            ("承办单位", "主办单位", "办理单位", "责任单位", "主办"),
            longest=200,
            like=r"(?:承办|主办|办理|牵头)(?:单位|部门)",
        ),
    ),
    people=False,
    unique=("number",),
    rearrange=_with_number_column,
    complete=_complete,
    passed_over=r"^(?:代表团|代表小组|选区|联系电话|电话|(?:联名|附议)?人数|工作单位.*|通讯地址)$",
)

# The page takes these too, where a list has them.
WHOLE_LIST = replace(
    SUGGESTIONS,
    columns=(
        *SUGGESTIONS.columns,
        Column("supporting", ("会办单位", "协办单位", "会办", "协办"), like=r"(?:会办|协办)(?:单位|部门)", longest=99),
        Column("area", ("类别", "建议类别", "分类", "领域"), longest=20),
        Column("handed_over_on", ("交办日期", "交办时间"), read=read_date, wrong="day_unreadable", yearless=True),
        Column(
            "reply_by",
            ("办理期限", "办理时限", "答复期限", "答复时限"),
            read=_read_deadline,
            wrong="day_unreadable",
            yearless=True,
        ),
        Column("text", ("建议内容", "内容", "正文", "主要内容", "内容摘要"), read=read_text, longest=20_000),
        Column(
            "is_key",
            ("是否重点建议", "重点建议", "是否重点", "重点督办"),
            read=_read_key,
            choices=("是", "否"),
            like=r"^(?:是否)?(?:为|列为|列入|属于)?重点(?:督办|办理|处理)?(?:建议|件)?$",
        ),
        Column("supervisor", ("督办领导", "督办人", "重点督办人", "领衔督办人"), empty="", longest=40),
    ),
)
