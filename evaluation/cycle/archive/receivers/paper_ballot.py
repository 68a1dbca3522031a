"""Gives the vote's pages the paper ballot, in the office's own wording."""

from functools import partial

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.catalogue import meeting_name
from evaluation.cycle.archive.filing.finals import current_final, file_of
from evaluation.cycle.archive.letters.issuing import make_draft
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.count import ballot
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.papers.registry import Entry
from voting.models import Poll


def paper_ballot(poll: Poll) -> bytes | None:
    meeting = Meeting.objects.filter(poll_code=poll.code).select_related("plan__congress").first()
    if meeting is None:
        return None
    congress = meeting.plan.congress
    entry = Entry(
        f"ballot-{meeting.code}",
        "ballot",
        meeting_name(meeting),
        partial(ballot, meeting),
        meeting_code=meeting.code,
        subjects=vocabulary_of(meeting.plan),
    )
    draft = make_draft(congress, entry)
    if poll.printed_paper:  # before that it is only looked at
        keep_printed(meeting.plan, [draft], system_membership(congress))
    return draft.data


def final_ballot(poll: Poll) -> tuple[str, bytes] | None:
    meeting = Meeting.objects.filter(poll_code=poll.code).select_related("plan__congress").first()
    final = current_final(meeting.plan.congress, meeting.plan, f"ballot-{meeting.code}") if meeting else None
    return file_of(final) if final else None
