"""Every kind of table, written with random habits or damaged at random. TABLE_RUNS=2000 TABLE_SEED=7 tries more."""

import io
import json
import os
import zipfile
from datetime import date
from random import Random

import pytest

from evaluation.base.roster.parsing import ReadOptions, read_table
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.sheets import UnreadableFile
from tests.table_habits import FORMATS, delimited, opened_here, with_habits
from workflows.management.commands.read_table import layout_of

RUNS, SEED = int(os.environ.get("TABLE_RUNS", "12")), os.environ.get("TABLE_SEED", "1")
NAMES = ("柳承安", "石晚晴", "霍知远", "邵文清")
DAYS = (date(2026, 3, 5), date(2026, 3, 5), date(2026, 11, 8), date(2026, 12, 31))
# each column: its heading and its cells. The second one cannot hold just any text.
CLEAN = {
    "roster": {"姓名": NAMES, "出生年月": ("1975.03", "1982.10", "1969.01", "1990.12"), "性别": "女女女女"},
    "attendance": {"姓名": NAMES, "出席情况": ("出席", "请假", "请假", "迟到")},
    "ledger": {"姓名": NAMES, "日期": DAYS, "项目": ("走访选民",) * 4, "数量": (3, 1, 1, 2)},
    "opinions": {
        "代表": NAMES,
        "日期": DAYS,
        "方式": ("走访", "走访", "座谈", "电话"),
        "意见": ("路灯坏了", '修"水渠",快', "合计三处漏水", "说明不清"),
    },
    "replies": {
        "识别码": ("k3f9", "m7q2", "p4x8", "t6b5"),
        "完成时限": DAYS,
        "答复": ("已办", "已办", "在办", "研究"),
        "联系人和电话": (13900000001,) * 4,
    },
    "earlier-results": {
        "姓名": NAMES,
        "年度": (2024, 2024, 2025, 2025),
        "得分": (88, 40, 72.5, 60),
        "等次": ("优秀", "不称职", "称职", "称职"),
    },
    "reported": {
        "姓名": NAMES,
        "年度": (2024, 2024, 2025, 2025),
        "参评人数": (30, 30, 28, 41),
        "满意": (28, 12, 28, 0),
        "评议结果": ("满意", "基本满意", "满意", "不满意"),
    },
    "suggestions": {
        "编号": ("001", "002", "第12号", "130"),
        "提出日期": DAYS,
        "标题": ("关于修路的建议", "关于架桥的建议", "关于校车的建议", "关于路灯的建议"),
        "提出代表": ("柳承安、石晚晴", *NAMES[1:]),
        "承办单位": ("交通局", "交通局", "教育局", "城管局"),
    },
    "ratings": {"姓名": NAMES, "主席团评分": (90, 90, 0, 100), "代表互评": (70, 81.5, 60, 60)},
}


def table_of(kind):
    return list(CLEAN[kind]), [list(row) for row in zip(*CLEAN[kind].values(), strict=True)]


def read(kind, data):
    """What was read, and the rows with errors. Every finding must have its words."""
    if kind == "roster":
        table = read_table(data, ReadOptions("deputies", "town"))
        values, findings = [(row.name, row.sex, row.birth_month) for row in table.rows], table.errors
        assert all(map(reason_of, table.findings))
    else:
        reading = read_records(data, layout_of(kind))
        values, findings = [record.values for record in reading.records], reading.errors
        assert all(map(reason_of, reading.findings.all))
    return values, {finding.row for finding in findings}


@pytest.mark.parametrize("kind", CLEAN)
def test_habits_change_nothing_and_a_bad_cell_is_named_on_its_row(kind):
    random, (header, rows) = Random(f"{SEED}{kind}"), table_of(kind)  # noqa: S311
    clean, errors = read(kind, delimited([header, *rows]))
    assert (len(clean), errors) == (4, set())
    for _run in range(RUNS):
        lines, _numbers = with_habits(random, header, rows, of_people=kind not in {"replies", "suggestions"})
        assert read(kind, random.choice(FORMATS)(lines)) == (clean, set()), lines
        bad = random.randrange(4)
        spoilt = [[row[0], "待核", *row[2:]] if place == bad else row for place, row in enumerate(rows)]
        lines, numbers = with_habits(random, header, spoilt, of_people=kind not in {"replies", "suggestions"})
        assert read(kind, random.choice(FORMATS)(lines))[1] == {numbers[bad]}, lines


PIECES = [
    piece.encode()
    for piece in (
        *'",\n\t<>/（）：、　0',
        "同上",
        "姓名",
        "</td>",
        "<table>",
        "<![",
        '<td rowspan="99999">',
        "9" * 30,
        "1e999",
        "²",
        "#N/A",
    )
]


def damaged(random, data):
    """Parts of a package are damaged inside it, or nothing but the zip would be tried."""
    if data.startswith(b"PK") and random.random() < 0.9:
        kept = io.BytesIO()
        with zipfile.ZipFile(io.BytesIO(data)) as old, zipfile.ZipFile(kept, "w") as new:
            names = [name for name in old.namelist() if name.startswith(("xl/", "word/document"))]
            chosen = random.choice(names)
            for name in names:
                new.writestr(name, damaged(random, old.read(name)) if name == chosen else old.read(name))
        return kept.getvalue()
    for _change in range(random.randint(1, 4)):
        at = random.randrange(len(data) + 1)
        while data[at : at + 1] and data[at] & 0xC0 == 0x80:  # between characters
            at += 1
        data = data[:at] + random.choice(PIECES) + data[at + random.choice((0, 0, 0, 3, 12)) :]
    return data


@pytest.mark.parametrize("kind", CLEAN)
def test_a_damaged_file_ends_in_a_result_or_a_refusal(kind):
    random, outcomes = Random(f"{SEED}{kind}"), set()  # noqa: S311
    for _run in range(RUNS):
        whole = random.choice(FORMATS)(with_habits(random, *table_of(kind))[0])
        for _damage in range(5):
            data = damaged(random, whole)
            if "convert" in json.loads(opened_here(data)):
                continue
            try:
                read(kind, data)
                outcomes.add("read")
            except UnreadableFile as refused:
                outcomes.add(refused.reason)
    assert "read" in outcomes
    assert outcomes <= {"read", "not_a_table", "empty", "too_large", "locked"}
