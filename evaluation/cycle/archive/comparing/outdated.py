"""Finds outdated copies. A copy is outdated if the same paper, made now, has different text apart from its date."""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q, QuerySet

from documents.finals import Segment, changed_lines
from documents.finals.changes import plain, without_serials
from evaluation.base.core.models import Job
from evaluation.cycle.archive.catalogue import of_meeting
from evaluation.cycle.archive.comparing.editions import edition
from evaluation.cycle.archive.comparing.names import present_names, with_former_names
from evaluation.cycle.archive.filing.finals import lines_of
from evaluation.cycle.archive.filing.use import BEFORE_A_MEETING, GIVEN_BY_HAND, OF_RECTIFICATION, holder_of
from evaluation.cycle.archive.keeping.steps import final_steps
from evaluation.cycle.archive.letters.outgoing import find_paper
from evaluation.cycle.archive.models import OF_A_FINAL, FinalVersion, KeptCopy, congress_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import BEFORE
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
        return changed_lines(without_serials(self.copy.lines), without_serials(self.lines))[0]

    @property
    def is_accepted(self) -> bool:
        """Return whether the office accepted exactly this difference. An acceptance does not cover later changes."""
        return self.copy.accepted_digest == self.digest


def digest_of(lines: Iterable[str]) -> str:
    return hashlib.sha256("\n".join(map(plain, lines)).encode()).hexdigest()[:16]


def watched(*, with_finished: bool = False) -> QuerySet[KeptCopy]:
    """Return the copies that are still compared with the current facts.

    These are what was given out or uploaded. A paper for use at a meeting is compared only until the meeting begins,
    and so is its download. In a finished plan, a copy is compared if it was outdated or is about work that goes on.
    """
    to_come = Meeting.objects.filter(code=OuterRef("meeting_code"), state__in=BEFORE)
    finals = FinalVersion.objects.filter(plan=OuterRef("plan"), key=OuterRef("key"), withdrawn_because="")
    goes_on = Q(outdated_digest__gt="") | Q(kind__in={*OF_RECTIFICATION, "step_table"}, is_sent=False)
    is_fixed = Q(is_sent=True) | OF_A_FINAL
    for_the_hall = Q(kind__in=BEFORE_A_MEETING) | Q(is_form=True)
    return KeptCopy.objects.filter(
        Q(plan=None)
        | Q(plan__state__in=OPEN)
        | Q(plan__state=PlanState.FINISHED) & (Q() if with_finished else goes_on),
        (is_fixed & ~for_the_hall) | (for_the_hall & Q(Exists(to_come)) & (is_fixed | ~Q(Exists(finals)))),
        is_replaced=False,
    )


def keys_of_outdated_finals(plan: Plan) -> set[str]:
    """Return the keys of the outdated final versions, beside which the archive files the current text."""
    finals = watched().filter(OF_A_FINAL, plan=plan).exclude(kind__in=BEFORE_A_MEETING)
    return set(finals.exclude(outdated_digest="").values_list("key", flat=True))


def entry_of(copy: KeptCopy) -> Entry | None:
    """Return the catalogue's entry for the copy's paper, or None if the paper can no longer be made."""
    if not copy.meeting_code:
        return find_paper(congress_of(copy.holder), copy.plan, copy.key)
    meeting = Meeting.objects.select_related("plan__congress", "group").get(code=copy.meeting_code)
    return next((entry for entry in of_meeting(meeting) if entry.key == copy.key), None)


def present_lines(copy: KeptCopy) -> list[str]:
    """Return the paper's current text. It is empty if the paper can no longer be made."""
    entry = entry_of(copy)
    return with_its_names(copy, lines_of(entry.facts()) if entry else [])


def with_its_names(copy: KeptCopy, lines: list[str]) -> list[str]:
    """Return the text with the line of a sent or signed copy in the place of each that differs only in a name."""
    if not (copy.is_sent or copy.is_final) or lines == copy.lines:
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
    copies = watched().filter(plan=plan, **about)
    first_or_outdated = Q(pk__in=copies.values("pk")[: COMPARED_BY_A_PAGE + 1]) | ~Q(outdated_digest="")
    copies = copies.select_related("plan__congress", "assessment__mandate__deputy", "paper")
    few = list(copies.filter(first_or_outdated).defer("lines"))
    if 0 < len(few) <= COMPARED_BY_A_PAGE and (afresh or comparisons(plan.pk).exclude(state=Job.State.DONE).exists()):
        for copy in few:
            outdated = compare_copy(copy)
            copy.outdated_digest = outdated.digest if outdated else ""
    return _without_overtaken(plan, [copy for copy in few if copy.outdated_digest])


def _without_overtaken(plan: Plan, outdated: list[KeptCopy]) -> list[KeptCopy]:
    """Leave out the copies whose step was taken anew, such as by a run-off. The pending job replaces them by itself."""
    of_steps = [copy for copy in outdated if copy.final_step and copy.kind not in GIVEN_BY_HAND]
    names = {key: step.name for key, step in final_steps(plan).items()} if of_steps else {}
    return [copy for copy in outdated if copy not in of_steps or names.get(copy.key) == copy.final_step]


def comparisons(plan: int) -> QuerySet[Job]:
    return Job.objects.filter(kind=COMPARE_JOB, key__startswith=f"compare:{plan}:")


def to_print_again(meeting: Meeting) -> list[str]:
    """Return the kinds of the meeting's papers that were downloaded, issued or uploaded, and are now outdated."""
    copies = outdated_among(holder_of(meeting.plan), afresh=True, meeting_code=meeting.code)
    return list(dict.fromkeys(copy.kind for copy in copies))
