"""Handing over a feedback letter after the result is known, and the way back."""

from datetime import date

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_event_day
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.result.letters import record_handover
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.transitions import HAND_OVER, TAKE_BACK_HANDOVER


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
