"""Making and keeping papers, and destroying them after their retention period."""

import hashlib
from collections.abc import Callable, Iterable
from datetime import date
from functools import partial
from pathlib import Path
from typing import Any

from django.core.files.base import ContentFile
from django.db import transaction
from django.utils import timezone

from documents.bundle.retention import may_be_destroyed_from
from documents.errors import Refusal
from documents.facts import KINDS
from documents.libreoffice import find_libreoffice, to_pdf
from evaluation.archive.catalogue import entries
from evaluation.archive.contents import content_of
from evaluation.archive.errors import TooEarly, WitnessNeeded
from evaluation.archive.models import Destruction, Kit, Paper
from evaluation.archive.register import filed_papers
from evaluation.archive.retention import classes_of
from evaluation.archive.templating import render_own
from evaluation.archive.transitions import DESTROY, FILE_PAPER, MAKE_KIT
from evaluation.core.transitions import Logged, action
from evaluation.meeting.models import Meeting
from evaluation.plan.actions.common import reason_given
from evaluation.plan.models import Assessment, Plan
from evaluation.roster.models import Membership

BATCH = 20  # papers that LibreOffice turns into PDF at one start

Progress = Callable[[int, int], object]  # (done, of)


@action(FILE_PAPER)
def file_paper(
    *,
    plan: Plan,
    kind: str,
    file_name: str,
    data: bytes,
    by: Membership,
    assessment: Assessment | None = None,
    meeting_code: str = "",
    written_on: date | None = None,
) -> Logged[Paper]:
    """Keep a paper that was made; the same bytes of the same kind once.

    A sealed bundle stays as it is; what is kept after it stands in the next correction.
    """
    facts = {"assessment": assessment, "kind": kind, "meeting_code": meeting_code}
    if known := filed_papers(plan, sha256=hashlib.sha256(data).hexdigest(), **facts):
        return Logged(known[0], facts=None)
    paper = store_paper(data=data, file_name=file_name, by=by, plan=plan, written_on=written_on, **facts)
    return Logged(paper, {"kind": kind}, about=paper)


def store_paper(*, data: bytes, file_name: str, by: Membership, **facts: Any) -> Paper:
    """Keep the file with what is known of it; the caller has asked who may."""
    digest = hashlib.sha256(data).hexdigest()
    paper = Paper(file_name=file_name, sha256=digest, size=len(data), made_by=by, **facts)
    whose = paper.plan.code if paper.plan else by.congress.code
    paper.file.save(f"{whose}-{digest[:16]}{Path(file_name).suffix}", ContentFile(data), save=False)
    paper.save()
    return paper


def file_papers(
    *, plan: Plan, by: Membership, pdf: bool = True, progress: Progress = lambda _done, _of: None
) -> list[Paper]:
    """Make every paper of the year that can be made now and keep it, as Word and as PDF where that is possible.

    Each paper is kept in a transaction of its own, so it can be stopped and started again. What is kept already is
    not made anew; correcting a kept paper is what `correct_bundle` is for.
    """
    with_pdf = pdf and find_libreoffice() is not None
    known = {(paper.kind, paper.file_name) for paper in filed_papers(plan)}
    wanted = [entry for entry in entries(plan) if KINDS[entry.kind].filed]
    of = len(wanted) * (2 if with_pdf else 1)
    papers: list[Paper] = []
    for done, entry in enumerate(wanted, 1):
        facts = entry.facts()
        name = entry.file_name(facts)
        if (entry.kind, name) not in known:
            papers.append(
                file_paper(
                    plan=plan,
                    kind=entry.kind,
                    file_name=name,
                    data=render_own(plan.congress, facts),
                    assessment=entry.assessment,
                    meeting_code=entry.meeting_code,
                    written_on=facts.made_on,
                    by=by,
                )
            )
        progress(done, of)
    if with_pdf:
        papers += _file_pdfs(plan, by, lambda done: progress(min(len(wanted) + done, of - 1), of))
        progress(of, of)
    return papers


def _file_pdfs(plan: Plan, by: Membership, progress: Callable[[int], object]) -> list[Paper]:
    """A PDF beside each Word file that has none; what LibreOffice cannot convert stays without."""
    last = {(paper.kind, paper.file_name): paper for paper in filed_papers(plan)}
    lacking = [paper for paper in last.values() if paper.file_name.endswith(".docx") and not _has_pdf(paper, last)]
    pdfs: list[Paper] = []
    for start in range(0, len(lacking), BATCH):
        batch = lacking[start : start + BATCH]
        try:
            converted = to_pdf([content_of(paper) for paper in batch], on_progress=partial(_add, progress, start))
        except Refusal:
            return pdfs
        pdfs += [_file_pdf(plan, paper, data, by) for paper, data in zip(batch, converted, strict=True)]
    return pdfs


def _pdf_name(paper: Paper) -> str:
    return paper.file_name.removesuffix(".docx") + ".pdf"


def _has_pdf(paper: Paper, last: dict[tuple[str, str], Paper]) -> bool:
    """Whether its PDF is there and newer than the Word file."""
    pdf = last.get((paper.kind, _pdf_name(paper)))
    return pdf is not None and pdf.pk > paper.pk


def _add(progress: Callable[[int], object], before: int, done: int) -> None:
    progress(before + done)


def _file_pdf(plan: Plan, paper: Paper, data: bytes, by: Membership) -> Paper:
    return file_paper(
        plan=plan,
        kind=paper.kind,
        file_name=_pdf_name(paper),
        data=data,
        assessment=paper.assessment,
        meeting_code=paper.meeting_code,
        written_on=paper.written_on,
        by=by,
    )


@action(MAKE_KIT)
def store_kit(*, meeting: Meeting, data: bytes, by: Membership) -> Logged[Kit]:
    """Keep the kit of a meeting for download and delete the former one: it is a convenience, not a record."""
    _delete(Kit.objects.filter(meeting=meeting))
    kit = Kit(meeting=meeting, size=len(data), made_by=by)
    kit.file.save(f"{meeting.code}.zip", ContentFile(data), save=False)
    kit.save()
    return Logged(kit, {"size": len(data)})


@action(DESTROY)
def destroy_material(
    *, plan: Plan, retention_class: str, reason: str, witness: Membership, by: Membership
) -> Logged[Destruction]:
    """Destroy the kept papers of one retention class after its period, before a witness; the record stays.

    `retention_class` is a key of `documents.bundle.RETAINED`. The sealed bundles hold copies: they are destroyed
    by hand on the media they lie on, and the record says so. Raises ReasonMissing, WitnessNeeded, TooEarly.
    """
    why = reason_given(reason)
    if witness.user_id == by.user_id or witness.congress_id != plan.congress_id:
        raise WitnessNeeded
    first = may_be_destroyed_from(classes_of(plan)[retention_class], plan.year)
    if first is None or timezone.localdate().year < first:
        raise TooEarly(until=first - 1 if first else "∞")
    kinds = [key for key, kind in KINDS.items() if kind.retention == retention_class]
    papers = filed_papers(plan, kind__in=kinds)
    destruction = Destruction.objects.create(
        plan=plan,
        retention_class=retention_class,
        what="\n".join(f"{paper.file_name} {paper.sha256}" for paper in papers),
        reason=why,
        by=by,
        witnessed_by=witness,
    )
    _delete(papers)
    return Logged(destruction, {"retention_class": retention_class, "papers": len(papers)})


def _delete(rows: Iterable[Paper | Kit]) -> None:
    """Delete rows now and their files once it is certain that the rows are gone."""
    for row in rows:
        row.delete()
        transaction.on_commit(partial(row.file.delete, save=False))
