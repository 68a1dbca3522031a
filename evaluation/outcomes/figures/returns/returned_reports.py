"""The confirmed names of lower offices' returns, as a source of a deputy's history (`roster/seats/reported.py`)."""

from collections.abc import Iterator
from typing import Any

from django.db.models import F, QuerySet

from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.imported_reports import filed_result_is_readable
from evaluation.base.roster.seats.reported import Origin, Outcome, Report, ReportSource
from evaluation.outcomes.figures.returns.models import ReturnedDeputy


def _confirmed_rows() -> QuerySet[Any]:
    current = ReturnedDeputy.objects.filter(office_return__replaced_at=None)
    return current.annotate(report_year=F("office_return__year"))


def _read(rows: QuerySet[Any], reader: Membership | None) -> Iterator[Report]:
    rows = rows.annotate(deputy_id=F("mandate__deputy"), is_readable=filed_result_is_readable(reader))
    for row in rows.prefetch_related("office_return"):
        contents = row.office_return.contents
        named = contents.named[row.position]
        outcome = Outcome(grade=named.grade, votes=named.votes, voters=named.voters, abstained=named.abstained or 0)
        yield Report(
            origin=Origin.RETURNED,
            row_id=row.pk,
            mandate_id=row.mandate_id,
            deputy_id=row.deputy_id,
            year=row.report_year,
            day=named.day,
            is_rated=bool(named.grade or named.votes),
            outcome=outcome if row.is_readable else None,
            office=contents.office,
        )


SOURCE = ReportSource(_confirmed_rows, _read)
