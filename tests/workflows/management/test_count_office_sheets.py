"""`count_votes` with the sheets that offices keep: the right count or a question, never another figure."""

import os
from fractions import Fraction
from random import Random

import pytest
from django.core.management import CommandError

from evaluation.base.table_reader.sheets import open_file
from tests.table_habits import xlsx
from tests.workflows.count_habits import score_sheet, totals_sheet
from tests.workflows.management.test_count_votes import THREE, count  # noqa: F401 - a fixture
from voting.count.scoring import rounded

RUNS, SEED = int(os.environ.get("TABLE_RUNS", "120")), int(os.environ.get("TABLE_SEED", "1"))
HEAD = ["票号", "对象", "德", "绩"]
BALLOTS = [[1, "柳承安", 18, 70], [1, "石晚晴", 16, 60], [2, "柳承安", 20, 72], [2, "石晚晴", 14, 50]]
MEANS = {"柳承安": 90, "石晚晴": 70}
VOTES = [["柳承安", 15, 10, 3], ["石晚晴", 9, 6, 13]]


@pytest.fixture
def run(count):  # noqa: F811
    return count


def means(rows):
    return {row["name"]: row["score"] for row in rows}


def beside(table, heading, *cells):
    return [[*row, cell] for row, cell in zip(table, (heading, *cells), strict=True)]


@pytest.mark.slow
def test_any_table_of_totals_gives_its_count_or_a_question(run):
    counted = 0
    for seed in range(SEED, SEED + RUNS):
        data, truth, may_ask = totals_sheet(Random(seed))  # noqa: S311 - no secret
        try:
            rows = run(data, "--rule=majority")
        except CommandError as question:
            assert may_ask, (seed, question)  # noqa: PT017 - either way may be right
            continue
        counted += 1
        read = {row["name"]: (list(row["counts"].items()), row["abstained"], row["invalid"]) for row in rows}
        assert (len(rows), read) == (len(truth), truth), seed
    assert counted > RUNS / 3


@pytest.mark.slow
def test_any_score_sheet_gives_its_count_or_a_question(run):
    counted = 0
    for seed in range(SEED, SEED + RUNS):
        data, truth, void, may_ask = score_sheet(Random(seed))  # noqa: S311 - no secret
        try:
            rows = run(data, "--seats=1")
        except CommandError as question:
            assert may_ask, (seed, question)  # noqa: PT017 - either way may be right
            continue
        counted += 1
        expected = {name: float(rounded(Fraction(sum(own), len(own)))) for name, own in truth.items()}
        assert (means(rows), {row["invalid"] for row in rows}) == (expected, {void}), seed
    assert counted > RUNS / 3


@pytest.mark.parametrize(
    ("table", "expected"),
    [
        (beside([HEAD, *BALLOTS], "综合得分", 88, 76, 92, 64), MEANS),
        (beside([HEAD, *BALLOTS], "总评成绩", 44, 38, 46, 32), MEANS),
        (beside([HEAD, *BALLOTS], "扣分合计", 5, 0, 5, 0), {"柳承安": 85, "石晚晴": 70}),
        ([["票号", "对象", "德（≤18）", "绩/80"], *BALLOTS], {"柳承安": 88, "石晚晴": 70}),
        (beside([HEAD, *BALLOTS], "评委编号", 7, 7, 8, 8), MEANS),
        (beside([HEAD, *BALLOTS], "小组", 1, 2, 1, 2), MEANS),
        (beside([HEAD, *BALLOTS], "扣分", 5, 0, -5, ""), {"柳承安": 85, "石晚晴": 70}),
        (beside([HEAD, *BALLOTS], "备注", "", "", "废票", ""), {"柳承安": 88, "石晚晴": 76}),
        (beside([HEAD, *BALLOTS], "是否有效", "是", "是", "否", "否"), {"柳承安": 88, "石晚晴": 76}),
        ([["票号", "对象", "德（20%）", "绩（80%）"], [1, "柳承安", 100, 50]], {"柳承安": 60}),
        ([["票号", "对象", "德18分", "绩"], *BALLOTS], {"柳承安": 88, "石晚晴": 70}),
        ([HEAD, ["", "", "18分", "80分"], *BALLOTS], {"柳承安": 88, "石晚晴": 70}),
        ([HEAD, *BALLOTS, ["满分", "", 18, 80]], {"柳承安": 88, "石晚晴": 70}),
        ([HEAD, *BALLOTS, ["注：德满分18分，绩满分80分"]], {"柳承安": 88, "石晚晴": 70}),
        ([["票号", "对象", "履职", "", ""], ["", "", "德", "绩", "小计"], [1, "柳承安", 20, 30, 50]], {"柳承安": 50}),
        ([HEAD, *BALLOTS, ["平均分", "柳承安", 19, 71]], MEANS),
        ([["会场", *HEAD], ["一", *BALLOTS[0]], ["二", *BALLOTS[0]], ["二", 2, "柳承安", 0, 4]], {"柳承安": 60}),
    ],
)
def test_what_stands_beside_the_scores_is_understood(run, table, expected):
    assert means(run(table)) == expected


