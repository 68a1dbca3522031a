"""The delivery of a review's letters is recorded on the sheet for telling results."""

from datetime import date

from django.db.models import Q

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Process
from evaluation.cycle.result.hooks import DELIVERIES
from evaluation.cycle.result.telling.deliveries import Deliveries
from evaluation.cycle.review.actions import record_step
from evaluation.cycle.review.doubts import doubts_about_delivery
from evaluation.cycle.review.states import ReviewStep
from evaluation.cycle.review.transitions import RECORD_STEP


def _awaited(plan: Plan, by: Membership) -> set[int]:
    undelivered = RECORD_STEP.open_to(by).filter(~Q(review_steps__step=ReviewStep.LETTER), plan=plan)
    return set(undelivered.values_list("pk", flat=True))


def _record(assessment: Assessment, day: date, by: Membership) -> None:
    record_step(assessment=assessment, step=ReviewStep.LETTER, day=day, by=by)


DELIVERIES[Process.REVIEW] = Deliveries(_awaited, doubts_about_delivery, _record)
