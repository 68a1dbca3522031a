"""The reports that were held here, as a source of a deputy's history (`roster/seats/reported.py`)."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from django.db.models import F, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.db.models.lookups import IsNull

from evaluation.base.roster.models import Membership
from evaluation.base.roster.seats.reported import Origin, Outcome, Report, ReportSource, Votes
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.queries import has_reported
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.cycle.result.queries import visible_to

# What the readers of a history ask of a result. A term's table holds hundreds.
_OF_RESULT = (
    "grade",
    "standing_json",
    "base",
    "due",
    "present",
    "valid",
    "abstained",
    "invalid_rows",
    "notified_at",
    "tally__times_typed",
)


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
        readable_id=_readable_result(reader) if reader else F("result"),
    )
    columns = "code", "plan", "mandate", "repeats", *(f"result__{name}" for name in _OF_RESULT)
    reported = list(rows.select_related("result__tally").only(*columns))
    votes = _votes_of([about.readable_id for about in reported if about.readable_id])
    readable = {about.pk for about in reported if about.readable_id}
    for about in reported:
        if about.repeats_id and about.repeats_id not in readable:  # a second report tells that the first was poor
            continue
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
            is_second=about.repeats_id is not None,
            outcome=_outcome(result, tuple(votes[result.pk])) if result and about.readable_id else None,
        )


def _readable_result(reader: Membership) -> Subquery:
    """Not `Exists`, for which PostgreSQL would first find all results that the reader may see."""
    return Subquery(visible_to(reader).filter(assessment=OuterRef("pk")).order_by().values("pk")[:1])


def _votes_of(results: Sequence[int]) -> dict[int, list[tuple[str, int]]]:
    votes = defaultdict(list)
    for result, grade, count in GradeCount.objects.filter(result__in=results).values_list("result", "grade", "count"):
        votes[result].append((grade, count))
    return votes


def _outcome(result: Result, votes: Votes) -> Outcome:
    return Outcome(
        grade=result.summary,
        votes=votes,
        voters=result.present,
        abstained=result.abstained,
        invalid=result.invalid_rows,
        base=result.base,
        record=result,
    )


def result_of(report: Report) -> Result | None:
    """Return the result of a report that was held here, if it has one that its reader may see."""
    return report.outcome.record if report.outcome and report.origin == Origin.HELD else None


SOURCE = ReportSource(held_reports, _read)
