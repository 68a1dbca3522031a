"""Reading the tables that offices send, mess and all."""

import io

import pytest
from openpyxl import Workbook

from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.parsing import ParsedTable, ReadOptions, read_table
from tests.tables import DEPUTY_HEADER, TOWN_ROSTER, Row, csv_of, workbook


def roster(*people: Row, **more: str) -> ParsedTable:
    return read_table(
        workbook(("镇人大代表名册",), DEPUTY_HEADER, *people), ReadOptions(level=more.get("home", "town"))
    )


def codes(parsed: ParsedTable) -> list[tuple[str, int, str]]:
    return [(finding.code, finding.row, finding.column) for finding in parsed.findings]


def test_a_roster_with_every_usual_oddity_is_read() -> None:
    parsed = read_table(workbook(*TOWN_ROSTER))
    assert parsed.kind == "deputies"
    assert codes(parsed) == [("phone_missing", 6, "手机号码"), ("repeat_identical", 7, "姓名")]
    assert not parsed.errors
    first, second, third = parsed.deputies()
    assert (first.name, first.group_role, first.level, first.phone) == ("苏映荷", "leader", "town", "13900000001")
    assert (second.name, second.reported, second.phone) == ("唐小溪", (2017,), "13900000002")
    assert (third.name, third.level, third.reported) == ("阿依古丽·买买提", "district", (2017, 2018))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16"])
def test_a_text_table_says_the_same_in_every_encoding(encoding: str) -> None:
    lines = [row for row in TOWN_ROSTER if row]
    parsed = read_table(csv_of(*lines, encoding=encoding))
    assert [row.name for row in parsed.deputies()] == ["苏映荷", "唐小溪", "阿依古丽·买买提"]
    assert not parsed.errors


def test_a_conflicting_repeat_is_a_fault_that_names_the_columns() -> None:
    parsed = roster(
        (1, "唐小溪", "女", "一组", "第2选区", "镇人大代表", None, "13900000002", None),
        (2, "唐小溪", "女", "二组", "第9选区", "镇人大代表", None, "13900000002", None),
    )
    (error,) = parsed.errors
    assert (error.code, error.row, error.column) == ("repeat_conflicting", 4, "代表小组")
    assert error.facts["columns"] == "代表小组、选区"
    assert error.facts["first"] == 3


def test_namesakes_with_another_telephone_are_no_fault() -> None:
    parsed = roster(
        (1, "唐小溪", "女", "一组", "第2选区", "镇人大代表", None, "13900000002", None),
        (2, "唐小溪", "男", "一组", "第2选区", "镇人大代表", None, "13900000009", None),
    )
    assert not parsed.findings
    assert len(parsed.rows) == 2


def test_one_person_may_hold_two_mandates() -> None:
    parsed = roster(
        (1, "唐小溪", "女", "一组", "第2选区", "镇人大代表", None, "13900000002", None),
        (2, "唐小溪", "女", "一组", "第9选区", "区人大代表", None, "13900000002", None),
    )
    assert not parsed.findings
    assert [row.level for row in parsed.deputies()] == ["town", "district"]


def test_namesakes_carry_a_mark_in_brackets() -> None:
    parsed = roster(
        (1, "唐小溪(柳湾)", "女", None, None, "镇人大代表", None, "13900000002", None),
        (2, "唐小溪（石桥）", "男", None, None, "镇人大代表", None, "13900000003", None),
    )
    assert [row.name for row in parsed.deputies()] == ["唐小溪（柳湾）", "唐小溪（石桥）"]


@pytest.mark.parametrize(
    ("column", "value", "place"),
    [
        (1, "12", "姓名"),
        (1, "唐/小溪", "姓名"),
        (2, "中", "性别"),
        (5, "人大代表", "代表层级"),
        (6, "组头", "小组职务"),
        (8, "去年", "已述职年度"),
    ],
)
def test_what_cannot_be_read_is_a_fault_with_its_place(column: int, value: str, place: str) -> None:
    person: list[object] = [1, "唐小溪", "女", "一组", "第2选区", "镇人大代表", None, "13900000002", None]
    person[column] = value
    (error,) = roster(person).errors
    code = "number_for_name" if value == "12" else "unreadable"
    assert (error.code, error.row, error.column, error.facts["value"]) == (code, 3, place, value)


def test_a_line_without_a_name_is_a_fault_and_a_form_line_is_not() -> None:
    parsed = roster(
        (1, "唐小溪", "女", None, None, "镇人大代表", None, "13900000002", None),
        (2, None, "女", None, None, "镇人大代表", None, "13900000003", None),
        ("填表人：", None, None, None, "审核："),
        ("说明：本表一式两份",),
    )
    assert codes(parsed) == [("name_missing", 4, "姓名")]


