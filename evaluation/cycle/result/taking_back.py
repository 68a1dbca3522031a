"""What was entered about a result by mistake is taken back, the last step first. The log keeps both."""

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.errors import WrongState
from evaluation.cycle.result.grading.from_count import notify_deputy
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import IN_PUBLIC
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.result.transitions import (
    ACKNOWLEDGE,
    ANSWER,
    FEED_BACK,
    OBJECT,
    TAKE_BACK_ACKNOWLEDGEMENT,
    TAKE_BACK_FEEDBACK,
    TAKE_BACK_OBJECTION,
    WITHDRAW_ACKNOWLEDGEMENT,
    WITHDRAW_ANSWER,
    WITHDRAW_FEEDBACK,
    WITHDRAW_OBJECTION,
)

TOLD_BY_MISTAKE = gettext_noop("You were shown your result for %(year)s by mistake. You will be told again.")
ANSWER_WITHDRAWN = gettext_noop("The answer to your objection for %(year)s was withdrawn. You will get a new one.")


@action(TAKE_BACK_ACKNOWLEDGEMENT)
def take_back_acknowledgement(*, result: Result, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    withdraw_recordings(recordings_of(result).filter(action=ACKNOWLEDGE.name))
    _as_before(result, ResultState.ANSWERED if result.objections.exists() else None)
    return Logged(result)


@action(TAKE_BACK_OBJECTION)
def take_back_objection(*, result: Result, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    """The latest objection goes, with its answer. Raises WrongState if the deputy raised that one in person."""
    objection = result.objections.last()
    entry = recordings_of(result).filter(action=OBJECT.name).last()
    if objection is None or entry is None or objection.raised_by_id != entry.entered_by_id:
        raise WrongState(state=result.get_state_display())
    withdraw_recordings(recordings_of(result).filter(action__in=[OBJECT.name, ANSWER.name], pk__gte=entry.pk))
    objection.delete()
    _as_before(result)
    return Logged(result)


@action(TAKE_BACK_FEEDBACK)
def take_back_feedback(*, result: Result, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    """The written evaluation stays, to be given with the right day."""
    withdraw_recordings(recordings_of(result).filter(action=FEED_BACK.name))
    result.handovers.all().delete()
    result.notified_at = result.notified_entered_at = result.notified_by = None
    result.save(update_fields=["notified_at", "notified_entered_at", "notified_by"])
    return Logged(result)


@action(WITHDRAW_ACKNOWLEDGEMENT)
def withdraw_acknowledgement(*, result: Result, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    """The last day to object stays what it was."""
    _as_before(result, ResultState.ANSWERED if result.objections.exists() else None)
    return Logged(result)


@action(WITHDRAW_OBJECTION)
def withdraw_objection(*, result: Result, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    """The deputy withdraws the objection that has no answer yet."""
    entry = recordings_of(result).filter(action=OBJECT.name).last()
    for objection in result.objections.filter(answered_at=None):
        if entry and entry.entered_by_id == objection.raised_by_id:
            withdraw_recordings(recordings_of(result).filter(pk=entry.pk))
        objection.delete()
    _as_before(result)
    return Logged(result)


@action(WITHDRAW_FEEDBACK)
def withdraw_feedback(*, result: Result, reason: str, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    """The written evaluation stays, to be corrected and given again. Raises ReasonMissing."""
    why = given_reason(reason)
    untell(result)
    return Logged(result, {"reason": why})


def untell(result: Result) -> None:
    """The deputy no longer sees the result, and is told so."""
    notify_deputy(result.assessment, f"result.untold:{timezone.now().timestamp()}", TOLD_BY_MISTAKE)
    result.handovers.all().delete()
    result.state, result.notified_at, result.notified_entered_at = ResultState.GRADED, None, None
    result.notified_by = None
    result.save(update_fields=["state", "notified_at", "notified_entered_at", "notified_by"])


@action(WITHDRAW_ANSWER)
def withdraw_answer(*, result: Result, reason: str, by: Membership) -> Logged[Result]:  # noqa: ARG001 - for `@action`
    """The objection waits for an answer again; the history keeps the former one. Raises ReasonMissing, WrongState."""
    why, objection, now = given_reason(reason), result.objections.last(), timezone.now()
    if objection is None:
        raise WrongState(state=result.get_state_display())
    entries = recordings_of(result).filter(action__in=[OBJECT.name, ANSWER.name])
    if (entry := entries.last()) and entry.action == ANSWER.name:
        withdraw_recordings(entries.filter(pk=entry.pk))
    objection.withdrawn_answers.append({"answer": objection.answer, "reason": why, "at": now.isoformat()})
    objection.answer, objection.answered_at, objection.answered_by = "", None, None
    objection.save()
    link = reverse("result", args=[result.assessment.code])
    notify_deputy(result.assessment, f"result.unanswered:{now.timestamp()}", ANSWER_WITHDRAWN, link)
    return Logged(result)


def _as_before(result: Result, state: ResultState | None = None) -> None:
    notified = ResultState.ANNOUNCED if rules_of(result.assessment.plan).announce == IN_PUBLIC else ResultState.FED_BACK
    result.state, result.acknowledged_at = state or notified, None
    result.save(update_fields=["state", "acknowledged_at"])
