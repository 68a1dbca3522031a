"""The results of a year that one reader may see, and which of them stay folded while a meeting runs."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.functional import cached_property

from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import left_out_note, noting_own, public_results, visible_to
from evaluation.cycle.result.second_report.queries import has_second_reports, second_reports
from workflows.overview.year import Year


def readable_results(year: Year) -> QuerySet[Any]:
    """Return the results that the reader may see. Each has `is_folded`: the laptop may be on the projector."""
    is_folded = ~Q(pk__in=Result.objects.filter(public_results(), assessment__in=year.assessments).values("pk"))
    return visible_to(year.reader).annotate(is_folded=is_folded if year.has_running_meeting else Q(pk=0))


def second_results_of(year: Year, firsts: Sequence[Result]) -> dict[int, Result]:
    """Return, by the first assessment, the second results that the reader may see. None shows during a meeting."""
    if year.has_running_meeting or not has_second_reports(year.plan):
        return {}
    repeating = second_reports().filter(repeats__in=[first.assessment_id for first in firsts])
    seen = visible_to(year.reader).filter(assessment__in=repeating).prefetch_related("grades")
    return {second.assessment.repeats_id or 0: second for second in seen}


class YearResults:
    """All of a year's results that the reader may see."""

    def __init__(self, year: Year) -> None:
        self.year = year

    @cached_property
    def _all(self) -> list[Result]:
        if not self.year.counts["graded"]:
            return []
        in_the_year = Q(assessment__in=self.year.assessments)
        seen = noting_own(readable_results(self.year).filter(in_the_year), self.year.reader, in_the_year)
        seen = seen.select_related(None).select_related("assessment__mandate__deputy").prefetch_related("grades")
        results = list(seen.order_by("assessment__order", "pk"))
        for result in results:
            result.assessment.plan = self.year.plans[result.assessment.plan_id]
        return results

    @cached_property
    def unfolded(self) -> list[Result]:
        return [result for result in self._all if not vars(result)["is_folded"]]

    @property
    def has_folded(self) -> bool:
        return len(self.unfolded) < len(self._all)

    @property
    def left_out(self) -> str:
        return left_out_note(self._all)

    @cached_property
    def poor(self) -> list[Result]:
        """Return the poor results that are not folded, each judged by the rules of its own plan."""
        rules = {pk: rules_of(plan) for pk, plan in self.year.plans.items()} if self.unfolded else {}
        return [result for result in self.unfolded if is_poor_result(result, rules[result.assessment.plan_id])]
