"""Forty untidy opinions about one deputy, and the office's reading of everybody's."""

from collections import defaultdict
from itertools import cycle, islice
from typing import TYPE_CHECKING

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.arranging import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.posters import post_opinion
from evaluation.cycle.opinion.actions.settling import refer_opinion, release_opinions, reword_opinion, set_aside_opinion
from evaluation.cycle.opinion.queries import topics_of_office
from evaluation.cycle.opinion.states import TO_BE_READ, Nature
from evaluation.cycle.opinion.topics.proposals import propose_topics
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership
    from evaluation.cycle.plan.models import Assessment

FORTY = 40
ACCUSATION, ADVERT = "听说修路的包工头给村干部送了红包。", "无抵押当天放款，加微信详询"
UNSIGNED = "我们那里的路灯也不亮。"
SIGNED = f"我是三组的王样例，电话0000-5550100，{UNSIGNED}"
UNTIDY = (SIGNED, ACCUSATION, ADVERT)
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


def fill_to_forty(world: World, about: Assessment) -> None:
    """By the poster. Several people say the same."""
    poster, system = about.posters.get(), system_membership(world.congress)
    for text in islice((*UNTIDY, *islice(cycle(IN_OTHER_WORDS), FORTY)), FORTY - about.opinions.count()):
        post_opinion(poster=poster, assessment=about, text=text, by=system)


def read_all(about: Assessment, by: Membership) -> None:
    """Read each opinion as the office does on the sheet: take out who said it, keep the proposed topic, and tick it."""
    standing = []
    for opinion in about.opinions.filter(state__in=TO_BE_READ).select_related("topic"):
        if opinion.text == ACCUSATION:
            refer_opinion(opinion=opinion, body="镇纪委", by=by)
        elif opinion.text == ADVERT:
            set_aside_opinion(opinion=opinion, reason="与代表履职无关。", by=by)
        else:
            standing.append(opinion)
            if opinion.text == SIGNED:
                reword_opinion(opinion=opinion, text=UNSIGNED, by=by)
    proposals, topics = propose_topics(standing, topics_of_office(about.plan.congress_id)), defaultdict(list)
    for opinion in standing:
        if opinion.pk in proposals:
            topics[proposals[opinion.pk].listed].append(opinion)
    placings = []
    for members in topics.values():
        nature = Nature.PROBLEM if any(opinion.is_problem for opinion in members) else Nature.OTHER
        if title := proposals[members[0].pk].title_for(nature):
            placings.append(Placing([opinion.pk for opinion in members], nature, title))
    arrange_opinions(assessment=about, placings=placings, by=by)
    release_opinions(assessment=about, opinions=standing, by=by)
