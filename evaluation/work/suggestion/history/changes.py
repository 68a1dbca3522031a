"""The rows that each step of a suggestion may change, and that taking it back restores."""

from typing import Any

from django.db.models import QuerySet

from evaluation.work.duty.models import Record
from evaluation.work.suggestion.models import Rating, Suggestion

ON_DUTY_RECORDS = {"accept", "register", "decide", "name_key", "confine", "take_name_off", "withdraw"}
ON_SIGNERS = {"edit", "sign", "submit", "take_name_off"}
ON_UNITS = {"hand_over", "take_back", "give_back", "give_opinion", "register", "advise", "decide"}
ON_PROMISES = {
    "answer", "keep_promise", "move_promise", "postpone", "refuse_postponement", "explain", "withdraw",
    "treat_as_letter", "take_name_off",
}  # fmt: skip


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
