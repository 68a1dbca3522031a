"""Builds the subqueries for a stage's `done_on`. They annotate a `PlanStep`, whose plan is `PLAN`."""

from typing import Any

from django.db.models import F, OuterRef, QuerySet, Subquery
from django.db.models.functions import TruncDate

PLAN = OuterRef("plan")


def latest_date(rows: QuerySet[Any], field: str) -> Subquery:
    """Return the latest value of a date field."""
    return Subquery(rows.filter(**{f"{field}__isnull": False}).order_by(f"-{field}").values(field)[:1])


def day_of_latest(rows: QuerySet[Any], field: str) -> Subquery:
    """Return the local day of the latest value of a date-and-time field."""
    dated = rows.filter(**{f"{field}__isnull": False}).annotate(local_day=TruncDate(F(field)))
    return Subquery(dated.order_by(f"-{field}").values("local_day")[:1])
