"""From the files of fifteen towns to the county's report."""

import re

from django.utils import timezone

from documents.finals import lines_of_draft
from documents.tables import MEDIA_TYPE
from evaluation.base.roster.models import Term
from evaluation.base.roster.states import Level
from evaluation.outcomes.figures.county.offices import list_offices
from tests.e2e.counting import Effort
from tests.evaluation.outcomes.figures.county.made_up import deputy_names, return_file, town_name
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy

TOWNS = range(2, 17)


def test_from_fifteen_files_to_the_report_in_ten_clicks(desk, phone, people):
    year = timezone.localdate().year
    term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
    list_offices(congress=people.district, names=list(map(town_name, TOWNS)), by=people.superior)
    for name in deputy_names(TOWNS[0]):
        make_deputy(people.district, term, name, level=Level.DISTRICT)
    files = [
        {"name": f"{town_name(number)}.xlsx", "mimeType": MEDIA_TYPE, "buffer": return_file(number, year)}
        for number in TOWNS
    ]
    clerk = desk(people.superior, first_visit=True)
    effort = Effort(clerk)
    clerk.opens("/").goes_to("汇总上报").presses("收取统计表")
    clerk.page.locator("input[type=file]").set_input_files(files)
    clerk.page.wait_for_url("**/preview/")
    for _page in ("preview", "own deputies"):
        clerk.page.locator("main button.primary").click()
        clerk.looks()
    clerk.sees("已报15/17")
    with clerk.page.expect_download() as report:
        clerk.control("下载报告").click()
    assert "组织345名人大代表述职" in "".join(lines_of_draft(report.value.path().read_bytes()))
    assert effort.clicks <= 10, effort
    clerk.presses("下发方案和空表").sees(town_name(TOWNS[0]))
    phone(people.superior).opens("/subordinates/").presses("下发方案和空表")


def test_a_town_sees_what_leaves_and_releases_it(desk, phone, people):
    plan = make_plan(people.town, year=timezone.localdate().year)
    for mandate in (people.other_mandate, people.deputy_mandate):
        make_result(make_assessment(plan, mandate), ("优秀", 17), ("称职", 7), ("基本称职", 3), ("不称职", 1))
    clerk = desk(people.insider).opens("/annual-return/").sees("不予公开").sees("阿依古丽").sees("唐小溪")
    with_votes = clerk.page.locator("tr", has=clerk.page.locator("td", has_text=re.compile(r"^\s*17\s*$")))
    assert with_votes.count() == 0
    clerk.presses("改为具名报送")
    named, total = with_votes.all_inner_texts()
    assert ("阿依古丽" in named, "合计" in total) == (True, True)
    clerk.presses("报送云岚区人大").sees("统计表已报送")
    phone(people.insider).opens("/annual-return/").sees("已于")


def test_the_download_of_a_return_asks_about_figures_that_are_not_saved(desk, people):
    plan = make_plan(people.town, year=timezone.localdate().year)
    make_result(make_assessment(plan, people.deputy_mandate), ("优秀", 17), ("称职", 7))
    clerk, asked, files = desk(people.insider).opens("/annual-return/"), [], []
    clerk.page.on("dialog", lambda dialog: (asked.append(dialog.message), dialog.dismiss()))
    clerk.page.on("download", lambda file: files.append(file.url))
    clerk.page.locator("[name=problems_raised]").fill("7")
    clerk.control("下载统计表").click()
    assert "未保存" in "".join(asked)
    clerk.presses("保存数字")
    with clerk.page.expect_download():
        clerk.control("下载统计表").click()
    assert (len(asked), len(files)) == (1, 1)
