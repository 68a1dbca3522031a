"""A clerk brings in the office's own ledger and attendance grid, and sees its totals beside ours."""

from pathlib import Path

from evaluation.points.models import YearScore
from tests.e2e.conftest import Opens
from tests.evaluation.points.office import adopt
from tests.people import People
from tests.tables import workbook

LEDGER = (("姓名", "日期", "项目", "核定分"), ("唐小溪", "6月9日", "进站接待", 8), (None, "6月10日", "志愿服务", 0))
GRID = (("姓名", "3月5日人代会", "5月12日视察"), ("唐小溪", "√", None), ("苏映荷", "请假", "√"))


def test_a_ledger_and_a_grid_give_the_office_s_totals(people: People, desk: Opens, tmp_path: Path) -> None:
    adopt(people)
    clerk = desk(people.insider)
    for address, rows, question, answer, button in (
        ("/points/ledger/", LEDGER, "以哪一方为准", "以台账为准", "导入台账"),
        ("/activities/grid/", GRID, "空白表示什么", "未邀请", "导入签到表"),
    ):
        (tmp_path / "表.xlsx").write_bytes(workbook(*rows))
        clerk.opens(f"{address}?year=2025").page.locator("input[type=file]").set_input_files(tmp_path / "表.xlsx")
        clerk.presses("核对表格").chooses(question, answer).presses("记住").presses(button)
    clerk.opens("/points/?year=2025").sees("积分计算于")
    assert YearScore.objects.get(mandate=people.deputy_mandate, year=2025).points == 8 + 35
