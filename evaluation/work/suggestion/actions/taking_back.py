"""Taking back the latest step of a suggestion, and deleting one that was never real."""

from django.db.models import ProtectedError

from evaluation.base.cases.errors import StepBuiltOn
from evaluation.base.cases.links import release_waiting
from evaluation.base.cases.taking_back import changes_of, step_to_take_back, take_back
from evaluation.base.core import todos
from evaluation.base.core.models import Notice
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.roster.models import Membership
from evaluation.work.duty.models import Record
from evaluation.work.duty.states import RecordState
from evaluation.work.suggestion.actions.notifications import departments, notify, occasion, signers
from evaluation.work.suggestion.actions.searching import update_search_index
from evaluation.work.suggestion.errors import ReplyIsPublic, StillReferredTo
from evaluation.work.suggestion.history.earlier_steps import derived_changes
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.states import ACCEPTED
from evaluation.work.suggestion.transitions import DELETE, TAKE_BACK_STEP
from evaluation.work.suggestion.wording import STEP_TAKEN_BACK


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
