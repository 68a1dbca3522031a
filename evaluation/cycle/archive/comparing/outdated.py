"""Finds outdated copies. A copy is outdated if the same paper, made now, has different text apart from its date."""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Value

from documents.finals import Segment, changed_lines
from documents.finals.changes import plain
from evaluation.base.core.models import Job
from evaluation.cycle.archive.catalogue import of_meeting
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.names import present_names, with_former_names
from evaluation.cycle.archive.filing.finals import lines_of
from evaluation.cycle.archive.filing.use import BEFORE_A_MEETING, OF_RECTIFICATION, holder_of
from evaluation.cycle.archive.letters.outgoing import find_paper
from evaluation.cycle.archive.models import OF_A_FINAL, FinalVersion, KeptCopy, congress_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import BEFORE, MeetingState, Presence
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.states import PlanState

COMPARE_JOB = "archive.compare_papers"
OPEN = (PlanState.RUNNING, PlanState.SEALED)
COMPARED_BY_A_PAGE = 20  # with more copies than this, a page shows the background job's findings


@dataclass(frozen=True, slots=True)
class Outdated:
    """An outdated copy. `lines` is the paper's current text, which is empty if the paper can no longer be made."""

    copy: KeptCopy
    lines: Sequence[str]

    @property
    def digest(self) -> str:
        return digest_of(self.lines)

    @property
    def changes(self) -> list[list[Segment]]:
        return changed_lines(self.copy.lines, self.lines)[0]

    @property
    def is_accepted(self) -> bool:
        """Return whether the office accepted exactly this difference. An acceptance does not cover later changes."""
        return self.copy.accepted_digest == self.digest


def digest_of(lines: Iterable[str]) -> str:
    return hashlib.sha256("\n".join(map(plain, lines)).encode()).hexdigest()[:16]


def watched(*, with_finished: bool = False) -> QuerySet[KeptCopy]:
    """Return the copies that are still compared with the current facts.

    Replaced copies, prints for a meeting that has begun, and prints superseded by a final version are left out. So are
    the copies of a finished plan, unless they were already outdated or are prints about work that goes on.
    """
    to_come = Meeting.objects.filter(code=OuterRef("meeting_code"), state__in=BEFORE)
    finals = FinalVersion.objects.filter(plan=OuterRef("plan"), key=OuterRef("key"), withdrawn_because="")
    goes_on = Q(outdated_digest__gt="") | Q(kind__in={*OF_RECTIFICATION, "step_table"}, is_sent=False)
    return KeptCopy.objects.filter(
        Q(plan=None)
        | Q(plan__state__in=OPEN)
        | Q(plan__state=PlanState.FINISHED) & (Q() if with_finished else goes_on),
        Q(Exists(to_come)) | ~(Q(kind__in=BEFORE_A_MEETING) | Q(is_form=True, meeting_code__gt="")),
        Q(is_sent=True) | OF_A_FINAL | (~Q(Exists(finals)) & (Q(is_form=False) | Q(meeting_code__gt=""))),
        is_replaced=False,
    )


def outdated_prints(plan: Plan) -> QuerySet[KeptCopy]:
    """Return the plan's outdated prints and final versions, except papers for use at a meeting.

    The archive files the current text beside each of them.
    """
    printed = watched().filter(plan=plan, is_sent=False, is_form=False).exclude(kind__in=BEFORE_A_MEETING)
    return printed.exclude(outdated_digest="")


