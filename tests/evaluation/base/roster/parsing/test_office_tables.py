"""Tables as offices have them: each gives the right values, or a finding that says where and why."""

import json
from datetime import date
from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from evaluation.base.roster.parsing import ReadOptions, read_table
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.trial.ledger_file import ledger_layout, ledger_of
from evaluation.outcomes.points.trial.replay import replay
from tests.table_habits import single_file_page, web_page, word_file, xlsx
from workflows.management.commands.read_table import layout_of


def rows(text):
    """Rows are parted by “;”, cells by “|”."""
    return [line.split("|") for line in text.split(";")]


def values(kind, data, *fields):
    reading = read_records(data, layout_of(kind))
    read = [" ".join(str(record.values[field]) for field in fields) for record in reading.records]
    return ",".join(read), [(error.code, error.row) for error in reading.errors]


@pytest.mark.parametrize(
    ("table", "presences", "errors"),
    [
        ("姓名|考勤;柳承安|√;石晚晴|×;霍知远|FALSE", "present,absent,absent", []),
        ("姓名|出席情况;柳承安|到;石晚晴|假;霍知远|缺;合计|3人", "present,leave,absent", []),
        ("姓名|出席情况;柳承安|√;石晚晴|△;霍知远|○;注：√出席，△请假，○缺席", "present,leave,absent", []),
        ("姓名|出席情况;柳承安|√;石晚晴|△;说明：出席打√，请假打△", "present,leave", []),
        ("姓名|出席情况;柳承安|△;石晚晴|出差;霍知远|拟参加", "None,None,None", [2, 3, 4]),
        ("姓名|出席情况;柳承安|未能出席;石晚晴|因故不能参加;霍知远|不出席", "absent,absent,absent", []),
        ("姓名|出席情况;柳承安|因病请假未出席;石晚晴|迟到10分钟;霍知远|", "leave,partly,None", [4]),
        ("序号|姓名;一、出席人员;1|柳承安;二、请假人员;2|石晚晴;三、缺席人员;3|霍知远", "present,leave,absent", []),
        ("姓名|是否参加;柳承安|√;石晚晴|;霍知远|√", "present,absent,present", []),
        (
            "姓名|出席情况|姓名|出席情况;柳承安|出席|霍知远|请假;石晚晴|出席|邵文清|缺席",
            "present,present,leave,absent",
            [],
        ),
        ("姓名|出席情况||;|出席|请假|缺席;柳承安|√||;石晚晴||√|;霍知远|||√", "present,leave,absent", []),
        ("姓名|出席情况;石晚晴（女，回族）|请假;霍?远|缺席", "leave,absent", [3]),
        ("姓名|签到|备注;柳承安|柳承安|;石晚晴||请假;霍知远|√|请假", "present,leave,None", [4]),
        ("姓名|上午|下午;柳承安|√|√;石晚晴|√|", "present,partly", []),
        ("姓名|第一天;柳承安|√;石晚晴|×", "None,None", [1]),
        ("出席：柳承安、邵文清;请假：石晚晴", "present,present,leave", []),
        ("请假人员名单;柳承安;石晚晴（缺席）", "leave,leave", []),
        ("柳承安;石晚晴（请假）", "present,leave", []),
    ],
)
def test_nobody_is_present_by_default(table, presences, errors):
    read, found = values("attendance", xlsx(rows(table)), "presence")
    assert (read, [row for _code, row in found]) == (presences, errors)


LEDGER = "姓名|日期|项目|数量;柳承安|2025-03-05|走访选民|3;石晚晴|2025-05-12|提出代表建议|2"


@pytest.mark.parametrize(
    ("sheets", "points"),
    [
        ([LEDGER.replace("数量", "数量|备注").replace("|3", "|3|共12人")], (9, 10)),
        ([";".join(f"审核通过|{line}" for line in LEDGER.split(";"))], (9, 10)),
        ([LEDGER.replace("数量", "参加次数").replace("2025-03-05", "20250305")], (9, 10)),
        (["姓名|日期|项目|领衔/附议;柳承安|2025-03-05|议案|领衔;石晚晴|2025-03-05|议案|联名"], (10, 2)),
        ([LEDGER, "姓名|活动日期|项目|数量;石晚晴|2025-09-01|走访选民|2"], (9, 16)),
        (["姓名|日期|项目|数量|姓名|日期|项目|数量;" + "|".join(LEDGER.split(";")[1:])], (9, 10)),
        ([f"{LEDGER};柳承安（组长）|2025-04-09|参加调研|1"], (13, 10)),
        ([f"{LEDGER};下半年;日期|项目|姓名;2025-09-09|参加调研|柳承安、石晚晴"], (13, 14)),
        ([LEDGER.replace("|3", "|3.00E+00")], (9, 10)),
        ([LEDGER.replace("数量", "户")], "column_unclear"),
        ([LEDGER.replace("|3", "|/")], "quantity_unreadable"),
        (["姓名|日期|项目|角色;柳承安|2025-03-05|议案|第二提案人"], "value_unknown"),
        ([LEDGER, "姓名|哪天|项目;石晚晴|2025-09-01|走访选民"], "columns_lacking"),
    ],
)
def test_a_ledger_loses_no_row_and_no_column(sheets, points):
    table = presets()["shigu"]
    ledger = ledger_of(read_records(xlsx(*map(rows, sheets)), ledger_layout(table)), table)
    scored = {outcome.name: outcome.points for outcome in replay(table, ledger.people)}
    assert (ledger.findings[0].code if ledger.findings else (scored["柳承安"], scored["石晚晴"])) == points


