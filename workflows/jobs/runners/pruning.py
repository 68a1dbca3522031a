"""What is over leaves the database every night."""

from datetime import datetime, timedelta

from django.utils import timezone

from documents.forms.kept_uploads import delete_expired_uploads
from evaluation.administration.log.archiving import move_old_events
from evaluation.base.core import jobs
from evaluation.base.core.models import Job, Notice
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

NIGHT = 3  # o'clock
JOBS_DONE = timedelta(days=90)  # until then a page may show how one ended


@on_sweep
def prune_every_night() -> None:
    tonight = timezone.localtime().replace(hour=NIGHT, minute=0, second=0, microsecond=0) + timedelta(days=1)
    jobs.enqueue(kind="pruning.prune", key=f"prune:{tonight:%Y-%m-%d}", congress_id=None, due_at=tonight)


# in one transaction the log would stay locked until the last office
@runner("pruning.prune", style=Style.LONG, bulk=True)
def prune(_work: Work) -> None:
    scrub(at_night=True)  # in case a forgotten vote is still open
    delete_what_is_over()


def delete_what_is_over() -> None:
    now = timezone.now()
    delete_expired_uploads()
    forget_senders()
    forget_phone_numbers()
    delete_old_lists()  # before the rows that know where the files are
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
    # the record of a year under way stays at hand, however long the year takes
    begun = (
        congress.plans.filter(state=PlanState.RUNNING)
        .exclude(process=Process.MEETING)
        .values_list("published_at", flat=True)
    )
    needed_from = timezone.localdate(min([before, *filter(None, begun)]))
    move_old_events(congress, needed_from.replace(day=1))  # one file a month, not one a night


def _move_year(plan: Plan) -> None:
    """Into files. Pages, papers and the archive stay as they are."""
    prune_papers(plan)
    prune_polls(plan.meetings.values_list("poll_code", flat=True))
    for version in ReportVersion.objects.filter(report__assessment__plan=plan, text_in_file=""):
        version.move_text_to_file()
