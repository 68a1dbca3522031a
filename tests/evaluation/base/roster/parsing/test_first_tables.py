"""Tables that a new user brings: negations, years outside the rows, several columns for one thing."""

import io

import docx
import pytest

from evaluation.base.roster.parsing import ReadOptions, read_table
from evaluation.base.roster.presenters.table_import import ImportPage, reading_data
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.remarks import Remark, remark_of
from tests.evaluation.base.roster.parsing.test_office_tables import roster, rows
from tests.previews import rows_shown
from tests.table_habits import delimited, opened_here, xlsx
from workflows.management.commands.read_table import layout_of


@pytest.fixture(autouse=True)
def _without_a_process(monkeypatch):
    monkeypatch.setattr("evaluation.base.table_reader.sheets._opened", opened_here)


def read(kind, table, fields, answers=None):
    reading = read_records(xlsx(rows(table)), layout_of(kind), answers)
    assert all(finding["text"] for finding in reading_data(reading)["findings"])
    values = (" ".join(str(record.values[field]) for field in fields.split()) for record in reading.records)
    return ",".join(values), [finding.code for finding in reading.findings.all]


@pytest.mark.parametrize(
    ("texts", "spoke"),
    [
        ("未发言 没有发言 不发言 未 没 无发言 未作发言 没发过言 0次 否 /", False),
        ("√ 已发言 发言 有 2次", True),
        ("待定 拟发言", None),
    ],
)
def test_speaking_is_never_assumed(texts, spoke):
    for text in texts.split():
        findings = ["value_unknown"] if spoke is None else []
        assert read("attendance", f"姓名|考勤|发言;柳承安|出席|{text}", "spoke") == (str(spoke), findings), text


def test_an_unclear_speech_is_answered_and_shown():
    data = xlsx(rows("姓名|考勤|发言;柳承安|出席|书面;石晚晴|出席|待定"))
    answers = {"value:spoke:书面": "是", "cell:3:spoke": "否"}
    page = ImportPage(read_records(data, layout_of("attendance"), answers), answers, {})
    assert ([row["发言"] for row in rows_shown(page)], page.errors) == (["是", "否"], [])


OPINION = "柳承安|走访|2026.11.5"


@pytest.mark.parametrize(
    ("kind", "table", "fields", "values", "findings"),
    [
        (
            "attendance",
            "姓名|出席|请假|迟到;柳承安|√|未请假|未迟到;石晚晴||因病|;霍知远|未签|没有请假|",
            "presence unexcused",
            "present False,leave False,absent True",
            [],
        ),
        ("attendance", "姓名|签到;柳承安|√;石晚晴|未迟到", "presence", "present,None", ["value_unknown"]),
        ("attendance", "姓名|签到|姓名|签到;柳承安|√|石晚晴|√;请假：霍知远", "presence", "present,leave,present", []),
        (
            "attendance",
            "出席：柳承安;请假：石晚晴（因病）",
            "name presence",
            "柳承安 present,石晚晴 leave",
            ["names_alone"],
        ),
        ("attendance", "姓名;石晚晴（因病）", "name presence", "石晚晴 None", ["value_unknown"]),
        (
            "earlier-results",
            "2024年度考核结果;填表日期：2025年1月3日;姓名|得分;柳承安|92",
            "year",
            "2024",
            ["value_for_all"],
        ),
        ("earlier-results", "2024-2025年考核结果;姓名|得分;柳承安|92", "year", "", ["column_unsaid"]),
        (
            "earlier-results",
            "序号|姓名|2024年||2025年|;||得分|等次|得分|等次;1|柳承安|92|优秀|80|称职;2|石晚晴|||55|不称职",
            "name year points band",
            "柳承安 2024 92 优秀,柳承安 2025 80 称职,石晚晴 2025 55 不称职",
            [],
        ),
        (
            "earlier-results",
            "姓名|2024年|2025年度得分;柳承安|优秀|80",
            "year points band",
            "2024 None 优秀,2025 80 ",
            [],
        ),
        (
            "opinions",
            f"代表|方式|日期|肯定意见|存在问题|意见建议;{OPINION}|热心|来得少|多走访;{OPINION}|无|不接电话|",
            "text is_problem",
            "热心 False,来得少 True,多走访 False,不接电话 True",
            [],
        ),
        (
            "opinions",
            f"代表|方式|日期|意见|是否问题;{OPINION}|路灯|不属于;同上|同上|同上|校车|非问题;{OPINION}|无|",
            "name day is_problem",
            "柳承安 2026-11-05 False,柳承安 2026-11-05 False",
            ["content_none"],
        ),
        ("ledger", "姓名|日期|项目|数量;柳承安|2026.3.5|走访|3户;柳承安|2026.3.6|培训|两天", "quantity", "3,2", []),
        ("replies", "识别码|答复|联系人|电话;k3f9|已办|何清|13900000001", "contact", "何清 13900000001", []),
    ],
)
def test_ordinary_tables_are_read_whole(kind, table, fields, values, findings):
    assert read(kind, table, fields) == (values, findings)


def test_a_missing_year_is_typed_once():
    assert read("earlier-results", "姓名|得分;柳承安|92;石晚晴|70", "year", {"cell:1:year": "2023"})[0] == "2023,2023"


def test_a_cell_that_two_names_share_is_corrected_once():
    table = "姓名|日期|项目|数量;柳承安、石晚晴|2026.3.5|培训|若干"
    assert len(ImportPage(read_records(xlsx(rows(table)), layout_of("ledger")), {}, {}).errors) == 1
    assert read("ledger", table, "quantity", {"cell:2:quantity": "3"})[0] == "3,3"


@pytest.mark.parametrize("leader_first", [False, True])
def test_a_word_table_for_each_group_gives_groups_and_leaders(leader_first):
    document, kept = docx.Document(), io.BytesIO()
    document.add_paragraph("代表名单")
    for group, names in (("第一代表小组", ("柳承安", "石晚晴")), ("第二代表小组", ("霍知远",))):
        document.add_paragraph(group)
        if leader_first:
            document.add_paragraph(f"组长：{names[0]}")
        table = document.add_table(0, 2)
        for row in (("姓名", "性别"), *((name, "女") for name in names)):
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
        if not leader_first:
            document.add_paragraph(f"组长：{names[0]}")
    document.save(kept)
    people = "柳承安 第一代表小组 leader,石晚晴 第一代表小组,霍知远 第二代表小组 leader"
    assert roster(kept.getvalue(), "group", "group_role") == (people, [])


def test_an_announcement_gives_those_confirmed_and_names_what_it_leaves():
    text = (
        "公告\n经审查，确认柳承安、石晚晴（女）的代表资格有效。霍知远的代表资格终止。\n现在实有代表180名。\n特此公告。"
    )
    assert roster(text.encode("gbk"), "sex") == ("柳承安,石晚晴 female", [("names_alone", 0), ("remark_unread", 2)])


def test_a_roster_understands_negations_and_names_a_dropped_number():
    table = xlsx(rows("姓名|是否连任|电话;柳承安|非连任|13900000001/0571-8888888"))
    assert roster(table, "re_elected") == ("柳承安 False", [("phone_several", 2)])
    assert remark_of(["没有请假", "2024年没有述过职", "2025年3月拟辞去代表职务"]) == Remark()
    members = read_table(delimited(rows("姓名|不参加测评;柳承安|√;石晚晴|否")), ReadOptions("attendance"))
    assert [row.votes for row in members.rows] == [False, True]
