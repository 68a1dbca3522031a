"""The archive's jobs, which make papers and seal the year."""

from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.actions.filing import file_papers, store_kit
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.actions.second_reports import (
    SECOND_REPORT_JOB,
    file_second_report,
    supplement_second_report,
)
from evaluation.cycle.archive.actions.step_supplements import STEP_JOB, file_step_table, supplement_own_step
from evaluation.cycle.archive.actions.supplements import (
    RECTIFICATION_JOB,
    REPORT_JOB,
    file_late_report,
    file_rectification,
    supplement_rectification,
    supplement_report,
)
from evaluation.cycle.archive.comparing.outdated import COMPARE_JOB
from evaluation.cycle.archive.letters.kit import kit_of
from evaluation.cycle.archive.receivers.stale_drafts import compare_papers
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


def _asked(work: Work) -> tuple[Plan, Membership]:
    plan = Plan.objects.select_related("congress").get(pk=work.facts["plan"])
    return plan, Membership.objects.select_related("user").get(pk=work.facts["by"])


@runner("archive.file_papers", style=Style.LONG)
def make_papers(work: Work) -> Ending | None:
    """Make and file every paper of the year that can be made now."""
    plan, by = _asked(work)
    file_papers(plan=plan, by=by, progress=work.progress)
    return None


@runner("archive.make_kit", style=Style.LONG)
def kit(work: Work) -> Ending | None:
    """Put the papers of one meeting into a zip file."""
    meeting = Meeting.objects.select_related("plan__congress", "group").get(pk=work.facts["meeting"])
    by = Membership.objects.select_related("user").get(pk=work.facts["by"])
    data, drafts = kit_of(meeting, work.progress)

    def store() -> None:
        keep_printed(meeting.plan, drafts, by)
        store_kit(meeting=meeting, data=data, by=by)

    return store


@runner(COMPARE_JOB, style=Style.LONG, bulk=True)
def compare(work: Work) -> None:
    """Find the papers that no longer match the data."""
    if plan := Plan.objects.select_related("congress").filter(pk=work.facts["plan"]).first():
        compare_papers(plan, int(work.facts["assessment"]))


@runner("archive.seal_bundle", style=Style.LONG)
def seal(work: Work) -> Ending | None:
    """File any missing papers, then seal the bundle in the transaction that completes the job."""
    plan, by = _asked(work)
    file_papers(plan=plan, by=by, progress=work.progress)
    return lambda: seal_bundle(plan=plan, by=by, cut_off=bool(work.facts.get("cut_off")))


@runner(RECTIFICATION_JOB, style=Style.LONG, bulk=True)
def supplement(work: Work) -> Ending | None:
    """Add a supplement to the archive for a rectification that was settled after sealing."""
    assessment = Assessment.objects.select_related("plan__congress", "mandate__deputy").get(pk=work.facts["assessment"])
    by = system_membership(assessment.plan.congress)
    papers = file_rectification(assessment=assessment, by=by, progress=work.progress)
    return lambda: supplement_rectification(assessment=assessment, papers=papers, by=by)


@runner(REPORT_JOB, style=Style.LONG, bulk=True)
def supplement_late_report(work: Work) -> Ending | None:
    """Add a supplement to the archive for a returned report that was accepted after sealing."""
    assessment = Assessment.objects.select_related("plan__congress", "mandate__deputy").get(pk=work.facts["assessment"])
    papers = file_late_report(assessment)
    return lambda: supplement_report(assessment, papers)


@runner(SECOND_REPORT_JOB, style=Style.LONG, bulk=True)
def supplement_second(work: Work) -> Ending | None:
    """Add a supplement to the archive for a second report that was held after sealing."""
    second = Plan.objects.select_related("congress", "copied_from").filter(pk=work.facts["plan"]).first()
    if second is None:
        return None
    by = system_membership(second.congress)
    file_second_report(second=second, by=by, progress=work.progress)
    return lambda: supplement_second_report(second=second, by=by)


@runner(STEP_JOB, style=Style.LONG, bulk=True)
def supplement_step(work: Work) -> Ending | None:
    """Add a supplement to the archive for an office's own step that was finished after sealing."""
    step = OwnStep.objects.select_related("plan__congress").get(pk=work.facts["step"])
    by = system_membership(step.plan.congress)
    papers = file_step_table(step=step, by=by)
    return lambda: supplement_own_step(step=step, papers=papers, by=by)
