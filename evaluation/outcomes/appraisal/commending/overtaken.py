"""Notices a choice of outstanding deputies that a later poor result has overtaken, such as a corrected count."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import AuditEvent
from evaluation.cycle.archive.hooks import CHECKS_BEFORE_SEALING, HAS_OVERTAKEN_CHOICE
from evaluation.cycle.archive.unfinished import Awaited
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import counting_in, rules_of
from evaluation.cycle.result.follow_up.queries import TOLD
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.queries import results
from evaluation.outcomes.appraisal.commending.queries import commendation_of
from evaluation.outcomes.appraisal.transitions import COMMEND

CHECK_THE_CHOICE = _("Check the outstanding deputies: a result has changed")


@HAS_OVERTAKEN_CHOICE.register
def has_overtaken_choice(plan: Plan) -> bool:
    """Return whether a chosen deputy got a poor result after the list was last saved. Saving it again ends this."""
    commendation = commendation_of(plan.congress_id, plan.year, plan.term_id) if plan.is_year else None
    if commendation is None:
        return False
    of_the_chosen = results().filter(
        TOLD,
        assessment__plan__in=counting_in(plan),
        assessment__mandate__deputy__in=commendation.mandates.values("deputy"),
    )
    known_since = [
        max(filter(None, (result.made_at, result.notified_entered_at, result.corrected_at)))
        for result in of_the_chosen.prefetch_related("grades")
        if is_poor_result(result, rules_of(result.assessment.plan))
    ]
    savings = AuditEvent.objects.filter(congress=plan.congress_id, action=COMMEND.name, facts__year=plan.year)
    return bool(known_since) and not savings.filter(at__gte=max(known_since)).exists()


@CHECKS_BEFORE_SEALING.register
def _awaited_check(plan: Plan) -> list[Awaited]:
    is_awaited = has_overtaken_choice(plan)
    return [Awaited(str(CHECK_THE_CHOICE), "commend_in_plan", {plan.title: plan.code})] if is_awaited else []
