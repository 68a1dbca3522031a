"""The public duty file (代表法 art. 58): a deputy's work, year by year.

It never includes leave, absence, points, bands, results or problems, which have their own access rules.
"""

from dataclasses import dataclass, field

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.points.ledger.sources import counted_of
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Record
from evaluation.work.duty.queries import facts_of
from evaluation.work.duty.states import RecordState

SUGGESTED = (DutyKind.SUGGESTION, DutyKind.MOTION)


@dataclass(slots=True)
class PublicYear:
    year: int
    came: int = 0
    suggested: int = 0
    honours: list[str] = field(default_factory=list)


def public_years(mandate: Mandate) -> list[PublicYear]:
    """The latest year first."""
    found = {known.year: PublicYear(known.year, known.came) for known in mandate.duty_years.all()}
    records = Record.objects.filter(mandate=mandate, state=RecordState.VERIFIED, kind__in=(*SUGGESTED, DutyKind.HONOUR))
    for fact in counted_of(mandate, mandate.deputy.congress, facts_of(records.order_by("day", "pk"))):
        year = found.setdefault(fact.day.year, PublicYear(fact.day.year))
        if fact.kind == DutyKind.HONOUR:
            year.honours.append(fact.title)
        else:
            year.suggested += fact.quantity
    return sorted(found.values(), key=lambda year: -year.year)
