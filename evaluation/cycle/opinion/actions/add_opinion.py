from collections.abc import Sequence
from datetime import date

from evaluation.base.core.recording import (
    THE_OFFICE,
    owner_of,
)
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.checks import check_channel, check_collected, clean_text
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import OpinionState, fields_of
from evaluation.cycle.opinion.transitions import ADD
from evaluation.cycle.plan.models import Assessment


@action(ADD)
def add_opinion(
    *,
    assessment: Assessment,
    channel: str,
    heard_on: date,
    text: str,
    by: Membership,
    tags: Sequence[str] = (),
    is_problem: bool = False,
    place: str = "",
    nature: str = "",
) -> Logged[Opinion]:
    """Write down what was heard about a deputy. No raiser's name is asked for. It waits until it is released.

    `nature`: what it is said to be, a value of `Nature`; it takes the place of `is_problem`.
    Raises NotCollected, CollectionClosed, ChannelNotInPlan, EmptyText, TooLong.
    """
    check_collected(assessment)
    check_channel(assessment, channel)
    opinion = Opinion.objects.create(
        assessment=assessment,
        channel=channel,
        heard_on=heard_on,
        text=clean_text(text),
        tags=[tag.strip() for tag in tags if tag.strip()],
        **({"is_problem": is_problem} | fields_of(nature)),
        place=place.strip(),
        state=OpinionState.UNREAD,
        collector_id=(owner_of(by) or THE_OFFICE).member_id or by.pk,
    )
    return Logged(opinion, {"channel": channel}, opinion)
