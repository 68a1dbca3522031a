"""Every figure of a file is read, asked about or named as left out, and what cannot be right stops."""

from dataclasses import replace

import pytest

from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.reading.files import Dropped, findings_of
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.returns.workbook import filled_workbook, workbook_parts
from tests.evaluation.outcomes.figures.returns.sheets import (
    BAISHI,
    FULL,
    HEADER,
    QINGHE,
    ROWS,
    SCALE,
    TITLE,
    _without_a_process,  # noqa: F401 - a fixture
    batch_of,
    errors,
    good,
    votes,
)
from tests.table_habits import delimited, word_file, xlsx

PROBLEMS = ["评议会场次", "提出问题数", "已解决问题数"]
LEVELS = ["代表层级", "代表总数", "本年述职人数"]
UNNAMED = ["代表层级", "不具名人数", *SCALE]


def texts(batch):
    return " ".join(finding["text"] for finding in batch.as_data()["findings"])


def answering(data, answer, name="统计表.xlsx"):
    """The batch after its first question has got this answer."""
    first = findings_of(batch_of(data, name=name).readings[0])[0]
    return batch_of(data, name=name, answers={first.facts["question"]: answer})


@pytest.mark.parametrize(
    ("word", "figure"), [("无", 0), ("暂无", 0), ("零", 0), ("没有", 0), ("不详", None), ("", None)]
)
def test_a_word_for_none_is_nought_in_a_cell_and_after_a_label(word, figure):
    for rows in ([PROBLEMS, [1, 6, word]], [[f"评议会场次：1 已解决问题数：{word}"]]):
        assert good(batch_of(xlsx([TITLE, *rows])))[QINGHE].problems_solved == figure


def test_dashes_are_one_question_that_names_their_columns():
    data = xlsx([TITLE, PROBLEMS, [1, "/", "—"], LEVELS, ["县级", 8, "－"]])
    (asked,) = errors(batch_of(data))
    assert "提出问题数、已解决问题数、本年述职人数, in row 3、5" in asked
    for answer, figure in (("没有，按0计", 0), ("不掌握，留空", None)):
        contents = good(answering(data, answer))[QINGHE]
        assert (contents.problems_solved, contents.levels[0].reported) == (figure, figure)


def test_an_office_of_which_nothing_is_known_has_not_reported():
    data = xlsx([["2026年统计表"], ["乡镇", *PROBLEMS], ["青禾镇", 1, 2, 2], ["白石镇", "/", "/", "/"]])
    assert list(good(batch_of(data))) == [QINGHE]
    batch = answering(data, "不掌握，留空")
    assert (list(good(batch)), f"No figure is stated for {BAISHI}" in texts(batch)) == ([QINGHE], True)


def test_a_row_that_begins_with_the_grades_given_is_read():
    rows = [["备注", "各等次人数", *reversed(UNNAMED)], ["", "满意：4人", 4, 25, 90, 4, "乡镇级"]]
    total = UnnamedTotal(QINGHE, "town", 4, votes(90, 25, 4), grades=(("满意", 4),))
    assert good(batch_of(delimited([TITLE, *rows])))[QINGHE].unnamed == (total,)


def test_a_merged_figure_counts_once_and_a_repeated_one_is_asked_about_by_name():
    rows = [TITLE, ["代表层级", "评议会场次", "代表总数", "本年述职人数"], ["县级", 2, 58, 3], ["乡镇级", 2, 58, 4]]

    def merge(_book, sheet):
        sheet.merge_range("B3:B4", 2)
        sheet.merge_range("C3:C4", 58)

    contents = good(batch_of(xlsx([*rows, ["合计", 2, 58, 7]], finish=merge)))[QINGHE]
    assert (contents.meetings, sum(row.deputies or 0 for row in contents.levels)) == (2, 58)
    assert "“评议会场次” is 2 in several rows" in errors(batch_of(delimited(rows)))[0]


