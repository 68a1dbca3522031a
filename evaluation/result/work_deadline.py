"""By when a deputy is to finish rectifying."""

from datetime import date

from django.utils.timezone import localdate

from evaluation.core.calendar import last_day_as_told
from evaluation.plan.models import Assessment
from evaluation.plan.queries import due_on, rules_of
from evaluation.plan.recognition.dates import FROM_FEEDBACK, limit_named
from evaluation.plan.states import Stage
from evaluation.result.letters import awaits_first_letter
from evaluation.result.queries import meeting_of, notified_on, result_beside


def rectification_ends(about: Assessment, letter_day: date | None = None) -> date | None:
    """Return the end of the plan's limit after this deputy's meeting or feedback; else the stage's last day.

    `letter_day`: on which a first letter is to go out. None in a plan without rectification.
    """
    planned, words = due_on(about.plan, Stage.RECTIFICATION), rules_of(about.plan).rectify_within
    if planned is None or (limit := limit_named(words)) is None:
        return planned
    if words.startswith(FROM_FEEDBACK):
        since = _fed_back_on(about, letter_day)
    else:
        since = localdate(meeting.starts_at) if (meeting := meeting_of(about)) else None
    return last_day_as_told(limit.counted_from(since), since) if since else planned


def _fed_back_on(about: Assessment, letter_day: date | None) -> date | None:
    result = getattr(about, "result", None) or result_beside(about)
    if result is None or (told := notified_on(result)) is None:
        return letter_day
    if not awaits_first_letter(about.plan):
        return told
    handed_on = next((handover.day for handover in result.handovers.all()), letter_day)
    return max(told, handed_on) if handed_on else None
