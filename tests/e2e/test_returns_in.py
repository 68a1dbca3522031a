"""A county takes in its towns' returns: files, a fault, its own deputies and a telephone call."""

import pytest
from django.utils import timezone

from documents.tables import MEDIA_TYPE
from evaluation.base.roster.models import Congress, Term
from evaluation.base.roster.states import Level
from evaluation.outcomes.figures.returns.models import ReturnFile
from evaluation.outcomes.figures.returns.queries import current_returns
from tests.e2e.counting import Effort
from tests.people import make_deputy
from tests.table_habits import xlsx

pytestmark = pytest.mark.django_db(transaction=True)
HEADER = ["姓名", "代表层级", "参评人数", "满意", "基本满意", "不满意"]


def file_of(town, *rows):
    sheet = [[f"{town}{timezone.localdate().year}年度述职评议情况统计表"], HEADER, *rows]
    return {"name": f"{town}.xlsx", "mimeType": MEDIA_TYPE, "buffer": xlsx(sheet)}


def test_the_rows_of_one_file_among_several_are_opened_with_one_click(people, desk):
    files = [file_of(town, ["唐小溪", "镇", 21, 18, 2, 0]) for town in ("青禾镇", "白石镇")]
    clerk = desk(people.superior).opens("/returns/in/")
    clerk.page.locator("input[type=file]").set_input_files(files)
    clerk.page.wait_for_url("**/preview/")
    assert clerk.page.locator(".as-read").count() == 0
    clerk.presses("读取结果")
    assert (clerk.page.locator(".as-read").count(), ReturnFile.objects.exclude(waits_for=None).count()) == (1, 2)


def test_fifteen_files_are_saved_in_three_clicks_with_the_countys_own_deputies(people, desk, phone):
    towns = [f"青{chr(0x6C30 + number)}镇" for number in range(15)]
    for number, town in enumerate(towns):
        Congress.objects.create(code=f"town{number}", name=f"{town}人大", level=Level.TOWN, parent=people.district)
    term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
    seat = make_deputy(people.district, term, "石晚晴", level=Level.DISTRICT)
    files = [file_of(town, ["唐小溪", "镇", 21, 18, 2, 0]) for town in towns[1:]]
    clerk = desk(people.superior, first_visit=True)
    effort = Effort(clerk)
    clerk.opens("/returns/in/")
    clerk.page.locator("input[type=file]").set_input_files([file_of(towns[0], ["石晚晴", "区", 30, 27, 2, 1]), *files])
    clerk.page.wait_for_url("**/preview/")
    clerk.looks().sees("15份统计表可以保存").presses("保存无误的统计表").presses("确认代表")
    assert (effort.clicks, effort.keys) == (3, 0)
    returns = current_returns(people.district, timezone.localdate().year)
    assert len(returns) == len(towns)
    assert seat.returned_results.count() == 1
    clerk.opens(f"/returns/received/{returns[0].code}/").page.get_by_text("三、述职代表").click()
    clerk.sees("石晚晴")
    phone(people.superior).opens(f"/returns/received/{returns[0].code}/").opens("/returns/in/deputies/")


@pytest.mark.parametrize("window_of", ["desk", "phone"])
def test_a_bad_file_is_named_and_its_town_reports_by_telephone(people, desk, phone, window_of):
    clerk = {"desk": desk, "phone": phone}[window_of](people.superior).opens("/returns/in/")
    rows = {
        "青禾镇": ["唐小溪", "镇", 21, 18, 2, 0],
        "白石镇": ["柳承安", "镇", 9, 18, 2, 0],
        "石桥乡": ["霍知远", "镇", 9, 8, 1, 0],
    }
    clerk.page.locator("input[type=file]").set_input_files([file_of(town, row) for town, row in rows.items()])
    clerk.page.wait_for_url("**/preview/")
    clerk.looks().sees("白石镇.xlsx，工作表“Sheet1”第3行").sees("下级单位名单中没有“石桥乡”")
    clerk.presses("保存无误的统计表").sees("已保存1份").presses("放弃这些文件")
    clerk.opens("/returns/in/").presses("代录电话报送的数字").presses("白石镇人大")
    clerk.writes("评议会场次", "２").presses("保存统计表").sees("已保存1份")
    assert [each.way for each in current_returns(people.district, timezone.localdate().year)] == ["file", "typed"]
