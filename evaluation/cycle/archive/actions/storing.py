"""The files of papers in the register: storing one, naming it, and dropping a draft."""

import hashlib
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from django.core.files.base import ContentFile
from django.db.models import Q, QuerySet

from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.destroying import delete_with_files
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.models import Bundle, Paper, UpwardReport
from evaluation.cycle.archive.queries import SEALED, is_sealed
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.states import PlanState

_SEALED_SENT_DOWN = Bundle.objects.filter(plan__state=PlanState.SENT_DOWN).values("plan")
UNSEALED = Q(pending=True) | ~(Q(plan__state__in=SEALED) | Q(plan__in=_SEALED_SENT_DOWN))


def store_paper(*, data: bytes, file_name: str, by: Membership, **facts: Any) -> Paper:
    """Keep the file with what is known of it; the caller has asked who may."""
    digest = hashlib.sha256(data).hexdigest()
    paper = Paper(file_name=file_name, sha256=digest, size=len(data), made_by=by, edition=edition(), **facts)
    paper.pending = bool(paper.plan and is_sealed(paper.plan))
    whose = paper.plan.code if paper.plan else by.congress.code
    paper.file.save(f"{whose}-{digest[:16]}{Path(file_name).suffix}", ContentFile(data), save=False)
    paper.save()
    return paper


def filed_as(plan: Plan, entry: Entry) -> QuerySet[Paper]:
    """The files of this kind about the same deputy or meeting."""
    return plan.papers.filter(kind=entry.kind, assessment=entry.assessment, meeting_code=entry.meeting_code)


def free_name(plan: Plan, entry: Entry, name: str) -> str:
    """The name, or 会议通知（第2版）.docx where the archive holds another text under it."""
    staying = Q(letter__isnull=False) | Q(copies__is_sent=True) | Q(copies__is_replaced=False)
    taken = set(filed_as(plan, entry).filter(staying).values_list("file_name", flat=True))
    names = (name, *(re.sub(r"(?=\.\w+$)", f"（第{number}版）", name) for number in range(2, len(taken) + 2)))
    return next(name for name in names if name not in taken)


def drafts() -> QuerySet[Paper]:
    """Word files that were made for the archive alone, and are in no bundle yet."""
    reported = UpwardReport.objects.exclude(paper=None).values("paper")
    made = Paper.objects.filter(UNSEALED, uploaded=False, letter=None, copies=None, file_name__endswith=".docx")
    return made.exclude(kind__in=("dispatch_sheet", "county_report")).exclude(pk__in=reported)


def drop_papers(papers: Iterable[Paper]) -> None:
    """Delete Word files with the PDFs that were made of them."""
    for paper in papers:
        name = f"{paper.file_name.removesuffix('.docx')}.pdf"
        alike = Paper.objects.filter(UNSEALED, plan=paper.plan_id, assessment=paper.assessment_id, kind=paper.kind)
        delete_with_files([*alike.filter(file_name=name, uploaded=False, pk__gt=paper.pk), paper])
