"""Who owes a second report, and by when."""

from collections.abc import Iterable
from datetime import date

from django.db.models import QuerySet
from django.utils import timezone

from evaluation.base.cases.deadlines import months_after
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.result.grading.poor_results import with_poor_result
from evaluation.cycle.result.queries import meeting_of


def has_second_reports(plan: Plan) -> bool:
    """Return whether a poor result under this plan is followed by a second report."""
    return plan.is_year and plan.is_about_deputies and "second_report" in rules_of(plan).after_poor


def second_reports() -> QuerySet[Assessment]:
    """Return the assessments that repeat another. One that was called off or deferred is not among them."""
    repeating = Assessment.objects.filter(repeats__isnull=False, participation=Participation.ACTIVE)
    return repeating.exclude(plan__state=PlanState.CANCELLED)


def owing_second_report(assessments: Iterable[Assessment]) -> list[Assessment]:
    """Return those in office who were told of a poor result, and whose second report is neither set up nor waived."""
    poor = with_poor_result(about for about in assessments if about.participation == Participation.ACTIVE)
    asked = [about for about in poor if has_second_reports(about.plan) and not about.result.second_report_waiver]
    set_up = set(second_reports().filter(repeats__in=asked).values_list("repeats", flat=True))
    return [about for about in asked if about.pk not in set_up and not about.subject.has_left()]


def rated_on(first: Assessment) -> date:
    """Return the day of the meeting that gave this result."""
    meeting = meeting_of(first)
    return timezone.localdate(meeting.starts_at if meeting else first.result.made_at)


def second_report_due(first: Assessment) -> date:
    """Return the last day for the deputy's second report."""
    return months_after(rated_on(first), rules_of(first.plan).second_report_months)
