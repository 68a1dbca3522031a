"""What a step changed that stored no changes, as from an import or an earlier release. It follows from the history."""

from typing import Any

from django.utils import timezone

from evaluation.base.cases.changes import Change
from evaluation.base.cases.errors import NoStepToTakeBack
from evaluation.base.cases.models import Step
from evaluation.base.cases.taking_back import last_before
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import RecordState
from evaluation.work.suggestion.history.changes import record_sources
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State

ALWAYS_WAS: dict[str, dict[str, Any]] = {
    "treat_as_letter": {"state": State.SUBMITTED},
    "merge": {"state": State.NUMBERED, "merged_into_id": None},
    "receive": {"state": State.HANDED_OVER},
    "publish": {"published_on": None},
}
DERIVABLE = [f"suggestion.{name}" for name in (*ALWAYS_WAS, "accept", "answer", "withdraw")]
# None: the state depended on more than the step
LEADS_TO = {
    f"suggestion.{name}": state
    for state, names in (
        (State.DRAFT, ["return"]),
        (State.SUBMITTED, ["submit"]),
        (State.NUMBERED, ["accept", "take_back", "give_back", "release"]),
        (State.HANDED_OVER, ["hand_over"]),
        (State.HANDLING, ["receive", "handle_again"]),
        (State.REGISTERED, ["register"]),
        (None, ["answer", "keep_promise", "rate", "close_rating", "reopen", "decide", "take_name_off"]),
    )
    for name in names
}


def derived_changes(suggestion: Suggestion, step: Step) -> list[Change]:
    """For a step that is `DERIVABLE`. Raises NoStepToTakeBack if the history does not tell how it was."""

    def was(**values: Any) -> Change:
        return Change("suggestion.suggestion", suggestion.pk, values, {})

    match step.action.partition(".")[2]:
        case "accept":
            credited = Record.objects.filter(source__in=record_sources(suggestion))
            made = [Change("duty.record", record.pk, None, {}) for record in credited]
            return [was(state=State.SUBMITTED, series="", number=None, accepted_on=None), *made]
        case name if name in ALWAYS_WAS:
            return [was(**ALWAYS_WAS[name])]
        case "answer" if suggestion.turn == 1 and (assigned := last_before(step, ["suggestion.hand_over"])):
            made = [Change("suggestion.reply", reply.pk, None, {}) for reply in suggestion.replies.all()]
            made += [Change("cases.promise", promise.pk, None, {}) for promise in suggestion.promises.all()]
            return [was(state=State.HANDLING, turn=0, clock_from=timezone.localdate(assigned.at)), *made]
        case "withdraw" if not suggestion.turn:
            previous = last_before(step, LEADS_TO)
            if state := LEADS_TO[previous.action] if previous else State.DRAFT:
                credited = Record.objects.filter(source__in=record_sources(suggestion) if suggestion.number else [])
                counted = [Change("duty.record", each.pk, {"state": RecordState.VERIFIED}, {}) for each in credited]
                return [was(state=state), *counted]
    raise NoStepToTakeBack
