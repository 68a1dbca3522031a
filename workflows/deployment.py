"""What deployment sets in motion: a report for everybody, and what last year left open comes along."""

from collections.abc import Sequence

from evaluation.plan.models import Assessment, Plan
from evaluation.plan.queries import taking_part
from evaluation.rectification.actions import carry_over_items
from evaluation.report.actions import open_reports
from evaluation.roster.models import Membership
from evaluation.roster.queries import system_membership


def deploy(plan: Plan) -> None:
    """Open a report for each deputy who takes part, and carry their unresolved items over."""
    deploy_some(list(taking_part(plan)), system_membership(plan.congress))


def deploy_some(assessments: Sequence[Assessment], system: Membership) -> None:
    """The same for some deputies of one plan, also for one who comes as a replacement."""
    if not assessments:
        return
    open_reports(assessments=assessments, by=system)
    carry_over_items(assessments=assessments, by=system)
