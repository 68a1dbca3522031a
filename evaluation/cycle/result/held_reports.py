"""The reports that were held here, as a source of a deputy's history (`roster/seats/reported.py`)."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce
from django.db.models.lookups import IsNull

from evaluation.base.roster.models import Membership
from evaluation.base.roster.seats.reported import Origin, Outcome, Report, ReportSource
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.queries import has_reported
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import visible_to

_LONG_TEXTS = ("result__rule_text", "result__warnings", "result__feedback_text")


def held_reports() -> QuerySet[Any]:
    """Return the assessments of those who have reported: their meeting is over or counted, or their plan has ended."""
    # not `Exists`, for which PostgreSQL would read the agendas of the whole city
    closed_meeting = Subquery(_on_agenda().filter(meeting__state=MeetingState.CLOSED).order_by().values("meeting")[:1])
    is_heard = has_reported() | Q(IsNull(closed_meeting, rhs=False))
    has_ended = Q(plan__state__in=(PlanState.SEALED, PlanState.FINISHED))
    heard = Assessment.objects.filter(has_ended | Q(is_heard, plan__state=PlanState.RUNNING))
    took_part = Q(participation=Participation.ACTIVE) | Q(result__isnull=False)
    return heard.filter(took_part).annotate(report_year=F("plan__year"))


def _on_agenda() -> QuerySet[AgendaItem]:
    return AgendaItem.objects.filter(assessment=OuterRef("pk"), meeting__practice_of=None)


def _read(rows: QuerySet[Any], reader: Membership | None) -> Iterator[Report]:
    meetings = _on_agenda().exclude(meeting__state=MeetingState.CANCELLED).values("meeting__starts_at")
    last_held = meetings.filter(meeting__adds_to=None).order_by("-meeting__starts_at")[:1]
    rows = rows.annotate(
        deputy_id=F("mandate__deputy"),
        heard_at=Coalesce("result__tally__meeting__starts_at", Subquery(last_held)),
        first_heard_at=Coalesce(Subquery(meetings.order_by("meeting__starts_at")[:1]), "result__made_at"),
        is_readable=Exists(visible_to(reader).filter(assessment=OuterRef("pk"))) if reader else Value(value=True),
    )
    for about in rows.select_related("result__tally").defer(*_LONG_TEXTS).prefetch_related("result__grades"):
        result = getattr(about, "result", None)
        yield Report(
            origin=Origin.HELD,
            row_id=about.pk,
            mandate_id=about.mandate_id,
            deputy_id=about.deputy_id,
            year=about.report_year,
            day=day_of(about.heard_at),
            first_day=day_of(about.first_heard_at),
            is_rated=result is not None,
            outcome=_outcome(result) if result and about.is_readable else None,
        )


def _outcome(result: Result) -> Outcome:
    return Outcome(
        grade=result.summary,
        votes=tuple((row.grade, row.count) for row in result.grades.all()),
        voters=result.present,
        abstained=result.abstained,
        invalid=result.invalid_rows,
        record=result,
    )


def result_of(report: Report) -> Result | None:
    """Return the result of a report that was held here, if it has one that its reader may see."""
    return report.outcome.record if report.outcome and report.origin == Origin.HELD else None


SOURCE = ReportSource(held_reports, _read)
