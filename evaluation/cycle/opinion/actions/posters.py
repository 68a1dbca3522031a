"""Make posters, take the opinions that voters send through them, and find those again by their code."""

from dataclasses import dataclass

from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.codes import new_private_code, private_code_digest
from evaluation.base.core.free_text.submissions import looks_like_spam
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.actions.collecting import first_state
from evaluation.cycle.opinion.checks import check_collecting, check_open
from evaluation.cycle.opinion.errors import (
    ChannelNotInPlan,
    NotCollected,
    UnknownCode,
)
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import (
    last_look_up_day,
    opinions,
    recent_posts,
)
from evaluation.cycle.opinion.rules import FLOOD
from evaluation.cycle.opinion.states import Channel, fields_of
from evaluation.cycle.opinion.transitions import (
    MAKE_POSTER,
    POST_UP,
    SHOW_REPORTS,
)
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules


@action(MAKE_POSTER)
def make_poster(
    *,
    plan: Plan,
    by: Membership,
    assessment: Assessment | None = None,
) -> Logged[OpinionPoster]:
    """Open an anonymous form for one deputy or for the whole plan; its address is printed as a QR.

    Raises ChannelNotInPlan, and NotCollected or CollectionClosed for a deputy about whom nothing is collected.
    """
    if assessment is not None:
        POST_UP.check(by, assessment)
    if Channel.WEB not in Rules.of(plan.parameters).channels:
        raise ChannelNotInPlan(channel=Channel.WEB.label)
    if assessment is not None:
        check_open(assessment)
    poster = OpinionPoster.objects.create(plan=plan, assessment=assessment)
    return Logged(poster, about=poster)


@action(SHOW_REPORTS)
def show_reports(*, poster: OpinionPoster, by: Membership, shown: bool = True) -> Logged[OpinionPoster]:
    """Let whoever opens its form read the accepted reports, for as long as it takes opinions; or end that."""
    poster.shows_reports = shown
    poster.save(update_fields=["shows_reports"])
    return Logged(poster, {"shown": shown})


@dataclass(frozen=True, slots=True)
class Posted:
    """An anonymous opinion and the private code, which is told once and kept nowhere."""

    opinion: Opinion
    private_code: str


@atomic_action
def post_opinion(
    *,
    poster: OpinionPoster,
    assessment: Assessment | Plan,
    text: str,
    by: Membership,
    is_problem: bool = False,
    nature: str = "",
    sent_once: str = "",
) -> Posted:
    """Keep an opinion from the anonymous web form; `by` is the system's own membership.

    The row is the only record: an audit line would tell the time of day, and so, with a server's log, the person.
    It waits until it is released. What looks like spam or comes in a flood is flagged; nothing sincere is dropped.
    `assessment` is the poster's plan for an opinion about nobody. `nature`: as for `add_opinion`.
    `sent_once`: the form's `sending_key`. Raises NotCollected, CollectionClosed, PlanNotCollecting, EmptyText, TooLong.
    """
    about = assessment if isinstance(assessment, Assessment) else None
    if poster.closed_at is not None or poster.plan_id != (about.plan_id if about else assessment.pk):
        raise NotCollected
    if about:
        lock_assessments(about)
    else:
        poster.plan = Plan.objects.select_for_update(no_key=True).get(pk=poster.plan_id)
    if earlier := posted_before(sent_once):
        return earlier
    if about:
        check_open(about)
    else:
        check_collecting(poster.plan)
    today = timezone.localdate()
    why = looks_like_spam(text) or ("flood" if recent_posts(poster, today) >= FLOOD else "")
    code = new_private_code(sent_once)
    opinion = Opinion.objects.create(
        assessment=about,
        in_plan=None if about else poster.plan,
        channel=Channel.WEB,
        heard_on=today,
        text=checks.clean_text(text),
        **({"is_problem": is_problem} | fields_of(nature)),
        **first_state(text, flagged=why),
        code_digest=private_code_digest(code),
    )
    return Posted(opinion, code)


def posted_before(sending_key: str) -> Posted | None:
    """Return the opinion and the code that the same form gave when it was first sent."""
    if not sending_key:
        return None
    code = new_private_code(sending_key)
    parts = parts_of(code)
    return Posted(parts[0], code) if parts else None


def look_up(code: str, part: int | None = None) -> Opinion:
    """The opinion of a private code. Of one that was split: this part, from 1, or the first that names a problem.

    Raises UnknownCode for a wrong code or after the plan's time for it.
    """
    parts = parts_of(code)
    chosen = parts[part - 1 : part] if part else sorted(parts, key=lambda opinion: not opinion.is_problem)
    if not chosen or timezone.localdate() > last_look_up_day(chosen[0]):
        raise UnknownCode
    return chosen[0]


def parts_of(code: str) -> list[Opinion]:
    """Return the opinion of a private code and what was split off it, whether or not the code has expired."""
    return list(opinions().filter(code_digest=private_code_digest(code)).order_by("pk"))
