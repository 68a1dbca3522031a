"""How a promise stands. It is always measured against the day named in the reply, so late stays late."""

from collections import Counter
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db import models
from django.db.models import Count, Expression, F, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce
from django.db.models.lookups import GreaterThan
from django.utils import timezone
from django.utils.html import format_html
from django.utils.safestring import SafeString

from evaluation.base.cases.models import Promise
from evaluation.base.cases.states import Outcome, Standing

MARKS = {
    Standing.NOT_DUE: "later",
    Standing.KEPT: "done",
    Standing.KEPT_LATE: "late",
    Standing.OVERDUE: "late",
    Standing.DROPPED: "later",
}
CURRENT = ~Q(outcome=Outcome.MISSED)  # a postponed promise counts once, by its latest row


class Today(Expression):
    """The day on which the query runs, by the program's clock. For conditions that are declared once."""

    output_field = models.DateField()

    def as_sql(self, compiler: Any, connection: Any) -> Any:  # noqa: ARG002 - as in Django
        return compiler.compile(Value(timezone.localdate(), models.DateField()))


def with_standing(promises: QuerySet[Promise]) -> QuerySet[Any]:
    """Annotate with `standing`, a value of `Standing`."""
    late: Any = GreaterThan(Coalesce("settled_on", Today()), Coalesce("postponed_from", "due_on"))
    kept = Q(outcome=Outcome.KEPT)
    standing = models.Case(
        When(kept & Q(settled_on__isnull=False) & Q(late), then=Value(Standing.KEPT_LATE)),
        When(kept, then=Value(Standing.KEPT)),
        When(late, then=Value(Standing.OVERDUE)),
        When(outcome=Outcome.OPEN, then=Value(Standing.NOT_DUE)),
        default=Value(Standing.DROPPED),
        output_field=models.CharField(),
    )
    return promises.annotate(standing=standing)


def delayed() -> QuerySet[Promise]:
    """Open promises whose day has passed or was postponed."""
    return Promise.objects.filter(Q(due_on__lt=Today()) | Q(postponed_from__lt=F("due_on")), outcome=Outcome.OPEN)


def standing_badge(promise: Any) -> SafeString:
    """For a row of `with_standing`."""
    standing = Standing(promise.standing)
    return format_html('<span class="state {}">{}</span>', MARKS[standing], standing.label)


def end_open_promise(case_id: int, outcome: Outcome, day: date) -> None:
    """The promise is no longer followed. If its day had passed, it still counts as missed."""
    Promise.objects.filter(case=case_id, outcome=Outcome.OPEN).update(outcome=outcome, settled_on=day, asked_until=None)


@dataclass(frozen=True, slots=True)
class PromiseCounts:
    """Promises by their standing. Those dropped before their day are neither kept nor missed, and not in `total`."""

    not_due: int = 0
    kept: int = 0
    kept_late: int = 0
    overdue: int = 0
    dropped: int = 0

    @property
    def missed(self) -> int:
        return self.kept_late + self.overdue

    @property
    def total(self) -> int:
        return self.not_due + self.kept + self.missed


def count_promises(promises: QuerySet[Promise]) -> PromiseCounts:
    return PromiseCounts(**dict(_current(promises).values_list("standing").annotate(Count("pk"))))


def count_promises_by_unit(promises: QuerySet[Promise]) -> dict[int | None, PromiseCounts]:
    """By the unit that made them, even if another one has the case now."""
    units: dict[int | None, Counter[str]] = {}
    for unit, standing, count in _current(promises).values_list("department", "standing").annotate(Count("pk")):
        units.setdefault(unit, Counter())[standing] = count
    return {unit: PromiseCounts(**counts) for unit, counts in units.items()}


def _current(promises: QuerySet[Promise]) -> QuerySet[Any]:
    return with_standing(promises.filter(CURRENT)).order_by()
