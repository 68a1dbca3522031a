"""`manage.py count_votes`. No test here may touch the database."""

import json
from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

from documents.papers import render
from documents.samples import sample
from tests.table_habits import delimited, opened_here, web_page, word_file, xlsx

THREE = ["姓名", "满意", "基本满意", "不满意"]
SHEET = [
    ["青禾镇述职测评计票单"],
    ["发出选票31张，收回选票30张"],
    ["序号", "姓名", "职务", "满意（票）", "满意（%）", "基本满意票", "不满意", "弃权", "无效票", "合计", "测评结果"],
    [1, "乔　本", "村主任", "16票", "53.3%", "10（33%）", 2, 1, 1, 30, "满意"],
    [2, "石晚晴", "教师", 15, "50%", 15, "", "—", "", 30, ""],
    ["合计", "", "", 31, "", 25, 2, 1, 1, 60, ""],
    ["", "监票人：霍知远", "", "计票人：邵文清"],
]
GRADED = [
    {
        "name": "乔本", "counts": {"满意": 16, "基本满意": 10, "不满意": 2}, "abstained": 1, "invalid": 1,
        "grade": "满意",
    },
    {
        "name": "石晚晴", "counts": {"满意": 15, "基本满意": 15, "不满意": 0}, "abstained": 0, "invalid": 0,
        "grade": "基本满意",
    },
]  # fmt: skip


@pytest.fixture
def count(tmp_path, monkeypatch):
    monkeypatch.setattr("evaluation.base.table_reader.sheets._opened", opened_here)

    def run(table, *options):
        (tmp_path / "totals").write_bytes(table if isinstance(table, bytes) else delimited(table))
        out, warnings = StringIO(), StringIO()
        with translation.override("en"):
            call_command("count_votes", tmp_path / "totals", "--json", *options, stdout=out, stderr=warnings)
        run.warnings = warnings.getvalue()
        return json.loads(out.getvalue())

    return run


@pytest.mark.parametrize("write", [xlsx, word_file, web_page, lambda rows: delimited(rows, ";", "gbk")])
def test_a_tally_sheet_is_read_from_any_file(count, write):
    assert count(write(SHEET), "--rule", "majority") == GRADED
    assert count.warnings == ""


def test_it_prints_lines_for_people(tmp_path):
    (tmp_path / "a.csv").write_bytes(delimited(SHEET))
    out = StringIO()
    call_command("count_votes", tmp_path / "a.csv", "--rule=majority", stdout=out)
    assert out.getvalue().splitlines()[0] == "乔本\t满意 16\t基本满意 10\t不满意 2\t弃权 1\t无效 1\t等次 满意"


@pytest.mark.parametrize(
    ("options", "votes", "grade"),
    [
        ("--rule=majority", (16, 0, 14, 0), "满意"),
        ("--rule=majority", (15, 1, 14, 0), "基本满意"),
        ("--rule=majority", (14, 1, 0, 15), "不满意"),
        ("--rule=zhenhai --members=40", (21, 0, 9, 0), "满意"),
        ("--rule=zhenhai --members=40", (20, 1, 9, 0), "基本满意"),
        ("--rule=zhenhai --members=40", (19, 1, 10, 0), "不满意"),
        ("--rule=dawu", (25, 5, 0, 0), "满意"),
        ("--rule=dawu", (24, 0, 6, 0), "满意"),
        ("--rule=dawu", (23, 6, 0, 1), "基本满意"),
        ("--rule=dawu", (15, 0, 15, 0), "基本满意"),
        ("--rule=dawu", (14, 16, 0, 0), "不满意"),
        ("--members=30", (30, 0, 0, 0), None),
    ],
)
def test_each_rule_at_its_thresholds(count, options, votes, grade):
    assert count([[*THREE, "弃权"], ["柳承安", *votes]], *options.split())[0]["grade"] == grade


def test_each_list_has_its_own_grades(count):
    four = [["被测评人", "优秀", "称职", "基本称职", "不称职"], ["柳承安", 10, 10, 5, 5]]
    own = [["项目名称", "甲", "乙", "丙"], ["农村饮水工程（一期）", 1, 2, 9]]
    rows = count(xlsx([*four, [], THREE, ["石晚晴", 9, 0, 0]], own), "--rule=majority")
    assert [(row["name"], len(row["counts"]), row["grade"]) for row in rows] == [
        ("柳承安", 4, "称职"),
        ("石晚晴", 3, "满意"),
        ("农村饮水工程（一期）", 3, "丙"),
    ]


