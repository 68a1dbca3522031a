"""The day of a return, an office's own headings, and correcting a return by telephone."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.models import OfficeReturn
from evaluation.outcomes.figures.returns.actions import set_returns_due, store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.people import join, make_user, sign_in
from tests.table_habits import xlsx

pytestmark = pytest.mark.slow
VOTES = (("满意", 17), ("基本满意", 2), ("不满意", 0))
HEADINGS = [
    "单位",
    "召开述职会（场）",
    "参加选民（人次）",
    "区代表总数",
    "区代表述职人数",
    "镇代表总数",
    "镇代表述职人数",
]


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def preview(county, *labels, meetings=3):
    title = [f"青禾镇{days_ago(0).year}年代表述职工作统计"]
    data = xlsx([title, list(labels), HEADINGS, ["青禾镇", meetings, 92, 6, 2, 48, 16]])
    return county.post(reverse("returns_in"), {"returns": [SimpleUploadedFile("青禾.xlsx", data)]}, follow=True)


def save(county, shown, **typed):
    return county.post(reverse("returns_preview"), {"save": shown.context["shown"], **typed})


def test_headings_that_name_a_level_are_read(people):
    county = sign_in(people.superior)
    save(county, preview(county))
    contents = OfficeReturn.objects.get().contents
    assert (contents.meetings, contents.levels) == (3, (LevelFigures("district", 6, 2), LevelFigures("town", 48, 16)))


def test_the_sheets_own_day_is_proposed_and_a_correction_makes_nobody_late(people):
    county, filled = sign_in(people.superior), days_ago(5)
    set_returns_due(congress=people.district, year=days_ago(0).year, due_on=days_ago(3), by=people.superior)
    shown = preview(county, "填报单位：青禾镇人大", "", f"填报日期：{filled.year}年{filled.month}月{filled.day}日")
    assert f'value="{filled}"' in shown.text
    ((_row, field),) = shown.context["rows"]
    assert (save(county, shown, **{field.name: days_ago(-2)}).status_code, OfficeReturn.objects.count()) == (422, 0)
    save(county, shown, **{field.name: days_ago(4)})
    save(county, preview(county, meetings=4))
    assert [stored.received_on for stored in OfficeReturn.objects.all()] == [days_ago(4), days_ago(0)]
    assert "迟报" not in county.get(reverse("subordinates"), {"year": days_ago(0).year}).text


@pytest.mark.parametrize("is_dated", [True, False])
def test_the_preview_says_where_the_proposed_day_is_from_and_what_it_decides(people, is_dated):
    labels = ["填报单位：青禾镇人大", "", f"填报日期：{days_ago(5)}"] * is_dated
    shown = preview(sign_in(people.superior), *labels).text
    assert ("按对方表中的填报日期预填。是否迟报以收到日期为准" in shown) == is_dated
    assert ("表中没有日期" in shown) != is_dated


@pytest.fixture
def sent(people):
    contents = Contents(
        people.town.name, days_ago(0).year, 2, 60, (LevelFigures("", 54, 4),),
        named=(NamedResult(people.town.name, "石晚晴", "district", votes=VOTES),),
        unnamed=(UnnamedTotal(people.town.name, "town", 3, VOTES, grades=(("优秀", 3),)),),
    )  # fmt: skip
    return store_return(sender=people.town, contents=contents, by=people.superior).contents


def test_the_telephone_form_opens_with_the_towns_figures_and_keeps_its_rows(people, sent):
    county, address = sign_in(people.superior), reverse("return_typed")
    assert "office=qinghe" in county.get(address).text
    form = county.get(address, {"office": "qinghe"}).context["form"]
    shown = {field.name: field.value() for field in form if field.value() is not None}
    assert shown["voters"] == 60
    assert county.post(f"{address}?office=qinghe", shown | {"voters": 63}).status_code == 302
    now = OfficeReturn.objects.last().contents
    assert (now.voters, now.meetings, now.levels) == (63, 2, sent.levels)
    assert (now.named, now.unnamed) == (sent.named, sent.unnamed)


def test_a_clerk_does_not_take_over_the_return_with_her_own_result(people, sent):
    herself = sign_in(join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER))
    assert herself.get(reverse("return_typed"), {"office": "qinghe"}).status_code == 403