def test_all_errors_are_listed_at_once() -> None:
    parsed = roster(
        (1, "唐小溪", "X", None, None, "镇人大代表", None, "1", None),
        (2, "苏映荷", "女", None, None, "？", None, "13900000003", "x"),
    )
    assert [(error.row, error.column) for error in parsed.errors] == [(3, "性别"), (4, "代表层级"), (4, "已述职年度")]


@pytest.mark.parametrize(
    ("title", "home", "level"),
    [
        ("2019年度述职市人大代表名单", "county", "city"),
        ("本县选举的市第十七届人民代表大会代表名册", "county", "city"),
        ("市17届人大代表名册", "county", "city"),
        ("各级人大代表名册", "county", "county"),
        ("区人大代表、镇人大代表名册", "town", "town"),
        ("自治区人大代表名册", "town", "province"),
    ],
)
def test_without_a_column_the_title_or_the_congress_says_the_level(title: str, home: str, level: str) -> None:
    data = workbook((title,), ("姓名", "性别", "政治面貌"), ("唐小溪", "女", "群众"))
    assert [row.level for row in read_table(data, ReadOptions(level=home)).deputies()] == [level]


def test_nobody_is_a_deputy_of_nowhere() -> None:
    data = workbook(("姓名", "政治面貌"), ("唐小溪", "群众"))
    assert codes(read_table(data)) == [("level_missing", 2, "")]


def test_voters_of_one_name_in_two_groups_are_two_people() -> None:
    header = ("序号", "姓名", "所属小组", "身份", "电话")
    parsed = read_table(
        workbook(
            ("参加述职大会选民代表名单",),
            header,
            (1, "毛强", "第一代表小组", "教师", "13900000001"),
            (2, "毛强", "第二代表小组", "个体户", "13900000002"),
            (3, "毛强", "第三代表小组", "个体户", "13900000002"),
        )
    )
    assert parsed.kind == "voters"
    assert len(parsed.voters()) == 2
    assert codes(parsed) == [("repeat_conflicting", 5, "所属小组")]


def test_guests_do_not_vote() -> None:
    parsed = read_table(
        workbook(
            ("县人大常委会述职评议会议应到人员名册",),
            ("注：列席人员不参加测评",),
            ("序号", "姓名", "职务", "备注"),
            (1, "郝桂", "县人大常委会主任", None),
            (2, "覃永", "县委办公室", "列 席"),
        )
    )
    assert parsed.kind == "attendance"
    assert [(row.name, row.order, row.entitlement.votes) for row in parsed.attendance()] == [
        ("郝桂", 1, True),
        ("覃永", 2, False),
    ]


def test_the_kind_that_is_asked_for_wins() -> None:
    data = workbook(("姓名", "电话"), ("毛强", "13900000001"))
    assert codes(read_table(data)) == [("kind_unknown", 1, "")]
    assert read_table(data, ReadOptions(kind="voters")).voters()[0].name == "毛强"


def test_unknown_columns_and_further_sheets_are_reported() -> None:
    book = Workbook()
    first = book.active
    assert first is not None
    first.append(["姓名", "性别", "政治面貌", "代表层级", "爱好"])
    first.append(["唐小溪", "女", "群众", "镇人大代表", "棋"])
    book.create_sheet("汇总").append(["合计", 1])
    kept = io.BytesIO()
    book.save(kept)
    assert codes(read_table(kept.getvalue())) == [("sheet_unread", 0, ""), ("column_unread", 1, "爱好")]


def test_a_group_written_once_beside_its_members_is_theirs() -> None:
    book = Workbook()
    sheet = book.active
    assert sheet is not None
    for row in (["代表小组", "姓名", "代表层级"], ["一组", "唐小溪", "镇人大代表"], [None, "苏映荷", "镇人大代表"]):
        sheet.append(row)
    sheet.merge_cells("A2:A3")
    kept = io.BytesIO()
    book.save(kept)
    assert [row.group for row in read_table(kept.getvalue()).deputies()] == ["一组", "一组"]


