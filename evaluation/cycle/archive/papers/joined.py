"""The single meetings that count in a year, for its report. Their votes had their own rules, and stand apart."""

from django.db.models import Q

from documents.facts.upward import JoinedMeeting, JoinedRow
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import NOBODY
from evaluation.cycle.archive.queries import is_sealed
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.queries import counting_in, rules_of
from evaluation.cycle.plan.states import PlanState, SubjectKind
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import votes_in_words
from evaluation.cycle.result.queries import public_results


@once_per_page
def joined_plans(year: Plan) -> list[Plan]:
    may_have_some = year.is_year and getattr(year, "has_joined", True)
    return list(counting_in(year).exclude(pk=year.pk).order_by("pk")) if may_have_some else []


def unsealed_meetings(year: Plan) -> list[Plan]:
    """Each keeps its own archive, which sealing the year does not make."""
    return [plan for plan in joined_plans(year) if not is_sealed(plan)]


def meetings_apart(year: Plan) -> list[Meeting]:
    """The year's single meetings with results of deputies that were not joined to it, and so are not in its report."""
    if not (year.is_year and year.is_about_deputies):
        return []
    alone = Plan.objects.single_meetings().filter(
        congress=year.congress_id, year=year.year, subjects=SubjectKind.DEPUTY, part_of=None, copied_from=None
    )
    counted = alone.exclude(state=PlanState.CANCELLED).filter(assessments__result__isnull=False)
    held = Meeting.objects.filter(plan__in=counted, adds_to=None, practice_of=None)
    return list(held.exclude(state=MeetingState.CANCELLED).order_by("starts_at", "pk"))


def joined_meetings(
    year: Plan, *, with_private: bool = True, for_everybody: bool = False, also: Q = NOBODY
) -> tuple[JoinedMeeting, ...]:
    """Without `with_private`, the row of a private result is only counted, unless `also` selects it.

    `for_everybody`: so is one that is not yet public.
    """
    meetings = []
    for plan in joined_plans(year):
        results = Result.objects.filter(assessment__plan=plan).select_related("assessment__mandate__deputy")
        is_open = with_private or rules_of(plan).announce == "on_the_spot"
        published = Q(publication__isnull=False) | also
        named = results.filter(public_results() if for_everybody else Q() if is_open else published)
        shown = set(named.values_list("pk", flat=True))
        rows = tuple(
            _row(result) if result.pk in shown else JoinedRow(name="", votes="")
            for result in results.prefetch_related("grades").order_by("assessment__order", "pk")
        )
        held = plan.meetings.filter(adds_to=None).exclude(state=MeetingState.CANCELLED).last()
        if rows and held:
            meetings.append(JoinedMeeting(title=held.title, held_on=day_of(held.starts_at), rows=rows))
    return tuple(meetings)


def _row(result: Result) -> JoinedRow:
    return JoinedRow(name=result.assessment.subject.name, votes=votes_in_words(result), grade=result.grade)
