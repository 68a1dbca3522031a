"""The nightly job that deletes expired data and moves old data from the database into files."""

from datetime import datetime, timedelta

from django.utils import timezone

from documents.forms.kept_uploads import delete_expired_uploads
from evaluation.administration.log.archiving import move_old_events
from evaluation.base.core import jobs
from evaluation.base.core.models import Job, Notice
from evaluation.base.roster.actions.table_imports import delete_expired_previews
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.filing.register import prune_papers
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState, Process
from evaluation.cycle.report.models import ReportVersion
from evaluation.work.station.concerns.forgetting import forget_phone_numbers, forget_senders
from voting.database import scrub
from voting.pruning import prune_polls
from workflows.jobs.registry import Style, runner
from workflows.jobs.runners.account import RETENTION
from workflows.jobs.runners.lists import delete_old_lists
from workflows.jobs.sweeper import on_sweep
from workflows.jobs.work import Work, for_each
from workflows.processes import thin_out_cycles

NIGHT = 3  # the hour at which the job runs
JOBS_DONE = timedelta(days=90)  # finished jobs are kept this long, because pages show their outcome


@on_sweep
def prune_every_night() -> None:
    tonight = timezone.localtime().replace(hour=NIGHT, minute=0, second=0, microsecond=0) + timedelta(days=1)
    jobs.enqueue(kind="pruning.prune", key=f"prune:{tonight:%Y-%m-%d}", congress_id=None, due_at=tonight)


# LONG, because a single transaction would lock the audit log until the last office is done.
@runner("pruning.prune", style=Style.LONG, bulk=True)
def prune(_work: Work) -> None:
    # Erase the remains of deleted voting rows from the database's files, even if a vote was left open by mistake.
    scrub(at_night=True)
    delete_what_is_over()


def delete_what_is_over() -> None:
    now = timezone.now()
    delete_expired_uploads()
    delete_expired_previews()
    forget_senders()
    forget_phone_numbers()
    delete_old_lists()  # first, because the job rows deleted below name these files
    Job.objects.filter(state=Job.State.DONE, due_at__lt=now - JOBS_DONE).delete()
    Notice.objects.filter(made_at__lt=now - RETENTION).delete()
    thin_out_cycles(now - RETENTION)
    for_each(list(Congress.objects.order_by("pk")), _move_to_files)


def _move_to_files(congress: Congress) -> None:
    before = timezone.now() - RETENTION
    _move_log(congress, before)
    for plan in congress.plans.filter(state=PlanState.FINISHED, upward_report__at__lt=before):
        _move_year(plan)


def _move_log(congress: Congress, before: datetime) -> None:
    # The events of a running plan stay in the database, however old they are.
    begun = (
        congress.plans.filter(state=PlanState.RUNNING)
        .exclude(process=Process.MEETING)
        .values_list("published_at", flat=True)
    )
    needed_from = timezone.localdate(min([before, *filter(None, begun)]))
    move_old_events(congress, needed_from.replace(day=1))  # whole months only, to make one file a month


def _move_year(plan: Plan) -> None:
    """Move a finished plan's bulky data out of the database. Its pages, papers and archive look the same afterwards."""
    prune_papers(plan)
    prune_polls(plan.meetings.values_list("poll_code", flat=True))
    for version in ReportVersion.objects.filter(report__assessment__plan=plan, text_in_file=""):
        version.move_text_to_file()
