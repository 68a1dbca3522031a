"""What a step changed that stored no changes, as in an earlier release. It follows from the history."""

from evaluation.base.cases.changes import Change
from evaluation.base.cases.models import Step
from evaluation.base.cases.taking_back import last_before
from evaluation.work.station.states import State

DERIVABLE = [f"station.{name}" for name in ("answer", "refer", "set_aside", "confirm_solved", "lengthen")]
LEADS_TO = {
    "station.answer": State.ANSWERED,
    "station.pass_on": State.PASSED_ON,
    "station.take_up": State.TAKEN_UP,
    **dict.fromkeys(("station.restore", "station.reopen", "station.release"), State.HEARD),
}


def derived_changes(step: Step) -> list[Change]:
    """For a step that is `DERIVABLE`. A concern that was late at that step stays late."""
    if step.action == "station.lengthen":
        return [Change("station.concern", step.case_id, {"takes_longer": False}, {})]
    previous = last_before(step, LEADS_TO)
    state = LEADS_TO[previous.action] if previous else State.HEARD
    return [Change("station.concern", step.case_id, {"state": state}, {})]
