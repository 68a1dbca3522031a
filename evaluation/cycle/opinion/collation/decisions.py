"""The opinions about one subject as the office collates them: what it has decided, and proposals for the rest."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from django.db.models import Q

from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.marking import Marker, Marking, markers_of
from evaluation.cycle.opinion.models import Opinion, OpinionTopic
from evaluation.cycle.opinion.queries import handler, topics_of_office
from evaluation.cycle.opinion.rules import LONGEST_TITLE
from evaluation.cycle.opinion.states import Nature, OpinionState
from evaluation.cycle.opinion.topics.proposing import Topic, TopicList
from evaluation.cycle.plan.models import Assessment

READ = ("assessment", "text", "original", "is_checked", "is_problem", "is_praise", "stands_alone", "topic", "state")


@dataclass(frozen=True, slots=True)
class Entry:
    """One opinion. `marking` is None once the office has looked at it; `listed` is the topic that its words name."""

    opinion: Opinion
    marking: Marking | None
    listed: Topic | None
    nature: Nature

    @property
    def is_held(self) -> bool:
        return self.opinion.is_waiting and bool(self.marking)

    @property
    def is_undecided(self) -> bool:
        return self.nature == Nature.UNDECIDED

    @property
    def wording(self) -> str:
        return self.marking.wording if self.marking else self.opinion.text


@dataclass(slots=True)
class Group:
    """A line of the summary. Without `topic` it is only proposed."""

    title: str
    topic: int | None = None
    listed_as: str = ""
    entries: list[Entry] = field(default_factory=list)

    @property
    def key(self) -> str:
        return f"t{self.topic}" if self.topic else f"p{self.entries[0].opinion.pk}"

    @property
    def nature(self) -> Nature:
        return weightiest(entry.nature for entry in self.entries)

    @property
    def numbers(self) -> list[int]:
        return [entry.opinion.pk for entry in self.entries]

    @property
    def awaits_acceptance(self) -> bool:
        """Whether it shows released opinions that papers still list singly."""
        return any(not (entry.opinion.is_waiting or entry.opinion.topic_id) for entry in self.entries)


class _Stored(NamedTuple):
    """What a collation reads from the database."""

    marker: Marker
    topic_list: TopicList
    opinions: list[Opinion]
    topics: list[OpinionTopic]


def _read(assessments: Sequence[Assessment], by: Membership | None) -> list[_Stored]:
    """For subjects of one congress, in four queries. With `by`, only the opinions that this person handles."""
    markers, listed = markers_of(assessments), topics_of_office(assessments[0].plan.congress_id)
    stored = {assessment.pk: _Stored(markers[assessment], listed, [], []) for assessment in assessments}
    for opinion in Opinion.objects.filter(handler(by) if by else Q(), assessment__in=stored).only(
        *READ, "state_reason"
    ):
        stored[opinion.assessment_id].opinions.append(opinion)
    for topic in OpinionTopic.objects.filter(assessment__in=stored):
        stored[topic.assessment_id].topics.append(topic)
    return list(stored.values())


class Collation:
    """Each opinion is in one of `held`, `groups`, `singles` and `put_away`, in the order of arrival. Saves nothing."""

    def __init__(self, assessment: Assessment, stored: _Stored | None = None, by: Membership | None = None) -> None:
        self.assessment, self.parts = assessment, [self]
        marker, self._topics, opinions, topics = stored or _read([assessment], by)[0]
        self.entries: dict[int, Entry] = {}
        self.held: list[Entry] = []
        self.put_away: list[Entry] = []
        others = []
        for opinion in opinions:
            nature = nature_of(opinion)
            listed = _fitting(self._topics.topic_of(opinion.text), nature)
            marking = None if opinion.is_checked else marker(opinion.text)
            entry = self.entries[opinion.pk] = Entry(opinion, marking, listed, nature)
            if opinion.state in {OpinionState.SET_ASIDE, OpinionState.REFERRED}:
                self.put_away.append(entry)
            elif entry.is_held:
                self.held.append(entry)
            else:
                others.append(entry)
        self.groups = self._group(others, topics)
        grouped = {number for group in self.groups for number in group.numbers}
        self.singles = [entry for entry in others if entry.opinion.pk not in grouped]

    def _group(self, entries: list[Entry], topics: list[OpinionTopic]) -> list[Group]:
        in_use = {entry.opinion.topic_id for entry in entries}
        stored = {topic.pk: Group(topic.title, topic.pk, topic.listed_as) for topic in topics if topic.pk in in_use}
        for entry in entries:
            if entry.opinion.topic_id:
                stored[entry.opinion.topic_id].entries.append(entry)
        # only what is said to be the same kind is proposed for one line
        proposed = {(group.listed_as, group.nature): group for group in stored.values() if group.listed_as}
        for entry in entries:
            if not (entry.opinion.topic_id or entry.opinion.stands_alone):
                shared = _likeness(entry)
                title = entry.listed.title if entry.listed else " ".join(entry.wording.split())[:LONGEST_TITLE]
                proposed.setdefault((shared, entry.nature), Group(title, listed_as=shared)).entries.append(entry)
        new = [group for group in proposed.values() if not group.topic and len(group.entries) > 1]
        return sorted([*stored.values(), *new], key=lambda group: group.numbers[0])

    def title_as(self, group: Group, nature: Nature) -> str:
        """The title that fits a group once it is of this nature; empty where the office has typed its own."""
        named = (entry for entry in group.entries if entry.listed and entry.listed.title == group.title)
        topic = next((self._topics.topic_of(entry.opinion.text) for entry in named), None)
        fitting = _fitting(topic, nature) or _fitting(topic, Nature.OTHER)
        return fitting.title if fitting else ""

    @property
    def order(self) -> list[int]:
        """The opinions from the top of the screen to its end."""
        entries = list(self.held)
        for part in self.parts:
            entries += [*(entry for group in part.groups for entry in group.entries), *part.singles]
        return [entry.opinion.pk for entry in (*entries, *self.put_away)]


class JointCollation(Collation):
    """Several subjects of one plan on one screen. `parts` has the collation of each; `assessment` is the first."""

    def __init__(self, assessments: Sequence[Assessment], by: Membership | None = None) -> None:
        stored = _read(assessments, by)
        self.assessment, self._topics = assessments[0], stored[0].topic_list
        self.parts = [Collation(*part) for part in zip(assessments, stored, strict=True)]
        self.entries = {number: entry for part in self.parts for number, entry in part.entries.items()}
        self.held = [entry for part in self.parts for entry in part.held]
        self.groups = [group for part in self.parts for group in part.groups]
        self.singles = [entry for part in self.parts for entry in part.singles]
        self.put_away = [entry for part in self.parts for entry in part.put_away]


def _fitting(listed: Topic | None, nature: Nature) -> Topic | None:
    """A title never contradicts what the opinion is said to be, and calls nothing a problem that is undecided."""
    if listed is None:
        return None
    if nature in {Nature.PROBLEM, Nature.PRAISE}:
        return listed if listed.is_praise == (nature == Nature.PRAISE) else None
    return listed.without_problem() or (listed if nature == Nature.UNDECIDED else None)


def _likeness(entry: Entry) -> str:
    """What the opinions of a proposed group share: a topic of the list, or else all their letters."""
    letters = "".join(filter(str.isalnum, entry.wording.casefold())) or entry.wording
    return entry.listed.title if entry.listed else letters[:LONGEST_TITLE]


def nature_of(opinion: Opinion) -> Nature:
    """What the voter or the office has said. One that was released without a word counts as a general opinion."""
    if opinion.is_problem:
        return Nature.PROBLEM
    if opinion.is_waiting and opinion.is_praise is None:
        return Nature.UNDECIDED
    return Nature.PRAISE if opinion.is_praise else Nature.OTHER


def weightiest(natures: Iterable[Nature]) -> Nature:
    present = set(natures)
    return next(nature for nature in Nature if nature in present)
