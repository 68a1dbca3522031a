"""What happens by itself when nobody answers in time: an answer expires, overdue rectification is escalated.

Called by the sweeper for all offices at once, so a row that fails holds up no other.
"""

import logging
from collections.abc import Callable, Iterable
from datetime import timedelta
from typing import TypeVar

from django.db import transaction
from django.db.models import Min, Model
from django.utils import timezone

from evaluation.base.core import todos
from evaluation.base.core.audit import log_event
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.actions.alerts import escalate_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import unescalated

logger = logging.getLogger(__name__)
M = TypeVar("M", bound=Model)


def expire_answers() -> int:
    """Whoever let the last day for an answer pass is asked no longer; return how many.

    The record of it writes the deputy's to-dos anew, so that it happens once.
    """
    late = todos.expired().filter(subject_type="plan.assessment").values("subject_id")
    return _each(Assessment.objects.filter(pk__in=late).select_related("plan__congress", "result"), _expire)


def escalate_overdue() -> int:
    """Escalate every rectification item that is overdue as long as its plan allows; return how many.

    What was escalated is in the item's row, so that it happens once. Items within their days of grace are not read:
    in the week after a city's deadline they are thousands.
    """
    today = timezone.localdate()
    late = unescalated(today)
    oldest = dict(late.order_by().values_list("assessment__plan").annotate(Min("due_on")))

    def escalate_in(plan: Plan) -> int:
        days = rules_of(plan).escalate_after_days
        if not days or oldest[plan.pk] > (due_by := today - timedelta(days)):
            return 0
        return _each(late.filter(assessment__plan=plan, due_on__lte=due_by), _escalate)

    return _each(Plan.objects.filter(pk__in=oldest), escalate_in)


@transaction.atomic
def _expire(about: Assessment) -> int:
    log_event(system_membership(about.plan.congress), "result.expire_answer", about.result)
    return 1


def _escalate(item: Item) -> int:
    escalate_item(item=item, by=system_membership(item.assessment.plan.congress))
    return 1


def _each(rows: Iterable[M], step: Callable[[M], int]) -> int:
    """Do the step for each row and log what fails; return the sum of what the steps return."""
    done = 0
    for row in rows:
        try:
            done += step(row)
        except Exception:
            logger.exception("%s of %s %s failed", step.__name__, type(row).__name__, row.pk)
    return done
