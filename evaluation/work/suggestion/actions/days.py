"""Checks and changes of days that several actions share."""

from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.cases.deadlines import Deadline
from evaluation.base.cases.states import Outcome
from evaluation.base.core.recording import check_not_before, happened_on
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.errors import DayPast, NotLater, PromiseNotDue
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State


def check_ahead(day: date, by: Membership) -> None:
    if day < happened_on(by):
        raise DayPast


def check_later(deadline: Deadline, until: date, by: Membership) -> None:
    """Raises DayPast, or NotLater unless `until` gives more time."""
    check_ahead(until, by)
    if deadline.due_on and not deadline.is_extended_by(until):
        raise NotLater(day=date_format(deadline.due_on, "DATE_FORMAT"))


def check_delayed(suggestion: Suggestion, by: Membership) -> None:
    """A promise must have been missed or postponed by the recorded day, too. Raises PromiseNotDue, DayTooEarly."""
    promise = suggestion.promises.filter(outcome=Outcome.OPEN).first() if suggestion.state == State.PROMISED else None
    if promise is None or happened_on(by) > promise.first_due_on:
        return
    if promise.postponed_from is None:
        raise PromiseNotDue
    check_not_before(by, promise.made_at, _("That is the day on which the promise was postponed."))


def next_turn(suggestion: Suggestion, by: Membership) -> None:
    """Start a new round of ratings, with deadlines counted from the day of the reply."""
    suggestion.turn += 1
    suggestion.clock_from = happened_on(by)
    suggestion.save(update_fields=["turn", "clock_from"])
