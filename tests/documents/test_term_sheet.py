"""The layout of the term's table in Word."""

from dataclasses import replace
from io import BytesIO

from docx import Document
from docx.shared import Pt

from documents.papers import render
from documents.samples import sample


def test_problems_have_a_wider_column_than_any_year():
    sheet = sample("term_sheet")
    cells = ("—", "满意*", "—", "基本满意*", "已安排，无述职记录")
    problems = "机耕路破损（原表整改情况：已完成60%）（2025年）"
    row = replace(sheet.rows[0], name="王伟（石桥砖厂厂长）", constituency="石桥选区", cells=cells, problems=problems)
    sheet = replace(sheet, years=tuple(f"{year}年" for year in range(2022, 2027)), rows=(row,))
    widths = [column.width for column in Document(BytesIO(render(sheet))).tables[0].columns]
    assert widths[-2] > max(widths[4:-2])


def test_the_fullest_year_of_a_long_table_has_room_for_its_lines():
    sheet = sample("term_sheet")
    cells = ("—", "满意*", "—", "积分66，考核合格", "基本满意\n受邀6次，参加4次，请假1次\n积分88.5，考核优秀")
    row = replace(sheet.rows[0], name="王伟（石桥砖厂厂长）", constituency="街道社区选区", cells=cells)
    sheet = replace(sheet, years=tuple(f"{year}年" for year in range(2022, 2027)), rows=(row,) * 14)
    widths = [column.width for column in Document(BytesIO(render(sheet))).tables[0].columns]
    assert widths[8] == max(widths) > Pt(10.5) * 10
