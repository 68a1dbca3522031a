"""Handing over a feedback letter or a corrected result after the result is known, and the ways back."""

from datetime import date

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_event_day
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.result.letters import record_handover
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.transitions import (
    GIVE_CORRECTED,
    HAND_OVER,
    REOPEN_CORRECTED,
    TAKE_BACK_HANDOVER,
    WAIVE_CORRECTED,
)


@action(HAND_OVER)
def hand_over_letter(*, result: Result, by: Membership, day: date | None = None) -> Logged[Result]:
    """Record that the deputy got the letter that was due, on `day` or today. Without one, nothing changes.

    Raises DayInFuture, DayTooEarly.
    """
    day = day or timezone.localdate()
    if former := result.handovers.last():
        check_event_day(day, former.day, _("That is the day of the last letter."))
    else:
        check_event_day(day, result.notified_at, _("That is when the deputy was told."))
    return Logged(result, {"day": day.isoformat()} if record_handover(result, day) else None)


@action(TAKE_BACK_HANDOVER)
def take_back_handover(*, result: Result, by: Membership) -> Logged[Result]:
    """The last letter counts as not yet handed over, and takes in what was passed on since."""
    last = result.handovers.latest("pk")
    last.delete()
    return Logged(result, {"day": last.day.isoformat()})


@action(GIVE_CORRECTED)
def give_corrected_result(*, result: Result, by: Membership, day: date | None = None) -> Logged[Result]:
    """Record that the deputy was given the corrected result, on `day` or today. Raises DayInFuture, DayTooEarly."""
    day = day or timezone.localdate()
    check_event_day(day, result.corrected_at, _("That is when the result was corrected."))
    result.correction_given_on = day
    result.save(update_fields=["correction_given_on"])
    return Logged(result, {"day": day.isoformat()})


@action(WAIVE_CORRECTED)
def waive_corrected_result(*, result: Result, reason: str, by: Membership) -> Logged[Result]:
    """Record why the corrected result will not be given. Raises ReasonMissing."""
    result.correction_waiver = given_reason(reason)
    result.save(update_fields=["correction_waiver"])
    return Logged(result, {"reason": result.correction_waiver})


@action(REOPEN_CORRECTED)
def reopen_corrected_result(*, result: Result, by: Membership) -> Logged[Result]:
    """Take back the entry that the corrected result was given or waived."""
    result.correction_given_on, result.correction_waiver = None, ""
    result.save(update_fields=["correction_given_on", "correction_waiver"])
    return Logged(result)
