"""The job that makes the duty files of all deputies."""

from evaluation.base.roster.models import Membership
from evaluation.outcomes.appraisal.actions.term_change import store_duty_files
from evaluation.outcomes.appraisal.papers.duty_files import all_files
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


@runner("appraisal.files", style=Style.LONG)
def make_files(work: Work) -> Ending | None:
    by = Membership.objects.select_related("user", "congress").get(pk=work.facts["by"])
    number = work.facts.get("term")
    data = all_files(by, work.progress, term_number=number)
    return lambda: store_duty_files(congress=by.congress, data=data, term_number=number, by=by)
