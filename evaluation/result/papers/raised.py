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
from evaluation.result.raised.gathering import Assessments, Raised, RaisedState, everything_raised, passed_on


@dataclass(frozen=True, slots=True)
class RaisedCounts:
    """What was passed on, as `collected` before the meeting or `voiced` in the hall and on ballots.

    A paper about several deputies may tell how many were `referred` to another body, and no more of them.
    """

    collected: list[Opinion]
    natures: Counter[Nature]  # of the collected ones
    voiced: int
    referred: int


def count_raised(assessments: Assessments) -> RaisedCounts:
    """Count for all these subjects together. Three queries."""
    entries = list(chain.from_iterable(everything_raised(assessments).values()))
    passed = [raised for raised in entries if raised.is_passed_on]
    return RaisedCounts(
        collected=[raised.origin for raised in passed if isinstance(raised.origin, Opinion)],
        natures=Counter(raised.nature for raised in passed if raised.is_collected),
        voiced=sum(not raised.is_collected for raised in passed),
        referred=sum(raised.state == RaisedState.REFERRED for raised in entries),
    )


def opinion_summary(assessment: Assessment) -> OpinionSummary:
    """征求意见汇总表, of the collection before the meeting: topics first, then what was said once."""
    span, closing = schedule_of(assessment.plan).get(Stage.OPINIONS), closing_of(assessment)
    collected = [raised for raised in passed_on([assessment.pk])[assessment.pk] if raised.is_collected]
    lines: dict[tuple[int, ...], list[Raised]] = defaultdict(list)
    for place, raised in enumerate(collected):
        topic = getattr(raised.origin, "topic", None)
        lines[(0, topic.order, topic.pk) if topic else (1, place)].append(raised)
    return OpinionSummary(
        round=round_of(assessment.plan),
        made_on=day_of(closing.closed_at) if closing else None,
        **about(assessment),
        period=span_words(*span) if span else "",
        channels=tuple(ChannelRow(channel=channel, count=count) for channel, count in _channels(collected).items()),
        topics=tuple(_line(lines[place]) for place in sorted(lines)),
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
