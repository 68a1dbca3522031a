"""The papers of a second report that was held after its year was sealed go into a supplement."""

from collections.abc import Sequence
from uuid import uuid4

from django.db.models import Model

from evaluation.base.core import jobs
from evaluation.base.core.building import Write
from evaluation.base.core.models import Job
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import compare_copies
from evaluation.cycle.archive.actions.filing import Progress, file_drafts, file_pdfs, filing_together, to_be_filed
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.supplements import prepare_supplement
from evaluation.cycle.archive.bundles.attachments import attachments
from evaluation.cycle.archive.catalogue import of_further_rating
from evaluation.cycle.archive.comparing.outdated import watched
from evaluation.cycle.archive.filing.register import pending_papers
from evaluation.cycle.archive.filing.use import holder_of
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.models import Paper
from evaluation.cycle.archive.queries import current_bundle, is_sealed
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.result.models import Objection, Result

SECOND_REPORT_JOB = "archive.supplement_second_report"
REASON = "重新述职材料"


def ask_for_second_supplement(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Ask for the job after each event about the results of a second report, once all of them are told.

    This receives `event_logged`. The job seals nothing if no paper has changed.
    """
    rows = (target.result if isinstance(target, Objection) else target for target in targets)
    plans = {
        row.plan if isinstance(row, Meeting) else row.assessment.plan
        for row in (rows if action.startswith("result.") else ())
        if isinstance(row, Meeting | Result)
    }
    for second in (plan for plan in plans if plan.is_second_report and _is_due(plan)):
        asked = Job.objects.filter(kind=SECOND_REPORT_JOB, key__startswith=(stem := f"second:{second.code}:"))
        if not asked.filter(state=Job.State.WAITING).exists():
            key, facts = f"{stem}{uuid4().hex[:12]}", {"plan": second.pk}
            jobs.enqueue(kind=SECOND_REPORT_JOB, key=key, congress_id=second.congress_id, facts=facts)


def _is_due(second: Plan) -> bool:
    year, told = holder_of(second), taking_part(second).values_list("result__notified_at", flat=True)
    return is_sealed(year) and current_bundle(year) is not None and bool(told) and all(told)


def supplement_second_report(second: Plan, watch: Watch, progress: Progress) -> Write | None:
    """File the papers of a second report with its year, as they stand. With PDFs if the year was filed with them.

    Prepare the supplement of those that no bundle or supplement holds yet, with the report's scans.
    """
    year, wanted, by = holder_of(second), list(of_further_rating(second)), system_membership(second.congress)
    keys = [entry.key for entry in wanted]
    keep_final_papers(year, keys)
    compare_copies(watched(with_finished=True).filter(plan=year, key__in=keys))
    with filing_together():
        file_drafts(year, to_be_filed(year, wanted), by)
        if year.papers.filter(file_name__endswith=".pdf", uploaded=False).exists():
            file_pdfs(year, _pending(second), by, lambda done: progress(done, len(wanted) + 1))
    if _is_due(second) and (papers := _pending(second)):
        return prepare_supplement(year, watch, REASON, papers, attachments(second))
    return None


def _pending(second: Plan) -> list[Paper]:
    meetings = set(second.meetings.values_list("code", flat=True))
    deputies = set(second.assessments.values_list("pk", flat=True))
    pending = pending_papers(holder_of(second))
    return [paper for paper in pending if paper.meeting_code in meetings or paper.assessment_id in deputies]
