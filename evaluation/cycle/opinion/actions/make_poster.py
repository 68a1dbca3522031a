from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.checks import check_open
from evaluation.cycle.opinion.errors import ChannelNotInPlan
from evaluation.cycle.opinion.models import OpinionPoster
from evaluation.cycle.opinion.states import Channel
from evaluation.cycle.opinion.transitions import MAKE_POSTER, POST_UP, SHOW_REPORTS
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
