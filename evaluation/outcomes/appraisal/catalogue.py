"""Papers that can be given a final version: a duty file, those of a final appraisal, and a commendation."""

import re
from functools import partial

from documents.facts import Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalPapers, FinalStep, FinalSteps, step_name
from evaluation.outcomes.appraisal.commending.papers import notice_without_plan
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.papers.results import MAKERS
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.transitions import FINALISE, REOPEN


def _duty_file(congress: Congress, reference: str) -> Paper | None:
    number = int(reference) if re.fullmatch("[1-9][0-9]{0,8}", reference) else 0
    mandates = Mandate.objects.select_related("deputy__congress", "term", "group", "constituency")
    mandate = mandates.filter(deputy__congress=congress, pk=number).first()
    return duty_file(DutyFile(mandate, system_membership(congress))) if mandate else None


def _of_appraisal(kind: str, congress: Congress, code: str) -> Paper | None:
    appraisal = congress.appraisals.filter(code=code, finalised_at__isnull=False).first()
    return MAKERS[kind](appraisal) if appraisal else None


def _final_sheets(congress: Congress) -> FinalSteps:
    final = congress.appraisals.exclude(finalised_at=None).values_list("code", "finalised_at")
    return {f"appraisal_sheet-{code}": FinalStep(step_name(finalised_at)) for code, finalised_at in final}


OFFICE_PAPERS["duty_file"] = _duty_file
OFFICE_PAPERS["commendation"] = notice_without_plan
OFFICE_PAPERS.update({kind: partial(_of_appraisal, kind) for kind in MAKERS})
FINAL_OFFICE_PAPERS["appraisal_sheet"] = FinalPapers(_final_sheets, after={FINALISE.name, REOPEN.name})
FINAL_OFFICE_PAPERS["appraisal_bulletin"] = FINAL_OFFICE_PAPERS["commendation"] = FinalPapers()
