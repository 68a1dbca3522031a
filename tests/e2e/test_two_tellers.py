"""The desks of a vote at 1280 px: slips are printed, two tellers type the batch by keyboard, the chief resolves."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest
from django.conf import LazySettings
from django.utils import timezone

from evaluation.cycle.meeting.models import Meeting
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.factories import make_plan
from tests.people import People
from tests.voting.hall import PIN, Hall, make_poll
from voting.actions.cast_ballot import _cached_polls
from voting.actions.end_casting import end_casting
from voting.paper.entries import differences

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def _clean(settings: LazySettings, tmp_path: Path) -> Iterator[None]:
    settings.DATA_DIR = tmp_path
    _cached_polls.clear()
    yield
    _cached_polls.clear()


@pytest.fixture
def room(people: People) -> Hall:
    poll = make_poll()
    poll.hall_address = "http://192.168.1.5:8000"
    poll.save()
    Meeting.objects.create(
        plan=make_plan(people.town),
        title=poll.title,
        starts_at=timezone.now() + timedelta(days=1),
        poll_code=poll.code,
    )
    return Hall(poll).enrol()


def sits_down(visitor: Visitor, room: Hall, name: str) -> Visitor:
    visitor.opens(f"/votes/{room.poll.code}/paper/")
    officer = room.poll.officers.get(name=name)
    visitor.page.locator("#id_officer").select_option(value=str(officer.pk))
    visitor.page.locator("#id_pin").fill(PIN)
    return visitor.presses("开始", within=visitor.page.locator("main")).sees(f"{name}正在这里录入")


def types(visitor: Visitor, keys: str) -> None:
    for key in keys:
        visitor.page.keyboard.press(key)
    with visitor.page.expect_navigation():
        visitor.page.keyboard.press("Enter")
    visitor.looks()


def test_slips_are_printed_and_confirmed(desk: Opens, people: People, room: Hall) -> None:
    clerk = desk(people.insider).opens(f"/votes/{room.poll.code}/slips/").presses("手机").sees("用手机试一试地址")
    with clerk.page.expect_download() as download:
        clerk.control("生成投票码").click()
    assert Path(download.value.path()).read_bytes().startswith(b"%PDF")
    clerk.presses("答复这一批是否齐全").presses("是，张数齐全").sees("这一批已确认")
    clerk.opens(f"/votes/{room.poll.code}/ballot/").sees("测评票")
    clerk.opens(f"/votes/{room.poll.code}/zero/").sees("票箱为零")


def test_two_people_type_and_the_chief_resolves(desk: Opens, people: People, room: Hall) -> None:
    room.print(paper=10).hand_out(20, 5).open()
    for slip in room.slips[:20]:
        room.cast(slip, "000")
    end_casting(poll=room.poll, by=room.host, paper_issued=5, paper_returned=5)
    first = sits_down(desk(people.insider), room, "计一")
    second = sits_down(desk(people.insider), room, "计二")
    for ours, theirs in (("123", "123"), ("109", "129"), ("111", "111"), ("111", "111"), ("111", "111")):
        types(first, ours)
        types(second, theirs)
    second.sees("已录两遍5张")
    chief = sits_down(desk(people.insider), room, "总监立").sees("第2张票")
    chief.page.locator("#d2-reason").fill("原票第二行没有画")
    chief.presses("计一录入正确").sees("不一致已裁定")
    assert differences(room.poll) == []
    room.close().count()
    chief.opens(f"/votes/{room.poll.code}/figures/").sees("各项数字相符")
    chief.opens(f"/votes/{room.poll.code}/paper/").sees("确认结果前更正录入")
    chief.opens(f"/votes/{room.poll.code}/void/").sees("作废之后不能恢复")


def test_twelve_rows_are_in_sight_on_a_laptop_and_one_key_spoils_them_all(desk: Opens, people: People) -> None:
    poll = make_poll(questions=12)
    Meeting.objects.create(plan=make_plan(people.town), title=poll.title, starts_at=timezone.now(), poll_code=poll.code)
    room = Hall(poll).enrol().print(paper=10).hand_out(20, 5).open()
    end_casting(poll=room.poll, by=room.host, paper_issued=5, paper_returned=5)
    teller = desk(people.insider)
    teller.page.set_viewport_size({"width": 1280, "height": 800})
    sits_down(teller, room, "计一")
    button = teller.control("按整张无效录入").bounding_box()
    rows = [field.bounding_box() for field in teller.page.locator(".entry input").all()]
    assert len(rows) == 12
    assert all(row["y"] > 0 and row["y"] + row["height"] <= min(button["y"], 800) for row in rows)
    types(teller, "1*")
    assert differences(room.poll)[0].first == "x" * 12


def test_who_certifies_reads_the_count_on_any_screen(desk: Opens, phone: Opens, people: People, room: Hall) -> None:
    room.print().hand_out(20).open()
    for slip in room.slips[:9]:
        room.cast(slip, "01-")
    room.close()
    room.count()
    for opens in (desk, phone):
        opens(people.insider).opens(f"/votes/{room.poll.code}/figures/").sees("待两名监票人核对确认").sees("弃权")
