"""Deadlines are computed from `clock_from`, unless the office's list names the day."""

from datetime import date

from evaluation.base.cases.deadlines import Deadline, Period
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.rules import WAITING_DAYS, Rules
from evaluation.work.suggestion.states import State


def after_days(day: date | None, working_days: int | None) -> date | None:
    """Add working days. Returns None if the start date or the period is not set."""
    return Period(working_days, "working days").after(day)


def after_months(day: date | None, months: int | None) -> date | None:
    return Period(months, "months").after(day)


def deadline_of(suggestion: Suggestion, rules: Rules) -> Deadline:
    """The deadline for the current state. A promise has its own."""
    if suggestion.state in {State.HANDED_OVER, State.HANDLING}:
        return reply_deadline(suggestion, rules)
    periods: dict[str, Period] = {
        State.SUBMITTED: Period(rules.hand_over_days, "working days"),
        State.NUMBERED: Period(rules.hand_over_days, "working days"),
        State.ANSWERED: Period(rules.feedback_days, "working days"),
        State.STUDIED: Period(rules.motion_months, "months"),
    }
    return Deadline(suggestion.clock_from, periods.get(suggestion.state))


def reply_deadline(suggestion: Suggestion, rules: Rules) -> Deadline:
    """Counted from assignment or, for a unit that has replied before, from the return for further handling.

    A day that the office's list names holds for the first reply.
    """
    named = suggestion.reply_by
    if named and not suggestion.turn and suggestion.clock_from and suggestion.clock_from <= named:
        return Deadline(suggestion.clock_from, named, suggestion.extended_to)
    again = rules.again_months if suggestion.turn > suggestion.assigned_in_turn else None
    return Deadline(suggestion.clock_from, Period(again or rules.reply_months, "months"), suggestion.extended_to)


def due_on(suggestion: Suggestion, rules: Rules) -> date | None:
    """None if no rule sets a deadline for the current state."""
    return deadline_of(suggestion, rules).due_on


def ratings_awaited_until(suggestion: Suggestion, rules: Rules, first_rated_on: date) -> date | None:
    """The last day for the other signers, once one has rated."""
    return due_on(suggestion, rules) or after_days(first_rated_on, WAITING_DAYS)


def reply_due(suggestion: Suggestion, rules: Rules) -> date | None:
    return reply_deadline(suggestion, rules).due_on


def longest(suggestion: Suggestion, rules: Rules) -> date | None:
    """The last day to which the office may extend."""
    return reply_deadline(suggestion, rules).longest(Period(rules.longer_months, "months"))


def return_due(suggestion: Suggestion, rules: Rules) -> date | None:
    """The deadline for a unit to return a suggestion outside its remit."""
    return after_days(suggestion.clock_from, rules.return_days)


def restart_clock(suggestion: Suggestion, day: date) -> None:
    """Begin a new period. Nothing of the last one is carried over."""
    suggestion.clock_from = day
    suggestion.extended_to = suggestion.longer_until = suggestion.missed_on = None
    suggestion.save(update_fields=["clock_from", "extended_to", "longer_until", "missed_on"])
