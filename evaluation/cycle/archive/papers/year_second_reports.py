"""What the report upward says of reporting again after a poor result: who has done so, and who still must."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from documents.statements.count import day_words
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.holding import TERM_ENDED, not_ended
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import public_results
from evaluation.cycle.result.second_report.queries import has_second_reports, rated_on, second_reports

_TURNS = ("second_report", "report_again")


def second_results(plan: Plan, day: date | None) -> list[Result]:
    """Return the results of the year's second reports that their deputies were told by the report's day."""
    if not has_second_reports(plan):
        return []
    told = Result.objects.filter(assessment__in=second_reports().filter(repeats__plan=plan), notified_at__isnull=False)
    told = told.filter(notified_at__date__lte=day) if day else told
    return list(told.select_related("assessment__plan", "assessment__mandate__deputy").prefetch_related("grades"))


def reported_again(seconds: Collection[Result], *, with_private: bool) -> str:
    """Return a sentence for each of these second reports. A private result is left out unless `with_private`."""
    sentences = []
    for result in seconds:
        may_leave = with_private or Result.objects.filter(public_results(), pk=result.pk).exists()
        votes = "、".join(f"{count.grade}{count.count}票" for count in result.grades.all())
        outcome = f"，测评结果为“{result.grade}”" if result.grade else votes and f"，得票为{votes}"
        day = day_words(rated_on(result.assessment))
        sentences.append(f"{result.assessment.subject.name}代表已于{day}重新述职{outcome if may_leave else ''}。")
    return "".join(sentences)


def reporting_again(
    plan: Plan, results: QuerySet[Result], day: date | None, seconds: Collection[Result]
) -> tuple[str, ...]:
    """Return the sentences that name the deputies who must still report again after a poor result.

    It leaves out those who had left by the report's day, or who are not on the new term's roster. A second report that
    was given or waived is asked for no more.
    """
    rules = rules_of(plan)
    turns = tuple(turn for turn in _TURNS if turn in rules.after_poor)
    if not (turns and plan.is_about_deputies):
        return ()
    roster = Mandate.objects.filter(
        not_ended(day), term__congress=plan.congress_id, level=OuterRef("assessment__mandate__level")
    )
    may_stay = Exists(roster.filter(deputy=OuterRef("assessment__mandate__deputy"))) | ~Exists(roster)
    stayed = not_ended(day, "assessment__mandate") | Q(may_stay, assessment__mandate__end_reason__in=TERM_ENDED)
    seated = results.filter(stayed).order_by("assessment__order", "pk")
    repeated = {second.assessment.repeats_id for second in seconds}
    names_by_turns: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for result in seated.select_related("assessment__mandate__deputy").prefetch_related("grades"):
        is_settled = result.assessment_id in repeated or result.second_report_waiver
        owed = tuple(turn for turn in turns if turn != "second_report" or not is_settled)
        if owed and is_poor_result(result, rules):
            names_by_turns[owed].append(result.assessment.subject.name)
    return tuple(told_to_report("、".join(names), rules, owed) for owed, names in names_by_turns.items())


def told_to_report(who: str, rules: Rules, turns: Collection[str]) -> str:
    """Return the sentence that asks these deputies for these of the plan's `after_poor`."""
    times = {"second_report": f"于会后{rules.second_report_months}个月内重新述职", "report_again": "于次年再次述职"}
    return f"按照实施方案，安排{who}代表{'，并'.join(times[turn] for turn in _TURNS if turn in turns)}"
