"""A duty report (述职) that was given in this product counts without being claimed."""

from collections.abc import Collection, Iterator

from django.utils import timezone

from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import has_reported
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.result.models import Result
from evaluation.work.duty.kinds import Kind
from evaluation.work.duty.queries import Fact

REPORTED = "report"  # the origin of such a fact
TITLE = "在述职评议会上述职"


def reports_owed(year: int, mandates: Collection[int]) -> set[int]:
    """The mandates whose turn it was to report in that year, and that have not."""
    chosen = Assessment.objects.filter(
        plan__year=year, mandate__in=mandates, participation=Participation.ACTIVE, result=None
    ).exclude(plan__state__in=(PlanState.DRAFT, PlanState.CANCELLED))
    return set(chosen.exclude(pk__in=chosen.filter(has_reported())).values_list("mandate", flat=True))


def reports_given(year: int, mandates: Collection[int]) -> Iterator[Fact]:
    """One fact for each report whose meeting has ended or was counted, on the day of its first such meeting."""
    theirs = {"assessment__mandate__in": mandates, "assessment__plan__year__range": (year - 1, year + 1)}
    cancelled = {"assessment__plan__state": PlanState.CANCELLED}
    results = Result.objects.filter(**theirs).exclude(**cancelled)
    given = {row[0]: row[1:] for row in results.values_list("assessment", "assessment__mandate", "made_at")}
    agendas = AgendaItem.objects.filter(**theirs, meeting__practice_of=None).exclude(**cancelled)
    latest_first = agendas.exclude(meeting__state=MeetingState.CANCELLED).order_by("-meeting__starts_at")
    for assessment, mandate, at, state, participation in latest_first.values_list(
        "assessment", "assessment__mandate", "meeting__starts_at", "meeting__state", "assessment__participation"
    ):
        if assessment in given or (state == MeetingState.CLOSED and participation == Participation.ACTIVE):
            given[assessment] = (mandate, at)
    for assessment, (mandate, at) in given.items():
        if (day := timezone.localdate(at)).year == year:
            yield Fact(f"report:{assessment}", mandate, Kind.REPORT_TO_VOTERS, day, TITLE, origin=REPORTED)
