"""The adopted decision on a resignation, and the 公告 about mandates, of a case by its code or of a period."""

import re
from datetime import date
from functools import partial

from django.db.models import QuerySet

from documents.facts import Paper, kind_of
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalPapers, FinalStep, FinalSteps, step_name
from evaluation.outcomes.succession.announcing import LEFT, POST, Changes, row_key
from evaluation.outcomes.succession.listing import KINDS, notices_between
from evaluation.outcomes.succession.models import ExitCase, ExitStep
from evaluation.outcomes.succession.papers import papers_of
from evaluation.outcomes.succession.states import ExitState
from evaluation.outcomes.succession.transitions import ACCEPT, CORRECT_STEP, TAKE_BACK_STEP


def _of_period(congress: Congress, reference: str) -> Changes | None:
    days = re.match("([0-9]{8})-([0-9]{8})", reference)
    try:
        first, last = map(date.fromisoformat, days.groups() if days else ())
    except ValueError:
        return None
    notices = notices_between(congress, first, last, ExitCase.objects.filter(congress=congress))
    return next((notice.changes for notice in notices if notice.reference == reference), None)


def _case(congress: Congress, reference: str) -> ExitCase | None:
    return ExitCase.objects.filter(congress=congress, code=reference.removesuffix("-post")).first()


def _notice(kind: str, congress: Congress, reference: str) -> Paper | None:
    if kind == "termination_notice" and (changes := _of_period(congress, reference)):
        return changes.notice()
    case = _case(congress, reference)
    papers = papers_of(case).items() if case else ()
    asked = (paper for key, paper in papers if (key == "post") == reference.endswith("-post"))
    return next((paper for paper in asked if kind_of(paper) == kind), None)


def _rows(congress: Congress, key: str) -> dict[str, str]:
    reference = key.partition("-")[2]
    if case := _case(congress, reference):
        return {row_key(POST if reference.endswith("-post") else LEFT, case.mandate): case.mandate.deputy.name}
    changes = _of_period(congress, reference)
    return changes.rows if changes else {}


def _acceptances(congress: Congress) -> QuerySet[ExitStep]:
    return ExitStep.objects.filter(case__congress=congress, kind=ExitState.ACCEPTED)


def _adopted_decision(congress: Congress, code: str) -> Paper | None:
    accepted = _acceptances(congress).filter(case__code=code).first()
    return papers_of(accepted.case).get("decision") if accepted else None


def _adoptions(congress: Congress) -> FinalSteps:
    """Return a step for each acceptance. Correcting its day or its meeting is recording the adoption anew."""
    accepted = _acceptances(congress).values_list("case__code", "pk", "day", "people")
    return {f"acceptance_decision-{code}": FinalStep(step_name(*adoption)) for code, *adoption in accepted}


OFFICE_PAPERS["acceptance_decision"] = _adopted_decision
FINAL_OFFICE_PAPERS["acceptance_decision"] = FinalPapers(
    _adoptions, after={ACCEPT.name, CORRECT_STEP.name, TAKE_BACK_STEP.name}
)
OFFICE_PAPERS.update({kind: partial(_notice, kind) for kind in KINDS})
FINAL_OFFICE_PAPERS.update(dict.fromkeys(KINDS, FinalPapers(rows=_rows)))
