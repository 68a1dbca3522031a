"""`manage.py count_votes` with score sheets and seats. No test here may touch the database."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from tests.table_habits import web_page, word_file, xlsx
from tests.workflows.management.test_count_votes import SHEET, count  # noqa: F401 - a fixture

HEAD = ["票号", "对象", "类别", "依法履职", "工作实绩"]
TOTALS = {
    "水利局": {"群众": [10, 80, 100], "代表": [70, 90, 91, 99], "常委": [60, 60, 60]},
    "教育局": {"群众": [90, 90, 90], "代表": [0, 80, 81, 82], "常委": [95, 96, 100]},
}
ROWS = [
    [number, name, group, total // 2, total - total // 2]
    for name, groups in TOTALS.items()
    for group, totals in groups.items()
    for number, total in enumerate(totals, start=1)
]
WEIGHTS = ("--weights", "群众=15,代表=70,常委=15")


@pytest.fixture
def run(count):  # noqa: F811
    return count


def scores(rows):
    return [(row["name"], row["score"], row["rank"]) for row in rows]


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ((), [("水利局", 72.0, 2), ("教育局", 80.4, 1)]),
        (("--trim", "0"), [("水利局", 72.0, 2), ("教育局", 80.4, 1)]),
        (("--trim", "1"), [("水利局", 80.25, 2), ("教育局", 86.75, 1)]),
        (WEIGHTS, [("水利局", 79.75, 1), ("教育局", 70.58, 2)]),  # 70.575 exactly
        (("--trim", "1", *WEIGHTS), [("水利局", 84.35, 1), ("教育局", 84.25, 2)]),
        (("--weights", "群众＝3， 代表=14，常委=3"), [("水利局", 79.75, 1), ("教育局", 70.58, 2)]),
    ],
)
def test_totals_are_trimmed_within_each_group_and_the_means_weighed(run, options, expected):
    assert scores(run([HEAD, *ROWS], *options)) == expected
    assert run.warnings == "A row's score is: 依法履职 + 工作实绩\n"


@pytest.mark.parametrize("written", [xlsx, word_file, web_page])
def test_a_score_sheet_is_read_with_an_office_s_habits(run, written):
    table = [
        ["青禾县工作评议评分表"],
        ["序号", "测评对象", "票号", "德（60分）", "绩（满分40）", "总分", "备注"],
        [1, "水利局", "001", "55分", 39.5, 94.5, "好"],
        [2, "水利局", "002", "６０", 40, 99, 3],
        [3, "水利局", "003", 61, 40, "", ""],
        [4, "水利局", "004", 50, "", "", ""],
        [5, "水利局", "005", "", "", "", ""],
        [6, "教育局", "001", 0, 0, 0, ""],
        ["监票人：霍知远"],
    ]
    with pytest.raises(CommandError, match=r"(?s)remark “好”.*remark “3”"):
        run(written(table))
    first, second = run(written(table), *(f"--answer=value:remark:{text}:=照常计入" for text in "好3"))
    assert first == {
        "name": "水利局",
        "counts": {},
        "abstained": 1,
        "invalid": 2,
        "grade": None,
        "score": 97.25,
        "rank": 1,
    }
    assert (second["score"], second["rank"]) == (0, 2)
    assert (run.warnings.count("counted as invalid"), run.warnings.count("the total says 99.00")) == (2, 1)


def test_equal_scores_share_a_rank_and_a_difference_that_rounding_hides_is_said(run):
    table = [["票号", "对象", "得分"], [1, "甲局", 90], [1, "乙局", 90], [1, "丙局", 80.004], [1, "丁局", 80]]
    assert [(row["rank"], row["chosen"]) for row in run(table, "--seats", "1")] == [
        (1, None),
        (1, None),
        (3, False),
        (4, False),
    ]
    assert "80.004" in run.warnings


@pytest.mark.parametrize(
    ("table", "options", "said"),
    [
        ([HEAD, *ROWS], ("--trim", "2"), "水利局（群众） has 3 valid scores, but at least 5"),
        ([HEAD, *ROWS], ("--weights", "群众=15,代表=85"), "^The group “常委” has ballots but no weight"),
        ([HEAD, *ROWS], ("--weights", "群众=15,代表=65,常委=15,专家=5"), "^The group “专家” has a weight but no"),
        ([HEAD, *ROWS[3:]], WEIGHTS, "水利局（群众） has 0 valid scores"),
        ([HEAD, *ROWS], ("--weights", "群众=15,群众=85"), "each group once"),
        ([HEAD, *ROWS], ("--weights", "群众=0"), "above 0"),
        ([HEAD, *ROWS], ("--trim", "-1"), "0 or above"),
        ([HEAD, *ROWS], ("--rule", "majority"), "tables of totals only"),
        ([HEAD, *ROWS, [1, "水利局", "群众", 50, 50]], (), "22"),
        ([HEAD, *ROWS, [9, "水利局", "群众", "很好", 50]], (), "很好"),
        ([HEAD, *ROWS, [9, "水利局", "", 50, 50]], (), "类别"),
        ([["票号", "对象", "得分"], [1, "甲局", 90]], WEIGHTS, "need a column 类别"),
        ([HEAD], (), "no column with scores"),
        (SHEET, ("--trim", "1"), "need a score sheet"),
        (SHEET, ("--seats", "1"), "need a column 赞成"),
        ([["收回30张"], ["名称", "赞成"], ["修路", 31]], ("--seats", "1"), "31 ballots, but only 30"),
    ],
)
def test_what_cannot_be_counted_is_an_error(run, table, options, said):
    with pytest.raises(CommandError, match=said):
        run(table, *options)


@pytest.mark.parametrize(
    ("seats", "chosen"),
    [(1, [False, True, False, False]), (2, [None, True, None, False]), (3, [True, True, True, False])],
)
def test_seats_go_to_the_most_votes_and_a_tie_for_the_last_is_null(run, seats, chosen):
    votes = [("村道硬化", 60), ("养老食堂", 102), ("河道清淤", 60), ("路灯改造", 0)]
    alone = run([["名称", "赞成"], *map(list, votes)], "--seats", str(seats))
    assert ([row["chosen"] for row in alone], run.warnings) == (chosen, "")
    both = run([["名称", "赞成票", "反对票"], *([name, n, 102 - n] for name, n in votes)], "--seats", str(seats))
    assert [(row["chosen"], row["rank"]) for row in both] == list(zip(chosen, (2, 1, 2, 4), strict=True))


def test_without_json_it_prints_a_line_a_subject(run, tmp_path):
    run([HEAD, *ROWS])
    call_command("count_votes", tmp_path / "totals", "--seats", "1", stdout=(out := StringIO()))
    assert out.getvalue().splitlines()[1] == "教育局\t弃权 0\t无效 0\t得分 80.40\t名次 1\t入选"


@pytest.mark.parametrize(("weight", "remarked"), [(69, True), (70, False), (71, True)])
def test_weights_that_do_not_add_up_to_100_are_remarked_on(run, weight, remarked):
    run([HEAD, *ROWS], "--weights", f"群众=15,代表={weight},常委=15")
    assert (f"add up to {weight + 30}," in run.warnings) == remarked
