"""Stations of deputies with their reception days, and what made-up voters said there."""

from datetime import time, timedelta
from typing import TYPE_CHECKING

import time_machine

from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.outcomes.public.actions import approve_suggestion, switch_parts, write_article
from evaluation.outcomes.public.preview import Preview
from evaluation.outcomes.public.queries import awaiting_approval
from evaluation.outcomes.public.states import Part
from evaluation.work.station.actions.concerns import answer, confirm_solved, hear, pass_on, refer
from evaluation.work.station.actions.rota import announce_rota, plan_rota
from evaluation.work.station.actions.stations import add_station

if TYPE_CHECKING:
    from workflows.rehearsal.world import World

STATIONS = (("石桥村代表联络站", "石桥村委会一楼"), ("柳湾社区代表联络站", "柳湾社区服务中心"))
# so many days ago, what was said, how far it came
CONCERNS = (
    (40, "村口公交站没有雨棚，下雨天老人没处躲。", "solved"),
    (25, "河边步道护栏松了两处，小孩常在那里玩。", "answered"),
    (12, "夜市油烟大，二楼不敢开窗。", "passed_on"),
    (6, "邻居家拆迁补偿正在打官司，想请代表帮忙。", "referred"),
    (1, "中心小学放学时路口没有人指挥交通。", "heard"),
    (0, "村卫生室周末不开门，孩子发烧要跑到镇上。", "heard"),
)


def open_stations(world: World) -> None:
    """Two stations whose deputies take turns, with half a year's reception days."""
    by, mandates = world.organiser, list(mandates_visible_to(world.organiser).filter(ended_on=None)[:12])
    for number, (name, address) in enumerate(STATIONS):
        station = add_station(
            congress=world.congress,
            by=by,
            name=name,
            address=address,
            phone=f"0000-555012{number}",
            hours="工作日9:00—17:00",
            keeper=None,
            deputies=mandates[number::2],
        )
        first = world.clock.today + timedelta(days=3 + 7 * number)
        plan_rota(station=station, by=by, first=first, every="month", times=6, begins=time(9), ends=time(11), people=2)
        announce_rota(station=station, by=by)
        for ago, text, state in CONCERNS[number::2]:
            with time_machine.travel(world.clock.now - timedelta(days=ago), tick=False):
                concern = hear(station=station, by=by, text=text).concern
                if state == "passed_on":
                    pass_on(concern=concern, passed_to="城市管理办公室", by=by)
                if state == "referred":
                    refer(concern=concern, by=by, words="正在诉讼的事项请到信访部门咨询。")
                if state in {"answered", "solved"}:
                    answer(concern=concern, by=by, words="已到现场查看并修好，欢迎来看。")
                if state == "solved":
                    confirm_solved(concern=concern, by=system_membership(world.congress))


def publish(world: World) -> None:
    """Everything that can be public is, with a first notice."""
    switch_parts(congress=world.congress, by=world.organiser, parts=Part.values)
    for suggestion in awaiting_approval(world.congress.pk):
        approve_suggestion(suggestion=suggestion, by=world.organiser, hidden=Preview(suggestion).proposed)
    write_article(
        congress=world.congress,
        by=world.organiser,
        kind="notice",
        title="关于公布代表联络站接待安排的公告",
        text="代表联络站接待日和进站代表名单已经公布，欢迎群众到站反映意见，也可以扫描站内海报上的二维码提交。",
        issuer=world.congress.name,
        index_number="000014349/2026-00001",
        document_number="",
        in_force=True,
        fulfils="",
        dated_on=world.clock.today,
        is_public=True,
    )
