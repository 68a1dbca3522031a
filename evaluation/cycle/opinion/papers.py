"""The papers about opinions. None names whoever said something."""

from collections import Counter
from collections.abc import Callable, Iterable
from datetime import date
from functools import partial
from itertools import chain
from typing import TYPE_CHECKING, Any

from documents.facts import ForumRecord, OpinionForm, SpeechRow, VisitRecord
from documents.speaking import in_chinese
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import in_plans, released, released_about
from evaluation.cycle.opinion.states import Channel, OpinionState
from evaluation.cycle.opinion.topics.proposing import topic_list
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.facts import CHANNEL_WORDS, about, reviewer_words, round_of
from evaluation.cycle.plan.queries import due_on, rules_of
from evaluation.cycle.plan.states import Stage

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership


def channel_words(channel: str) -> str:
    with in_chinese():
        return str(Channel(channel).label)


def channels_of(opinions: Iterable[Opinion]) -> str:
    """The ways in which they came in: 走访、座谈."""
    used = {opinion.channel for opinion in opinions}
    return "、".join(CHANNEL_WORDS.get(channel) or channel_words(channel) for channel in Channel if channel in used)


def usual_topics_of(opinions: Iterable[Opinion]) -> tuple[str, ...]:
    """Return the topics of these opinions that the public may read, the commonest first.

    Any topic of a public matter is fit. That of a subject's own problem must be a usual one that is no reproach.
    """
    matters = {topic.title for topic in topic_list().topics if topic.title.endswith("问题")}
    topics: Counter[str] = Counter()
    for opinion in opinions:
        title = opinion.label or (opinion.topic.title if opinion.topic else "")
        is_fit = opinion.is_public or (opinion.is_problem and title in matters)
        if title and is_fit and opinion.state == OpinionState.KEPT:
            topics[title.removesuffix("问题")] += 1
    return tuple(title for title, _times in topics.most_common())


def opinion_form(assessment: Assessment) -> OpinionForm:
    """征求意见表: a blank form to carry along on visits."""
    return OpinionForm(made_on=None, **about(assessment), **_on_every_form(assessment.plan))


@once_per_page
def _on_every_form(plan: Plan) -> dict[str, Any]:
    return {
        "round": round_of(plan),
        "items": tuple(plan.content_items.values_list("text", flat=True)),
        "return_by": due_on(plan, Stage.OPINIONS),
        "return_to": reviewer_words(plan, rules_of(plan)),
    }


def _who_heard(opinions: list[Opinion]) -> str:
    """Of one collector's opinions. Who imports a list, or types in the office, need not have been there."""
    by = opinions[0].collector
    if by is None or by.role == Role.ORGANISER or any(opinion.is_imported for opinion in opinions):
        return ""
    return by.user.name


def _place_words(place: str, opinions: list[Opinion]) -> str:
    """Leave the place open if the office has reworded an opinion heard there: it could give back what was taken out."""
    is_reworded = any(without_numbers(opinion.own_words) != opinion.text for opinion in opinions)
    return "" if is_reworded else without_numbers(place)


def visits_of(assessment: Assessment) -> list[list[Opinion]]:
    """What was heard at each visit: one for each day, place and collector."""
    visits: dict[tuple[object, str, Membership], list[Opinion]] = {}
    for opinion in released_about(assessment).filter(channel=Channel.VISIT).select_related("collector__user"):
        if opinion.collector is not None:
            visits.setdefault((opinion.heard_on, opinion.place, opinion.collector), []).append(opinion)
    return list(visits.values())


def visit_record(assessment: Assessment, statements: list[Opinion]) -> VisitRecord:
    """走访记录. What nobody entered is left open for the pen."""
    place = statements[0].place
    return VisitRecord(
        round=round_of(assessment.plan),
        made_on=statements[0].heard_on,
        **about(assessment),
        on=statements[0].heard_on,
        place=_place_words(place, statements),
        collector=_who_heard(statements),
        visited="选民",
        opinions=tuple(opinion.text for opinion in statements),
    )


def forums_held(plan: Plan) -> list[tuple[str, Callable[[], ForumRecord]]]:
    """座谈会记录: one for each day, place and recorder, about all deputies of whom people spoke there.

    Who presided and how many came is nobody's entry: both are left open for the pen.
    """
    at_forums = released().filter(in_plans([plan]), channel=Channel.FORUM, collector__isnull=False)
    at_forums = at_forums.select_related("assessment__mandate__deputy", "collector__user")
    forums: dict[tuple[date, str, Membership], list[Opinion]] = {}
    for opinion in at_forums.order_by("heard_on", "place", "pk"):
        if opinion.collector is not None:
            forums.setdefault((opinion.heard_on, opinion.place, opinion.collector), []).append(opinion)
    return [
        (_place_words(place, statements), partial(_forum, plan, day, place, statements))
        for (day, place, _by), statements in forums.items()
    ]


def _forum(plan: Plan, day: date, place: str, statements: list[Opinion]) -> ForumRecord:
    said: dict[object, list[Opinion]] = {}
    for opinion in statements:
        said.setdefault((opinion.joint_code or opinion.pk, opinion.text), []).append(opinion)
    about = [[row.assessment.subject.name for row in rows if row.assessment] for rows in said.values()]
    several = any(names != about[0] for names in about)
    return ForumRecord(
        round=round_of(plan),
        made_on=day,
        on=day,
        place=_place_words(place, statements),
        recorder=_who_heard(statements),
        concerning="、".join(dict.fromkeys(chain.from_iterable(about))),
        speeches=tuple(
            SpeechRow(speaker="与会群众", text=f"关于{'、'.join(names)}：" * bool(several and names) + rows[0].text)
            for names, rows in zip(about, said.values(), strict=True)
        ),
    )