def test_a_figure_merged_over_two_offices_belongs_to_neither():
    rows = [["2026年统计表"], ["乡镇", *PROBLEMS], ["青禾镇", 2, 4, 1], ["白石镇", 2, 3, 1]]
    batch = batch_of(xlsx(rows, finish=lambda _book, sheet: sheet.merge_range("B3:B4", 2)))
    assert (good(batch), "for several offices" in texts(batch)) == ({}, True)


LEFT_OUT = {
    "走访户数": [[*HEADER, "走访户数"], [*ROWS[0], 12]],
    "无效": [[*HEADER, "无效"], [*ROWS[0], 1]],
    "已调离": [[*HEADER, "备注"], [*ROWS[0], "已调离"]],
    "走访选民：30户": [["走访选民：30户"], HEADER, *ROWS],
    "另有2名": [HEADER, *ROWS, ["注：另有2名代表书面述职"]],
    "12 10": [PROBLEMS, [1, 2, 2], ["二、建议办理"], ["交办", "答复"], [12, 10]],
    "经费 3000": [["经费", 3000], HEADER, *ROWS],
}


@pytest.mark.parametrize("words", LEFT_OUT)
def test_what_is_not_read_is_named(words):
    batch = batch_of(xlsx([TITLE, *LEFT_OUT[words]]))
    assert (list(good(batch)), words in texts(batch)) == ([QINGHE], True)


def test_numbered_headings_between_offices_end_no_table():
    rows = [["乡镇", *PROBLEMS], ["一、平原片"], ["青禾镇", 2, 4, 1], ["二、山区片"], ["白石镇", 1, 3, 1]]
    assert list(good(batch_of(xlsx([["2026年统计表"], *rows])))) == [QINGHE, BAISHI]


def test_a_day_written_over_several_cells_stays_a_label():
    label = ["填报单位：青禾镇", "填报日期：", 2026, "年", 12, "月", 18, "日"]
    assert batch_of(xlsx([["2026年统计表"], label, HEADER, *ROWS])).good[0].read.filled_on.day == 18


def test_unknown_votes_beside_others_are_not_nought():
    assert "不详" in errors(batch_of(xlsx([TITLE, HEADER, [1, "唐小溪", 18, 2, "不详"]])))[0]


def test_votes_beside_the_word_withheld_are_not_taken():
    rows = [[*HEADER, "备注"], [*ROWS[0], "不予公开"], [*UNNAMED, "备注"], ["乡镇级", 1, 14, 11, 5, "不予公开"]]
    contents = good(batch_of(xlsx([TITLE, *rows])))[QINGHE]
    assert (contents.scales, contents.named[0].name) == ((), "唐小溪")
    assert [(total.deputies, total.is_withheld) for total in contents.unnamed] == [(1, True), (1, True)]
    assert sum(row.reported for row in contents.levels) == 2


@pytest.mark.parametrize(
    ("remarks", "figures", "withheld"),
    [
        (["", "", ""], [], [3]),
        (["不予公开"] * 3, [], [3]),
        (["不予公开", "", ""], [], [2, 1]),
        ([], [LEVELS, ["乡镇级", 9, 4]], [4]),
    ],
)
def test_a_mark_of_withholding_without_a_number_stands_for_all_who_have_no_result(remarks, figures, withheld):
    names = [[name, "乡镇级", remark] for name, remark in zip(["唐小溪", "石晚晴", "闻书远"], remarks, strict=False)]
    listed = [["姓名", "代表层级", "备注"], *names] if names else []
    rows = [TITLE, *figures, *listed, [*UNNAMED, "备注"], ["乡镇级", "", "", "", "", "不予公开"]]
    contents = good(batch_of(xlsx(rows)))[QINGHE]
    assert [total.deputies for total in contents.unnamed if total.is_withheld] == withheld
    assert sum(row.reported for row in contents.levels) == sum(withheld)


def test_votes_given_in_both_parts_stop_and_can_be_counted_once():
    data = xlsx([TITLE, LEVELS, ["不分层级", 15, 2], HEADER, *ROWS, UNNAMED, ["", 2, 33, 6, 1]])
    rated, repeated = findings_of(batch_of(data).readings[0])
    assert "rated (4) than reported this year (2)" in rated.facts["reason"]
    assert good(batch_of(data, answers={repeated.facts["question"]: "只算一次"}))[QINGHE].unnamed == ()
    assert not good(batch_of(data, answers={repeated.facts["question"]: "相加"}))


