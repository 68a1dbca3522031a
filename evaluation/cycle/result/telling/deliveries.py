"""A review also records the delivery of each letter. That module comes later, so it registers here."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan


@dataclass(frozen=True, slots=True)
class Deliveries:
    """`awaited`: the keys of the assessments whose delivery this person has yet to record."""

    awaited: Callable[[Plan, Membership], set[int]]
    doubts: Callable[[Sequence[Assessment]], Iterable[str]]
    record: Callable[[Assessment, date, Membership], object]
