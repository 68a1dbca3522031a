"""Voter feedback on concerns that became suggestions, shown on the suggestion page."""

from collections.abc import Iterable, Iterator

from evaluation.base.cases.feedback import VoterFeedback
from evaluation.base.cases.hooks import VOTER_FEEDBACK
from evaluation.base.cases.models import Case, Step
from evaluation.base.core.free_text.personal_details import without_numbers

IS_SOLVED = {"station.confirm_solved": True, "station.reopen": False}


def used_reissued_code(answer: Step, steps: Iterable[Step]) -> bool:
    """Whether the voter's answer came with a code that the station replaced, and so has seen."""
    reissues = (step for step in steps if step.case_id == answer.case_id and step.action == "station.new_slip")
    return answer.recording_id is None and any(step.pk < answer.pk for step in reissues)


@VOTER_FEEDBACK.register
def voters_at_stations(case: Case) -> Iterator[VoterFeedback]:
    """Yield each voter's latest feedback, without numbers: those who call back read them at the concern."""
    steps = list(Step.objects.filter(case__concern__taken_up_as=case.pk).order_by("pk"))
    last = {step.case_id: step for step in steps if step.action in IS_SOLVED}
    for step in last.values():
        words, is_recorded = without_numbers(step.words), step.recording_id is not None
        yield VoterFeedback(IS_SOLVED[step.action], words, is_recorded, used_reissued_code(step, steps))