@pytest.mark.parametrize(
    ("table", "asked", "answer", "expected"),
    [
        (beside([HEAD, *BALLOTS], "出席率", 90, 80, 90, 80), "--columns", "--columns=德,绩", MEANS),
        (beside([HEAD, *BALLOTS], "评定分", 88, 76, 92, 64), "评定分", "--columns=德,绩", MEANS),
        (
            beside([HEAD, *BALLOTS], "备注", "", "", "有涂改", ""),
            "有涂改",
            "--answer=value:remark:有涂改:=照常计入",
            MEANS,
        ),
        (
            [HEAD, *BALLOTS[:2], [2, "柳成安", 20, 72], BALLOTS[3]],
            "1 of 2",
            "--answer=value:subject:柳成安:=柳承安",
            MEANS,
        ),
        ([HEAD, *BALLOTS, *BALLOTS[:2]], "Typed twice", "--answer=value:repeat:票号重复:=不计入", MEANS),
        ([["票号", "对象", "德（20%）", "绩（80%）"], *BALLOTS], "weights", "--columns=德,绩", MEANS),
        ([HEAD, *BALLOTS, ["收回", 3]], "states 3", "--answer=value:figure:第1行收回:=以各行为准", MEANS),
        (
            [HEAD, *BALLOTS, ["注：2号票作废"]],
            "single ballots",
            "--answer=value:note:第6行注:2号票作废:=整张票无效",
            {"柳承安": 88, "石晚晴": 76},
        ),
    ],
)
def test_a_question_about_scores_can_be_answered(run, table, asked, answer, expected):
    with pytest.raises(CommandError, match=asked):
        run(table)
    assert means(run(table, answer)) == expected


def test_a_copied_sheet_is_a_question(run):
    with pytest.raises(CommandError, match="Is it a copy"):
        run(xlsx([HEAD, *BALLOTS], [HEAD, *BALLOTS]))
    with pytest.raises(CommandError, match="Is it a copy"):
        run(xlsx([THREE, *VOTES], [THREE, *VOTES]))


def test_the_office_s_own_result_is_compared(run):
    run(xlsx([HEAD, *BALLOTS], [["姓名", "平均分"], ["柳承安", 90], ["石晚晴", 71.5]]))
    assert "石晚晴 the file has 71.5, but this count gives 70.00" in run.warnings
    assert "柳承安" not in run.warnings
    run(beside([THREE, *VOTES], "测评结果", "满意", "不满意"), "--rule=majority")
    assert "石晚晴 the file has 不满意, but this count gives 基本满意" in run.warnings


@pytest.mark.parametrize(
    ("table", "asked"),
    [
        (beside([THREE, *VOTES], "不了解", 2, 2), "不了解.*--columns"),
        (beside([THREE, *VOTES], "汇总", 28, 28), "汇总"),
        ([["姓名", "反对", "赞成"], ["柳承安", 15, 15]], "best grade must come first"),
        ([["姓名", "丙", "乙", "甲"], ["柳承安", 1, 5, 9]], "best grade must come first"),
        ([["项目", "柳承安", "石晚晴"], ["甲", 1, 5], ["乙", 9, 5]], "柳承安"),
        ([THREE, *VOTES, ["发出测评票31张，收回31张，弃权3张"]], "28.*31"),
        ([["发放测评票31张，回收31张"], THREE, *VOTES], "28.*31"),
        ([["收回票数", 31], THREE, *VOTES], "28.*31"),
        ([["发出", "收回"], [31, 31], THREE, *VOTES], "28.*31"),
        ([THREE, *VOTES, ["选票共31张"]], "which ballots"),
        (beside([THREE, *VOTES], "投票人数", 31, 31), "28.*31"),
        (beside([THREE, *VOTES], "备注", "另有废票3张", ""), "另有废票3张"),
    ],
)
def test_doubtful_totals_are_asked_about(run, table, asked):
    with pytest.raises(CommandError, match=asked):
        run(table, "--rule=majority")


def test_columns_confirms_grades_and_their_order(run):
    table = beside([THREE, *VOTES], "不了解", 3, 3)
    row = run(table, "--rule=majority", "--columns=满意,基本满意,不满意,不了解=弃权")[0]
    assert (row["abstained"], row["grade"]) == (3, "基本满意")
    assert run(table, "--columns=满意,基本满意,不满意,不了解")[0]["counts"]["不了解"] == 3
    against_first = [["姓名", "反对", "赞成"], ["柳承安", 16, 15]]
    assert run(against_first, "--rule=majority", "--columns=赞成,反对")[0]["grade"] == "反对"


def test_own_grades_count_and_are_named(run):
    assert run([["姓名", "称心", "尚可", "欠佳"], *VOTES], "--rule=majority")[0]["grade"] == "称心"
    assert "称心、尚可、欠佳" in run.warnings