def perhaps_unused() -> QuerySet[KeptCopy]:
    """Return the prints that were outdated when their meeting began, until the office says whether they were used."""
    begun = Meeting.objects.filter(
        code=OuterRef("meeting_code"), state__in=(MeetingState.UNDER_WAY, MeetingState.CLOSED)
    )
    printed = KeptCopy.objects.filter(kind__in=BEFORE_A_MEETING, is_form=False, is_sent=False, is_replaced=False)
    doubted = printed.filter(Exists(begun), plan__state=PlanState.RUNNING, paper__final=None, outdated_digest__gt="")
    # The chair's script takes in the figures of the sign-in and the vote. Once there are such figures, it is doubted
    # only if the agenda or the ballot is outdated too.
    has_figures = begun.filter(Q(poll_code__gt="") | Q(attendees__presence=Presence.PRESENT))
    others = KeptCopy.objects.filter(
        plan=OuterRef("plan"),
        meeting_code=OuterRef("meeting_code"),
        kind__in=("agenda", "ballot"),
        outdated_digest__gt="",
    )
    doubted = doubted.filter(~Q(kind="host_script") | ~Q(Exists(has_figures)) | Q(Exists(others)))
    doubted = doubted.exclude(accepted_digest=F("outdated_digest"))
    return doubted.annotate(is_perhaps_unused=Value(True))  # noqa: FBT003 - a constant column


def entry_of(copy: KeptCopy) -> Entry | None:
    """Return the catalogue's entry for the copy's paper, or None if the paper can no longer be made."""
    if not copy.meeting_code:
        return find_paper(congress_of(copy.holder), copy.plan, copy.key)
    meeting = Meeting.objects.select_related("plan__congress", "group").get(code=copy.meeting_code)
    return next((entry for entry in of_meeting(meeting) if entry.key == copy.key), None)


def present_lines(copy: KeptCopy) -> list[str]:
    """Return the paper's current text. For a sent or signed copy, a line that differs only in a name is unchanged."""
    entry = entry_of(copy)
    is_unsent = not (copy.is_sent or (copy.paper and copy.paper.final_id))
    lines = lines_of(entry.facts(), is_unsent=is_unsent) if entry else []
    if is_unsent or lines == copy.lines:
        return lines
    return with_former_names(lines, copy.lines, copy.names | present_names(congress_of(copy.holder)))


def compare_copy(copy: KeptCopy) -> Outdated | None:
    """Return the difference if the copy is outdated, or None. A new release's wording does not outdate a copy."""
    if copy.edition != edition() and not copy.outdated_digest:
        return None
    lines = present_lines(copy)
    return None if digest_of(lines) == digest_of(copy.lines) else Outdated(copy, lines)


def outdated_among(plan: Plan, *, afresh: bool = False, **about: object) -> list[KeptCopy]:
    """Return the outdated copies for a page to show, as the background job found them.

    If the job is pending or `afresh` is set, and the copies are few, they are compared here instead.
    """
    doubted = perhaps_unused().filter(plan=plan, **about).select_related("plan__congress", "paper").defer("lines")
    return [*_outdated_now(plan, afresh=afresh, **about), *(doubted if plan.state == PlanState.RUNNING else ())]


def _outdated_now(plan: Plan, *, afresh: bool, **about: object) -> list[KeptCopy]:
    copies = watched().filter(plan=plan, **about)
    first_or_outdated = Q(pk__in=copies.values("pk")[: COMPARED_BY_A_PAGE + 1]) | ~Q(outdated_digest="")
    copies = copies.select_related("plan__congress", "assessment__mandate__deputy", "paper")
    few = list(copies.filter(first_or_outdated).defer("lines"))
    if 0 < len(few) <= COMPARED_BY_A_PAGE and (afresh or comparisons(plan.pk).exclude(state=Job.State.DONE).exists()):
        for copy in few:
            outdated = compare_copy(copy)
            copy.outdated_digest = outdated.digest if outdated else ""
    return [copy for copy in few if copy.outdated_digest]


def comparisons(plan: int) -> QuerySet[Job]:
    return Job.objects.filter(kind=COMPARE_JOB, key__startswith=f"compare:{plan}:")


def to_print_again(meeting: Meeting) -> list[str]:
    """Return the kinds of the meeting's papers that were downloaded and are now outdated."""
    copies = _outdated_now(holder_of(meeting.plan), afresh=True, meeting_code=meeting.code)
    return list(dict.fromkeys(copy.kind for copy in copies))
