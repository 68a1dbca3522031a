from documents.facts import Paper
from documents.speaking import in_chinese
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.core.papers import of_year
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalPapers, FinalStep, FinalSteps, step_name
from evaluation.outcomes.figures.county.papers import report_by_reference
from evaluation.outcomes.figures.models import GivenTable
from evaluation.outcomes.figures.papers import annual_figures
from evaluation.outcomes.figures.term.account import TermAccount
from evaluation.outcomes.figures.term.papers import term_sheet
from evaluation.outcomes.figures.term.transitions import GIVE_TABLE, TAKE_BACK_TABLE


def _given_tables(congress: Congress) -> dict[str, GivenTable]:
    given = GivenTable.objects.filter(term__congress=congress).select_related("term")
    return {each.reference: each for each in given}


def _whole_table(congress: Congress, reference: str) -> Paper | None:
    given = _given_tables(congress).get(reference)
    if given is None:
        return None
    with in_chinese():
        account = TermAccount(given.term, system_membership(congress))
        return term_sheet(account, account.rows)


def _final_tables(congress: Congress) -> FinalSteps:
    given = _given_tables(congress).items()
    return {f"term_sheet-{reference}": FinalStep(step_name(each.entered_at)) for reference, each in given}


OFFICE_PAPERS["annual_figures"] = of_year(annual_figures)
OFFICE_PAPERS["county_report"] = report_by_reference
OFFICE_PAPERS["term_sheet"] = _whole_table
FINAL_OFFICE_PAPERS["term_sheet"] = FinalPapers(_final_tables, after={GIVE_TABLE.name, TAKE_BACK_TABLE.name})