def results(*levels, named=(), unnamed=()):
    return Contents(QINGHE, 2026, levels=levels, named=tuple(named), unnamed=tuple(unnamed))


@pytest.mark.parametrize("more", [-1, 0, 1])
def test_a_part_may_equal_its_whole_but_not_exceed_it(more):
    part, of_three = 3 + more, LevelFigures("town", reported=3)
    names = [NamedResult(QINGHE, f"代表{number}", "town") for number in range(part)]
    cases = {
        "solved": Contents(QINGHE, 2026, problems_raised=3, problems_solved=part),
        "reported": results(LevelFigures("town", 3, part)),
        "in_term": results(LevelFigures("town", 3, reported_in_term=part)),
        "in_year": results(LevelFigures("town", reported=part, reported_in_term=3)),
        "ways": results(replace(of_three, orally=part)),
        "rated": results(of_three, unnamed=[UnnamedTotal(QINGHE, "", part, is_withheld=True)]),
        "named": results(of_three, named=names, unnamed=[UnnamedTotal(QINGHE, "town", 3, votes(9, 1, 0))]),
    }
    for kind, contents in cases.items():
        assert [conflict.kind for conflict in conflicts_in(contents)] == [kind] * (more > 0)


@pytest.mark.parametrize(
    ("name", "rows"),
    [
        ("白石镇统计表.xlsx", [["2026年统计表"], ["填报单位：青禾镇"], HEADER, *ROWS]),
        ("白石镇/附件2.xlsx", [TITLE, HEADER, *ROWS]),
        ("统计表.xlsx", [["白石镇2026年统计表"], ["填报单位：青禾镇"], HEADER, *ROWS]),
        ("统计表.xlsx", [TITLE, [*HEADER, "选区"], [*ROWS[0], "白石镇第一选区"]]),
    ],
)
def test_a_return_that_points_to_two_towns_is_a_question_and_no_rival(name, rows):
    batch = batch_of(xlsx(rows), Dropped("青禾.xlsx", filled_workbook(FULL)), name=name)
    assert (good(batch), len(errors(batch))) == ({QINGHE: FULL}, 1)
    assert list(good(answering(xlsx(rows), BAISHI, name))) == [BAISHI]


@pytest.mark.parametrize("committee", ["县人大常委会溪口街道工作委员会", "云岚县人民代表大会常务委员会溪口街道工委"])
def test_a_streets_committee_is_its_street(committee):
    assert Offices(["溪口街道人大工委"]).in_cell(committee) == "溪口街道人大工委"


def test_the_row_of_totals_adds_up_the_abstentions():
    table = workbook_parts(FULL)[3]
    assert dict(zip(table.heading, table.rows[-1], strict=True))["弃权"] == 1


def test_a_summary_with_figures_is_a_return_only_where_no_other_is():
    summary = Dropped("青禾镇活动总结.docx", word_file([TITLE, PROBLEMS, [9, 2, 2]]))
    assert good(batch_of(summary))[QINGHE].meetings == 9
    batch = batch_of(summary, filled_workbook(FULL))
    assert (good(batch), batch.enclosures, errors(batch)) == ({QINGHE: FULL}, {0: QINGHE}, [])


def test_a_document_is_an_error_where_its_office_has_no_return():
    batch = batch_of(Dropped("白石镇统计表.pdf", b"%PDF-1.4"), filled_workbook(FULL))
    assert (batch.enclosures, len(errors(batch))) == ({}, 1)


def test_a_bare_number_is_never_saved_as_a_deputy():
    headings = ["单位", "姓名", "参评选民（人次）", "满意票", "基本满意票", "不满意票"]
    batch = batch_of(xlsx([["2026年代表述职评议情况汇总表"], headings, [QINGHE, 3, 92, 80, 11, 1]]))
    assert good(batch) == {}
    assert [row.name for read in batch.readings[0].returns for row in read.contents.named] == []
    assert any("“3”" in text for text in errors(batch))