def test_criteria_side_by_side_each_have_a_result(run):
    table = [["姓名", "履职", "", "联系群众", ""], ["", *["满意", "不满意"] * 2], ["柳承安", 16, 14, 2, 28]]
    rows = run(table, "--rule=majority")
    assert [(row["criterion"], row["grade"]) for row in rows] == [("履职", "满意"), ("联系群众", "不满意")]


def test_the_totals_of_halls_are_added_when_somebody_says_so(run):
    table = [["会场", *THREE], ["一", *VOTES[0]], ["二", *VOTES[0]]]
    with pytest.raises(CommandError, match="several halls"):
        run(table)
    [row] = run(table, "--answer=value:halls:第3行:=相加")
    assert list(row["counts"].values()) == [30, 20, 6]


@pytest.mark.slow
@pytest.mark.parametrize("written", [totals_sheet, score_sheet])
def test_no_damaged_sheet_ends_in_a_traceback(run, written):
    slips = [
        "",
        "满意",
        "票号",
        "姓名",
        "合计",
        "收回3张",
        "满分",
        "20%",
        -1,
        2.5,
        "废票",
        "=A1",
        "会场",
        "票数",
        10**9,
    ]
    outcomes = set()
    for seed in range(SEED, SEED + RUNS // 2):
        random = Random(seed)  # noqa: S311 - no secret
        rows = [list(line) for line in open_file(written(random)[0])[0].cells]
        for line in filter(None, random.choices(rows[:6], k=random.randrange(1, 5))):
            at = random.randrange(len(line))
            line[at : at + random.randrange(3)] = [random.choice(slips)]
        try:
            outcomes.add(bool(run(rows, *random.choice([(), ("--seats=1",), ("--columns=德,满意",)]))))
        except CommandError:
            outcomes.add("refused")
    assert outcomes == {True, "refused"}


@pytest.mark.parametrize("word", ["述职", "项目", "单位", "时间", "联系选区", "出席场次", "测评得分", "平均出席"])
def test_a_criterion_that_looks_like_another_column_is_never_left_out(run, word):
    with pytest.raises(CommandError, match=f"{word}.*--columns"):
        run([["票号", "姓名", "德", word], *BALLOTS])
    assert means(run([["票号", "姓名", "德", word], *BALLOTS], f"--columns=德,{word}")) == MEANS
    marked = [["票号", "姓名", "德（20分）", f"{word}（80分）"], *BALLOTS]
    if word in {"测评得分", "平均出席"}:
        with pytest.raises(CommandError, match=word):
            run(marked)
    else:
        assert means(run(marked)) == MEANS


@pytest.mark.parametrize(
    ("heading", "remark"),
    [("备注", "复核后满意为17，不满意为7"), ("备注", "实为十七"), ("复核情况", "17"), ("单位", "复核后满意为17")],
)
def test_a_remark_with_a_number_or_a_grade_is_a_question(run, heading, remark):
    for table in (beside([THREE, *VOTES], heading, "", remark), beside([HEAD, *BALLOTS], heading, "", remark, "", "")):
        with pytest.raises(CommandError, match=remark[-2:]):
            run(table)


def test_a_correction_below_the_table_is_a_question(run):
    with pytest.raises(CommandError, match="满意为17"):
        run([THREE, *VOTES, ["注：石晚晴复核后满意为17"]])


def test_halls_side_by_side_are_added_and_compared_with_their_total(run):
    table = [
        ["收回34张"],
        ["姓名", "主会场", "", "分会场", "", "合计", ""],
        ["", *["满意", "不满意"] * 3],
        ["柳承安", 18, 2, 10, 4, 28, 6],
        ["石晚晴", 10, 10, 10, 4, 21, 14],
    ]
    counts = [{"满意": 28, "不满意": 6}, {"满意": 20, "不满意": 14}]
    assert [row["counts"] for row in run(table)] == counts
    assert "add up to 20, but the total says 21" in run.warnings
    with pytest.raises(CommandError, match="several halls"):
        run([line[:5] for line in table])
    assert [row["counts"] for row in run([line[:5] for line in table], "--answer=value:halls:第4行:=相加")] == counts


def test_a_ballot_in_each_row_with_the_names_across(run):
    head = ["票号", "柳承安", "石晚晴", "备注"]
    first = [["满分100分"], head, [1, 90, 80], [2, 10, 10, "废票"], [3, 70, 101], ["平均分", 80, 80]]
    rows = run(xlsx(first, [head, [1, 50, 60], [2, 70]]), "--seats=1")
    assert [(row["name"], row["score"], row["invalid"], row["abstained"]) for row in rows] == [
        ("柳承安", 70, 1, 0),
        ("石晚晴", 70, 2, 1),
    ]
    with pytest.raises(CommandError, match="应为85"):
        run([head, [1, 90, 80, "应为85"]])
