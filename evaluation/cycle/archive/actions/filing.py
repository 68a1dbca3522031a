"""Making and keeping papers."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from datetime import date
from functools import partial

from django.core.files.base import ContentFile
from django.db import transaction

from documents.conversion.libreoffice import to_pdf, why_no_archival_pdf
from documents.errors import Refusal
from documents.facts import KINDS
from evaluation.base.core.audit import batched_events
from evaluation.base.core.building import Write
from evaluation.base.core.pages.per_page import once_per_page, reading_once
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.copies import compare_copies
from evaluation.cycle.archive.actions.destroying import delete_with_files
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.storing import drafts, drop_papers, free_name, store_paper
from evaluation.cycle.archive.bundles.of_record import KEPT_BESIDE, Place, papers_in, place_for, place_of
from evaluation.cycle.archive.bundles.of_record import papers as papers_of_record
from evaluation.cycle.archive.catalogue import entries, entries_at
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.outdated import keys_of_outdated_finals, watched
from evaluation.cycle.archive.filing.downloads import ONLY_DOWNLOADED, keys_asked_for, standing_downloads
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.archive.filing.register import content_of, filed_papers, holds
from evaluation.cycle.archive.filing.use import (
    BEFORE_A_MEETING,
    is_form,
    may_have_been_used,
    state_of_meeting,
    tells_results,
)
from evaluation.cycle.archive.filing.watch import build_each
from evaluation.cycle.archive.letters.issuing import make_draft, scheme_of
from evaluation.cycle.archive.models import OF_A_FINAL, Kit, Paper, UpwardReport
from evaluation.cycle.archive.queries import has_changed, is_sealed
from evaluation.cycle.archive.transitions import FILE_PAPER, MAKE_KIT
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry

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
    uploaded: bool = False,
) -> Logged[Paper]:
    """Keep a paper that was made; the same file of the same kind is kept once.

    A sealed bundle stays as it is; what is kept after it waits for a supplement or a correction.
    """
    facts = {"assessment": assessment, "kind": kind, "meeting_code": meeting_code}
    last = {paper.file_name: paper for paper in filed_papers(plan, **facts)}
    candidates = (paper for paper in papers_in(list(last.values())) if not paper.final_id)
    same = (paper for paper in candidates if holds(paper, data, file_name=file_name, uploaded=uploaded))
    if known := next(same, None):
        return Logged(known, facts=None)
    paper = store_paper(
        data=data, file_name=file_name, by=by, plan=plan, written_on=written_on, uploaded=uploaded, **facts
    )
    return Logged(paper, {"kind": kind}, about=paper)


def file_papers(
    *, plan: Plan, by: Membership, pdf: bool = True, progress: Progress = lambda _done, _of: None
) -> list[Paper]:
    """Make the papers that were not given out as the records stand, and file all as Word and, if possible, as PDF.

    Each paper is kept in a transaction of its own, so it can be stopped and started again.
    """
    with_pdf = pdf and not why_no_archival_pdf()
    keep_final_papers(plan)
    compare_copies(watched().filter(plan=plan))
    if has_changed(plan):
        compare_copies(watched(with_finished=True).filter(plan=plan, is_sent=False).exclude(pk__in=watched()))
    with filing_together():
        wanted = to_be_filed(plan, entries(plan))
        places = {place_for(entry) for entry in wanted}
        drop_stale_drafts(plan, [paper for paper in drafts().filter(plan=plan) if place_of(paper) not in places])
        if has_changed(plan) or not is_sealed(plan):
            _set_aside_downloads_of_others(plan, {entry.key for entry in wanted})
        if has_changed(plan):
            _set_obsolete_aside(plan, places)
        of = len(wanted) * (2 if with_pdf else 1)
        papers = file_drafts(plan, wanted, by, lambda done: progress(done, of))
        if with_pdf:
            papers += file_pdfs(
                plan, papers_of_record(plan), by, lambda done: progress(min(len(wanted) + done, of - 1), of)
            )
            progress(of, of)
    return papers


@contextmanager
def filing_together() -> Iterator[None]:
    """Read once what the papers of this block share, and tell the listeners of the log once, at its end.

    The block need not be one transaction: no to-do waits for a filed paper, so nothing is lost if it is broken off.
    """
    with ExitStack() as ending, batched_events(FILE_PAPER.name), reading_once():
        yield
        ending.enter_context(transaction.atomic())


def to_be_filed(plan: Plan, offered: Iterable[Entry]) -> list[Entry]:
    """Return those that the archive makes by itself, that somebody asked for, or whose final version is outdated."""
    asked = keys_asked_for(plan) | keys_of_outdated_finals(plan)
    return [entry for entry in offered if entry.key in asked or may_have_been_used(entry)]


def _set_aside_downloads_of_others(plan: Plan, keys: set[str]) -> None:
    """Take out of the archive the downloads of papers that the records no longer give. Their copies stay."""
    for key in set(standing_downloads(plan).values_list("key", flat=True)) - keys:
        standing_downloads(plan).filter(key=key).update(is_replaced=True)


def _set_obsolete_aside(plan: Plan, places: set[Place]) -> None:
    """Papers about results that were made for a bundle alone, and that would not be made now."""
    made = filed_papers(plan, uploaded=False, letter=None, is_obsolete=False)
    left = {
        place_of(paper)
        for paper in made
        if tells_results(paper.kind) and paper.file_name.endswith(".docx") and place_of(paper) not in places
    }
    kept = {
        *plan.copies_kept.values_list("paper", flat=True),
        *UpwardReport.objects.filter(plan=plan).values_list("paper", flat=True),
    }
    obsolete = [paper.pk for paper in made if place_of(paper) in left and paper.file_name.endswith(".docx")]
    Paper.objects.filter(pk__in=set(obsolete) - kept).update(is_obsolete=True)


def file_drafts(
    plan: Plan,
    wanted: Sequence[Entry],
    by: Membership,
    progress: Callable[[int], object] = lambda _done: None,
    *,
    beside_finals: bool = False,
) -> list[Paper]:
    """File those that are not filed, or no longer tell how things stand; return the new rows.

    A paper that was given out, or downloaded to prepare a meeting, is never made again. Nor is one that has a final
    version, until that is outdated or `beside_finals` is set.
    """
    filed = papers_in(filed_papers(plan, kind__in={entry.kind for entry in wanted}))
    known = {place_of(paper): paper for paper in filed if not paper.final and not paper.file_name.endswith(".pdf")}
    known |= {place_of(paper): paper for paper in filed if paper.uploaded and not paper.final}
    settled = set(plan.letters.filter(paper__isnull=False, withdrawn_because="").values_list("key", flat=True))
    copies = plan.copies_kept.filter(is_replaced=False, is_form=False).exclude(OF_A_FINAL).exclude(ONLY_DOWNLOADED)
    settled |= set(copies.values_list("key", flat=True))
    if not beside_finals:
        signed = {key for key, final in current_finals(plan).items() if final.kind not in KEPT_BESIDE}
        settled |= signed - keys_of_outdated_finals(plan)
    if UpwardReport.objects.filter(plan=plan, paper__isnull=False).exists():
        settled.add("upward")
    papers = []
    for done, entry in enumerate(wanted, 1):
        if entry.key not in settled and (paper := _file_draft(plan, entry, known.get(place_for(entry)), by)):
            papers.append(paper)
        progress(done)
    return papers


def _file_draft(plan: Plan, entry: Entry, known: Paper | None, by: Membership) -> Paper | None:
    if scheme := scheme_of(plan, entry):
        if known and known.file_name == scheme.name:
            return None
        return file_paper(
            plan=plan,
            kind=entry.kind,
            file_name=scheme.name,
            data=scheme.data,
            written_on=entry.facts().made_on,
            uploaded=True,
            by=by,
        )
    if known and _is_history(plan, known):
        return None
    draft = make_draft(plan.congress, entry)
    downloads = standing_downloads(plan).filter(key=entry.key)
    if known and draft.is_in(known):
        downloads.exclude(paper=known).update(is_replaced=True)
        return None
    with transaction.atomic():
        downloads.update(is_replaced=True)
        if is_form(draft.facts):
            return None
        drop_papers(drafts().filter(pk=known.pk) if known else ())
        return file_paper(
            plan=plan,
            kind=entry.kind,
            file_name=free_name(plan, entry, draft.name),
            data=draft.data,
            assessment=entry.assessment,
            meeting_code=entry.meeting_code,
            written_on=draft.facts.made_on,
            by=by,
        )


def _is_history(plan: Plan, paper: Paper) -> bool:
    """A paper for a meeting that has begun; or one that another release sealed, unless it is outdated or goes on."""
    if _was_for_the_hall(paper):
        return True
    if paper.copies.exclude(outdated_digest="").exists():
        return False
    is_sealed_earlier = is_sealed(plan) and not paper.pending and paper.edition != edition()
    goes_on = KINDS[paper.kind].folder.outlasts_sealing
    return is_sealed_earlier and not goes_on and not (tells_results(paper.kind) and has_changed(plan))


def _was_for_the_hall(paper: Paper) -> bool:
    is_ahead = paper.meeting_code and paper.kind in BEFORE_A_MEETING
    return bool(is_ahead) and state_of_meeting(paper.meeting_code) in {MeetingState.UNDER_WAY, MeetingState.CLOSED}


def drop_stale_drafts(plan: Plan, filed: Sequence[Paper]) -> None:
    """Delete those of these drafts that would not be made as they are. They never left the office."""
    build_each(plan, [paper.pk for paper in filed], _drop_if_stale)


def _drop_if_stale(plan: Plan, number: int) -> Write | None:
    paper = plan.papers.filter(pk=number).first()
    if paper is None or _was_for_the_hall(paper):
        return None
    entry = _offered_at((plan, paper.assessment_id, paper.meeting_code)).get(place_of(paper))
    if entry and to_be_filed(plan, [entry]) and make_draft(plan.congress, entry).is_in(paper):
        return None
    return lambda: drop_papers(drafts().filter(pk=number))


@once_per_page
def _offered_at(where: tuple[Plan, int | None, str]) -> dict[Place, Entry]:
    return {place_for(entry): entry for entry in entries_at(*where)}


def file_pdfs(plan: Plan, papers: Iterable[Paper], by: Membership, progress: Callable[[int], object]) -> list[Paper]:
    """A PDF beside each generated Word file that has none; what LibreOffice cannot convert stays without."""
    if why_no_archival_pdf():
        return []
    last = {(paper.kind, paper.file_name): paper for paper in papers if not paper.uploaded}
    lacking = [paper for paper in last.values() if paper.file_name.endswith(".docx") and not _has_pdf(paper, last)]
    pdfs: list[Paper] = []
    converted_papers: set[Paper] = set()
    for start in range(0, len(lacking), BATCH):
        if not (batch := _still_filed(lacking[start : start + BATCH])):
            continue
        try:
            converted = to_pdf([content_of(paper) for paper in batch], on_progress=partial(_add, progress, start))
        except Refusal:
            return pdfs
        made, batch = dict(zip(batch, converted, strict=True)), _still_filed(batch)
        pdfs += [_file_pdf(plan, paper, made[paper], by) for paper in batch]
        converted_papers.update(batch)
    if replaced := {place_of(paper) for paper in lacking if paper not in converted_papers}:
        successors = [paper for paper in papers_of_record(plan) if place_of(paper) in replaced]
        pdfs += file_pdfs(plan, successors, by, lambda _done: progress(len(lacking)))
    return pdfs


def _still_filed(papers: Sequence[Paper]) -> list[Paper]:
    """Return those that no download has replaced since they were read: that deletes a draft with its file."""
    kept = set(Paper.objects.filter(pk__in=[paper.pk for paper in papers]).values_list("pk", flat=True))
    return [paper for paper in papers if paper.pk in kept]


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
