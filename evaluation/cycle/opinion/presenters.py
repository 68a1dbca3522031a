"""What pages show about opinions."""

from collections import Counter

from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.models import Recording
from evaluation.base.core.recording import (
    recordings_of,
)
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.models import CollectionClosing, Opinion
from evaluation.cycle.opinion.queries import SummaryLine, closing_of, summaries_with_wordings, waiting, waiting_for
from evaluation.cycle.opinion.states import Channel, OpinionState
from evaluation.cycle.opinion.transitions import REOPEN
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.presenters.plan import history_of_closings
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.plan.steps import has_step

MOST_TOPICS = 12


class OpinionsPage:
    """The opinions about one deputy, as those who moderate them see them."""

    def __init__(self, assessment: Assessment, reader: Membership | None = None) -> None:
        self.assessment, self.reader = assessment, reader
        self.subject = assessment.subject
        self.rules = Rules.of(assessment.plan.parameters)

    @cached_property
    def opinions(self) -> list[Opinion]:
        return list(self.assessment.opinions.select_related("topic"))

    @cached_property
    def quarantined(self) -> list[Opinion]:
        """Those that wait for the reader."""
        unread = waiting_for(self.reader) if self.reader else waiting()
        return list(unread.filter(assessment=self.assessment))

    @property
    def set_aside(self) -> list[Opinion]:
        return [opinion for opinion in self.opinions if opinion.state == OpinionState.SET_ASIDE]

    @cached_property
    def kept_opinions(self) -> list[Opinion]:
        return [opinion for opinion in self.opinions if opinion.state == OpinionState.KEPT]

    @cached_property
    def summary(self) -> list[tuple[str, int]]:
        return [(line.words, line.times) for line in self.lines]

    @cached_property
    def lines(self) -> list[SummaryLine]:
        """As the deputy reads them."""
        return summaries_with_wordings([self.assessment])[self.assessment]

    @cached_property
    def closing(self) -> CollectionClosing | None:
        return closing_of(self.assessment)

    @property
    def is_open(self) -> bool:
        """Whether anything can still come in, and so whether there is something to close."""
        return self.closing is None and self.is_running and has_step(self.assessment.plan, Stage.OPINIONS)

    @property
    def is_running(self) -> bool:
        return self.assessment.plan.state == PlanState.RUNNING

    @property
    def reopenable(self) -> bool:
        is_closed = self.closing is not None and self.is_running
        return is_closed and (self.reader is None or allowed(self.reader, REOPEN, self.assessment))

    @property
    def takes_web(self) -> bool:
        return Channel.WEB in self.rules.channels

    @property
    def closings(self) -> list[dict[str, object]]:
        """What was closed and opened again, oldest first."""
        events = []
        for row in self.assessment.collectionclosings.select_related(
            "closed_by__user", "reopened_by__user", "recording"
        ):
            closed, *reopened = history_of_closings([row])
            events += [closed | {"recording": row.recording}, *reopened]
        return events

    @cached_property
    def recordings(self) -> list[Recording]:
        """The opinions that the office recorded for a collector, or with a scan."""
        return list(recordings_of(self.assessment.opinions.all()))

    @property
    def by_tag(self) -> dict[str, object]:
        """The chart of topics."""
        counted = Counter(tag for opinion in self.kept_opinions for tag in opinion.tags)
        return topics_chart(counted)

    @property
    def by_channel(self) -> dict[str, object]:
        """The chart of channels."""
        counted = Counter(str(Channel(opinion.channel).label) for opinion in self.kept_opinions)
        return {"title": _("Opinions by channel"), "head": _("Channel"), "rows": counted.most_common()}


def topics_chart(counted: Counter[str]) -> dict[str, object]:
    """What opinions are about, the most frequent first."""
    rows = counted.most_common(MOST_TOPICS)
    if len(rows) > 1:
        title = _("The most common topics are “%(first)s” and “%(second)s”") % {
            "first": rows[0][0],
            "second": rows[1][0],
        }
    else:
        title = _("Opinions by topic")
    return {"title": title, "head": _("Topic"), "rows": rows}
