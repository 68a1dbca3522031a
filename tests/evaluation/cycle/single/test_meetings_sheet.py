"""A year's meetings are set up on one sheet, and printed as one pack."""

from datetime import time

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.meeting.models import Meeting
from tests.evaluation.cycle.single.test_from_the_plan import heard, year
from tests.evaluation.cycle.single.typed import day
from tests.factories import make_assessment
from tests.golden.reading_back import lines_of
from tests.people import make_deputy
from tests.tabs import Tab

__all__ = ["year"]
pytestmark = pytest.mark.slow


def opened(clerk, plan):
    """Return the sheet with a day for all rows, and the prefixes of its stored rows."""
    tab = Tab(clerk, reverse("meetings_sheet", args=[plan.code]))
    tab.enter("day", str(day(3)))
    return tab, [row.prefix for row in tab.response.context["form"].rows if row.item]


def fill(tab, row, **cells):
    for name, value in ({"place": "村委会", "voters": "30"} | cells).items():
        tab.enter(f"{row}-{name}", str(value))


def held(plan):
    return list(plan.meetings.order_by("pk"))


def test_each_group_gets_its_meeting_with_one_save_and_all_are_in_one_pack(people, clerk, year):
    listing = clerk.get(f"{reverse('meetings')}?plan={year.code}").text
    assert (reverse("meetings_sheet", args=[year.code]) in listing, listing.count("button primary")) == (True, 1)
    tab, (first_row, second_row) = opened(clerk, year)
    fill(tab, first_row, place="东河联络站", host_name="祝溪")
    fill(tab, second_row, place="西坪联络站", voters=22, day=f"{day(4).month}月{day(4).day}日", hour="14：30")
    page = clerk.get(tab.press().response.url)
    first, second = held(year)
    assert (first.group, heard(first)) == (people.first_group, [people.deputy_mandate, people.leader_mandate])
    assert (second.group, heard(second)) == (people.second_group, [people.other_mandate])
    starts = [timezone.localtime(meeting.starts_at) for meeting in (first, second)]
    assert [(at.date(), at.time()) for at in starts] == [(day(3), time(9)), (day(4), time(14, 30))]
    assert (first.host_name, second.voters_expected, first.state) == ("祝溪", 22, "ready")
    assert people.second_group.name in second.title
    address = reverse("meetings_pack", args=[year.code])
    assert (address in page.text, page.context["form"].rows) == (True, [])
    lines = lines_of(clerk.get(address).getvalue())
    own = [lines_of(clerk.get(reverse("meeting_pack", args=[each.code])).getvalue()) for each in (first, second)]
    for place, own_lines in zip(("东河联络站", "西坪联络站"), own, strict=True):
        assert sum(place in line for line in lines) == sum(place in line for line in own_lines) > 0


def test_the_pack_for_all_is_kept_as_printed(clerk, year):
    tab, rows = opened(clerk, year)
    for row in rows:
        fill(tab, row)
    tab.press()
    clerk.get(reverse("meetings_pack", args=[year.code]))
    kept = year.copies_kept.filter(kind="agenda").values_list("meeting_code", flat=True)
    assert sorted(kept) == sorted(meeting.code for meeting in held(year))


def test_a_row_without_a_place_waits_for_later(people, clerk, year):
    tab, (first_row, _second_row) = opened(clerk, year)
    fill(tab, first_row)
    page = clerk.get(tab.press().response.url)
    assert [meeting.group for meeting in held(year)] == [people.first_group]
    assert [row.name for row in page.context["form"].rows if row.item] == [people.second_group.name]


def test_names_that_are_moved_to_a_blank_row_meet_in_a_further_hall(people, clerk, year):
    tab, (first_row, _second_row) = opened(clerk, year)
    fill(tab, first_row, reporting=people.deputy_mandate.deputy.name)
    fill(tab, "new0", reporting=people.leader_mandate.deputy.name, place="小学礼堂")
    tab.press()
    assert [heard(meeting) for meeting in held(year)] == [[people.deputy_mandate], [people.leader_mandate]]
    assert len({meeting.title for meeting in held(year)}) == 2


@pytest.mark.parametrize(
    ("cells", "fault"),
    [
        ({"voters": "2"}, "2"),
        ({"hour": "下午"}, "时间"),
        ({"day": "下周"}, "日期"),
        ({"reporting": "唐小溪"}, "唐小溪本年度已述职"),
    ],
    ids=["voters", "hour", "day", "twice"],
)
def test_one_faulty_row_is_marked_and_nothing_is_saved(clerk, year, cells, fault):
    tab, (first_row, second_row) = opened(clerk, year)
    fill(tab, first_row)
    fill(tab, second_row, **cells)
    refused = tab.press().response
    (row,) = refused.context["form"].faulty_rows
    assert (refused.status_code, row.prefix, Meeting.objects.exists()) == (422, second_row, False)
    assert fault in row.errors.as_text()


def test_a_row_needs_a_day_of_its_own_or_one_for_all(clerk, year):
    tab, (first_row, _second_row) = opened(clerk, year)
    fill(tab, first_row)
    tab.enter("day", "")
    (row,) = tab.press().response.context["form"].faulty_rows
    assert (list(row.errors), Meeting.objects.exists()) == (["day"], False)


def test_what_the_one_page_would_question_is_asked_once_for_all_rows(clerk, year):
    tab, rows = opened(clerk, year)
    tab.enter("day", str(day(-30)))
    for row in rows:
        fill(tab, row)
    tab = tab.press()
    (tick,) = tab.controls("confirmed")
    assert not Meeting.objects.exists()
    tab.enter("confirmed", tick.get("value"))
    tab.press()
    assert len(held(year)) == 2


def test_a_deputy_of_no_group_has_a_row_too(people, clerk, year):
    third = make_assessment(year, make_deputy(people.town, people.term, "安示春"))
    _tab, rows = opened(clerk, year)
    assert (third.group, len(rows)) == (None, 3)


def test_a_sheet_that_is_older_than_a_meeting_sets_up_no_second(clerk, year):
    (tab, rows), (older, _rows) = opened(clerk, year), opened(clerk, year)
    fill(tab, rows[0])
    fill(older, rows[0], place="小学礼堂")
    tab.press()
    assert (older.press().status in {409, 422}, len(held(year))) == (True, 1)
