"""A clerk brings in the office's own ledger and attendance grid, and sees its totals beside ours."""

from pathlib import Path
from urllib.parse import urlsplit

from evaluation.outcomes.points.models import YearScore
from tests.e2e.conftest import Opens
from tests.evaluation.outcomes.points.importing.test_corrected_ledger import CORRECTED, FIRST, HEAD
from tests.evaluation.outcomes.points.office import adopt, enter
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


def test_a_corrected_ledger_shows_what_changes_and_replaces_the_first(
    people: People, desk: Opens, tmp_path: Path
) -> None:
    adopt(people)
    clerk, scores = desk(people.insider), YearScore.objects.filter(mandate=people.deputy_mandate, year=2025)

    def uploads(*rows: tuple[object, ...]) -> None:
        (tmp_path / "台账.xlsx").write_bytes(workbook(HEAD, *rows))
        clerk.opens("/points/ledger/?year=2025").page.locator("input[type=file]").set_input_files(
            tmp_path / "台账.xlsx"
        )
        clerk.presses("核对表格")

    uploads(*FIRST)
    clerk.presses("导入台账")
    uploads(*CORRECTED, ("苏映荷", "8月1日", "进站接待", 5))
    clerk.sees("表中有2条系统中已有").presses("替换这次导入")
    clerk.chooses("以哪一方为准", "以台账为准").presses("记住").sees("替换将新增1条，修改2条，删除1条；1条不变。")
    assert "唐小溪 18 11" in " ".join(clerk.page.locator("#changed-totals").inner_text().split())
    size = clerk.page.viewport_size
    clerk.page.set_viewport_size({"width": 360, "height": 740})
    clerk.opens(urlsplit(clerk.page.url).path).page.set_viewport_size(size or {"width": 1280, "height": 800})
    clerk.presses("替换此前的导入").sees("已替换此前的导入")
    assert scores.get().points == 11
    clerk.presses("撤销导入").presses("撤销导入")
    assert scores.get().points == 18


def test_the_clerk_says_which_source_counts_and_changes_the_answer(people: People, desk: Opens, tmp_path: Path) -> None:
    adopt(people)
    enter(people, "station_duty")
    clerk, scores = desk(people.insider), YearScore.objects.filter(mandate=people.deputy_mandate, year=2025)
    (tmp_path / "台账.xlsx").write_bytes(workbook(HEAD, *FIRST))
    clerk.opens("/points/ledger/?year=2025").page.locator("input[type=file]").set_input_files(tmp_path / "台账.xlsx")
    clerk.presses("核对表格")
    clerk.chooses("还是两者相加", "只计台账").presses("记住")
    clerk.presses("导入台账")
    assert scores.get().points == 18
    clerk.opens("/points/?year=2025").presses("台账与记录")
    clerk.page.get_by_label("两者相加", exact=True).check()
    clerk.presses("保存").sees("已保存")
    assert scores.get().points == 18 + 5
