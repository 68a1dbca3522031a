"""Deadlines are computed from `clock_from`, never stored."""

from calendar import monthrange
from datetime import date

from evaluation.core.calendar import working_days_from
from evaluation.suggestion.models import Suggestion
from evaluation.suggestion.rules import Rules
from evaluation.suggestion.states import State


def months_after(day: date, months: int) -> date:
    """Add calendar months, clamping to the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def after_days(day: date | None, working_days: int | None) -> date | None:
    """Add working days. Returns None if the start date or the period is not set."""
    return working_days_from(day, working_days) if day and working_days else None


def after_months(day: date | None, months: int | None) -> date | None:
    return months_after(day, months) if day and months else None


def due_on(suggestion: Suggestion, rules: Rules) -> date | None:
    """The deadline for the current state, or None if no rule sets one.

    Promises have their own due dates, which are not covered here.
    """
    match suggestion.state:
        case State.SUBMITTED | State.NUMBERED:
            return after_days(suggestion.clock_from, rules.hand_over_days)
        case State.HANDED_OVER | State.HANDLING:
            return reply_due(suggestion, rules)
        case State.ANSWERED:
            return after_days(suggestion.clock_from, rules.feedback_days)
        case State.STUDIED:
            return after_months(suggestion.clock_from, rules.motion_months)
    return None


def reply_due(suggestion: Suggestion, rules: Rules) -> date | None:
    """The reply deadline, counted from assignment or, for later replies, from the return for further handling."""
    months = rules.again_months if suggestion.turn else rules.reply_months
    return suggestion.extended_to or after_months(suggestion.clock_from, months)


def longest(suggestion: Suggestion, rules: Rules) -> date | None:
    """The last day to which the office may extend."""
    return None if suggestion.extended_to else after_months(reply_due(suggestion, rules), rules.longer_months)


def return_due(suggestion: Suggestion, rules: Rules) -> date | None:
    """The deadline for a unit to return a suggestion outside its remit."""
    return after_days(suggestion.clock_from, rules.return_days)
