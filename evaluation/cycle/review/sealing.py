"""What a review waits for before it is sealed: afterwards it takes no further rating."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from evaluation.cycle.archive.unfinished import Awaited
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.stages import flow_has
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.review.ratings import ratings_of
from evaluation.cycle.review.todos import PAGE


def awaited_ratings(plan: Plan) -> Iterator[Awaited]:
    if not flow_has(plan, Stage.RATING_AGAIN):
        return
    subjects = ratings_of(list(taking_part(plan).filter(result__isnull=False).select_related("plan")))
    is_asked = Stage.RATING_AGAIN not in plan.on_paper
    waiting = {
        _("The result has not been made known"): [
            each for each in subjects if len(each.each) == 1 and each.has_passed is None
        ],
        _("Not passed: set up another rating, or close without one"): [
            each for each in subjects if each.needs_another and is_asked
        ],
        _("The result of the further rating has not been made known"): [
            each for each in subjects if each.awaits_another
        ],
    }
    for what, whose in waiting.items():
        if whose:
            yield Awaited(what, PAGE, {each.first.subject.name: each.first.code for each in whose})
