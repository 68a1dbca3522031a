"""A deputy leaves this year's round, comes back, or is replaced by another."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Mandate, Membership
from evaluation.cycle.plan.actions.choose_deputies import mandate_errors, report_in_year
from evaluation.cycle.plan.actions.common import reason_given
from evaluation.cycle.plan.actions.name_reviewer import assign_reviewers
from evaluation.cycle.plan.errors import WrongDeputies
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.plan.transitions import DEFER, REJOIN, REPLACE, WITHDRAW


@action(DEFER)
def defer_assessment(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """请假/缓述: the deputy reports in a later year. Raises ReasonMissing."""
    _leave(assessment, Participation.DEFERRED, reason)
    return Logged(assessment, {"plan": assessment.plan_id})


@action(WITHDRAW)
def withdraw_assessment(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """The mandate ended (辞职、调离、去世): nobody reports. Raises ReasonMissing."""
    _leave(assessment, Participation.WITHDRAWN, reason)
    return Logged(assessment, {"plan": assessment.plan_id})


@action(REJOIN)
def rejoin_round(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """A deferral or withdrawal was a mistake, or its cause is gone: the deputy takes part again.

    Raises ReasonMissing, ReportsTwice, NobodyReviews; RoundVoted where the round has voted without the deputy.
    """
    assessment.participation, assessment.participation_reason = Participation.ACTIVE, reason_given(reason)
    assessment.save(update_fields=["participation", "participation_reason"])
    _come_in(assessment)
    return Logged(assessment, {"plan": assessment.plan_id})


@action(REPLACE)
def replace_assessment(*, assessment: Assessment, mandate: Mandate, reason: str, by: Membership) -> Logged[Assessment]:
    """Another deputy reports in the same place of the order; return their assessment.

    Raises ReasonMissing, WrongDeputies, ReportsTwice, NobodyReviews.
    """
    plan = assessment.plan
    if errors := mandate_errors(plan, mandate, listed=set(plan.assessments.values_list("mandate__deputy", flat=True))):
        raise WrongDeputies(errors)
    _leave(assessment, Participation.REPLACED, reason)
    successor = Assessment.objects.create(
        plan=plan, mandate=mandate, group_id=assessment.group_id, order=assessment.order
    )
    assessment.replaced_by = successor
    assessment.save(update_fields=["replaced_by"])
    _come_in(successor)
    successor.refresh_from_db()
    return Logged(successor, {"plan": assessment.plan_id, "replaced_by": successor.pk}, about=assessment)


def _leave(assessment: Assessment, participation: Participation, reason: str) -> None:
    assessment.participation, assessment.reports_in = participation, None
    assessment.participation_reason = reason_given(reason)
    assessment.save(update_fields=["participation", "participation_reason", "reports_in"])


def _come_in(assessment: Assessment) -> None:
    report_in_year(assessment.plan, [assessment])
    assign_reviewers(assessment.plan, new=assessment)
