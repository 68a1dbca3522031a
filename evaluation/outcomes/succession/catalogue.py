"""The 公告 about mandates, which go out with a number: of one case by its code, or of a period by its days."""

import re
from datetime import date
from functools import partial

from documents.facts import Paper, kind_of
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalPapers
from evaluation.outcomes.succession.announcing import LEFT, POST, Changes, row_key
from evaluation.outcomes.succession.listing import KINDS, notices_between
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.papers import papers_of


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


OFFICE_PAPERS.update({kind: partial(_notice, kind) for kind in KINDS})
FINAL_OFFICE_PAPERS.update(dict.fromkeys(KINDS, FinalPapers(rows=_rows)))
