"""Counting, and publishing the points of a quarter."""

from collections.abc import Iterator
from datetime import date

from django.db.models import Sum
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_noop

from evaluation.base.core import jobs
from evaluation.base.core.models import Job
from evaluation.base.core.notices import announce
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.seats.levels import one_each
from evaluation.base.roster.seats.terms import terms_between
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.errors import NoTable, QuarterNotOver, QuarterShown, StillChecking
from evaluation.outcomes.points.ledger.sealing import seal
from evaluation.outcomes.points.models import Entry, Quarter, QuarterLine
from evaluation.outcomes.points.queries import attendance_in, counted_mandates, table_of
from evaluation.outcomes.points.rules import LEAST_MONTHS, ZERO, ranks_of
from evaluation.outcomes.points.terms import months_served
from evaluation.outcomes.points.transitions import ASK_TO_PUBLISH, COUNT, PUBLISH, SHOW

LAST = 4  # the fourth quarter's total is the year's total
CHECK = gettext_noop("Check your points for quarter %(quarter)s of %(year)s. They will be published after %(date)s.")


@action(COUNT)
def count_now(*, congress: Congress, year: int, by: Membership) -> Logged[Job]:
    """Enqueue a job to update the year's ledger. Raises NoTable."""
    if table_of(congress, year) is None:
        raise NoTable(year=year)
    key = f"points:{congress.pk}:{year}:{timezone.now():%Y%m%d%H%M%S}"
    return Logged(
        jobs.enqueue(
            kind="points.count", key=key, congress_id=congress.pk, facts={"year": year, "congress": congress.pk}
        ),
        None,
    )


@action(SHOW)
def show_quarter(*, congress: Congress, year: int, number: int, check_until: date, by: Membership) -> Logged[Quarter]:
    """Ask all deputies to check their points. Raises NoTable, QuarterNotOver, QuarterShown."""
    if table_of(congress, year) is None:
        raise NoTable(year=year)
    if congress.points_quarters.filter(year=year, number=number).exists():
        raise QuarterShown
    quarter = Quarter(congress=congress, year=year, number=number, check_until=check_until)
    if quarter.last_day >= timezone.localdate():
        raise QuarterNotOver(day=date_format(quarter.last_day, "DATE_FORMAT"))
    quarter.save()
    deputies = Membership.objects.filter(congress=congress, role=Role.DEPUTY, ended_at=None)
    announce(
        congress_id=congress.pk,
        to=deputies.values_list("user_id", flat=True),
        key=f"points:{quarter.pk}",
        text=CHECK,
        facts={"quarter": number, "year": year, "date": check_until},
        link=f"{reverse('points')}?year={year}",
        due_on=check_until,
    )
    return Logged(quarter, {"quarter": str(quarter)}, quarter)


@action(ASK_TO_PUBLISH)
def ask_to_publish(*, quarter: Quarter, by: Membership) -> Logged[Job]:
    """Enqueue a job to recount, seal and publish. Raises StillChecking."""
    if quarter.publish_from > timezone.localdate():
        raise StillChecking(day=date_format(quarter.publish_from, "DATE_FORMAT"))
    facts = {"quarter": quarter.pk, "by": by.pk}
    key = f"points:publish:{quarter.pk}:{timezone.now():%Y%m%d%H%M%S}"
    return Logged(jobs.enqueue(kind="points.publish", key=key, congress_id=quarter.congress_id, facts=facts), None)


@action(PUBLISH)
def publish_quarter(*, quarter: Quarter, by: Membership) -> Logged[Quarter]:
    """Seal the ledger and save a snapshot of each deputy's points."""
    quarter.seal = seal(quarter.congress)
    quarter.published_at, quarter.published_by = timezone.now(), by
    quarter.save(update_fields=["seal", "published_at", "published_by"])
    lines = QuarterLine.objects.bulk_create(_lines(quarter), batch_size=1000)
    return Logged(quarter, {"lines": len(lines), "digest": quarter.seal.digest if quarter.seal else ""})


def _lines(quarter: Quarter) -> Iterator[QuarterLine]:
    """Of the terms that ran in the quarter, the sheet is about the one that has had most of the year so far."""
    new_year, first = date(quarter.year, 1, 1), date(quarter.year, quarter.number * 3 - 2, 1)
    term = next(iter(terms_between(quarter.congress_id, first, quarter.last_day, since=new_year)), None)
    serving = counted_mandates(quarter.congress, quarter.year, term).exclude(started_on__gt=quarter.last_day)
    months = {mandate.pk: months_served(mandate, quarter.year) for mandate in one_each(serving).select_related("term")}
    mandates = list(months)
    counted = Entry.objects.filter(mandate__in=mandates, year=quarter.year, day__lte=quarter.last_day)
    points = dict(counted.values("mandate").annotate(sum=Sum("points")).values_list("mandate", "sum"))
    attended = attendance_in(new_year, quarter.last_day, mandates)
    table = table_of(quarter.congress, quarter.year)
    rules = table.rules if table else None
    ranks = ranks_of([points.get(mandate, ZERO) for mandate in mandates]) if rules and rules.ranks else {}
    for mandate in mandates:
        reached = points.get(mandate, ZERO)
        band = rules.band(reached) if rules and quarter.number == LAST and months[mandate] >= LEAST_MONTHS else None
        facts = {"points": reached, "band": band.title if band else "", "rank": ranks.get(reached)}
        facts |= attended.get(mandate, {})
        yield QuarterLine(quarter=quarter, mandate_id=mandate, **facts)
