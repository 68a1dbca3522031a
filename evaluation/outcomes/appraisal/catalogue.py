"""Papers that can be given a final version: a duty file, by its mandate, and those of a final appraisal."""

import re
from functools import partial

from documents.facts import Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.queries.people import system_membership
from evaluation.outcomes.appraisal.commending import papers  # noqa: F401 - it registers the plan's paper
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.papers.results import MAKERS
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile


def _duty_file(congress: Congress, reference: str) -> Paper | None:
    number = int(reference) if re.fullmatch("[1-9][0-9]{0,8}", reference) else 0
    mandate = Mandate.objects.filter(deputy__congress=congress, pk=number).first()
    return duty_file(DutyFile(mandate, system_membership(congress))) if mandate else None


def _of_appraisal(kind: str, congress: Congress, code: str) -> Paper | None:
    appraisal = congress.appraisals.filter(code=code, finalised_at__isnull=False).first()
    return MAKERS[kind](appraisal) if appraisal else None


OFFICE_PAPERS["duty_file"] = _duty_file
OFFICE_PAPERS.update({kind: partial(_of_appraisal, kind) for kind in MAKERS})
