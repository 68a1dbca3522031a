"""Checks of the day on which the office says that a step happened."""

from collections.abc import Iterator
from datetime import date

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from evaluation.base.core.recording import check_not_before, entry_of
from evaluation.base.core.transitions import Facts, Transition
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Item


def check_day(by: Membership, assessment: Assessment) -> None:
    """A recorded day before the plan's year is a slip of the keyboard. Raises DayTooEarly."""
    first = min(date(assessment.plan.year, 1, 1), timezone.localdate(assessment.made_at))
    check_not_before(by, first, gettext("That is when the plan's year began."))


def check_after(by: Membership, item: Item, earlier: Transition[Item], what: str) -> None:
    """Raises DayTooEarly if the recorded day lies before the item's last step of that kind."""
    check_day(by, item.assessment)
    if entry_of(by) and (step := item.steps.filter(action=earlier.name).last()):
        check_not_before(by, step.at, what)


def deadline_facts(due_on: date | None, due_words: str) -> Facts:
    """Return what a step and the event log keep of a deadline."""
    return {"due_words": due_words} if due_words else {"due_on": due_on.isoformat() if due_on else None}


def early_deadline(due_on: date | None, planned_on: date | None) -> Iterator[str]:
    """The sentence to confirm if a deadline lies before the day on which it was set."""
    if due_on and planned_on and due_on < planned_on:
        words = gettext("The deadline is %(due)s, although the measure was drawn up later, on %(day)s.")
        yield words % {"due": date_format(due_on), "day": date_format(planned_on)}


def late_deadline(due_on: date | None, stage_ends: date | None) -> str:
    """The sentence that points out a deadline after the plan's end of rectification; empty for any other."""
    if not (due_on and stage_ends and due_on > stage_ends):
        return ""
    words = gettext("The deadline of %(due)s is after %(end)s, when rectification ends according to the plan.")
    return words % {"due": date_format(due_on), "end": date_format(stage_ends)}
