"""By when a deputy is to finish rectifying."""

from datetime import date

from django.utils.timezone import localdate

from evaluation.base.core.calendar import last_day_as_told
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import due_on, rules_of
from evaluation.cycle.plan.recognition.dates import FROM_FEEDBACK, limit_named
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.queries import fed_back_on, meeting_of, result_beside


def rectification_ends(about: Assessment, letter_day: date | None = None) -> date | None:
    """Return the end of the plan's limit after this deputy's meeting or feedback; else the stage's last day.

    `letter_day`: on which a first letter is to go out. None in a plan without rectification.
    """
    planned = due_on(about.plan, Stage.RECTIFICATION)
    return planned and (limit_ends(about, letter_day) or planned)


def limit_ends(about: Assessment, letter_day: date | None = None) -> date | None:
    """Return the last day of the plan's limit; None without one, and until the day from which it runs is known."""
    words = rules_of(about.plan).rectify_within
    if (limit := limit_named(words)) is None:
        return None
    if words.startswith(FROM_FEEDBACK):
        result = getattr(about, "result", None) or result_beside(about)
        since = fed_back_on(result, letter_day) if result and result.notified_at else letter_day
    else:
        since = localdate(meeting.starts_at) if (meeting := meeting_of(about)) else None
    return since and last_day_as_told(limit.counted_from(since), since)