def test_other_words_for_the_columns_of_results_ratings_opinions_and_replies():
    earlier = xlsx(rows("姓名|年度|总分|考核等次;柳承安|2025|88|优秀;石晚晴|2025||"))
    assert values("earlier-results", earlier, "points", "band") == ("88 优秀,None ", [("value_missing", 3)])
    assert values("ratings", xlsx(rows("姓名|主席团打分|互评;柳承安|90|70")), "presidium", "peers") == ("90 70", [])
    assert values("ratings", xlsx(rows("姓名|甲|乙;柳承安|90|70")))[1][0] == ("columns_lacking", 1)
    first = rows(
        "姓名|方式|日期|代表|意见|是否问题;石晚晴|走访|2026-11-08|柳承安|路灯|✓;填表人：何清||填表日期：2026年11月9日"
    )
    second = rows("代表|方式|日期|意见|是否问题;邵文清|走访|26.11.8|校车|TRUE")
    assert values("opinions", xlsx(first, second), "name", "day", "is_problem") == (
        "柳承安 2026-11-08 True,邵文清 None True",
        [("day_unreadable", 100_002)],
    )
    replies = [["识别码", "答复", "完成时限", "联系人和电话"], ["k3f9", "已办", "2027年3月31日前", 13900000001]]
    assert values("replies", xlsx(replies), "due_on", "contact") == ("2027-03-31 13900000001", [])


def test_a_day_is_read_only_where_it_can_mean_one():
    same = ("2025年3月5号", 20250305, "2025/3/5 9:30", 45721, "二〇二五年三月五日（周三）", "25年3月5日", "5-Mar-2025")
    assert {read_date(written) for written in same} == {date(2025, 3, 5)}
    assert read_date("3/25/2025") == read_date("25.03.2025") == date(2025, 3, 25)
    assert {read_date(each) for each in ("3/5/2025", "25.3.5", "0026-11-08", "2025-02-30", "3月5日", 3)} == {None}


def roster(data, *fields, **options):
    table = read_table(data, ReadOptions(**{"kind": "deputies", "level": "town", "this_year": 2026, **options}))
    read = [" ".join(str(getattr(row, field)) for field in ("name", *fields)).strip() for row in table.rows]
    return ",".join(read), [(each.code, each.row) for each in table.findings if each.code != "level_unsaid"]


@pytest.mark.parametrize(
    ("table", "field", "people", "findings"),
    [
        ("职务|姓名|备注;负责人|柳承安|;联系人|石晚晴|;|以下空白", "sex", "柳承安,石晚晴", []),
        ("姓名|备注;柳承安|其中2024年请假一次", "sex", "柳承安", None),
        ("姓名;柳承安;乔　本;欧阳 修文", "sex", "柳承安,乔本,欧阳修文", []),
        ("1.柳承安 2.石晚晴;3.阿依古丽·买买提", "sex", "柳承安,石晚晴,阿依古丽·买买提", [("names_alone", 0)]),
        ("小组|姓名;一组|石晚晴　乔立本", "group", "石晚晴 一组,乔立本 一组", [("names_split", 2)]),
        ("姓名|性别;石晚晴、乔立本|女", "sex", "", [("names_several", 2)]),
        (
            "小组|姓名;一组|柳承安;|石晚晴;二组|霍知远;|乔本",
            "group",
            "柳承安 一组,石晚晴 一组,霍知远 二组,乔本 二组",
            None,
        ),
        ("姓名|电话;柳承安|13900000001\n13900000002", "phone", "柳承安 13900000001", [("phone_several", 2)]),
        ("姓名|电话;柳承安|1.3900000001E+10", "phone", "柳承安 13900000001", []),
        ("姓名;柳承安\nsecond line", "sex", "", [("unreadable", 2)]),
        ("姓名|电话;柳承安|\u202d139 0000 0001\u202c", "phone", "柳承安 13900000001", []),
        ("姓名|出生年月;柳承安|19753;石晚晴|198210", "birth_month", "柳承安 1975-03,石晚晴 1982-10", []),
        ("姓名|出生年月;柳承安|19753", "birth_month", "柳承安", [("birth_implausible", 2)]),
        (
            "姓名|出生年月;柳承安|2008.12;石晚晴|2009.01",
            "birth_month",
            "柳承安 2008-12,石晚晴",
            [("birth_implausible", 3)],
        ),
        ("柳承安|男|13900000001;石晚晴|女|13900000002", "sex", "", [("no_header", 0)]),
    ],
)
def test_a_roster_keeps_its_people_and_invents_nothing(table, field, people, findings):
    read, found = roster(xlsx(rows(table)), field)
    assert read == people
    assert findings is None or found == findings


