"""Two groups' meeting packs and counts cost the same few clicks for six deputies and for thirty."""

import pytest
from playwright.sync_api import expect

from evaluation.cycle.meeting.models import RecordedRow
from tests.e2e.counting import Effort
from tests.evaluation.cycle.single.typed import day
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy

pytestmark = pytest.mark.django_db(transaction=True)
MOST_CLICKS = 10
PASTE = """(field, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


def year_of_two_groups(people, size):
    plan = make_plan(people.town, year=day(-5).year)
    plan.schedule.filter(stage="meeting").update(starts_on=day(-5), due_on=day(5))
    groups = {
        group: [f"{surname}{given}川" for given in "春夏秋冬东南西北金木水火土山河"[:size]]
        for group, surname in ((people.first_group, "闻"), (people.second_group, "岑"))
    }
    for group, names in groups.items():
        for name in names:
            make_assessment(plan, make_deputy(people.town, people.term, name, group=group))
    return plan, list(groups.values())


@pytest.mark.parametrize("size", [3, 15])
def test_two_packs_and_two_counts(people, desk, size):
    plan, (first, second) = year_of_two_groups(people, size)
    clerk = desk(people.insider, first_visit=True)
    effort, page = Effort(clerk), clerk.page

    effort.begins("packs")
    clerk.opens(f"/hold/?plan={plan.code}")
    for way_on in ("准备下一场会议", plan.title):
        clerk.writes("会议日期", str(day(-2))).writes("地点", "村委会").writes("参加测评的人数", "31")
        clerk.presses("生成会议材料")
        with page.expect_download():
            clerk.control("下载全套").click()
        clerk.presses(way_on)

    effort.begins("counts")
    clerk.opens(f"/meetings/held/record/?plan={plan.code}")
    rows = [f"一\t{name}\t{at}\t{30 - at}\t1" for at, name in enumerate([*first, "别组人"])]
    with_headings = "\r\n".join(["小组\t姓名\t称职\t优秀票\t弃权", *reversed(rows)])
    figures_alone = "\n".join(f"{31 - at}\t\t{at}" for at in range(size))
    for names, pasted, way_on in ((first, with_headings, "录入下一场"), (second, figures_alone, plan.title)):
        for label in ("实到", "发出", "收回"):
            clerk.writes(label, "31")
        page.get_by_label(f"{names[0]} · 优秀").evaluate(PASTE, pasted)
        expect(page.locator("[data-sum]").last).to_have_text("31")
        assert ("别组人" in clerk.text) == (names is first)
        clerk.writes("签字的监票人", "简票 王兰").presses("录入计票结果").sees(f"共{size}名代表").presses(way_on)

    assert page.url.endswith(f"/{plan.code}/")
    votes = {row.assessment.subject.name: (row.counts, row.abstained) for row in RecordedRow.objects.all()}
    assert (len(votes), votes[first[2]], votes[second[2]]) == (2 * size, ([28, 2, 0, 0], 1), ([29, 0, 2, 0], 0))
    link_on_the_years_page = 1
    assert all(effort.stages[stage]["clicks"] + link_on_the_years_page <= MOST_CLICKS for stage in ("packs", "counts"))
