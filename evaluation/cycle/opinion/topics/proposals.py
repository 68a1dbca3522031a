"""Proposes the topic and the kind of something that was raised. Pure: nothing is stored until the clerk saves it."""

from collections import Counter, defaultdict
from collections.abc import Iterable

from evaluation.cycle.opinion.rules import doubts_about
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.opinion.topics.proposing import Topic, TopicList


class Proposer:
    """Proposes from the office's list of topics, and from what the office has called those topics in this plan."""

    def __init__(self, topics: TopicList, labelled: Iterable[tuple[str, str]], *, about_deputies: bool) -> None:
        """`labelled` holds the words and the topic of what the plan has so far."""
        self.topics, self.about_deputies = topics, about_deputies
        titles = {form.title for topic in topics.topics for form in (topic, topic.without_problem()) if form}
        self._own_titles: dict[Topic, Counter[str]] = defaultdict(Counter)
        for words, label in labelled:
            if label and label not in titles and (listed := topics.topic_of(words)):
                self._own_titles[listed][label] += 1

    def nature_of(self, words: str, *, has_subject: bool, names_problem: bool = False) -> Nature:
        """Return the proposed kind. With `names_problem`, its source calls it a problem without saying whose.

        A department answers for public matters itself, so there they are its own problems.
        """
        if has_subject and "accusation" in doubts_about(words):
            return Nature.PROBLEM
        listed = self.topics.topic_of(words)
        if listed and listed.is_praise and not names_problem:
            return Nature.PRAISE
        matter = None if listed is None or listed.is_praise else listed
        if not has_subject:
            return Nature.OTHER if matter and not matter.is_public else Nature.PUBLIC
        if matter and matter.is_public and self.about_deputies:
            return Nature.PUBLIC
        return Nature.PROBLEM if matter or names_problem else Nature.OTHER

    def topic_of(self, words: str, nature: Nature, *, has_subject: bool = True) -> str:
        """Return the topic for these words as this kind, or nothing if there is none or it contradicts the kind."""
        listed = self.topics.topic_of(words)
        if listed is None or (listed.is_praise != (nature == Nature.PRAISE) and nature != Nature.OTHER):
            return ""
        if own_titles := self._own_titles.get(listed):
            return own_titles.most_common(1)[0][0]
        fitting = listed.without_problem() if nature == Nature.OTHER and has_subject else listed
        return fitting.title if fitting else ""
