"""Which topic an opinion is about, told by its everyday words. Pure and offline; it only proposes."""

import re
import tomllib
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.opinion.topics.praise import only_praises

FILE = Path(__file__).with_name("usual_topics.toml")
READ = 500  # characters; what a longer text is about is said by then

# What a sign of a topic weighs. The heaviest decides, each further one adds a little, and a tie goes to the first.
OWN_WORD, OF_PLACE, CLEAR, FAR_APART, IN_PASSING, FURTHER = 6.0, 5.5, 4.0, 3.0, 2.0, 0.4

_PLACE = re.compile(
    "[边旁口]|门[口前外]|附近|周[边围]|对面|[后前]面|两[边侧旁]|那边|一带"
)  # 路边的垃圾 is about no road
_CLAUSE_END = re.compile(r"[，。；！？,;!?\n]")


@dataclass(frozen=True, slots=True)
class Topic:
    """An entry of the list. `usual_topics.toml` explains the fields; `own_words` are those that an office added."""

    title: str
    words: tuple[str, ...] = ()
    things: tuple[str, ...] = ()
    troubles: tuple[str, ...] = ()
    own_words: tuple[str, ...] = ()
    is_place: bool = False
    is_praise: bool = False
    is_public: bool = True

    @property
    def nature(self) -> Nature:
        """Return the kind that opinions on this topic usually have."""
        return Nature.PRAISE if self.is_praise else Nature.PUBLIC if self.is_public else Nature.PROBLEM

    def without_problem(self) -> Topic | None:
        """The topic for an opinion that is said to be no problem. A title that is itself a reproach has none."""
        if self.is_praise:
            return self
        matter = self.title.removesuffix("问题")
        return replace(self, title=f"关于{matter}的意见") if matter != self.title else None


class Mention(NamedTuple):
    word: str
    start: int
    end: int


class TopicList:
    def __init__(self, topics: Iterable[Topic], other_words: Iterable[str] = ()) -> None:
        self.topics = list(topics)
        self._praise = next((topic for topic in self.topics if topic.is_praise), None)
        self._topics_with: dict[str, list[Topic]] = {word: [] for word in other_words}
        for topic in self.topics:
            for word in {*topic.words, *topic.things, *topic.own_words}:
                self._topics_with.setdefault(word, []).append(topic)
        self._beginning_with: dict[str, list[str]] = defaultdict(list)
        for word in sorted(self._topics_with, key=len, reverse=True):
            self._beginning_with[word[0]].append(word)
        self.topic_of = lru_cache(maxsize=2048)(self._topic_of)  # the screen asks again after each step

    def _topic_of(self, text: str) -> Topic | None:
        """Thanks for a matter are praise, and a wish that ends in thanks is about its matter."""
        text = text[:READ].casefold()
        mentions = list(self._mentions(text))
        named = {topic.title: topic for mention in mentions for topic in self._topics_with[mention.word]}
        ranks = {title: rank for title, topic in named.items() if (rank := _rank(topic, mentions, text))}
        spans: dict[bool, list[tuple[int, int]]] = {True: [], False: []}
        for mention in mentions:
            for topic in self._topics_with[mention.word]:
                if topic.title in ranks:
                    spans[topic.is_praise].append((mention.start, mention.end))
        if only_praises(text, kind_words=spans[True], matters=spans[False]):
            return self._praise
        best = max((title for title in ranks if not named[title].is_praise), key=ranks.__getitem__, default=None)
        return named[best] if best else None

    def _mentions(self, text: str) -> Iterator[Mention]:
        """The known words of the text, without those that lie inside a longer one."""
        reached = 0
        for start, sign in enumerate(text):
            word = next((word for word in self._beginning_with.get(sign, ()) if text.startswith(word, start)), "")
            if word and start + len(word) > reached:
                reached = start + len(word)
                yield Mention(word, start, reached)


def _rank(topic: Topic, mentions: Sequence[Mention], text: str) -> tuple[float, int] | None:
    others = {mention.start for mention in mentions if mention.word not in (*topic.words, *topic.things)}
    weights = ((_weigh(topic, mention, text, qualifies=mention.end in others), mention) for mention in mentions)
    signs = [(weight, -mention.start, mention.word) for weight, mention in weights if weight]
    if not signs:
        return None
    weight, place, _word = max(signs)
    return weight + FURTHER * (len({word for _weight, _place, word in signs}) - 1), place


def _weigh(topic: Topic, mention: Mention, text: str, *, qualifies: bool) -> float:
    """`qualifies`: another topic's word follows at once. 人行道井盖 is about no pavement."""
    if mention.word in topic.own_words:
        return OWN_WORD
    in_passing = not topic.is_place and (
        _PLACE.match(text, mention.end) or (qualifies and mention.word in topic.things)
    )
    weight = CLEAR if mention.word in topic.words else 0.0
    if mention.word in topic.things or (topic.is_place and weight):
        before, after = _CLAUSE_END.split(text[: mention.start])[-1], _CLAUSE_END.split(text[mention.end :])[0]
        if any(trouble in before + mention.word + after for trouble in topic.troubles):
            weight = OF_PLACE if topic.is_place else CLEAR
        elif any(trouble in text for trouble in topic.troubles):
            weight = max(weight, CLEAR if topic.is_place else FAR_APART)
    return min(weight, IN_PASSING) if in_passing else weight


def split_words(typed: str) -> tuple[str, ...]:
    return tuple(dict.fromkeys(filter(None, re.split(r"[\s,，、;；]+", typed.casefold()))))


@cache
def _usual() -> dict[str, Any]:
    return tomllib.loads(FILE.read_text(encoding="utf-8"))


@lru_cache(maxsize=16)
def topic_list(additions: tuple[tuple[str, str, bool | None], ...] = ()) -> TopicList:
    """The usual topics, with an office's additions as (title, words, is_public). Its words win over the usual ones."""
    topics = {}
    for entry in _usual()["topic"]:
        lists = {key: split_words(entry[key]) for key in ("words", "things", "troubles") if key in entry}
        topics[entry["title"]] = Topic(**entry | lists)
    for title, words, is_public in additions:
        topic = replace(topics.get(title, Topic(title)), own_words=split_words(words))
        topics[title] = topic if is_public is None else replace(topic, is_public=is_public)
    return TopicList(topics.values(), split_words(_usual()["other_words"]))
