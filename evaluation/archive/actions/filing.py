"""Making and keeping papers."""

import hashlib
from collections.abc import Callable, Iterable, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import Any

from django.core.files.base import ContentFile

from documents.errors import Refusal
from documents.facts import KINDS
from documents.libreoffice import to_pdf, why_no_archival_pdf
from evaluation.archive.actions.destroying import delete_with_files
from evaluation.archive.actions.destroying import destroy_material as destroy_material  # noqa: PLC0414 - released here
from evaluation.archive.catalogue import Entry, entries
from evaluation.archive.contents import KEPT_BESIDE
from evaluation.archive.contents import papers as papers_of_record
from evaluation.archive.finals import current_finals
from evaluation.archive.letters import scheme_of
from evaluation.archive.models import Kit, Paper, UpwardReport
from evaluation.archive.queries import is_sealed
from evaluation.archive.register import content_of, filed_papers
from evaluation.archive.templating import render_own
from evaluation.archive.transitions import FILE_PAPER, MAKE_KIT
from evaluation.core.transitions import Logged, action
from evaluation.meeting.models import Meeting
from evaluation.plan.models import Assessment, Plan
from evaluation.roster.models import Membership

BATCH = 20  # papers that LibreOffice turns into PDF at one start
# papers that tell how things stand: one that was filed too early is made again. The others stay as they went out
AS_THINGS_STAND = frozenset(
    {
        "tally_sheet", "result_sheet", "result_bulletin", "rectify_notice", "rectify_plan", "rectify_report",
        "rectify_ledger", "presidium_report",
    }
)  # fmt: skip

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
    uploaded: bool = False,
) -> Logged[Paper]:
    """Keep a paper that was made; the same bytes of the same kind once.

    A sealed bundle stays as it is; what is kept after it waits for a supplement or a correction.
    """
    facts = {"assessment": assessment, "kind": kind, "meeting_code": meeting_code}
    digest, last = hashlib.sha256(data).hexdigest(), {paper.file_name: paper for paper in filed_papers(plan, **facts)}
    if known := next((paper for paper in last.values() if paper.sha256 == digest and not paper.final_id), None):
        return Logged(known, facts=None)
    paper = store_paper(
        data=data, file_name=file_name, by=by, plan=plan, written_on=written_on, uploaded=uploaded, **facts
    )
    return Logged(paper, {"kind": kind}, about=paper)


def store_paper(*, data: bytes, file_name: str, by: Membership, **facts: Any) -> Paper:
    """Keep the file with what is known of it; the caller has asked who may."""
    digest = hashlib.sha256(data).hexdigest()
    paper = Paper(file_name=file_name, sha256=digest, size=len(data), made_by=by, **facts)
    paper.pending = bool(paper.plan and is_sealed(paper.plan))
    whose = paper.plan.code if paper.plan else by.congress.code
    paper.file.save(f"{whose}-{digest[:16]}{Path(file_name).suffix}", ContentFile(data), save=False)
    paper.save()
    return paper


def file_papers(
    *, plan: Plan, by: Membership, pdf: bool = True, progress: Progress = lambda _done, _of: None
) -> list[Paper]:
    """Make every paper of the year that can be made now and keep it, as Word and as PDF where that is possible.

    Each paper is kept in a transaction of its own, so it can be stopped and started again.
    """
    with_pdf = pdf and not why_no_archival_pdf()
    wanted = [entry for entry in entries(plan) if KINDS[entry.kind].filed]
    of = len(wanted) * (2 if with_pdf else 1)
    papers = file_drafts(plan, wanted, by, lambda done: progress(done, of))
    if with_pdf:
        papers += file_pdfs(
            plan, papers_of_record(plan), by, lambda done: progress(min(len(wanted) + done, of - 1), of)
        )
        progress(of, of)
    return papers


def file_drafts(
    plan: Plan,
    wanted: Sequence[Entry],
    by: Membership,
    progress: Callable[[int], object] = lambda _done: None,
    *,
    beside_finals: bool = False,
) -> list[Paper]:
    """File those that are not filed, or no longer tell how things stand; return the new rows.

    A paper that was issued or reported is never made again, nor, unless `beside_finals`, one with a final version.
    """
    filed = filed_papers(plan, kind__in={entry.kind for entry in wanted})
    known = {(paper.kind, paper.file_name): paper.sha256 for paper in filed}
    settled = set(plan.letters.filter(paper__isnull=False, withdrawn_because="").values_list("key", flat=True))
    if not beside_finals:
        settled |= {key for key, final in current_finals(plan).items() if final.kind not in KEPT_BESIDE}
    if UpwardReport.objects.filter(plan=plan, paper__isnull=False).exists():
        settled.add("upward")
    papers = []
    for done, entry in enumerate(wanted, 1):
        if entry.key not in settled and (paper := _file_draft(plan, entry, known, by)):
            papers.append(paper)
        progress(done)
    return papers


def _file_draft(plan: Plan, entry: Entry, known: dict[tuple[str, str], str], by: Membership) -> Paper | None:
    facts = entry.facts()
    if scheme := scheme_of(plan, entry):
        if (entry.kind, scheme.name) in known:
            return None
        return file_paper(
            plan=plan, kind=entry.kind, file_name=scheme.name, data=scheme.data, written_on=facts.made_on,
            uploaded=True, by=by,
        )  # fmt: skip
    name = entry.file_name(facts)
    digest = known.get((entry.kind, name))
    # a recorded tally may have been corrected since
    if digest and entry.kind not in AS_THINGS_STAND and not getattr(facts, "recorded", ""):
        return None
    data = render_own(plan.congress, facts)
    if digest == hashlib.sha256(data).hexdigest():
        return None
    return file_paper(
        plan=plan,
        kind=entry.kind,
        file_name=name,
        data=data,
        assessment=entry.assessment,
        meeting_code=entry.meeting_code,
        written_on=facts.made_on,
        by=by,
    )


def file_pdfs(plan: Plan, papers: Iterable[Paper], by: Membership, progress: Callable[[int], object]) -> list[Paper]:
    """A PDF beside each generated Word file that has none; what LibreOffice cannot convert stays without."""
    if why_no_archival_pdf():
        return []
    last = {(paper.kind, paper.file_name): paper for paper in papers if not paper.uploaded}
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
    delete_with_files(Kit.objects.filter(meeting=meeting))
    kit = Kit(meeting=meeting, size=len(data), made_by=by)
    kit.file.save(f"{meeting.code}.zip", ContentFile(data), save=False)
    kit.save()
    return Logged(kit, {"size": len(data)})
