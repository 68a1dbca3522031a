"""The ratings of one subject: the review's own, then one single meeting after another until it passes."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import Prefetch, prefetch_related_objects

from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.result.grading.poor_results import is_poor_result, told_result
from evaluation.cycle.review.states import ReviewStep


@dataclass(frozen=True, slots=True)
class Ratings:
    """`each`: the subject's assessments, the review's own first."""

    each: tuple[Assessment, ...]
    recorded: frozenset[str]

    @property
    def first(self) -> Assessment:
        return self.each[0]

    @property
    def last(self) -> Assessment:
        return self.each[-1]

    @property
    def has_passed(self) -> bool | None:
        """By the last rating; None until its result is known to the subject."""
        result = told_result(self.last)
        return None if result is None else not is_poor_result(result, rules_of(self.last.plan))

    @property
    def is_waived(self) -> bool:
        return ReviewStep.WAIVER in self.recorded

    @property
    def may_repeat(self) -> bool:
        """Also after a waiver, which the office may think better of."""
        return self.has_passed is False and "report_again" in rules_of(self.first.plan).after_poor

    @property
    def needs_another(self) -> bool:
        return self.may_repeat and not self.is_waived

    @property
    def awaits_another(self) -> bool:
        """A further rating is set up, and has no result yet."""
        return len(self.each) > 1 and self.has_passed is None and not self.is_waived


def ratings_of(subjects: Sequence[Assessment]) -> list[Ratings]:
    """A meeting that was called off is no rating. A few queries, however many subjects."""
    held = Assessment.objects.filter(participation=Participation.ACTIVE).exclude(plan__state=PlanState.CANCELLED)
    further = Prefetch("repeated", held.select_related("plan", "result").order_by("pk"), to_attr="further")
    prefetch_related_objects(subjects, further, "review_steps", "result__grades", "further__result__grades")
    return [
        Ratings((about, *vars(about)["further"]), frozenset(step.step for step in about.review_steps.all()))
        for about in subjects
    ]
