"""The rules of one meeting: those of its plan, unless it only adds votes to another meeting."""

from dataclasses import replace

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.parameters import Rules
from voting.count.kinds import CHOSEN_OR_NOT, BallotSpec


def rules_at(meeting: Meeting) -> Rules:
    """A further group announces nothing of its own. A run-off is a choice among those who were tied."""
    rules = Rules.of(meeting.plan.parameters)
    if meeting.run_off_seats:
        ballot = BallotSpec(kind="choose", seats=meeting.run_off_seats)
        chosen = replace(rules, ballot=ballot, scale=CHOSEN_OR_NOT, grading=None, warnings=(), voter_groups=())
        return replace(chosen, sequence=("vote",), leadership_remarks=False, ballot_remarks=False, own_line="filled")
    if meeting.voter_group:
        return replace(rules, announce="private", sequence=("vote",), leadership_remarks=False, ballot_remarks=False)
    if meeting.plan.rates_again:  # the investigation came before the first rating
        return replace(rules, sequence=tuple(part for part in rules.sequence if part != "investigation"))
    return rules
