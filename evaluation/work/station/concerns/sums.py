"""The yearly sums of each station's concerns. Every action on a concern updates them, so pages need not count."""

from datetime import date

from django.db.models import Count, Exists, OuterRef, Q, QuerySet

from evaluation.base.cases.models import Step
from evaluation.work.station.models import Concern, Station, StationYear
from evaluation.work.station.states import OVER, State

HANDLED = Q(state__in=(*OVER, State.TAKEN_UP))
# “Resolved” was recorded by the office, or was chosen with a reissued code that passed through the station's hands.
_CONFIRMED = Step.objects.filter(case=OuterRef("pk"), action="station.confirm_solved")
_REISSUED = Step.objects.filter(case=OuterRef("case"), action="station.new_slip", pk__lt=OuterRef("pk"))
INDIRECT = Q(Exists(_CONFIRMED)) & ~Q(Exists(_CONFIRMED.filter(~Exists(_REISSUED), recording=None)))
SUMS = {
    "heard": Count("pk"),
    "answered": Count("pk", Q(state__in=OVER)),
    "taken_up": Count("taken_up_as"),
    "handled": Count("pk", HANDLED),
    "in_time": Count("pk", HANDLED & Q(was_late=False)),
    "late": Count("pk", Q(was_late=True)),
    "solved": Count("pk", Q(state=State.SOLVED)),
}


def of_year(year: int) -> QuerySet[Concern]:
    """The concerns that count in a year."""
    found = Concern.objects.filter(made_on__range=(date(year, 1, 1), date(year, 12, 31)))
    return found.exclude(state=State.SET_ASIDE).order_by()


def sum_up(station_id: int, year: int) -> None:
    """Recompute the totals. The station lock serialises concurrent updates."""
    list(Station.objects.select_for_update(no_key=True).filter(pk=station_id).values_list("pk"))
    concerns = of_year(year).filter(station=station_id)
    sums = concerns.aggregate(**SUMS)
    indirect = concerns.filter(INDIRECT, state=State.SOLVED).count() if sums["solved"] else 0
    sums |= {"solved": sums["solved"] - indirect, "solved_indirectly": indirect}
    row = StationYear(station_id=station_id, year=year, **sums)
    unique = ["station", "year"]
    StationYear.objects.bulk_create([row], update_conflicts=True, unique_fields=unique, update_fields=list(sums))
