"""An office's own text keeps its words and its tables in Word."""

from io import BytesIO

import docx
import pytest

from documents.layout.plain_text import text_as_word


@pytest.mark.parametrize("before", ["", "实施方案\n一、时间安排\n"])
def test_rows_with_tabs_are_a_table(before):
    rows = [["阶段", "时间", "工作"], ["部署", "3月", "2×**<=会议"], ["", "4月", ""]]
    paper = docx.Document(BytesIO(text_as_word(before + "\n".join(map("\t".join, rows)) + "\n二、要求")))
    (table,) = paper.tables
    assert [[cell.text for cell in row.cells] for row in table.rows] == rows
    assert paper.paragraphs[-1].text == "二、要求"


@pytest.mark.parametrize(
    "text",
    ["1.\t学习\n2.\t走访", "（一）\t学习\n（二）\t走访", "\t学习\n\t走访", "学习\t走访", "甲\ta//b\n乙\t丙¦丁"],
)
def test_lists_indents_and_cells_that_look_like_markup_stay_lines(text):
    paper = docx.Document(BytesIO(text_as_word(f"实施方案\n{text}")))
    assert " ".join(line.text for line in paper.paragraphs).split() == ["实施方案", *text.split()]


def test_the_issuer_and_the_day_at_the_end_are_a_signature():
    text = "实施方案\n请遵照执行。\n青禾镇人大主席团\n2027年3月9日"
    body, issuer, day = [line for line in docx.Document(BytesIO(text_as_word(text))).paragraphs if line.text][-3:]
    assert [issuer.text, day.text] == text.splitlines()[-2:]
    assert body.style.name not in {issuer.style.name, day.style.name}
