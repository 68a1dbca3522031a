"""Work belongs to the mandate that was held on its day, however late it is entered."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date

from django.db.models import Q

from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.holding import end_of, holds_seat, seated, start_of


def serves_on(mandate: Mandate, day: date) -> bool:
    """Work on the day on which a mandate ends, such as its last meeting, is still that mandate's."""
    return holds_seat(mandate, day) or end_of(mandate) == day


def serving_on(day: date) -> Q:
    """Selects the mandates of which `serves_on` is true."""
    return seated(day) | (Q(ended_on=day) & ~Q(term__ended_on__lt=day))


def mandate_on(mandate: Mandate, day: date) -> Mandate:
    """The mandate itself, unless its deputy held another one on that day instead."""
    if serves_on(mandate, day):
        return mandate
    others = Mandate.objects.filter(deputy=mandate.deputy_id).select_related("term", "deputy__congress")
    return next((other for other in others if serves_on(other, day)), mandate)


class MandatesByName:
    """Serving and former deputies by the names that people write."""

    def __init__(self, mandates: Iterable[Mandate]) -> None:
        self.names: dict[str, list[Mandate]] = defaultdict(list)
        for mandate in mandates:
            for name in mandate.names:
                self.names[name].append(mandate)

    @classmethod
    def of(cls, congress_id: int, **lookups: object) -> MandatesByName:
        mandates = Mandate.objects.filter(deputy__congress=congress_id, **lookups)
        return cls(mandates.select_related("deputy", "term").order_by("pk"))

    def serving(self, name: str, first: date, last: date | None = None) -> list[Mandate]:
        """One mandate for each deputy of this name who served on the day, or between the two: the longest held."""
        last = last or first
        longest: dict[int, Mandate] = {}
        for mandate in sorted(self.names.get(name, ()), key=lambda mandate: -days_served(mandate, first, last)):
            if days_served(mandate, first, last):
                longest.setdefault(mandate.deputy_id, mandate)
        return list(longest.values())


def span_of(mandate: Mandate, first: date, last: date) -> tuple[date, date]:
    """The first and the last day of service within these days."""
    return max(start_of(mandate), first), min(end_of(mandate) or last, last)


def days_served(mandate: Mandate, first: date, last: date) -> int:
    begins, ends = span_of(mandate, first, last)
    return max((ends - begins).days + 1, 0)
