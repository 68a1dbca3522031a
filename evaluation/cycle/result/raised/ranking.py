"""Ranks the topics of what was passed on in a plan, across all its deputies."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.result.hooks import TOPICS_OF_MATTERS
from evaluation.cycle.result.raised.gathering import Raised, once_each

_ASKING = (Nature.PROBLEM, Nature.PUBLIC)


@dataclass(frozen=True, slots=True)
class RankedTopic:
    """What was passed on with one topic and one kind. `entries` has one for each deputy whom a thing is about."""

    topic: str
    nature: Nature
    entries: list[Raised]

    @property
    def count(self) -> int:
        return len(once_each(self.entries))

    @property
    def villages(self) -> list[tuple[str, int]]:
        """Return how many came from each place, the most first. It is for the office alone."""
        places = (raised.origin.place for raised in once_each(self.entries) if isinstance(raised.origin, Opinion))
        return Counter(filter(None, places)).most_common()


def with_topics_of_matters(plan_id: int, entries: Sequence[Raised]) -> list[Raised]:
    """Return the entries of a plan, where each that is in a matter has the topic which the office gave that matter."""
    public = [raised for raised in entries if raised.is_public]
    topics = TOPICS_OF_MATTERS.answer(plan_id, public) if public else {}
    return [replace(raised, matters_topic=topics[raised.key]) if raised.key in topics else raised for raised in entries]


def rank_topics(entries: Iterable[Raised]) -> list[RankedTopic]:
    """Return the topics of those that were passed on: problems and public matters first, each by its count.

    What has no topic comes last among its like.
    """
    by_topic: dict[tuple[str, Nature], list[Raised]] = defaultdict(list)
    for raised in entries:
        if raised.is_passed_on:
            by_topic[raised.topic, raised.nature].append(raised)
    topics = (RankedTopic(topic, nature, members) for (topic, nature), members in by_topic.items())
    return sorted(topics, key=lambda ranked: (ranked.nature not in _ASKING, not ranked.topic, -ranked.count))
