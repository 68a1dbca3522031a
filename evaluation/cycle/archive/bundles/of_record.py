"""Which of a plan's kept files count, which paper each is, and its name in a bundle."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from django.db.models import BooleanField, ExpressionWrapper, Q, QuerySet

from documents.bundle import safe_name
from documents.facts import KINDS
from evaluation.cycle.archive.bundles.attachments import Attachment
from evaluation.cycle.archive.filing.register import filed_papers, handed_out
from evaluation.cycle.archive.filing.use import SENT_AHEAD
from evaluation.cycle.archive.models import OF_A_FINAL, KeptCopy, Paper
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry

# generated from the count or the register, so they are filed beside their final version; other drafts give way to it
KEPT_BESIDE = frozenset({"zero_report", "tally_sheet", "result_sheet", "dispatch_sheet"})
MAY_BECOME_JPEG = (".webp", ".heic")  # by losing their position

Place = tuple[str, int | None, str, str]  # kind, deputy, meeting, and the number among several


def papers(plan: Plan) -> list[Paper]:
    """Kept papers in the order of the year; of several makings of one paper the last counts."""
    last = {(paper.kind, paper.file_name): paper for paper in papers_in(filed_papers(plan))}
    kinds, meetings = list(KINDS), ["", *meetings_in(plan).order_by("starts_at", "pk").values_list("code", flat=True)]

    def sort_key(paper: Paper) -> tuple[int, int, int, str]:
        order = paper.assessment.order if paper.assessment else 0
        return kinds.index(paper.kind), order, meetings.index(paper.meeting_code), paper.file_name

    sent = set(plan.copies_kept.filter(is_sent=True).values_list("paper", flat=True))
    return sorted(_of_record(list(last.values()), sent), key=sort_key)


def papers_in(filed: Sequence[Paper]) -> list[Paper]:
    """Those that count among these files of one plan. A PDF counts as the Word file before it does.

    Left out: a download that a later file has replaced, and what was printed for the hall of a cancelled meeting.
    """
    cancelled = Meeting.objects.filter(state=MeetingState.CANCELLED).values("code")
    unused = Q(is_replaced=True) | (Q(meeting_code__in=cancelled) & ~Q(kind__in=SENT_AHEAD))
    copies = KeptCopy.objects.filter(plan=filed[0].plan_id, is_form=False) if filed else KeptCopy.objects.none()
    copies = copies.exclude(OF_A_FINAL)
    counts = list(copies.values_list("paper", ExpressionWrapper(Q(is_sent=True) | ~unused, BooleanField())))
    gone = {number for number, _counts in counts} - {number for number, does in counts if does}
    gone |= {paper.pk for paper in filed if paper.is_obsolete}
    counting, word = list[Paper](), dict[tuple[str, str], Paper]()
    for paper in filed:
        if paper.file_name.endswith(".docx"):
            word[paper.kind, stem_of(paper)] = paper
        if (paper if paper.uploaded else word.get((paper.kind, stem_of(paper)), paper)).pk not in gone:
            counting.append(paper)
    newest = {(paper.kind, stem_of(paper)): paper.pk for paper in counting if paper.file_name.endswith(".docx")}
    return [
        paper
        for paper in counting
        if paper.uploaded or paper.file_name.endswith(".docx") or paper.pk > newest.get((paper.kind, stem_of(paper)), 0)
    ]


def meetings_in(plan: Plan) -> QuerySet[Meeting]:
    """With the further ratings of a review."""
    return Meeting.objects.filter(Q(plan=plan) | Q(plan__in=plan.copies.single_meetings()))


def _of_record(filed: list[Paper], sent: set[int]) -> Iterator[Paper]:
    """Without withdrawn final versions and the drafts that a final version replaced. What was issued always stays."""
    issued = [paper for paper in filed if hasattr(paper, "letter") or paper.pk in sent]
    issued_finals, issued_names = {paper.final_id for paper in issued}, {stem_of(paper) for paper in issued}
    replaced_at = {
        place_of(paper): paper.made_at
        for paper in sorted(filed, key=lambda paper: paper.made_at)
        if paper.final and not paper.final.withdrawn_because and paper.kind not in KEPT_BESIDE
    }
    originals = {paper.kind for paper in filed if paper.uploaded and not paper.final}  # the office's own scheme
    for paper in filed:
        is_draft = not (paper.uploaded or paper.kind == "county_report")  # sealing sets its own drafts aside
        if paper.kind in originals and is_draft and stem_of(paper) not in issued_names:
            continue
        if paper.final:
            if not paper.final.withdrawn_because or paper.final_id in issued_finals:
                yield paper
            continue
        replaced = replaced_at.get(place_of(paper))
        if replaced is None or paper.made_at > replaced or paper.uploaded or stem_of(paper) in issued_names:
            yield paper


def stem_of(paper: Paper) -> str:
    return paper.file_name.rpartition(".")[0]


def place_of(paper: Paper) -> Place:
    """Which paper of the year a file is, even after a name was corrected."""
    number = re.search(r"(\d*)(?:（第\d+版）)?\.\w+$", paper.final.draft_name if paper.final else paper.file_name)
    return paper.kind, paper.assessment_id, paper.meeting_code, number[1] if number else ""


def place_for(entry: Entry) -> Place:
    """The place of the files that are made of it."""
    number = entry.key.rpartition("-")[2]
    about = entry.assessment.pk if entry.assessment else None
    return entry.kind, about, entry.meeting_code, number if number.isdecimal() and not entry.meeting_code else ""


def name_in_bundle(paper: Paper, *, as_old_draft: bool = False) -> str:
    """`as_old_draft`: the name that releases up to 0.7.0 gave to a download that was out of date."""
    name = handed_out(paper)[0] if paper.file_name.endswith(MAY_BECOME_JPEG) else paper.file_name
    stem, _dot, ending = name.rpartition(".")
    return safe_name(f"{stem[:70]}（旧稿）" if as_old_draft else stem, ending=ending)


def named_files(attached: Iterable[Attachment]) -> Iterator[tuple[Attachment, str]]:
    """Each with the name of its file; empty if no bundle holds it."""
    alike = Counter[str]()
    for attachment in attached:
        if attachment.row and not attachment.withheld:
            alike[name := attachment.file_name(0).casefold()] += 1
            yield attachment, attachment.file_name(alike[name])
        else:
            yield attachment, ""
