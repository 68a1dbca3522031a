"""Create reports and extend their deadlines."""

from collections.abc import Sequence
from datetime import date

from django.utils.formats import date_format

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_events
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import due_on
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.transitions import check_under_way
from evaluation.cycle.report.errors import NotAnExtension
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.transitions import EXTEND


@atomic_action
def open_reports(*, assessments: Sequence[Assessment], by: Membership) -> None:
    """Open the reports of one plan's assessments for drafting. Opening one twice changes nothing."""
    known = set(DutyReport.objects.filter(assessment__in=assessments).values_list("assessment_id", flat=True))
    fresh = [assessment for assessment in assessments if assessment.pk not in known]
    if fresh:
        check_under_way(fresh[0].plan)
        due = due_on(fresh[0].plan, Stage.DRAFTING)
        opened = DutyReport.objects.bulk_create(DutyReport(assessment=one, due_on=due) for one in fresh)
        log_events(by, "report.open_report", opened)


@action(EXTEND)
def extend_report(*, report: DutyReport, due_on: date, reason: str, by: Membership) -> Logged[DutyReport]:
    """Extend one deputy's deadline (延期). Raises NotAnExtension without a later date and a reason."""
    if (report.due_on and due_on <= report.due_on) or not reason.strip():
        raise NotAnExtension(due_on=date_format(report.due_on, "DATE_FORMAT") if report.due_on else "—")
    report.due_on, report.extension_reason = due_on, reason.strip()
    report.save(update_fields=["due_on", "extension_reason"])
    return Logged(report, {"due_on": due_on.isoformat(), "reason": report.extension_reason})
