"""Queries about points."""

from collections.abc import Collection, Iterable
from datetime import date, timedelta
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q, QuerySet, Sum, Value
from django.db.models.functions import Round
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.models import Job
from evaluation.base.roster.models import Congress, Mandate, Membership, Term
from evaluation.base.roster.queries.visible import SEES_WHOLE_CONGRESS, of_visible_mandates
from evaluation.base.roster.relations import while_in_office
from evaluation.base.roster.seats.levels import further, held_with
from evaluation.base.roster.seats.own_terms import OwnTerm
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.models import Entry, PointsTable, Quarter, QuarterLine, YearScore
from evaluation.outcomes.points.rules import TOTALS_ALONE, Table
from evaluation.outcomes.points.states import QuarterState, TableState
from evaluation.work.duty.models import Attendance, DutyYear, Record
from evaluation.work.duty.queries import IN_TOTALS, start_of
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence, RecordState


def table_of(congress: Congress, year: int) -> PointsTable | None:
    """The table in force for a year: the latest adopted for that year or an earlier one."""
    return congress.points_tables.filter(state=TableState.ADOPTED, year__lte=year).first()


def rules_of(congress: Congress, year: int) -> Table:
    """Return the rules by which a year is counted. Without a table in force, only imported totals count."""
    table = table_of(congress, year)
    return table.rules if table else TOTALS_ALONE


def has_points(congress_id: int, years: Iterable[int]) -> Q:
    """Match the scores of those of these years in which the office kept points: totals, records or attendance.

    Points for a report come by themselves and show nothing. Base points do only in the year that their table was
    adopted for.
    """
    years = list(years)
    given = Entry.objects.filter(table=OuterRef("pk"), year=OuterRef("year"), key="start")
    adopted = PointsTable.objects.filter(Exists(given), congress=congress_id, year__in=years, state=TableState.ADOPTED)
    kept = Q(year__in=adopted.values("year"))
    for year in years:
        days = date(year, 1, 1), date(year, 12, 31)
        records = Record.objects.filter(congress=congress_id, state=RecordState.VERIFIED, day__range=days)
        attended = DutyYear.objects.filter(congress=congress_id, year=year, invited__gt=0)
        kept |= Q(Exists(attended) | Exists(records), year=year)
    return kept


def draft_of(congress: Congress) -> PointsTable | None:
    return congress.points_tables.filter(state=TableState.DRAFT).first()


def counted_mandates(congress: Congress, year: int, term: Term | None = None) -> QuerySet[Mandate]:
    """The mandates that were held in the year, in whole or in part: of one term, or of all."""
    first, last = date(year, 1, 1), date(year, 12, 31)
    begun = (Q(started_on=None) | Q(started_on__lte=last)) & Q(term__started_on__lte=last)
    ended = Q(ended_on__lt=first) | Q(term__ended_on__lt=first)
    return Mandate.objects.filter(begun, Q(term=term) if term else Q(), deputy__congress=congress).exclude(ended)


def counting_congresses(year: int) -> QuerySet[Congress]:
    """Congresses with a points table in force."""
    tables = PointsTable.objects.filter(state=TableState.ADOPTED, year__lte=year)
    return Congress.objects.filter(pk__in=tables.values("congress"))


def scores_visible_to(by: Membership, year: int) -> QuerySet[YearScore]:
    """Points before publication: all for the office and the presidium, a leader's group, a deputy's own."""
    here = YearScore.objects.filter(has_points(by.congress_id, [year]), congress=by.congress_id)
    if by.role in {Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM}:
        seen = here
    else:
        seen = here.filter(of_visible_mandates(by)) if by.role in {Role.GROUP_LEADER, Role.DEPUTY} else here.none()
    twice = further(counted_mandates(by.congress, year).filter(of_visible_mandates(by, "")))
    people = seen.exclude(mandate__in=twice).select_related("mandate__deputy", "mandate__group")
    return people.order_by("mandate__group__order", name_key("mandate__deputy__"), "pk")


def last_job(congress: Congress) -> Job | None:
    """The congress's most recent points job."""
    return Job.objects.filter(congress=congress, kind__startswith="points.").order_by("pk").last()


def is_running(job: Job | None) -> bool:
    return job is not None and job.state in {Job.State.WAITING, Job.State.CLAIMED}


