"""The imported reports, as a source of a deputy's history (`roster/seats/reported.py`)."""

from collections.abc import Iterator
from typing import Any

from django.db.models import F, QuerySet, Value

from evaluation.base.roster.models import Membership, PriorReport
from evaluation.base.roster.queries.visible import result_is_readable
from evaluation.base.roster.seats.reported import Origin, Report, ReportSource, outcome_of


def filed_result_is_readable(reader: Membership | None) -> Any:
    """Return `result_is_readable` for the reader of `reports_of`, who may be nobody."""
    return result_is_readable(reader) if reader else Value(value=True)


def _imported_rows() -> QuerySet[Any]:
    return PriorReport.objects.annotate(report_year=F("year"))


def _read_imported(rows: QuerySet[Any], reader: Membership | None) -> Iterator[Report]:
    for prior in rows.annotate(deputy_id=F("mandate__deputy"), is_readable=filed_result_is_readable(reader)):
        yield Report(
            origin=Origin.IMPORTED,
            row_id=prior.pk,
            mandate_id=prior.mandate_id,
            deputy_id=prior.deputy_id,
            year=prior.year,
            day=prior.day,
            is_rated=bool(prior.grade or prior.votes),
            outcome=outcome_of(prior) if prior.is_readable else None,
            is_listed=prior.is_listed,
        )


SOURCE = ReportSource(_imported_rows, _read_imported)
