"""Proposes a topic for each opinion that has none, where several about one subject name the same matter."""

from collections import Counter
from collections.abc import Collection
from typing import NamedTuple

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.opinion.topics.proposing import Topic, TopicList


class Proposal(NamedTuple):
    """`listed` is the entry of the list of topics. `own_titles` holds what the office has called it, by nature."""

    listed: Topic
    own_titles: dict[Nature, str]

    def title_for(self, nature: Nature) -> str:
        """Return the title for an opinion of this nature, or nothing if the topic would contradict it."""
        if nature in self.own_titles:
            return self.own_titles[nature]
        if nature in {Nature.PROBLEM, Nature.PRAISE}:
            return self.listed.title if self.listed.is_praise == (nature == Nature.PRAISE) else ""
        neutral = self.listed.without_problem() or (self.listed if nature == Nature.UNDECIDED else None)
        return neutral.title if neutral else ""


def propose_topics(opinions: Collection[Opinion], topics: TopicList) -> dict[int, Proposal]:
    """Return the proposals by the ID of their opinion. `opinions` are all that wait or were passed on."""
    listed = {opinion: topic for opinion in opinions if (topic := topics.topic_of(_words_of(opinion)))}
    named = Counter((opinion.assessment_id, topic) for opinion, topic in listed.items())
    proposals: dict[tuple[int, Topic], Proposal] = {}
    by_opinion = {}
    for opinion, topic in listed.items():
        proposal = proposals.setdefault((opinion.assessment_id, topic), Proposal(topic, {}))
        if opinion.topic:
            proposal.own_titles.setdefault(opinion.nature, opinion.topic.title)
        elif named[opinion.assessment_id, topic] > 1 and not opinion.stands_alone:
            by_opinion[opinion.pk] = proposal
    return by_opinion


def _words_of(opinion: Opinion) -> str:
    """The parts of a split opinion have the same own words, so those count only where a title took their place."""
    return opinion.own_words if opinion.topic and opinion.text == opinion.topic.title else opinion.text
