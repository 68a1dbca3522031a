"""What follows a promise: the unit keeps it or reports a delay, and only the office gives it a new day."""

from datetime import date
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _

from evaluation.base.cases.models import Promise
from evaluation.base.cases.photos import save_photos
from evaluation.base.cases.states import Outcome
from evaluation.base.core.recording import backdate, check_event_day, happened_on
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import stored_day
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.common import (
    check_later,
    departments,
    next_turn,
    notify,
    occasion,
    office,
    signers,
)
from evaluation.work.suggestion.actions.numbering import required_reason
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.transitions import KEEP_PROMISE, MOVE_PROMISE, POSTPONE, REFUSE_POSTPONEMENT
from evaluation.work.suggestion.wording import ASKS_POSTPONEMENT, NOT_POSTPONED, POSTPONED, PROMISE_KEPT

if TYPE_CHECKING:
    from collections.abc import Sequence

    from django.core.files.base import File


@action(KEEP_PROMISE)
def keep_promise(
    *,
    suggestion: Suggestion,
    by: Membership,
    text: str,
    photos: Sequence[File[bytes]] = (),
    done_on: date | None = None,
) -> Logged[Suggestion]:
    """Mark the promise as kept and ask the signers whether the issue is resolved. Raises NoPhotograph.

    `done_on`: the work was finished on this day, before it was reported. Raises DayInFuture, DayTooEarly.
    """
    promise = _open(suggestion)
    if done_on:
        check_event_day(done_on, promise.made_at, _("That is the day of the promise."))
    _settle(promise, Outcome.KEPT, text, by, min(done_on or date.max, happened_on(by)))
    save_photos(suggestion, photos, promise)
    next_turn(suggestion, by)
    notify(suggestion, signers(suggestion), PROMISE_KEPT, once=f"kept:{suggestion.turn}")
    return Logged(suggestion, {"words": promise.note})


@action(MOVE_PROMISE)
def move_promise(*, suggestion: Suggestion, by: Membership, reason: str, due_on: date) -> Logged[Suggestion]:
    """Report a delay and ask for a new day. The old one holds until the office agrees. Raises DayPast, NotLater."""
    promise = _open(suggestion)
    check_later(promise.deadline, due_on, by)
    promise.asked_until, promise.note = due_on, clean_text(required_reason(reason), 300)
    promise.save(update_fields=["asked_until", "note"])
    people = {*signers(suggestion), *office(suggestion)}
    notify(suggestion, people, ASKS_POSTPONEMENT, once=occasion(suggestion, "moved"), date=due_on)
    return Logged(suggestion, {"words": f"{stored_day(due_on)}：{promise.note}"})


@action(POSTPONE)
def postpone(*, suggestion: Suggestion, by: Membership, reason: str, due_on: date) -> Logged[Suggestion]:
    """Give a promise a new day. Both stay on record (上海 art. 22, 北京 art. 26). Raises DayPast, NotLater."""
    earlier = _open(suggestion)
    check_later(earlier.deadline, due_on, by)
    _settle(earlier, Outcome.MISSED, reason, by)
    later = Promise.objects.create(
        case=suggestion,
        text=earlier.text,
        due_on=due_on,
        postponed_from=earlier.first_due_on,
        department_id=earlier.department_id,
    )
    backdate(later, by)
    people = {*signers(suggestion), *departments(suggestion)}
    notify(suggestion, people, POSTPONED, once=occasion(suggestion, f"postponed:{earlier.pk}"), date=due_on)
    words = f"{stored_day(due_on)}：{earlier.note}"
    return Logged(suggestion, {"words": words, "due_on": due_on.isoformat()})


@action(REFUSE_POSTPONEMENT)
def refuse_postponement(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    promise = _open(suggestion)
    promise.asked_until = None
    promise.save(update_fields=["asked_until"])
    people = {*signers(suggestion), *departments(suggestion)}
    notify(suggestion, people, NOT_POSTPONED, once=occasion(suggestion, "not_postponed"), date=promise.due_on)
    return Logged(suggestion, {"words": required_reason(reason)})


def _open(suggestion: Suggestion) -> Promise:
    return suggestion.promises.get(outcome=Outcome.OPEN)


def _settle(promise: Promise, outcome: Outcome, note: str, by: Membership, day: date | None = None) -> None:
    promise.outcome, promise.note = outcome, clean_text(required_reason(note), 300)
    promise.settled_on, promise.asked_until = day or happened_on(by), None
    promise.save(update_fields=["outcome", "note", "settled_on", "asked_until"])