def addresses_of(mandate: Mandate, year: int) -> dict[str, str]:
    """Map the year's fact keys to the URLs where they can be viewed and disputed."""
    records = Record.objects.filter(held_with(mandate), day__year=year).order_by()
    attended = Attendance.objects.filter(held_with(mandate), activity__begins_at__year=year).order_by()
    rows = records.values_list("pk", "code", Value("record"), Value("record")).union(
        attended.values_list("pk", "activity__code", Value("attendance"), Value("activity")), all=True
    )
    return {f"{kind}:{pk}": reverse(page, args=[code]) for pk, code, kind, page in rows.order_by()}


def quarters_visible_to(by: Membership) -> QuerySet[Quarter]:
    """Deputies and those who lead them see published quarters. The office also sees those still being checked."""
    here = Quarter.objects.filter(congress=by.congress_id).select_related("congress", "seal", "published_by__user")
    if by.role == Role.ORGANISER:
        return here
    published = here.filter(state=QuarterState.PUBLISHED)
    if by.role == Role.DEPUTY:
        listed = QuarterLine.objects.filter(mandate__deputy=by.deputy_id).values("quarter")
        return published.filter(while_in_office(by) | Q(pk__in=listed))
    return published if by.role in {*SEES_WHOLE_CONGRESS, Role.GROUP_LEADER} else here.none()


def next_quarter() -> dict[str, object]:
    """Form defaults: the last completed quarter, with a week for deputies to check."""
    today = timezone.localdate()
    last = today.replace(month=(today.month - 1) // 3 * 3 + 1, day=1) - timedelta(days=1)
    return {"year": last.year, "number": (last.month + 2) // 3, "check_until": today + timedelta(days=7)}


def lines_of(quarter: Quarter) -> QuerySet[QuarterLine]:
    """The published sheet: by group and name, or by rank where the office's table has ranks."""
    lines = quarter.lines.select_related("mandate__deputy", "mandate__group")
    return lines.order_by("rank", "mandate__group__order", name_key("mandate__deputy__"), "pk")


def changed_since(quarter: Quarter) -> int:
    """How many deputies on a published sheet would now have other points in it."""
    sealed = quarter.seal.last_entry if quarter.seal else 0
    later = Entry.objects.filter(
        pk__gt=sealed, year=quarter.year, day__lte=quarter.last_day, mandate__in=quarter.lines.values("mandate")
    )
    return later.order_by().values("mandate").annotate(change=Round(Sum("points"), 2)).exclude(change=0).count()


def open_points(quarter: Quarter) -> int:
    """Count the quarter's undecided records."""
    waiting = (RecordState.CLAIMED, RecordState.CHECKED, RecordState.DISPUTED)
    first = date(quarter.year, quarter.number * 3 - 2, 1)
    found = Record.objects.filter(month__congress=quarter.congress_id, state__in=waiting)
    return found.filter(day__range=(first, quarter.last_day)).count()


def scores_of(mandate: Mandate) -> QuerySet[YearScore]:
    kept = has_points(mandate.term.congress_id, years_touched(mandate.term))
    return YearScore.objects.filter(kept, mandate=mandate).order_by("year")


def years_touched(term: Term | OwnTerm) -> range:
    """Return the years so far of which the term had a day."""
    today = timezone.localdate()
    return range(term.started_on.year, min(term.ended_on or today, today).year + 1)


# Counts of invitations, attendance and leave.
ATTENDED = {
    "invited": Count("pk"),
    "came": Count("pk", Q(presence__in=THERE)),
    "excused": Count("pk", Q(presence=Presence.ABSENT, answer=Answer.EXCUSED)),
}


def attendance_in(first: date, last: date, mandates: Collection[int]) -> dict[int, dict[str, int]]:
    """Attendance counts per deputy for a date range. For whole years, use `DutyYear`."""
    days = {"activity__begins_at__gte": start_of(first), "activity__begins_at__lt": start_of(last + timedelta(days=1))}
    held = Attendance.objects.filter(IN_TOTALS, mandate__in=mandates, activity__state=ActivityState.HELD, **days)
    rows: QuerySet[Attendance, Any] = held.values("mandate").annotate(**ATTENDED)
    return {row.pop("mandate"): row for row in rows}


def duty_years(year: int, mandates: Collection[int]) -> dict[int, DutyYear]:
    """The attendance totals shown next to points, by mandate ID."""
    return {one.mandate_id: one for one in DutyYear.objects.filter(year=year, mandate__in=mandates)}
