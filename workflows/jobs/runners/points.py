"""The jobs that recount points: every night, after a new points table or an import, and before publication."""

from contextlib import suppress

from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core import jobs
from evaluation.base.roster.models import Congress, Membership
from evaluation.outcomes.appraisal.actions.appraising import finalise_appraisal
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.working_out import work_out_open
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.ledger.entering import enter_rows
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.ledger.sealing import seal
from evaluation.outcomes.points.models import LedgerImport, Quarter
from evaluation.outcomes.points.queries import counting_congresses
from workflows.jobs.making_way import wait_for_votes
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.sweeper import on_sweep
from workflows.jobs.work import Work

CORRECTED_UNTIL = 3  # until the end of this month, last year is recounted too


@on_sweep
def count_every_day() -> None:
    """Enqueue the daily recount if any congress has a points table in force."""
    today = timezone.localdate()
    if counting_congresses(today.year).exists():
        jobs.enqueue(kind="points.count_all", key=f"points:{today}", congress_id=None)


@runner("points.count_all")
def count_all(work: Work) -> Ending | None:
    """Enqueue a separate job for each congress, so that a failure in one does not stop the others."""
    today = timezone.localdate()
    congresses = counting_congresses(today.year)
    for number, congress in enumerate(congresses, 1):
        key = f"points:{congress.pk}:{today}"
        jobs.enqueue(kind="points.count_daily", key=key, congress_id=congress.pk, facts={"congress": congress.pk})
        work.progress(number, len(congresses))
    return None


@runner("points.count_daily", style=Style.LONG, bulk=True)
def count_daily(work: Work) -> Ending | None:
    """Recount the points, update the open appraisals, and seal the ledger if it has not been sealed this month."""
    today, congress = timezone.localdate(), Congress.objects.get(pk=work.facts["congress"])
    for year in {today.year, today.year - (today.month <= CORRECTED_UNTIL)}:
        count_year(congress, year, work.progress)
    work_out_open(congress)
    last = congress.points_seals.last()
    if last is not None and timezone.localdate(last.made_at).replace(day=1) == today.replace(day=1):
        return None
    return lambda: seal(congress)


@runner("points.count", style=Style.LONG)
def count(work: Work) -> Ending | None:
    congress = Congress.objects.get(pk=work.facts["congress"])
    count_year(congress, work.facts["year"], work.progress)
    work_out_open(congress)
    return None


@runner("points.import", style=Style.LONG)
def import_rows(work: Work) -> Ending | None:
    """Import the rows of a long ledger, then recount the years that it covers."""
    imported = LedgerImport.objects.select_related("congress").get(pk=work.facts["import"])
    enter_rows(imported, work.progress)
    for year in imported.years:
        count_year(imported.congress, year, work.progress)
    work_out_open(imported.congress)
    return None


def _count_before_long_write(congress: Congress, year: int, work: Work) -> None:
    wait_for_votes()
    count_year(congress, year, work.progress)
    wait_for_votes()  # one may have opened meanwhile


@runner("points.publish", style=Style.LONG)
def publish(work: Work) -> Ending | None:
    """Recount the year, then publish the quarter."""
    quarter = Quarter.objects.select_related("congress").filter(pk=work.facts["quarter"]).first()
    if quarter is None:  # withdrawn while the job waited
        return None
    by = Membership.objects.select_related("user").get(pk=work.facts["by"])
    _count_before_long_write(quarter.congress, quarter.year, work)
    return lambda: publish_quarter(quarter=quarter, by=by)


@runner("points.finalise", style=Style.LONG)
def finalise(work: Work) -> Ending | None:
    """Recount the points of a large congress, then finalise its appraisal."""
    appraisal = Appraisal.objects.select_related("congress").filter(pk=work.facts["appraisal"]).first()
    if appraisal is None:  # withdrawn while the job waited
        return None
    by = Membership.objects.select_related("user").get(pk=work.facts["by"])
    _count_before_long_write(appraisal.congress, appraisal.year, work)

    def end() -> None:
        # If it is refused, say for a new objection, the appraisal stays open and its page shows why.
        with suppress(Refusal):
            finalise_appraisal(appraisal=appraisal, by=by, counted=True)

    return end
