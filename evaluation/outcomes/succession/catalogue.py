"""The 公告 about mandates, which go out with a number: of one case by its code, or of a period by its days."""

import re
from datetime import date
from functools import partial

from documents.facts import Paper, kind_of
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.papers import changes_between, papers_of


def _notice(kind: str, congress: Congress, reference: str) -> Paper | None:
    cases = ExitCase.objects.filter(congress=congress)
    if kind == "termination_notice" and re.fullmatch("[0-9]{8}-[0-9]{8}(?:-2)?", reference):
        try:
            first, last = map(date.fromisoformat, reference.split("-")[:2])
        except ValueError:
            return None
        changes = changes_between(congress, first=first, last=last, cases=cases)
        parts = changes.parts[reference.count("-") - 1 :] if changes else []
        return parts[0].notice() if parts else None
    case = cases.filter(code=reference.removesuffix("-post")).first()
    papers = papers_of(case).items() if case else ()
    asked = (paper for key, paper in papers if (key == "post") == reference.endswith("-post"))
    return next((paper for paper in asked if kind_of(paper) == kind), None)


OFFICE_PAPERS.update({kind: partial(_notice, kind) for kind in ("acceptance_notice", "termination_notice")})
