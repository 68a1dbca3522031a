"""Acts on missed deadlines: ends the time to answer a result, and escalates overdue rectification.

The sweeper calls these functions for all offices at once, so an error in one row must not stop the others.
"""

import logging
from collections.abc import Callable, Iterable
from datetime import timedelta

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
from workflows.jobs.making_way import make_way

logger = logging.getLogger(__name__)


def expire_answers() -> int:
    """Log an expiry for each deputy whose time to answer a result has passed, and return how many there were.

    The logged event refreshes the deputy's to-dos, so each expiry is logged only once.
    """
    late = todos.expired().filter(subject_type="plan.assessment").values("subject_id")
    return _each(Assessment.objects.filter(pk__in=late).select_related("plan__congress", "result"), _expire)


def escalate_overdue() -> int:
    """Escalate every rectification item that is overdue by its plan's grace period, and return how many.

    The item stores its escalation, so each is escalated only once. Items within the grace period are not loaded,
    because a city has thousands of them in the week after a deadline.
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


def _each[M: Model](rows: Iterable[M], step: Callable[[M], int]) -> int:
    """Call `step` for each row, logging any exception and continuing. Return the sum of the results."""
    done = 0
    for row in rows:
        try:
            done += step(row)
        except Exception:
            logger.exception("%s of %s %s failed", step.__name__, type(row).__name__, row.pk)
        make_way()
    return done
