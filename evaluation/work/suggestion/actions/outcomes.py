"""Saving the replies and ratings of an overview, and taking them back.

It writes what `answer`, `rate`, `close_rating` and `handle_again` write, each on its day. Nobody is notified.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import Max

from evaluation.base.cases.changes import Change
from evaluation.base.cases.models import Promise, Step
from evaluation.base.cases.promises import end_open_promise
from evaluation.base.cases.states import Outcome as PromiseOutcome
from evaluation.base.core import todos
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import backdate, happened_at, recording, withdraw_recordings
from evaluation.base.core.texts import clean_text
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.common import next_turn, update_search_index
from evaluation.work.suggestion.actions.raisers import go_on
from evaluation.work.suggestion.actions.taking_back import worked_with
from evaluation.work.suggestion.deadlines import reply_due
from evaluation.work.suggestion.intake.outcomes import Outcome
from evaluation.work.suggestion.models import Rating, Reply, Suggestion
from evaluation.work.suggestion.queries import RuleBook
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import ANSWER, CLOSE_RATING, HANDLE_AGAIN, RATE

_STILL_OPEN: dict[str, Any] = {"outcome": PromiseOutcome.OPEN.value, "settled_on": None}


def save_outcomes(outcomes: Sequence[tuple[Suggestion, Outcome]], by: Membership) -> list[dict[str, Any]]:
    """Call in a transaction. Returns what `undo_outcomes` needs. Raises ChangedMeanwhile."""
    undo, book = [], RuleBook(by.congress_id)
    for seen, outcome in outcomes:
        suggestion = Suggestion.objects.select_for_update(of=("self",), no_key=True).get(pk=seen.pk)
        if (suggestion.state, suggestion.turn) != (seen.state, seen.turn):
            raise ChangedMeanwhile
        before = {"state": suggestion.state, "turn": suggestion.turn, "clock_from": str(suggestion.clock_from)}
        promises = dict(suggestion.promises.values_list("pk", "outcome")) if suggestion.turn else {}
        steps: list[Step] = []
        steps += _reply(suggestion, outcome, outcome.replied_on, book, by) if outcome.replied_on else []
        steps += _rate(suggestion, outcome, outcome.rated_on, by) if outcome.rated_on else []
        step_ids = [step.pk for step in steps]
        undo.append({"suggestion": suggestion.pk, "before": before, "steps": step_ids, "promises": promises})
    todos.refresh(Suggestion, [suggestion.pk for suggestion, _outcome in outcomes])
    return undo


def reply_values(outcome: Outcome) -> dict[str, Any]:
    """Return the fields of a `Reply` that a row states."""
    category = outcome.category
    return {
        "text": outcome.text,
        "contact": clean_text(outcome.contact, 80),
        "document_number": clean_text(outcome.document_number, 60),
        "answer_class": category.key if category else "",
        "letter": category.letter if category else "",
        "class_words": category.words if category else "",
        "is_done": bool(category and category.is_done),
        "promise": clean_text(outcome.promise, 200),
        "promised_on": outcome.due_on,
    }


def _reply(suggestion: Suggestion, outcome: Outcome, day: date, book: RuleBook, by: Membership) -> list[Step]:
    recorder = recording(by, on=day)
    unit = suggestion.handlings.select_related("department").get(leads=True).department
    last = suggestion.missed_on or reply_due(suggestion, book.on(suggestion.clock_from))
    steps, is_further = [], suggestion.turn > 0
    if suggestion.state == State.NOT_SATISFIED:  # the list does not say when it was sent back, so no deadline is known
        sent_back = [Change("suggestion.suggestion", suggestion.pk, {"state": State.NOT_SATISFIED.value}, {})]
        steps, last = [_step(suggestion, HANDLE_AGAIN.name, recorder, day, {}, changes=sent_back)], None
    before = {"state": State.HANDLING.value, "turn": suggestion.turn, "clock_from": str(suggestion.clock_from)}
    ending = PromiseOutcome.REPLACED
    if is_further and suggestion.state not in {State.NOT_SATISFIED, State.HANDLING}:  # nobody asked for it
        before["state"], last = suggestion.state, None
        ending = PromiseOutcome.KEPT if outcome.category and outcome.category.is_done else ending
    changes = [Change("suggestion.suggestion", suggestion.pk, before, {})]
    if is_further and (replaced := suggestion.promises.filter(outcome=PromiseOutcome.OPEN).first()):
        changes.append(Change("cases.promise", replaced.pk, _STILL_OPEN, {}))
        end_open_promise(suggestion.pk, ending, day)
    next_turn(suggestion, recorder)
    reply = Reply.objects.create(
        suggestion=suggestion, turn=suggestion.turn, by=by, due_on=last, department=unit, **reply_values(outcome)
    )
    backdate(reply, recorder)
    changes.append(Change("suggestion.reply", reply.pk, None, {}))
    if outcome.due_on:
        promise = Promise.objects.create(case=suggestion, text=reply.promise, due_on=outcome.due_on, department=unit)
        backdate(promise, recorder)
        changes.append(Change("cases.promise", promise.pk, None, {}))
    suggestion.state = State.ANSWERED
    suggestion.save(update_fields=["state"])
    update_search_index(suggestion)
    owner = {"department": unit, "owner_name": unit.name}
    return [*steps, _step(suggestion, ANSWER.name, recorder, day, owner, changes=changes if is_further else None)]


def _rate(suggestion: Suggestion, outcome: Outcome, day: date, by: Membership) -> list[Step]:
    recorder, lead = recording(by, on=day), suggestion.signers.select_related("mandate__deputy").get(leads=True)
    rating = Rating.objects.create(
        signer=lead,
        turn=suggestion.turn,
        process=outcome.process,
        result=outcome.result,
        reason=clean_text(outcome.reason, 300),
    )
    backdate(rating, recorder)
    go_on(suggestion)
    rated = [Change("suggestion.rating", rating.pk, None, {})]
    closed = [Change("suggestion.suggestion", suggestion.pk, {"state": State.ANSWERED.value}, {})]
    is_joint = suggestion.signers.exclude(ratings__turn=suggestion.turn).exists()
    owner = {"deputy": lead.mandate.deputy, "owner_name": lead.mandate.deputy.distinct_name}
    step = _step(
        suggestion, RATE.name, recorder, day, owner, words=rating.reason, changes=rated + closed * (not is_joint)
    )
    return [step, _step(suggestion, CLOSE_RATING.name, recorder, day, {}, changes=closed)] if is_joint else [step]


def _step(suggestion: Suggestion, name: str, by: Membership, day: date, owner: dict[str, Any], **values: Any) -> Step:
    entry = Recording.objects.create(
        congress_id=by.congress_id,
        action=name,
        target_type="suggestion.suggestion",
        target_id=suggestion.pk,
        happened_on=day,
        entered_by=by,
        **owner,
    )
    return Step.objects.create(case=suggestion, by=by, action=name, at=happened_at(by), recording=entry, **values)


def check_outcomes_untouched(undo: Sequence[dict[str, Any]]) -> None:
    """Raise ImportBuiltOn, naming the first suggestion with a later step, or a reply reviewed for the public."""
    saved = {each["suggestion"]: each for each in undo}
    suggestions = Suggestion.objects.filter(pk__in=saved).order_by("number")
    for suggestion in suggestions.annotate(last=Max("steps"), reviewed=Max("approval__seen_turn")):
        own = saved[suggestion.pk]
        if suggestion.last != own["steps"][-1] or (suggestion.reviewed or 0) > own["before"]["turn"]:
            raise worked_with(suggestion)


def undo_outcomes(undo: Sequence[dict[str, Any]]) -> None:
    """Call in a transaction. Raises ImportBuiltOn."""
    saved = {each["suggestion"]: each for each in undo}
    suggestions = list(Suggestion.objects.select_for_update(of=("self",), no_key=True).filter(pk__in=saved))
    check_outcomes_untouched(undo)
    for suggestion in suggestions:
        before, steps = saved[suggestion.pk]["before"], Step.objects.filter(pk__in=saved[suggestion.pk]["steps"])
        Rating.objects.filter(signer__suggestion=suggestion, signer__leads=True, turn=suggestion.turn).delete()
        if before["turn"] < suggestion.turn:
            promises = saved[suggestion.pk].get("promises", {})
            suggestion.replies.filter(turn__gt=before["turn"]).delete()
            suggestion.promises.exclude(pk__in=promises).delete()
            replaced = [pk for pk, outcome in promises.items() if outcome == PromiseOutcome.OPEN]
            suggestion.promises.filter(pk__in=replaced).update(**_STILL_OPEN)
        withdraw_recordings(Recording.objects.filter(pk__in=steps.values("recording")))
        steps.delete()
        Suggestion.objects.filter(pk=suggestion.pk).update(**before)
        update_search_index(suggestion)
    todos.refresh(Suggestion, list(saved))