def test_what_excel_has_changed_is_a_finding():
    lines = [
        ["姓名", "身份证号", "出生年月"],
        ["柳承安", 4.2000019750315e17, ""],
        ["石晚晴", "", date(1905, 5, 28)],
    ]
    found = [("identity_rounded", 2), ("birth_implausible", 3)]
    assert roster(xlsx(lines), "sex", "birth_month") == ("柳承安  1975-03,石晚晴", found)


PEOPLE = rows("小组||姓名|性别;一组||柳承安|男;||石晚晴|女;二组||霍知远|男")


@pytest.mark.slow
def test_what_a_workbook_shows_beside_its_values():
    def finish(book, sheet):
        sheet.merge_range("A2:B3", "一组")
        sheet.merge_range("H2:H3", "")
        sheet.set_row(2, options={"hidden": True})
        sheet.write("C4", "霍知远", book.add_format({"font_strikeout": True}))
        sheet.write_formula("D4", "=NA()", value="#N/A")
        sheet.write_formula("D5", '=IF(C5="","",1)', value=" ")
        sheet.write("A65536", " ")
        sheet.write("XFD1048576", "x")
        book.add_worksheet().set_row(3, 30)

    assert roster(xlsx(PEOPLE, finish=finish), "group") == (
        "柳承安 一组,石晚晴 一组,霍知远 二组",
        [("cells_stray", 0), ("rows_hidden", 3), ("rows_struck", 4), ("formula_unsaved", 4)],
    )


def test_lists_outside_spreadsheets():
    for write in (word_file, web_page, single_file_page):
        assert roster(write(PEOPLE), "sex")[0] == "柳承安 male,石晚晴 female,霍知远 male"
    assert roster('姓名,性别,备注\n柳承安,男,"待核\n石晚晴,女,\n'.encode())[0] == "柳承安,石晚晴"
    announced = "青禾镇人民代表大会代表名单\n（共4名）\n柳湾村代表团（3名）\n"
    announced += "石晚晴（女）　乔　本　柳承安\n云坪村代表团（1名）：邵文清（女，回族）"
    read, _found = roster(announced.encode(), "group", "sex", kind=None)
    assert read == "石晚晴 柳湾村代表团 female,乔本 柳湾村代表团,柳承安 柳湾村代表团,邵文清 云坪村代表团 female"


def test_a_kind_takes_its_own_sheet_and_any_sheet_can_be_chosen():
    data = xlsx(rows("人大代表名册;姓名|党派;柳承安|群众"), rows("选民代表名单;姓名|身份;何清|农民"))
    assert roster(data, kind="voters") == ("何清", [("sheet_unread", 0)])
    assert roster(data, kind="voters", answers={"sheet:0": "yes", "sheet:1": "no"})[0] == "柳承安"


def test_the_command_prints_rows_and_findings_without_a_database(tmp_path):
    file, out = tmp_path / "签到.csv", StringIO()
    file.write_text("姓名,考勤\n柳承安,√\n石晚晴,△\n", encoding="gb18030")
    with pytest.raises(CommandError):
        call_command("read_table", "attendance", file, "--json", stdout=out)
    printed = json.loads(out.getvalue())
    assert [(row["name"], row["presence"]) for row in printed["rows"]] == [("柳承安", "present"), ("石晚晴", None)]
    assert [(each["row"], each["column"], each["severity"]) for each in printed["findings"]] == [(3, "考勤", "error")]
    call_command("read_table", "attendance", file, "--answer", "value:presence:△=请假", stdout=out)
    assert "石晚晴\tleave" in out.getvalue()
