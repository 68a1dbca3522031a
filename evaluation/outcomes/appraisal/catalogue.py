"""Papers that can be given a final version: a duty file, by its mandate, and those of a final appraisal."""

import re
from functools import partial

from documents.facts import Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalPapers, FinalStep, FinalSteps, step_name, was_downloaded
from evaluation.outcomes.appraisal.commending.papers import choice_name
from evaluation.outcomes.appraisal.commending.queries import bulletin_key, commendation_of
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.papers.results import MAKERS
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.transitions import COMMEND, FINALISE, REOPEN, TAKE_BACK_COMMENDATION


def _duty_file(congress: Congress, reference: str) -> Paper | None:
    number = int(reference) if re.fullmatch("[1-9][0-9]{0,8}", reference) else 0
    mandate = Mandate.objects.filter(deputy__congress=congress, pk=number).first()
    return duty_file(DutyFile(mandate, system_membership(congress))) if mandate else None


def _of_appraisal(kind: str, congress: Congress, code: str) -> Paper | None:
    appraisal = congress.appraisals.filter(code=code, finalised_at__isnull=False).first()
    return MAKERS[kind](appraisal) if appraisal else None


def _final_sheets(congress: Congress) -> FinalSteps:
    final = congress.appraisals.exclude(finalised_at=None).values_list("code", "finalised_at")
    return {f"appraisal_sheet-{code}": FinalStep(step_name(finalised_at)) for code, finalised_at in final}


def _final_bulletins(congress: Congress) -> FinalSteps:
    """A bulletin also names the outstanding deputies, whom a meeting may choose after the appraisal is final."""
    steps = {}
    for appraisal in congress.appraisals.exclude(finalised_at=None):
        choice = choice_name(commendation_of(congress.pk, appraisal.year, appraisal.term_id))
        steps[bulletin_key(appraisal)] = FinalStep(step_name(appraisal.finalised_at, choice), was_downloaded)
    return steps


OFFICE_PAPERS["duty_file"] = _duty_file
OFFICE_PAPERS.update({kind: partial(_of_appraisal, kind) for kind in MAKERS})
FINAL_OFFICE_PAPERS["appraisal_sheet"] = FinalPapers(_final_sheets, after={FINALISE.name, REOPEN.name})
FINAL_OFFICE_PAPERS["appraisal_bulletin"] = FinalPapers(
    _final_bulletins, after={FINALISE.name, REOPEN.name, COMMEND.name, TAKE_BACK_COMMENDATION.name}
)
