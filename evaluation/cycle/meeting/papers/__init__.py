"""From a meeting to the papers for the hall, and from its vote to the papers of the count."""

from evaluation.cycle.meeting.papers.count import (
    ballot,
    blank_result_sheet,
    blank_tally_sheet,
    leftover_words,
    printing_words,
    zero_report,
)
from evaluation.cycle.meeting.papers.hall import agenda, meeting_notice, name_cards, sign_in_sheet
from evaluation.cycle.meeting.papers.script import host_script, outcome_rows, read_out, standing_votes
from evaluation.cycle.meeting.proceedings.paper_facts import (
    clock_words,
    deputies_note,
    guests_words,
    in_writing,
    offers_phones,
    on_ballot,
    reporting,
    trial_ballots,
    where,
)

__all__ = [
    "agenda",
    "ballot",
    "blank_result_sheet",
    "blank_tally_sheet",
    "clock_words",
    "deputies_note",
    "guests_words",
    "host_script",
    "in_writing",
    "leftover_words",
    "meeting_notice",
    "name_cards",
    "offers_phones",
    "on_ballot",
    "outcome_rows",
    "printing_words",
    "read_out",
    "reporting",
    "sign_in_sheet",
    "standing_votes",
    "trial_ballots",
    "where",
    "zero_report",
]
