"""What the worker does after an action."""

from evaluation.base.core.models import Job
from workflows.jobs.run import run


def run_comparisons() -> None:
    for job in Job.objects.filter(kind="archive.compare_papers", state="waiting"):
        assert run(job.pk)
        job.refresh_from_db()
        assert job.state == "done", vars(job)
