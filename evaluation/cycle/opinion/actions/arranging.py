"""Give opinions their kind and topic, group them, and keep an office's own additions to the list of topics."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.opinion.errors import (
    CarriesItem,
    NeedsSubject,
    TitleMissing,
)
from evaluation.cycle.opinion.models import Opinion, OpinionTopic, OwnTopic
from evaluation.cycle.opinion.queries import (
    handler,
    is_cited,
)
from evaluation.cycle.opinion.rules import LONGEST_TITLE
from evaluation.cycle.opinion.states import Nature, OpinionState, fields_of
from evaluation.cycle.opinion.topics.proposing import split_words
from evaluation.cycle.opinion.transitions import (
    ADD_WORDS,
    ARRANGE,
    ARRANGE_ABOUT_NOBODY,
    REMOVE_WORDS,
)
from evaluation.cycle.plan.models import Assessment, Plan

_PUT_AWAY = (OpinionState.SET_ASIDE, OpinionState.REFERRED)


@dataclass(frozen=True, slots=True)
class Placing:
    """Where some opinions stand in the summary, and what they are.

    nature   undecided: each stays what it is
    title    of their group; None: they stay where they are
    topic    the id of the group that gets the title; None: a new one
    label    their topic across the plan; None: each keeps its own
    """

    opinions: Sequence[int]
    nature: Nature
    title: str | None = None
    topic: int | None = None
    stand_alone: bool = False
    label: str | None = None

    @property
    def values(self) -> dict[str, object]:
        """Return the fields that say what the opinions are."""
        label = {} if self.label is None else {"label": clean_label(self.label), "stands_alone": not self.label}
        return {**fields_of(self.nature), **label}


def clean_label(typed: str) -> str:
    """Return a topic as it is stored: papers print it, so people's numbers are masked. Raises TextTooLong."""
    return without_numbers(clean_text(typed, LONGEST_TITLE))


@action(ARRANGE)
def arrange_opinions(
    *, assessment: Assessment, placings: Sequence[Placing], by: Membership
) -> Logged[list[int | None]]:
    """Group, move, merge and title opinions, and say what they are. It releases none. Returns each placing's topic.

    An emptied topic stays stored, and no list shows it. Raises CarriesItem, TitleMissing, TextTooLong.
    """
    topics = {topic.pk: topic for topic in assessment.topics.all()}
    standing = assessment.opinions.exclude(state__in=_PUT_AWAY)
    movable = standing.filter(handler(by))
    grouped = dict(standing.exclude(topic=None).values_list("pk", "topic"))
    homes: list[int | None] = []
    for placing in placings:
        values = placing.values
        topic = None
        if placing.title is not None:
            _check_links(placing, grouped)
            topic = topics.get(placing.topic or 0) or OpinionTopic(assessment=assessment, order=len(topics) + 1)
            _entitle(topic, placing.title)
            topics[topic.pk] = topic
        if topic or placing.stand_alone:
            values["topic"] = topic
        movable.filter(pk__in=placing.opinions).update(**values)
        homes.append(topic.pk if topic else None)
    return Logged(homes, {"opinions": sum(len(placing.opinions) for placing in placings)} if placings else None)


@action(ARRANGE_ABOUT_NOBODY)
def arrange_about_nobody(*, plan: Plan, placings: Sequence[Placing], by: Membership) -> Logged[None]:
    """Give opinions that concern no deputy their kind and topic. They form no groups. Raises NeedsSubject."""
    movable = plan.opinions_about_nobody.exclude(state__in=_PUT_AWAY).filter(handler(by))
    for placing in placings:
        placed = movable.filter(pk__in=placing.opinions)
        if placing.nature == Nature.PROBLEM and placed.filter(state=OpinionState.KEPT).exists():
            raise NeedsSubject
        placed.update(**placing.values)
    return Logged(None, {"opinions": sum(len(placing.opinions) for placing in placings)} if placings else None)


def _check_links(placing: Placing, grouped: Mapping[int, int]) -> None:
    """An item answers the topic of the one opinion that it names, so it would go along and answer the wrong one."""
    moving = set(placing.opinions)
    staying = {topic for number, topic in grouped.items() if number not in moving} - {placing.topic}
    leaving = [number for number in moving if grouped.get(number) in staying]
    if leaving and is_cited(Opinion.objects.filter(pk__in=leaving)):
        raise CarriesItem


def _entitle(topic: OpinionTopic, typed: str) -> None:
    title = clean_label(typed)
    if not title:
        raise TitleMissing
    if title != topic.title:
        topic.title = title
        topic.save()


@action(ADD_WORDS)
def add_topic_words(
    *, congress: Congress, title: str, words: str, by: Membership, replaces: str = "", is_public: bool | None = None
) -> Logged[OwnTopic]:
    """Add words to a topic, which is new if no topic has the title. `replaces` is the title of a corrected entry."""
    OwnTopic.objects.filter(congress=congress, title=replaces).delete()
    topic, _is_new = OwnTopic.objects.get_or_create(congress=congress, title=clean_text(title, LONGEST_TITLE))
    topic.words = " ".join(split_words(f"{topic.words} {clean_text(words, LONGEST)}"))
    topic.is_public = topic.is_public if is_public is None else is_public
    topic.save(update_fields=["words", "is_public"])
    return Logged(topic, {"title": topic.title})


@action(REMOVE_WORDS)
def remove_topic_words(*, congress: Congress, title: str, by: Membership) -> Logged[None]:
    """Take back all that the office added under this title."""
    removed, _by_model = OwnTopic.objects.filter(congress=congress, title=title).delete()
    return Logged(None, {"title": title} if removed else None)
