"""What every way of adding an opinion checks first."""

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.cycle.opinion.errors import (
    ChannelNotInPlan,
    CollectionClosed,
    EmptyText,
    NotCollected,
    PlanNotCollecting,
    TooLong,
)
from evaluation.cycle.opinion.queries import closing_of, is_collecting
from evaluation.cycle.opinion.states import Channel
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step, is_held
from evaluation.cycle.plan.transitions import is_open


def check_open(assessment: Assessment) -> None:
    """Raise NotCollected unless the plan is under way, collects opinions, and the deputy takes part.

    Raise CollectionClosed once whoever leads has closed the collection about this deputy.
    """
    if not is_open(assessment):
        raise NotCollected
    check_collected(assessment)


def check_collected(assessment: Assessment) -> None:
    """The same about a deputy whose year is known to be open."""
    if not has_step(assessment.plan, Stage.OPINIONS) or is_held(assessment, Stage.OPINIONS):
        raise NotCollected
    if closing := closing_of(assessment):
        day = date_format(timezone.localdate(closing.closed_at), "DATE_FORMAT")
        raise CollectionClosed(name=assessment.subject.name, day=day)


def check_collecting(plan: Plan) -> None:
    """Raise PlanNotCollecting unless an opinion about nobody can come in."""
    if not is_collecting(plan):
        raise PlanNotCollecting


def open_channels(plan: Plan) -> list[str]:
    """Return the channels through which a plan takes opinions: those that it names, and a survey."""
    return [*Rules.of(plan.parameters).channels, Channel.SURVEY.value]


def check_channel(plan: Plan, channel: str) -> None:
    """Raise ChannelNotInPlan for a channel that the plan does not have."""
    if channel not in open_channels(plan):
        known = Channel(channel).label if channel in Channel.values else channel
        raise ChannelNotInPlan(channel=known)


def clean_text(text: str, longest: int = LONGEST) -> str:
    """The text without surrounding space. Raises EmptyText when empty, TooLong when it is a paper."""
    plain = text.replace("\r\n", "\n").strip()
    if not plain:
        raise EmptyText
    if len(plain) > longest:
        raise TooLong(length=len(plain), limit=longest)
    return plain
