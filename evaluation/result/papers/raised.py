"""What papers count of all that was raised, and 征求意见汇总表. They read the one gathering."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import chain

from documents.facts import ChannelRow, OpinionSummary, TopicRow
from evaluation.opinion.models import Opinion
from evaluation.opinion.papers import channel_words
from evaluation.opinion.queries import closing_of
from evaluation.opinion.states import Nature
from evaluation.plan.models import Assessment
from evaluation.plan.papers.days import day_of, span_words
from evaluation.plan.papers.facts import about, round_of
from evaluation.plan.queries import schedule_of
from evaluation.plan.states import Stage
from evaluation.result.raised.gathering import Assessments, Raised, RaisedState
from evaluation.result.raised_counts import as_told, is_counted


@dataclass(frozen=True, slots=True)
class RaisedCounts:
    """What was `collected` before the meeting or `voiced` in the hall and on ballots, whatever became of it.

    A paper about several deputies may tell how many of each were referred to another body, and no more of them.
    """

    collected: list[Opinion]
    natures: Counter[Nature]  # of the collected ones
    voiced: int
    referred: int  # of the collected ones
    voiced_referred: int
    has_problem: bool


def count_raised(assessments: Assessments) -> RaisedCounts:
    """Count for all these subjects together. Up to four queries."""
    entries = list(filter(is_counted, chain.from_iterable(as_told(assessments).values())))
    referred = [raised.is_collected for raised in entries if raised.state == RaisedState.REFERRED]
    return RaisedCounts(
        collected=[raised.origin for raised in entries if isinstance(raised.origin, Opinion)],
        natures=Counter(raised.nature for raised in entries if raised.is_collected),
        voiced=sum(not raised.is_collected for raised in entries),
        referred=referred.count(True),
        voiced_referred=referred.count(False),
        has_problem=any(raised.is_problem for raised in entries),
    )


def opinion_summary(assessment: Assessment) -> OpinionSummary:
    """征求意见汇总表, of the collection before the meeting: topics first, then what was said once."""
    span, closing = schedule_of(assessment.plan).get(Stage.OPINIONS), closing_of(assessment)
    entries = as_told([assessment.pk])[assessment.pk]
    collected = [raised for raised in entries if raised.is_collected and is_counted(raised)]
    worded = [raised for raised in collected if raised.wording]
    # one that was taken back has left its group, but stood under its title
    by_title = {topic.title: topic for topic in assessment.topics.all()} if any(one.reason for one in worded) else {}
    lines: dict[tuple[int, ...], list[Raised]] = defaultdict(list)
    for place, raised in enumerate(worded):
        topic = getattr(raised.origin, "topic", None) or by_title.get(raised.title)
        lines[(0, topic.order, topic.pk) if topic else (1, place)].append(raised)
    return OpinionSummary(
        round=round_of(assessment.plan),
        made_on=day_of(closing.closed_at) if closing else None,
        **about(assessment),
        period=span_words(*span) if span else "",
        channels=tuple(ChannelRow(channel=channel, count=count) for channel, count in _channels(collected).items()),
        topics=tuple(_line(lines[place]) for place in sorted(lines)),
        withheld=len(collected) - len(worded),
    )


def _channels(entries: Iterable[Raised]) -> Counter[str]:
    return Counter(channel_words(raised.source) for raised in entries)


def _line(entries: Sequence[Raised]) -> TopicRow:
    return TopicRow(
        title=entries[0].title or entries[0].wording,
        count=len(entries),
        channels="、".join(f"{channel}{count}" for channel, count in _channels(entries).items()),
        problem=any(raised.is_problem for raised in entries),
    )
