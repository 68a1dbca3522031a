"""Forty untidy opinions about one deputy, and the office's reading of everybody's."""

from itertools import cycle, islice
from typing import TYPE_CHECKING

from django.db import transaction

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.posters import post_opinion
from evaluation.cycle.opinion.actions.settling import refer_opinion, reword_opinion, set_aside_opinion
from evaluation.cycle.opinion.queries import topics_of_office
from evaluation.cycle.opinion.states import DECIDED, TO_BE_READ
from evaluation.cycle.opinion.topics.proposals import Proposer
from evaluation.cycle.result.raised.batch import Batch
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement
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
    "自来水三天两头停，停之前也不说一声",
    "路灯坏了没人换",
    "一下大雨就积水，排水沟该清一清了",
    "代表很热心，感谢",
    "水压太小，楼上没有水",
    "卫生室缺药，降压药都要到镇上买",
    "晚上黑灯瞎火的，不敢出门！！",
    "进村的路坑坑洼洼，三轮车都颠散架了",
    "下过雨自来水发黄，不敢喝",
    "村医经常不在",
    "过年回家的人一多就停水",
    "小学门口的路灯不亮，冬天接孩子看不见",
    "垃圾桶满了好几天没人拉",
    "代表工作认真负责，我们很满意",
    "水管老化漏水，修了三回还漏",
    "桥头那段路面裂了大口子",
    "去县城的班车一天只有两趟",
    "集镇上一下暴雨门面就被淹",
    "山上几户到现在还靠挑水吃",
    "太阳能灯装了不到一年就不亮了",
    "卫生室下午不开门",
    "机耕道太窄，收割机进不去",
    "天一热就断水，洗澡都成问题",
    "河边的垃圾堆了半年了",
    "代表办事公道，我们信得过",
    "三组到四组那一段没有路灯",
    "末班车太早，下午去看病就回不来",
    "水费涨了，水还是时有时无",
    "断头路就差两百米，盼着早点修通",
    "屋里手机没信号，打电话要跑到坝子上",
)


def fill_to_forty(world: World, about: Assessment) -> None:
    """By the poster. Several people say the same."""
    poster, system = about.posters.get(), system_membership(world.congress)
    for text in islice((*UNTIDY, *islice(cycle(IN_OTHER_WORDS), FORTY)), FORTY - about.opinions.count()):
        post_opinion(poster=poster, assessment=about, text=text, by=system)


def read_all(about: Assessment, by: Membership) -> None:
    """Read each opinion as the office does on the sheet: take out who said it, keep what is proposed, and tick it."""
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
    proposer = Proposer(topics_of_office(about.plan.congress_id), (), about_deputies=about.plan.is_about_deputies)
    batch = Batch(about.plan, by)
    for opinion in standing:
        nature = opinion.nature if opinion.nature in DECIDED else proposer.nature_of(opinion.text, has_subject=True)
        topic = proposer.topic_of(opinion.text, nature)
        batch.settle(about, opinion, Settlement(RaisedState.PASSED_ON, nature, topic=topic or None))
    with transaction.atomic():  # as the save of a sheet: the batch locks its deputies
        batch.write()
