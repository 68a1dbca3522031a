"""The archive's jobs, which make papers and seal the year."""

from django.db.models import QuerySet

from evaluation.base.core.pages.per_page import reading_once
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.actions.filing import file_papers, store_kit
from evaluation.cycle.archive.actions.seal_bundle import prepare_sealing
from evaluation.cycle.archive.actions.second_reports import (
    SECOND_REPORT_JOB,
    supplement_second_report,
)
from evaluation.cycle.archive.actions.step_supplements import STEP_JOB, supplement_own_step
from evaluation.cycle.archive.actions.supplements import (
    RECTIFICATION_JOB,
    REPORT_JOB,
    supplement_rectification,
    supplement_report,
)
from evaluation.cycle.archive.comparing.outdated import COMPARE_JOB
from evaluation.cycle.archive.filing.use import holder_of
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.letters.kit import kit_of
from evaluation.cycle.archive.receivers.stale_drafts import compare_papers
from evaluation.cycle.archive.transitions import MAKE_KIT
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from evaluation.cycle.plan.queries import plans
from workflows.jobs.making_way import wait_for_votes
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


def _asker(work: Work) -> Membership:
    return Membership.objects.select_related("user").get(pk=work.facts["by"])


def _watched[Row: Plan | Assessment | OwnStep](rows: QuerySet[Row], number: int) -> tuple[Row, Watch]:
    """Return the row, as it is read after a watch on its plan has begun."""
    row = rows.get(pk=number)
    watch = Watch(holder_of(row if isinstance(row, Plan) else row.plan))
    return rows.get(pk=number), watch


@runner("archive.file_papers", style=Style.LONG)
def make_papers(work: Work) -> Ending | None:
    """Make and file every paper of the year that can be made now."""
    plan, watch = _watched(plans(), work.facts["plan"])
    file_papers(plan=plan, by=_asker(work), progress=work.progress)
    return watch.check


@runner("archive.make_kit", style=Style.LONG)
def kit(work: Work) -> Ending | None:
    """Put the papers of one meeting into a zip file."""
    meeting = Meeting.objects.select_related("plan__congress", "group").get(pk=work.facts["meeting"])
    by = _asker(work)
    with reading_once():
        data, drafts = kit_of(meeting, work.progress)
    MAKE_KIT.check(by, meeting)
    keep_printed(meeting.plan, drafts, by)
    return lambda: store_kit(meeting=meeting, data=data, by=by)


@runner(COMPARE_JOB, style=Style.LONG, bulk=True)
def compare(work: Work) -> None:
    """Find the papers that no longer match the data."""
    if plan := Plan.objects.select_related("congress").filter(pk=work.facts["plan"]).first():
        compare_papers(plan, int(work.facts["assessment"]))


@runner("archive.seal_bundle", style=Style.LONG)
def seal(work: Work) -> Ending | None:
    """File any missing papers and pack the bundle, then seal it in the transaction that completes the job."""
    wait_for_votes()  # that transaction refreshes the to-dos of all deputies
    plan, watch = _watched(plans(), work.facts["plan"])
    return prepare_sealing(plan, watch, work.progress, _asker(work), cut_off=bool(work.facts.get("cut_off")))


@runner(RECTIFICATION_JOB, style=Style.LONG, bulk=True)
def supplement(work: Work) -> Ending | None:
    """Add a supplement to the archive for a rectification that was settled after sealing."""
    return supplement_rectification(*_watched(_assessments(), work.facts["assessment"]), work.progress)


@runner(REPORT_JOB, style=Style.LONG, bulk=True)
def supplement_late_report(work: Work) -> Ending | None:
    """Add a supplement to the archive for a returned report that was accepted after sealing."""
    return supplement_report(*_watched(_assessments(), work.facts["assessment"]))


def _assessments() -> QuerySet[Assessment]:
    return Assessment.objects.select_related("plan__congress", "mandate__deputy")


@runner(SECOND_REPORT_JOB, style=Style.LONG, bulk=True)
def supplement_second(work: Work) -> Ending | None:
    """Add a supplement to the archive for a second report that was held after sealing."""
    seconds = Plan.objects.select_related("congress", "copied_from")
    if not seconds.filter(pk=work.facts["plan"]).exists():
        return None
    return supplement_second_report(*_watched(seconds, work.facts["plan"]), work.progress)


@runner(STEP_JOB, style=Style.LONG, bulk=True)
def supplement_step(work: Work) -> Ending | None:
    """Add a supplement to the archive for an office's own step that was finished after sealing."""
    return supplement_own_step(*_watched(OwnStep.objects.select_related("plan__congress"), work.facts["step"]))
