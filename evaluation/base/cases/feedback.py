"""Voter feedback on cases that voters raised. Other apps register providers, so `cases` does not depend on them."""

from typing import NamedTuple

from evaluation.base.cases.hooks import VOTER_FEEDBACK
from evaluation.base.cases.models import Case


class VoterFeedback(NamedTuple):
    is_solved: bool
    words: str = ""
    is_recorded: bool = False  # the office entered it for the voter
    is_reissued: bool = False  # it came with a look-up code that the station had replaced


def voter_feedback(case: Case) -> list[VoterFeedback]:
    return [feedback for source in VOTER_FEEDBACK.values() for feedback in source(case)]
