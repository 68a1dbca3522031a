"""Reads what the steps in a suggestion's history have changed."""

from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from evaluation.base.cases.changes import Change
from evaluation.base.cases.errors import NoStepToTakeBack
from evaluation.base.cases.models import Step
from evaluation.base.cases.taking_back import last_before
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import RecordState
from evaluation.work.suggestion.models import Rating, Suggestion
from evaluation.work.suggestion.states import State

# -- The rows that each step of a suggestion may change, and that taking it back restores.


ON_DUTY_RECORDS = {"accept", "register", "decide", "name_key", "confine", "take_name_off", "withdraw"}
ON_SIGNERS = {"edit", "sign", "submit", "take_name_off"}
ON_UNITS = {"hand_over", "take_back", "give_back", "give_opinion", "register", "advise", "decide"}
ON_PROMISES = {
    "answer",
    "keep_promise",
    "move_promise",
    "postpone",
    "refuse_postponement",
    "explain",
    "withdraw",
    "treat_as_letter",
    "take_name_off",
}


def record_sources(suggestion: Suggestion) -> list[str]:
    """The keys of the duty records that its signers may have for it."""
    mandates = suggestion.signers.values_list("mandate", flat=True)
    return [f"suggestion:{suggestion.pk}:{mandate}{key}" for mandate in mandates for key in ("", ":key")]


def touched_by(action: str, suggestion: Suggestion) -> list[QuerySet[Any]]:
    name = action.partition(".")[2]
    merged = list(suggestion.merged.values_list("pk", flat=True)) if name == "merge" else []
    sources = record_sources(suggestion) if name in ON_DUTY_RECORDS else []
    tables: list[tuple[bool, QuerySet[Any]]] = [
        (True, Suggestion.objects.filter(pk=suggestion.pk)),
        (bool(merged), Suggestion.objects.filter(pk__in=merged)),
        (bool(sources), Record.objects.filter(source__in=sources)),
        (name in ON_SIGNERS, suggestion.signers.all()),
        (name in ON_UNITS, suggestion.handlings.all()),
        (name == "answer", suggestion.replies.all()),
        (name == "rate", Rating.objects.filter(signer__suggestion=suggestion)),
        (name in ON_PROMISES, suggestion.promises.all()),
        (name in {"edit", "keep_promise"}, suggestion.photos.all()),
    ]
    return [rows for is_touched, rows in tables if is_touched]


# -- What a step changed that stored no changes, as from an import or an earlier release. It follows from the history.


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
