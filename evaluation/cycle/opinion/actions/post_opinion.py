from dataclasses import dataclass

from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.codes import new_private_code, private_code_digest
from evaluation.base.core.free_text.submissions import looks_like_spam
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.checks import check_open, clean_text
from evaluation.cycle.opinion.errors import NotCollected
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import recent_posts
from evaluation.cycle.opinion.rules import FLOOD
from evaluation.cycle.opinion.states import Channel, OpinionState, fields_of
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment


@dataclass(frozen=True, slots=True)
class Posted:
    """An anonymous opinion and the private code, which is told once and kept nowhere."""

    opinion: Opinion
    private_code: str


@atomic_action
def post_opinion(
    *,
    poster: OpinionPoster,
    assessment: Assessment,
    text: str,
    by: Membership,
    is_problem: bool = False,
    nature: str = "",
) -> Posted:
    """Keep an opinion from the anonymous web form; `by` is the system's own membership.

    The row is the only record: an audit line would tell the time of day, and so, with a server's log, the person.
    It waits until it is released. What looks like spam or comes in a flood is flagged; nothing sincere is dropped.
    `nature`: as for `add_opinion`. Raises NotCollected, CollectionClosed, EmptyText, TooLong.
    """
    if poster.closed_at is not None or poster.plan_id != assessment.plan_id:
        raise NotCollected
    lock_assessments(assessment)
    check_open(assessment)
    today = timezone.localdate()
    why = looks_like_spam(text) or ("flood" if recent_posts(poster, today) >= FLOOD else "")
    code = new_private_code()
    opinion = Opinion.objects.create(
        assessment=assessment,
        channel=Channel.WEB,
        heard_on=today,
        text=clean_text(text),
        **({"is_problem": is_problem} | fields_of(nature)),
        state=OpinionState.QUARANTINED if why else OpinionState.UNREAD,
        state_reason=why,
        code_digest=private_code_digest(code),
    )
    return Posted(opinion, code)
