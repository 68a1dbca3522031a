"""What papers count of all that was raised, and 征求意见汇总表. They read the one gathering."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import chain

from django.utils import timezone

from documents.facts import ChannelRow, OpinionSummary, TopicRow
from documents.statements.feedback import REFERRED, SET_ASIDE
from documents.statements.raised import ByKind, OfKind
from evaluation.base.core.texts import bare
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.papers import channel_words
from evaluation.cycle.opinion.queries import closing_of
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.days import span_words
from evaluation.cycle.plan.papers.facts import about, round_of
from evaluation.cycle.result.raised.gathering import (
    BALLOT,
    NO_SUBJECT,
    Assessments,
    Raised,
    RaisedState,
    once_each,
)
from evaluation.cycle.result.raised.settling import turns_in_the_hall
from evaluation.cycle.result.raised_counts import as_told, is_counted


@dataclass(frozen=True, slots=True)
class RaisedCounts:
    """What was `collected` or `voiced` in the hall and on ballots, whatever became of it.

    An opinion counts once, however many subjects it is about. A paper about several deputies may tell how many of
    each were referred to another body, and no more of them.
    """

    collected: list[Opinion]
    natures: Counter[Nature]  # of the collected ones; empty while one of them waits
    voiced: int
    referred: int  # of the collected ones
    voiced_referred: int
    may_have_problem: bool  # one names a problem, or has not been read
    problems: Counter[RaisedState] = field(default_factory=Counter)  # collected and voiced ones
    has_late_opinion: bool = False  # one was heard on the day of its subject's meeting, or after it
    on_ballots: int = 0  # of the voiced ones
    entries: Sequence[Raised] = ()  # all that count, with one for each subject

    @property
    def carried(self) -> int:
        """Count the collected ones that followed a deputy from an earlier year."""
        return sum(opinion.is_carried for opinion in self.collected)

    @property
    def by_kind(self) -> ByKind:
        """Return the collected and the voiced ones by their kind."""
        entries = once_each(self.entries)
        kinds: dict[Nature, list[Raised]] = defaultdict(list)
        for raised in filter(_is_read, entries):
            kinds[raised.nature].append(raised)
        return ByKind(
            conduct=_of_kind(kinds[Nature.PROBLEM]),
            public=_of_kind(kinds[Nature.PUBLIC]),
            praise=len(kinds[Nature.PRAISE]),
            general=len(kinds[Nature.OTHER]),
            unread=sum(not _is_read(raised) for raised in entries),
        )

    def only_about(self, subjects: Collection[int]) -> int:
        """Count the collected ones that are about none but these assessments."""
        about_others = {raised.statement for raised in self.entries if raised.assessment_id not in subjects}
        return len({raised.statement for raised in self.entries if raised.is_collected} - about_others)


def _is_read(raised: Raised) -> bool:
    return bool(raised.wording) or raised.state != RaisedState.WAITING


def _of_kind(entries: Sequence[Raised]) -> OfKind:
    """Count entries of one kind. The topic of one that is not passed on stays with the office, as its words do."""
    topics = Counter(raised.topic for raised in entries if raised.is_passed_on and raised.topic)
    states = Counter(raised.state for raised in entries)
    return OfKind(
        count=len(entries),
        topics=tuple(topics.most_common()),
        referred=states[RaisedState.REFERRED],
        set_aside=states[RaisedState.SET_ASIDE],
    )


def count_raised(assessments: Assessments, plans: Sequence[int] = ()) -> RaisedCounts:
    """Count for all these subjects together, with the opinions about nobody in `plans`. Up to five queries."""
    gathered = as_told(assessments, plans)
    about_nobody = gathered.pop(NO_SUBJECT, [])
    counted = list(filter(is_counted, chain(*gathered.values(), about_nobody)))
    entries = once_each(counted)
    referred = [raised.is_collected for raised in entries if raised.state == RaisedState.REFERRED]
    collected = _opinions(entries)
    read = list(filter(_is_read, entries))
    return RaisedCounts(
        collected=collected,
        natures=Counter(() if _unread(entries) else (raised.nature for raised in entries if raised.is_collected)),
        voiced=sum(not raised.is_collected for raised in entries),
        referred=referred.count(True),
        voiced_referred=referred.count(False),
        may_have_problem=len(read) < len(entries) or any(raised.is_problem for raised in read),
        problems=Counter(raised.state for raised in read if raised.is_problem),
        has_late_opinion=bool(collected) and _has_late(_opinions(counted), assessments),
        on_ballots=sum(raised.source == BALLOT for raised in entries),
        entries=counted,
    )


def _unread(entries: Iterable[Raised]) -> int:
    return sum(one.is_collected and one.state == RaisedState.WAITING and not one.wording for one in entries)


def _opinions(entries: Iterable[Raised]) -> list[Opinion]:
    return [raised.origin for raised in entries if isinstance(raised.origin, Opinion)]


def _has_late(opinions: Iterable[Opinion], assessments: Assessments) -> bool:
    """For an opinion about nobody, or about a subject who had no meeting, the last meeting of the others counts."""
    met = {about: timezone.localdate(turn.meeting.starts_at) for about, turn in turns_in_the_hall(assessments).items()}
    last = max(met.values(), default=date.max)
    return any(opinion.heard_on >= met.get(opinion.assessment_id or NO_SUBJECT, last) for opinion in opinions)


def listed_words(raised: Raised) -> str:
    """Return the wording of an entry of `as_told`, with a mark if it was referred or set aside after its letter."""
    if not raised.is_put_away:
        return raised.wording
    return f"{bare(raised.wording)}（{REFERRED if raised.state == RaisedState.REFERRED else SET_ASIDE}）"


def opinion_summary(assessment: Assessment) -> OpinionSummary:
    """征求意见汇总表: topics first, then the other wordings. Its period is that in which its opinions were heard."""
    closing = closing_of(assessment)
    entries = as_told([assessment.pk])[assessment.pk]
    collected = [raised for raised in entries if raised.is_collected and is_counted(raised)]
    worded = [raised for raised in collected if raised.wording]
    days = [opinion.heard_on for opinion in _opinions(collected)]
    lines: dict[tuple[int, ...], list[Raised]] = defaultdict(list)
    first: dict[str, int] = {}
    for raised in worded:
        topic = None if raised.is_put_away else getattr(raised.origin, "topic", None)
        place = (0, topic.order, topic.pk) if topic else (1, first.setdefault(bare(listed_words(raised)), len(first)))
        lines[*place, raised.is_public].append(raised)
    return OpinionSummary(
        round=round_of(assessment.plan),
        made_on=max([timezone.localdate(closing.closed_at), *days]) if closing else None,
        **about(assessment),
        period=span_words(min(days), max(days), assessment.plan.year) if days else "",
        channels=tuple(ChannelRow(channel=channel, count=count) for channel, count in _channels(collected).items()),
        topics=tuple(_line(lines[place]) for place in sorted(lines)),
        withheld=len(collected) - len(worded) - _unread(entries),
        unread=_unread(entries),
    )


def _channels(entries: Iterable[Raised]) -> Counter[str]:
    return Counter(channel_words(raised.source) for raised in entries)


def _line(entries: Sequence[Raised]) -> TopicRow:
    first = entries[0]
    return TopicRow(
        title=first.title if first.title and not first.is_put_away else listed_words(first),
        count=len(entries),
        channels="、".join(f"{channel}{count}" for channel, count in _channels(entries).items()),
        problem=any(raised.is_problem for raised in entries),
        public=first.is_public,
        praise=all(raised.nature == Nature.PRAISE for raised in entries),
    )