def test_headings_name_the_group_of_the_people_below_through_their_villages() -> None:
    parsed = roster(
        ("一、第一代表小组（2人）",),
        ("云坪村（1人）",),
        (1, "唐小溪", "女", None, None, "镇人大代表", None, "13900000001"),
        ("柳湾村（1人）",),
        (1, "苏映荷（组长）", "女", None, None, "镇人大代表", None, "13900000002"),
        ("二、第二代表小组选民代表名单",),
        (1, "毛强", "男", None, None, "镇人大代表", None, "13900000003"),
        (2, "石兰", "女", "第三小组", None, "镇人大代表", None, "13900000004"),
        ("三、其他代表",),
        (1, "尚望舒", "女", None, None, "镇人大代表", None, "13900000005"),
    )
    assert [(row.name, row.group, row.group_role) for row in parsed.deputies()] == [
        ("唐小溪", "第一代表小组", ""),
        ("苏映荷", "第一代表小组", "leader"),
        ("毛强", "第二代表小组", ""),
        ("石兰", "第三小组", ""),
        ("尚望舒", "", ""),
    ]


@pytest.mark.parametrize("word", ["参加哪个小组", "组别", "所在组", "所属代表小组"])
def test_a_column_about_groups_is_read_whatever_its_name(word: str) -> None:
    parsed = read_table(workbook(("选民代表名单",), ("姓名", word, "说明"), ("毛强", "一组", "组长")))
    assert [row.group for row in parsed.voters()] == ["一组"]
    assert not parsed.findings


def test_a_leader_named_in_a_remark_leads_the_group() -> None:
    table = workbook(("镇人大代表名单",), ("姓名", "小组", "备注"), ("毛强", "一组", "组长"), ("石兰", "一组", "病假"))
    assert [row.group_role for row in read_table(table, ReadOptions(kind="deputies", level="town")).deputies()] == [
        "leader",
        "",
    ]


def test_a_table_without_people_or_header_is_a_fault() -> None:
    assert codes(read_table(workbook(("说明书",), ("第一步", "第二步")))) == [("no_header", 0, "")]
    assert codes(read_table(workbook(("姓名", "政治面貌"), ("制表人：",)))) == [("no_people", 0, "")]


@pytest.mark.parametrize("word", ["单位和职务", "工作单位、职务", "工作单位与职务", "单位 职务", "工作单位及职务"])
def test_the_column_of_posts_is_read_however_its_words_are_joined(word: str) -> None:
    data = workbook(("姓名", "政治面貌", word), ("唐小溪", "群众", "某中学校长"))
    assert [row.employer_title for row in read_table(data, ReadOptions(level="city")).deputies()] == ["某中学校长"]


def test_a_remark_that_is_not_understood_is_named() -> None:
    data = workbook(("姓名", "政治面貌", "备注"), ("唐小溪", "群众", "优秀代表"))
    assert codes(read_table(data, ReadOptions(level="city"))) == [("level_unsaid", 0, ""), ("column_unread", 1, "备注")]


def test_a_column_that_says_who_votes_is_not_called_unread() -> None:
    data = workbook(("姓名", "职务", "表决情况"), ("唐小溪", "主任", "有表决权"), ("温清溪", "委员", "列席"))
    assert codes(read_table(data, ReadOptions(kind="attendance"))) == []


def test_people_are_grouped_by_the_villages_above_them_where_no_group_is_named() -> None:
    header = ("序号", "姓名", "联系电话")
    people = ((1, "唐小溪", "13900000001"), (2, "李镇", "13900000002"), (1, "毛强", "13900000003"))
    data = workbook(("镇人大代表名册",), header, ("云坪村",), *people[:2], ("柳湾村（1人）",), people[2])
    assert [row.group for row in read_table(data, ReadOptions(level="town")).deputies()] == [
        "云坪村",
        "云坪村",
        "柳湾村",
    ]


@pytest.mark.parametrize(
    ("title", "header", "name"),
    [
        ("", ("姓名", "性别", "代表团"), ""),
        ("代表花名册", ("姓名", "联系电话"), ""),
        ("", ("姓名", "联系电话"), "代表名册"),
    ],
)
def test_deputies_are_recognised_by_any_word_for_them(title: str, header: Row, name: str) -> None:
    data = workbook((title,), header, ("唐小溪", "女", "城关代表团"))
    assert read_table(data, ReadOptions(level="town", name=name)).kind == "deputies"


@pytest.mark.parametrize(("title", "level"), [("江源市第八届人大代表名册", "county"), ("临江市人大代表名册", "city")])
def test_the_deputies_of_a_county_level_city_are_of_the_level_of_a_county(people, title, level):
    people.town.name, people.town.level = "江源市人民代表大会", "county"
    table = read_for(people.town, workbook((title,), ("姓名", "性别"), ("柳承安", "男")))
    assert [row.level for row in table.rows] == [level]
