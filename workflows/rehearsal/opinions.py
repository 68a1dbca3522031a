"""Forty untidy opinions about one deputy, and the office's reading of everybody's."""

from itertools import cycle, islice
from typing import TYPE_CHECKING

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion import actions
from evaluation.cycle.opinion.collation.decisions import Collation
from evaluation.cycle.opinion.states import Nature
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership
    from evaluation.cycle.plan.models import Assessment

FORTY = 40
ACCUSATION, ADVERT = "听说修路的包工头给村干部送了红包。", "无抵押当天放款，加微信详询"
UNTIDY = ("我是三组的王样例，电话13900000000，我们那里的路灯也不亮。", ACCUSATION, ADVERT)
IN_OTHER_WORDS = (
    "一下大雨就积水，排水沟该清一清了",
    "路灯坏了没人换",
    "卫生室缺药",
    "水压太小，楼上没有水",
    "代表很热心，感谢",
    "晚上黑灯瞎火的，不敢出门！！",
    "村医经常不在",
    "自来水三天两头停",
)


def fill_to_forty(world: World, about: "Assessment") -> None:
    """By the poster. Several people say the same."""
    poster, system = about.posters.get(), system_membership(world.congress)
    for text in islice((*UNTIDY, *islice(cycle(IN_OTHER_WORDS), FORTY)), FORTY - about.opinions.count()):
        actions.post_opinion(poster=poster, assessment=about, text=text, by=system)


def collate(about: "Assessment", by: "Membership") -> None:
    """The marked ones one by one; then the proposed groups as they are, and all are released."""
    for entry in Collation(about).held:
        if entry.opinion.text == ACCUSATION:
            actions.refer_opinion(opinion=entry.opinion, body="镇纪委", by=by)
        elif entry.opinion.text == ADVERT:
            actions.set_aside_opinion(opinion=entry.opinion, reason="与代表履职无关。", by=by)
        else:
            actions.reword_opinion(opinion=entry.opinion, text=entry.wording, by=by)
    placings = [
        actions.Placing(
            group.numbers,
            Nature.PROBLEM if any(entry.opinion.is_problem for entry in group.entries) else Nature.OTHER,
            group.title,
            listed_as=group.listed_as,
        )
        for group in Collation(about).groups
    ]
    actions.arrange_opinions(assessment=about, placings=placings, by=by)
    actions.release_opinions(assessment=about, opinions=list(about.opinions.all()), by=by)
