"""A reception day: the keeper, a deputy, a voter with a paper slip, and somebody who never signs in."""

from datetime import time

from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.states import Role
from evaluation.outcomes.public.actions import switch_parts
from evaluation.outcomes.public.states import Part
from evaluation.work.station.actions.rota import announce_rota, plan_rota
from evaluation.work.station.models import Station
from tests.e2e.conftest import Opens
from tests.factories import make_station
from tests.people import People, join, make_user

SAID = "柳湾村路灯坏了三盏，晚上看不见路。"


def test_a_voter_is_heard_until_it_is_solved(people: People, phone: Opens, desk: Opens) -> None:
    # given a station with its keeper, and a reception today
    keeper = join(make_user("zhanzhang", "章守站"), people.town, Role.KEEPER)
    station = make_station(people.insider, people.deputy_mandate)
    Station.objects.update(keeper=keeper)
    plan_rota(
        station=station,
        by=people.insider,
        first=timezone.localdate(),
        every="month",
        times=2,
        begins=time(0),
        ends=time(23, 59),
        people=1,
    )
    announce_rota(station=station, by=people.insider)
    switch_parts(congress=people.town, by=people.insider, parts=Part.values)

    # when the deputy arrives and signs in, the day is on the record
    phone(people.deputy).opens("/").presses("到场签到").presses("我到了").opens("/my-duty/").sees("代表接待日")

    # and the keeper writes down what a voter says, and prints the slip
    office = desk(keeper).opens("/").opens("/stations/").presses("登记群众意见").writes("您要反映什么事？", SAID)
    office.presses("保存并打印回条").sees("请交给群众")
    code = office.page.locator(".code").inner_text()
    office.presses("当场答复").presses("答复群众").writes("给群众的答复", "已通知村电工，今晚更换。")
    office.presses("答复群众").sees("已答复")

    # then the voter types the code at home, without scripts, and says that it is not solved
    voter = phone(scripted=False).opens("/look-up/").writes("查询码", code).presses("查询").sees("今晚更换")
    voter.writes("还差什么？", "只换了两盏").presses("没有解决").sees("已收到")
    office.opens("/").sees("分办群众意见").opens("/concerns/").presses("柳湾村路灯坏了三盏").sees("只换了两盏")

    # and somebody who never signs in finds the deputy, when to meet them, and a way to write
    reader = phone(scripted=False).opens(f"/open/{people.town.code}/").writes("查找您的代表", "唐小溪")
    reader.presses("搜索").presses("唐小溪")
    reader.presses("石桥村代表联络站").sees("代表接待时间").writes("您要反映什么事？", "公交站没有雨棚。")
    reader.presses("提交给联络站").presses("查看办理情况").sees("已收到")
    for name in ("public_plan", "public_suggestions", "public_promises", "public_results", "must_be_public"):
        reader.opens(reverse(name, args=[people.town.code]))
