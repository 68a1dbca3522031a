"""Public matters: what voters raise with the first deputy goes to the government, which answers one of two."""

from datetime import timedelta
from typing import TYPE_CHECKING

from evaluation.cycle.opinion.actions.arranging import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.settling import release_opinions
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.matters.actions.entries import open_matter
from evaluation.cycle.rectification.matters.actions.handing import hand_over_matter, record_matter_reply
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.cycle.plan.models import Assessment

# topic, village, words, and the unit's reply
RAISED = (
    ("农田水利", "南坪村", "灌溉渠年久失修，插秧时水到不了田里。", "已清淤并修补渠道，春灌前完成试水。"),
    ("环境卫生", "青石村", "养殖场异味大，夏天不敢开窗。", ""),
)


def raise_and_hand_over(world: World, about: Assessment) -> None:
    """Do it once in a plan, while the collection about this deputy is open."""
    plan, by, today = about.plan, world.organiser, world.clock.today
    channels = [way for way in rules_of(plan).channels if way != "web"]
    if not channels or not plan.is_about_deputies or plan.matters.exists():
        return
    unit = "镇人民政府" if world.scheme == "town" else "县人民政府"
    for topic, village, words, reply in RAISED:
        opinion = add_opinion(
            assessment=about,
            channel=channels[0],
            heard_on=today,
            text=words,
            place=village,
            nature=Nature.PUBLIC,
            by=by,
        )
        arrange_opinions(assessment=about, placings=[Placing([opinion.pk], Nature.PUBLIC, label=topic)], by=by)
        release_opinions(assessment=about, opinions=[opinion], by=by)
        matter = open_matter(plan=plan, statements=[f"opinion-{opinion.pk}"], topic=topic, by=by)
        hand_over_matter(matter=matter, unit=unit, day=today, due_on=today + timedelta(days=180), by=by)
        if reply:
            record_matter_reply(matter=matter, reply=reply, day=today, is_done=True, by=by)
