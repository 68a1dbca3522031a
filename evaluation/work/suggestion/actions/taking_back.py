"""Take back a step of a suggestion, or the replies of an import."""

from datetime import date
from typing import Any

from django.db.models import ProtectedError
from django.utils.translation import gettext as _

from evaluation.base.cases.errors import StepBuiltOn
from evaluation.base.cases.links import release_waiting
from evaluation.base.cases.models import Step
from evaluation.base.cases.states import Outcome
from evaluation.base.cases.taking_back import changes_of, step_to_take_back, take_back
from evaluation.base.core import todos
from evaluation.base.core.models import Notice, Recording
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.models import Membership
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import RecordState
from evaluation.work.suggestion.actions.common import departments, notify, occasion, signers, update_search_index
from evaluation.work.suggestion.errors import ReplyIsPublic, StillReferredTo
from evaluation.work.suggestion.history import derived_changes
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.states import ACCEPTED, State
from evaluation.work.suggestion.transitions import ANSWER, DELETE, TAKE_BACK_STEP
from evaluation.work.suggestion.wording import REPLY_UNDONE, STEP_TAKEN_BACK

# -- Taking back the latest step of a suggestion, and deleting one that was never real.


@action(TAKE_BACK_STEP)
def take_back_step(
    *, suggestion: Suggestion, by: Membership, reason: str, seen: int | None = None
) -> Logged[Suggestion]:
    """Put the suggestion back as it was before its latest step, and tell signers and units.

    Raises ReasonMissing, ChangedMeanwhile, StepBuiltOn, ReplyIsPublic.
    """
    words, step = given_reason(reason), step_to_take_back(suggestion, seen)
    told, main, turn = {*signers(suggestion), *departments(suggestion)}, suggestion.merged_into, suggestion.turn
    changes = changes_of(step) or derived_changes(suggestion, step)
    credited = [change for change in changes if change.model == "duty.record" and change.before is None]
    Record.objects.filter(pk__in=[change.pk for change in credited]).update(state=RecordState.WITHDRAWN)
    take_back(step, [change for change in changes if change not in credited])
    suggestion.refresh_from_db()
    if suggestion.state not in ACCEPTED and suggestion.merged.exists():
        raise StepBuiltOn
    if suggestion.turn < turn:
        _forget_turn(suggestion, turn)
    if main and not suggestion.merged_into_id:
        _drop_joined_signers(main)
    _drop_joined_signers(suggestion)
    told |= {*signers(suggestion), *departments(suggestion)}
    notify(suggestion, told - {by.user_id}, STEP_TAKEN_BACK, once=occasion(suggestion, "step_taken_back"))
    return Logged(suggestion, {"words": words, "step": step.undone_action})


def _forget_turn(suggestion: Suggestion, turn: int) -> None:
    """The next reply gets this turn again: it must be announced, and reviewed for the public, as a new one."""
    keys = [f"suggestion:{suggestion.pk}:{what}:{turn}" for what in ("answered", "kept")]
    Notice.objects.filter(congress=suggestion.congress_id, about__in=keys).delete()
    if approval := getattr(suggestion, "approval", None):
        if approval.turn >= turn:
            raise ReplyIsPublic
        approval.seen_turn = min(approval.seen_turn, suggestion.turn)
        approval.save(update_fields=["seen_turn"])


def _drop_joined_signers(main: Suggestion) -> None:
    """Those whose own suggestion is no longer merged into it. Raises StepBuiltOn if one has rated its reply."""
    joined = Signer.objects.filter(suggestion__merged_into=main).values("mandate")
    gone = main.signers.filter(by_merger=True).exclude(mandate__in=joined)
    if gone.filter(ratings__isnull=False).exists():
        raise StepBuiltOn
    gone.delete()
    update_search_index(main)


@action(DELETE)
def delete_suggestion(*, suggestion: Suggestion, by: Membership) -> Logged[None]:
    """Delete a draft, or a paper that the office entered and has not accepted. Raises StillReferredTo."""
    release_waiting(suggestion, by)
    remove_suggestion(suggestion)
    return Logged(None)


def remove_suggestion(suggestion: Suggestion) -> None:
    """With its scans, photos, notifications and to-dos. Call in a transaction. Raises StillReferredTo."""
    withdraw_recordings(recordings_of(suggestion))
    delete_files(suggestion.photos.all(), "image")
    delete_notices(suggestion.congress_id, suggestion.code)
    try:
        Suggestion.objects.filter(pk=suggestion.pk).delete()
    except ProtectedError:
        raise StillReferredTo from None
    todos.refresh(Suggestion, [suggestion.pk])


# -- Taking back imported replies. The history keeps that there was one, and the deputies are told.


def before_reply(suggestion: Suggestion) -> dict[str, Any]:
    """What a reply overwrites, as JSON for `undo_reply`."""
    return {
        "suggestion": suggestion.pk,
        "turn": suggestion.turn,
        "clock_from": suggestion.clock_from.isoformat() if suggestion.clock_from else None,
        "promises": dict(suggestion.promises.values_list("pk", "outcome")),
    }


def worked_with(suggestion: Suggestion) -> ImportBuiltOn:
    why = _("Suggestion no. %(number)s has since been worked with. Its page shows what happened.")
    return ImportBuiltOn(why=why % {"number": suggestion.number})


def reply_step(suggestion: Suggestion, before: dict[str, Any]) -> Step:
    """The imported reply's step. Raises ImportBuiltOn after any later one, or a decision on showing it in public."""
    step = suggestion.steps.last()
    is_reviewed = Suggestion.objects.filter(pk=suggestion.pk, approval__seen_turn__gte=suggestion.turn).exists()
    if step is None or step.action != ANSWER.name or suggestion.turn != before["turn"] + 1 or is_reviewed:
        raise worked_with(suggestion)
    return step


def undo_reply(before: dict[str, Any], by: Membership) -> None:
    """Call in a transaction. Raises ImportBuiltOn."""
    suggestion = Suggestion.objects.select_for_update(of=("self",), no_key=True).get(pk=before["suggestion"])
    step = reply_step(suggestion, before)
    ANSWER.permit(by, suggestion)
    suggestion.replies.filter(turn=suggestion.turn).delete()
    suggestion.promises.exclude(pk__in=before["promises"]).delete()
    replaced = [pk for pk, outcome in before["promises"].items() if outcome == Outcome.OPEN]
    suggestion.promises.filter(pk__in=replaced).update(outcome=Outcome.OPEN, settled_on=None)
    Notice.objects.filter(about=f"suggestion:{suggestion.pk}:answered:{suggestion.turn}").delete()
    suggestion.state, suggestion.turn = State.HANDLING, before["turn"]
    suggestion.clock_from = date.fromisoformat(before["clock_from"]) if before["clock_from"] else None
    suggestion.save(update_fields=["state", "turn", "clock_from"])
    withdraw_recordings(Recording.objects.filter(pk=step.recording_id or 0))
    step.action = "suggestion.undone_answer"  # each step "suggestion.answer" has its reply
    step.save(update_fields=["action"])
    Step.objects.create(case=suggestion, by=by, action="suggestion.undo_answer")
    update_search_index(suggestion)
    notify(suggestion, signers(suggestion), REPLY_UNDONE, once=f"undone:{step.pk}")
    todos.refresh(Suggestion, [suggestion.pk])
