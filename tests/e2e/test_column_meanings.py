"""A clerk sees a spreadsheet under its own headings, and changes what its columns mean without scripts."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import PriorReport
from tests.table_habits import xlsx

pytestmark = [pytest.mark.e2e, pytest.mark.django_db(transaction=True)]


def send(clerk, route, file, lines):
    file.write_bytes(xlsx(lines))
    clerk.opens(reverse(route)).page.locator("input[type=file]").set_input_files(file)
    if route == "returns_in":  # this form sends itself
        clerk.page.wait_for_url("**/preview/")
    else:
        clerk.presses("预览表格")
    return clerk.looks().sees("读取结果")


def is_first_row_in_view(clerk):
    box = clerk.page.locator(".as-read tbody tr").first.bounding_box()
    return box["y"] + box["height"] <= clerk.page.viewport_size["height"]


def test_the_rows_are_in_view_and_a_column_gets_another_meaning(desk, people, tmp_path):
    lines = [["序号", "代表", "年度", "结果", "复评", "存在问题"]]
    lines += [[1, "唐小溪", 2025, "满意", "基本满意", ""], [2, "苏映荷", 2025, "满意", "满意", ""]]
    clerk = send(desk(people.insider, scripted=False), "import_reports", tmp_path / "历年.xlsx", lines)
    assert is_first_row_in_view(clerk)
    clerk.chooses("“复评”列的含义", "评议结果").presses("按所选含义读取")
    clerk.page.locator("button[name=confirm]").click()
    clerk.sees_not("读取结果")
    assert sorted(PriorReport.objects.values_list("grade", flat=True)) == ["基本满意", "满意"]


def test_a_rosters_rows_are_in_view(desk, phone, people, tmp_path):
    lines = [["镇人大代表名册"], ["序号", "姓名", "性别", "出生年月", "党派", "工作单位及职务", "联系电话", "爱好"]]
    lines += [[1, "柳承安", "男", "1968.05", "群众", "东河村党支部书记、村民委员会主任", "13900000009", "书法"]]
    assert is_first_row_in_view(send(desk(people.insider), "import_roster", tmp_path / "名册.xlsx", lines))
    send(phone(people.insider), "import_roster", tmp_path / "名册.xlsx", lines).sees("没有识别的列：爱好")


def test_a_returns_column_is_named_in_the_preview(desk, people, tmp_path):
    lines = [[f"青禾镇{timezone.localdate().year}年代表述职评议情况汇总表"]]
    lines += [
        ["单位", "述职场次", "区代表总数", "述职代表（人）", "满意票", "不满意票", "收集意见（条）", "已整改（条）"]
    ]
    lines += [["青禾镇", 2, 4, 3, 80, 1, 8, 7]]
    clerk = send(desk(people.superior), "returns_in", tmp_path / "青禾.xlsx", lines)
    assert is_first_row_in_view(clerk)
    clerk.chooses("“收集意见（条）”列的含义", "提出问题数").chooses("哪一层级", "区级").presses("按所选含义读取")
    clerk.sees_not("没有识别的列").sees_not("哪一层级")
