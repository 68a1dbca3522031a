"""Suggestions of made-up deputies at every point of their way, some of them late."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

import time_machine

from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.work.suggestion.actions.departments import answer, receive
from evaluation.work.suggestion.actions.office import accept, hand_over
from evaluation.work.suggestion.actions.promises import keep_promise
from evaluation.work.suggestion.actions.raisers import rate, submit, write

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership
    from evaluation.work.suggestion.models import Suggestion
    from workflows.rehearsal.world import World

DEPARTMENTS = (
    Contact("交通运输局", "路平", "0000-5550101"),
    Contact("教育局", "文晓", "0000-5550102"),
    Contact("水利局", "江澄", "0000-5550103"),
)


@dataclass(frozen=True, slots=True)
class Raised:
    """`ago`: it was submitted so many days ago. `steps`: how far it came since, one every ten days."""

    title: str
    situation: str
    proposal: str
    department: int
    ago: int
    steps: int
    field: str = "环资城建"
    reply: str = "planned"  # the key of its category
    rating: str = "satisfied"
    is_late: bool = False


SESSION_AGO = 150  # days
REPLIES = {
    "solved": "已到现场查看，并按建议办理完毕。",
    "planned": "已到现场查看，列入维修计划。",
    "not_now": "所需资金较大，近期尚不具备条件，将在编制规划时研究。",
}
SUGGESTIONS = (
    Raised(
        "关于修复柳湾村路灯的建议", "主路十二盏路灯坏了七盏，夜间行人不便。", "请更换路灯，并确定维护单位。", 0, 90, 7
    ),
    Raised(
        "关于在中心小学门口设置减速带的建议", "上学时段车速快，去年发生两起擦碰。", "请设置减速带和警示牌。", 0, 70, 5
    ),
    Raised(
        "关于改造河湾村饮水管网的建议", "管网老旧，夏季有四十户停水。", "请列入明年改造计划。", 2, 60, 4, "农业农村"
    ),
    Raised(
        "关于增加村小学校车班次的建议",
        "现有班次太早，十五名学生要等一个小时。",
        "请增加下午班次。",
        1,
        120,
        3,
        "教科文卫",
        is_late=True,
    ),
    Raised("关于清理石桥村排水沟的建议", "排水沟淤堵，雨后积水进院。", "请在汛期前清理。", 2, 20, 2),
    Raised(
        "关于延长公交末班车时间的建议", "末班车十八点发出，晚班工人无车可乘。", "请延长到二十点。", 0, 9, 1, "社会建设"
    ),
    Raised("关于修缮村文化广场的建议", "地砖破损三十余处，老人容易绊倒。", "请更换破损地砖。", 0, 2, 0),
    Raised(
        "关于加固东湖村灌溉渠的建议", "渠道渗漏两处，下游缺水。", "请在春灌前加固。", 2, 150, 5, "农业农村", "solved"
    ),
    Raised("关于更换村小学课桌椅的建议", "六十套桌椅已用十五年。", "请分批更换。", 1, 150, 5, "教科文卫", "solved"),
    Raised("关于补划集市路口斑马线的建议", "标线磨损，逢集人多。", "请重新施划。", 0, 150, 5, reply="solved"),
    Raised("关于开设课后托管的建议", "放学早，家长无法接送。", "请开设托管班。", 1, 150, 5, "教科文卫", "solved"),
    Raised("关于清理南河漂浮物的建议", "桥下垃圾堆积。", "请定期打捞。", 2, 150, 5, reply="solved", rating="basically"),
    Raised(
        "关于新建跨河公路桥的建议", "两岸绕行八公里。", "请列入规划。", 0, 150, 5, reply="not_now", rating="basically"
    ),
    Raised("关于硬化北坡村机耕道的建议", "雨天农机无法通行。", "请硬化路面。", 0, 150, 5, "农业农村", is_late=True),
)


def raise_suggestions(world: World, *, with_late: bool = True) -> None:
    """Each deputy in turn submits one, and it goes as far as the table says."""
    contacts = add_departments(congress=world.congress, contacts=DEPARTMENTS, by=world.organiser)
    raised = [suggestion for suggestion in SUGGESTIONS if with_late or not suggestion.is_late]
    for number, one in enumerate(raised if world.deputies else ()):
        deputy = world.deputies[number % len(world.deputies)]
        with _days_ago(world, one.ago):
            suggestion = _submit(one, deputy)
        moves = _moves(world.organiser, contacts[one.department], deputy, number + 1, one)
        for step, do in enumerate(moves[: one.steps], 1):
            with _days_ago(world, max(one.ago - 10 * step, 0)):
                suggestion = do(suggestion)


def _submit(one: Raised, deputy: Membership) -> Suggestion:
    (mandate,) = mandates_visible_to(deputy)[:1]
    suggestion = write(
        mandate=mandate,
        by=deputy,
        title=one.title,
        situation=one.situation,
        proposal=one.proposal,
        wished="",
        others=(),
    )
    return submit(suggestion=suggestion, by=deputy)


def _moves(
    office: Membership, department: Membership, deputy: Membership, number: int, raised: Raised
) -> list[Callable[[Suggestion], Suggestion]]:
    lead = department.department
    assert lead is not None  # noqa: S101 - `add_departments` gives it
    good = {"process": "satisfied", "result": raised.rating}
    series = "本年第一次会议" if raised.ago >= SESSION_AGO else "闭会期间"
    plans = raised.reply == "planned"
    return [
        lambda it: accept(suggestion=it, by=office, series=series, number=number, field=raised.field),
        lambda it: hand_over(suggestion=it, by=office, lead=lead),
        lambda it: receive(suggestion=it, by=department),
        lambda it: answer(
            suggestion=it,
            by=department,
            text=REPLIES[raised.reply],
            contact=department.user.name,
            answer_class=raised.reply,
            promise="按计划完成施工" if plans else "",
            due_on=it.clock_from + timedelta(days=90) if plans else None,
        ),
        lambda it: rate(suggestion=it, by=deputy, **good),
        lambda it: keep_promise(suggestion=it, by=department, text="施工已完成，欢迎到现场查看。"),
        lambda it: rate(suggestion=it, by=deputy, **good),
    ]


@contextmanager
def _days_ago(world: World, days: int) -> Iterator[None]:
    with time_machine.travel(world.clock.now - timedelta(days=days), tick=False):
        yield