@pytest.mark.parametrize(
    "table",
    [
        [["姓名", "测评情况", "", ""], ["", *THREE[1:]], ["柳承安", 20, 7, 3]],
        [
            ["姓名", "满意", "", "基本满意", "", "不满意", ""],
            ["", *["票数", "比例"] * 3],
            ["柳承安", 20, 0.67, 7, 0.23, 3, 0.1],
        ],
    ],
)
def test_a_header_may_have_two_rows(count, table):
    assert count(table)[0]["counts"] == {"满意": 20, "基本满意": 7, "不满意": 3}


def test_our_own_result_sheet_is_read(count):
    rows = count(render(sample("result_sheet", "town")))
    assert len(rows) > 1
    assert all(list(row["counts"]) == ["优秀", "称职", "基本称职", "不称职"] for row in rows)


def test_void_ballots_in_the_title_belong_to_the_base(count):
    [row] = count([["收回30张，其中无效票2张"], THREE, ["柳承安", 15, 13, 0]], "--rule=majority")
    assert (row["invalid"], row["grade"]) == (2, "基本满意")


@pytest.mark.parametrize(
    ("table", "options", "error"),
    [
        ([THREE, ["柳承安", 20, -1, 3]], "", "row 2 基本满意: “-1” is not a number of votes"),
        ([THREE, ["柳承安", 20, 1, 2.5]], "", "row 2 不满意: “2.5”"),
        ([THREE, ["柳承安", "1 2", 1, 2]], "", "row 2 满意: “1 2”"),
        ([THREE, ["柳承安", "多数", 1, 2]], "", "row 2 满意: “多数”"),
        ([THREE, ["柳承安", 1, 1, 1], ["石晚晴", "", "", ""]], "", "row 3 满意: This row has no votes"),
        ([THREE, ["", 20, 1, 2]], "", "row 2 姓名"),
        ([THREE, ["柳承安", 1, 1, 1], ["柳承安", 2, 1, 0]], "", "row 3 姓名"),
        ([[*THREE, "合计"], ["柳承安", 20, 7, 2, 30]], "", "row 2 合计: .*29.*30"),
        ([[*THREE, "收回票数"], ["柳承安", 20, 7, 4, 30]], "", "row 2 收回票数: .*31.*30.*count this row again"),
        ([["发出29张"], THREE, ["柳承安", 20, 7, 3]], "", r"row 3 满意: .*returned \(30\) than issued \(29\)"),
        ([["收回30张"], THREE, ["柳承安", 20, 7, 2]], "", "row 3 满意: .*29.*30"),
        ([THREE, ["柳承安", 20, 7, 4]], "--members=30", "row 2 满意: .*31 ballots, but only 30"),
        ([THREE, ["柳承安", 20, 7, 3]], "--rule=zhenhai", "--members"),
        ([["姓名", "优", "良", "中", "差"], ["柳承安", 1, 1, 1, 1]], "--rule=dawu", "row 1 : .*4 grades"),
        ([["姓名", "不满意", "满意"], ["柳承安", 1, 9]], "", "row 1 不满意: .*best grade must come first"),
        ([["姓名", "满意", "满意"], ["柳承安", 1, 9]], "", "one column"),
        ([["姓名", "电话"], ["柳承安", 139]], "", "No table of totals"),
        ([THREE], "", "Nothing is filled in below the header row"),
        (b"%PDF-1.7", "", "Nothing was saved"),
    ],
)
def test_bad_totals_are_refused_with_their_place(count, table, options, error):
    with pytest.raises(CommandError, match=error):
        count(table, *options.split())


def test_sums_that_differ_are_pointed_out(count):
    count([THREE, ["柳承安", 20, 7, 3], ["石晚晴", 20, 7, 2], ["霍知远", 30, 0, 0], ["合计", 70, 14, 6]])
    assert "row 3 满意: This row adds up to 29, others to 30" in count.warnings
    assert "row 5 不满意: The figures add up to 5, but the total says 6" in count.warnings
