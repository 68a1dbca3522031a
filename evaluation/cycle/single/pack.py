"""The pack: the papers for the hall in the order of their use, and all of them as one Word file.

Slips and key cards are never among them. They belong to the vote, which hands them out once and stores none.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from math import ceil

from documents.conversion.printing import join_as_pdf
from documents.facts import KINDS
from documents.layout.joining import join_papers
from evaluation.base.roster.models import Membership
from evaluation.base.roster.office import signature_of
from evaluation.cycle.archive.catalogue import of_meeting
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.archive.letters.issuing import Draft, make_draft
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.archive.readers import may_read
from evaluation.cycle.archive.style.templating import own_templates
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import attendance_of
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.report.catalogue import all_reports

FEWEST_SPARE, MOST_SPARE = 2, 20
FOR_EVERY_HALL = ("meeting_notice", "agenda", "host_script", "decision_rules", "sign_in_sheet")
FOR_EACH_VOTER = ("ballot", "run_off_ballot")
# in a mixed vote the paper ballots are printed with the slips, which keeps count of both
BY_WAY: dict[str, tuple[str, ...]] = {
    VotingBy.PAPER: (*FOR_EVERY_HALL, "ballot", "tally_sheet", "blank_result_sheet", "run_off_ballot"),
    VotingBy.BOTH: (*FOR_EVERY_HALL, "tally_sheet", "blank_result_sheet"),
    VotingBy.PHONE: (*FOR_EVERY_HALL, "blank_result_sheet"),
}


@dataclass(frozen=True, slots=True)
class PackPaper:
    """`apart`: in the office's own template, issued or uploaded. It is printed from its own file, as it is."""

    entry: Entry
    copies: int = 1
    apart: bool = False
    uploaded: bool = False
    spare: int = 0  # among the copies

    @property
    def is_letter(self) -> bool:
        return KINDS[self.entry.kind].letter


def spare_ballots(voters: int) -> int:
    """For ballots that are spoilt and handed back. No rule gives a number: this is a tenth, within bounds."""
    return min(max(ceil(voters / 10), FEWEST_SPARE), MOST_SPARE)


def papers_of(meeting: Meeting, kinds: tuple[str, ...]) -> list[PackPaper]:
    """Those of these kinds that can be made now."""
    entries = {entry.kind: entry for entry in of_meeting(meeting)}
    own = own_templates(meeting.plan.congress) if meeting.plan.is_about_deputies else {}
    finals = current_finals(meeting.plan)
    issued = Letter.objects.filter(plan=meeting.plan, number__isnull=False, withdrawn_because="")
    kept = {*finals, *issued.values_list("key", flat=True)}
    voters = attendance_of(meeting).due if "ballot" in kinds else 0
    return [
        PackPaper(
            entry,
            copies=voters + spare_ballots(voters) if entry.kind in FOR_EACH_VOTER else 1,
            spare=spare_ballots(voters) if entry.kind == "ballot" else 0,
            apart=entry.kind in own or entry.key in kept,
            uploaded=entry.key in finals,
        )
        for entry in (entries[kind] for kind in kinds if kind in entries)
    ]


def collected_reports(meeting: Meeting, by: Membership) -> list[PackPaper]:
    """Return the 述职报告汇编 of the meeting's plan, if there is one that this person may read."""
    entries = (entry for entry in all_reports(meeting.plan) if may_read(by, meeting.plan, entry))
    return [PackPaper(entry, uploaded=entry.key in current_finals(meeting.plan)) for entry in entries]


def pack_of(meeting: Meeting) -> list[PackPaper]:
    return papers_of(meeting, BY_WAY[meeting.voting_by or VotingBy.PAPER])


def pack_with_drafts(meetings: Sequence[Meeting], *, title: str, pdf: bool = False) -> tuple[bytes | None, list[Draft]]:
    """Return the packs of these meetings of one plan as one Word file or PDF, and each paper in it.

    There is no file if all papers are printed apart.
    """
    joined = [paper for meeting in meetings for paper in pack_of(meeting) if not paper.apart]
    if not joined:
        return None, []
    congress = meetings[0].plan.congress
    drafts = [make_draft(congress, paper.entry) for paper in joined]
    papers = [(draft.data, paper.copies) for draft, paper in zip(drafts, joined, strict=True)]
    if pdf:
        return join_as_pdf(papers, title=title), drafts
    return join_papers(papers, title=title, issuer=signature_of(congress)), drafts
