"""One column of a grid comes again under another day."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.states import Role
from evaluation.work.duty.attendance.near_days import OTHER, SAME
from evaluation.work.duty.models import Activity
from tests.people import join, make_user, sign_in
from tests.replacing import Preview

pytestmark = pytest.mark.slow
MARKS = ("唐小溪", "出席"), ("苏映荷", "缺席")


def column(clerk, heading, marks=MARKS):
    rows = [("姓名", heading), *marks]
    return Preview(clerk, reverse("import_attendance_grid"), rows, name=f"{heading}.csv", year=2025)


def days():
    return sorted(timezone.localdate(each.begins_at).day for each in Activity.objects.all())


@pytest.fixture
def clerk(people):
    clerk = sign_in(people.insider)
    column(clerk, "9月19日水利视察").add()
    return clerk


@pytest.mark.parametrize("day", [9, 18, 29])
def test_a_whole_column_corrects_the_day_once_the_clerk_says_so(clerk, day):
    preview = column(clerk, f"9月{day}日水利视察")
    assert not preview.page.can_add
    preview.answer(SAME).replace()
    assert days() == [day]


def test_a_title_that_recurs_is_not_asked_about_every_month(clerk):
    column(clerk, "10月20日水利视察").answer(OTHER).add()
    column(clerk, "11月21日水利视察", [("唐小溪", "缺席"), ("苏映荷", "出席")]).add()
    column(clerk, "12月22日水利视察").add()
    assert days() == [19, 20, 21, 22]
    assert column(clerk, "12月2日水利视察").page.value_questions


def test_a_column_that_is_added_moves_no_day(clerk):
    preview = column(clerk, "9月18日水利视察", MARKS[:1]).answer(SAME)
    assert "“水利视察”，2025年9月19日" in clerk.get(preview.url).text
    preview.add()
    assert days() == [19]


def test_a_clerk_is_told_whose_import_came_between(people, clerk):
    mine = column(clerk, "9月19日水利视察", [("唐小溪", "缺席"), MARKS[1]]).replacing()
    colleague = sign_in(join(make_user("colleague", "经办乙"), people.town, Role.ORGANISER))
    column(colleague, "9月19日水利视察", [MARKS[0], ("苏映荷", "出席")]).replace()
    page = clerk.post(mine.url, {"replace": mine.page.replacement.digest}, follow=True)
    assert "经办乙在您上传之后" in page.text


def test_so_is_one_who_only_adds(people):
    clerk, colleague = map(sign_in, (people.insider, join(make_user("other", "经办乙"), people.town, Role.ORGANISER)))
    mine = column(clerk, "9月19日水利视察")
    column(colleague, "9月19日水利视察").add()
    assert "经办乙在您上传之后" in clerk.post(mine.url, {"confirm": mine.page.digest}, follow=True).text
