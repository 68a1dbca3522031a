"""Which results are poor by the rules of their plan."""

from collections.abc import Iterable

from django.db.models import Q, prefetch_related_objects
from django.utils.translation import gettext as _

from evaluation.cycle.plan.ballots.poor_results import (
    WITHOUT_POOR_VOTES,
    base_for_poor,
    good_grades,
    is_poor,
    poor_grades,
)
from evaluation.cycle.plan.ballots.words import threshold_words
from evaluation.cycle.plan.kinds import PassMark
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.plan.wording import votes_for
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.states import ResultState
from voting.count.rules import QuestionCount


def is_poor_result(result: Result, rules: Rules) -> bool:
    counts = {} if result.grade else {row.grade: row.count for row in result.grades.all()}
    return is_poor(
        rules,
        result.grade,
        counts,
        abstained=result.abstained,
        invalid=result.invalid_rows,
        due=result.due,
        present=result.present,
        last=result.is_last,
    )


def is_judged_by_votes(result: Result, rules: Rules) -> bool:
    """Return whether the result has no grade, so that its votes say whether it is poor."""
    return not result.grade and rules.ballot.kind not in WITHOUT_POOR_VOTES


def missed_pass_mark(result: Result, rules: Rules) -> str:
    """Return the sentence that says by what figures the good votes were too few; empty if they did not decide so."""
    if (
        not isinstance(rules.poor_votes, PassMark)
        or result.grade
        or result.is_last
        or not is_poor_result(result, rules)
    ):
        return ""
    counts, good = {row.grade: row.count for row in result.grades.all()}, good_grades(rules)
    counted = QuestionCount(tuple(counts.values()), result.abstained, result.invalid_rows)
    return _("%(count)d %(votes)s are not %(needed)s (%(base)d).") % {
        "count": sum(counts.get(grade, 0) for grade in good),
        "votes": votes_for(good),
        "needed": threshold_words(rules.poor_votes),
        "base": base_for_poor(rules, counted, result.due, result.present),
    }


def perhaps_poor(plans: Iterable[Plan]) -> Q:
    """Selects, of these plans' assessments, all but those whose plain grade is good: few are left to be read."""
    poor = {grade for plan in plans for grade in poor_grades(rules_of(plan))}
    return Q(result__grade__in=["", *sorted(poor)]) | Q(result__standing_json__isnull=False)


def told_result(about: Assessment) -> Result | None:
    """The result, once the deputy knows it. Feedback that was given on paper leaves its state as it is."""
    result: Result | None = getattr(about, "result", None)
    if result is None or (result.state == ResultState.GRADED and Stage.FEEDBACK not in about.plan.on_paper):
        return None
    return result


def with_poor_result(assessments: Iterable[Assessment]) -> list[Assessment]:
    """Those whose deputy has been told of a poor result. A to-do that came earlier would give the result away."""
    told = [about for about in assessments if told_result(about)]
    prefetch_related_objects([about.result for about in told if not about.result.grade], "grades")
    rules = {plan: rules_of(plan) for plan in {about.plan for about in told}}
    return [about for about in told if is_poor_result(about.result, rules[about.plan])]


def passed_again(assessments: Iterable[Assessment]) -> set[int]:
    """Those subjects of a review that have passed a further rating, and know it."""
    reviewed = [about.pk for about in assessments if about.plan.is_review]
    further = Assessment.objects.filter(repeats__in=reviewed).exclude(plan__state=PlanState.CANCELLED)
    told = [about for about in further.select_related("plan", "result") if told_result(about)] if reviewed else []
    failed = with_poor_result(told)
    return {about.repeats_id for about in told if about.repeats_id and about not in failed}
