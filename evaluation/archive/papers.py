"""From a whole year to the papers about all of it: 测评结果通报 and 报主席团（常委会）报告."""

from collections import Counter
from collections.abc import Iterable
from typing import Any

from django.db.models import Count
from django.utils import timezone

from documents.facts import DeferredRow, GradeCell, PresidiumReport, ReportedRow, ResultBulletin
from evaluation.archive.models import UpwardReport
from evaluation.meeting.models import Meeting
from evaluation.opinion.models import Opinion
from evaluation.opinion.states import OpinionState
from evaluation.plan.days import day_of
from evaluation.plan.models import Plan
from evaluation.plan.papers import post_words, round_of
from evaluation.plan.queries import rules_of, taking_part
from evaluation.plan.states import Participation
from evaluation.rectification.models import Item
from evaluation.rectification.states import ItemState
from evaluation.result.models import Result
from evaluation.result.queries import problems_raised
from evaluation.roster.office import staff_office_of

MAIN_PROBLEMS = 8  # default: a report names the main problems, not all


def _year(plan: Plan) -> dict[str, Any]:
    """What every paper about the results of the whole year tells, from the same rows."""
    meetings = list(Meeting.objects.filter(plan=plan).exclude(state="cancelled").order_by("starts_at"))
    days = [timezone.localtime(meeting.starts_at).date() for meeting in meetings]
    results = _results(plan)
    graded = Counter(row.grade for row in results if row.grade)
    return {
        "round": round_of(plan),
        "meetings": len(meetings),
        "first_on": min(days, default=None),
        "last_on": max(days, default=None),
        **_ballots(plan),
        "results": results,
        "grade_summary": "，".join(f"“{grade}”的{graded[grade]}人" for grade in rules_of(plan).scale if graded[grade]),
    }


def result_bulletin(plan: Plan) -> ResultBulletin:
    """测评结果通报, once the results are announced: dated by the day on which the last one was."""
    last = Result.objects.filter(assessment__plan=plan).exclude(notified_at=None).order_by("notified_at").last()
    return ResultBulletin(
        **_year(plan),
        made_on=day_of(last.notified_at) if last else None,
        rule=last.rule_text if last else "",
        use_of_result=rules_of(plan).use_of_result,
    )


def presidium_report(plan: Plan) -> PresidiumReport:
    """The year as it is reported upward, dated by the day on which it was."""
    sent = UpwardReport.objects.filter(plan=plan).first()
    items = Item.objects.filter(assessment__plan=plan).order_by("pk")
    problems = list(items.values_list("problem", flat=True))
    return PresidiumReport(
        **_year(plan),
        made_on=sent.reported_on if sent else None,
        addressee=addressee_of(plan),
        reporter=staff_office_of(plan.congress),
        opinions=_opinions(plan),
        problems=len(problems),
        closed=items.filter(state=ItemState.CLOSED).count(),
        kinds=_kinds(problems),
        main_problems=_main_problems(problems or _raised(plan)),  # also what nobody has made an item of
        deferred=tuple(
            DeferredRow(name=assessment.mandate.deputy.distinct_name, reason=assessment.participation_reason)
            for assessment in plan.assessments.exclude(participation=Participation.ACTIVE).select_related(
                "mandate__deputy"
            )
        ),
    )


def addressee_of(plan: Plan) -> str:
    """To whom the year is reported, by its full name: the body that evaluated does not report to itself."""
    name = plan.congress.name.removesuffix("常委会")
    return f"{name}主席团" if rules_of(plan).report_to == "presidium" else f"{name}常委会"


def _results(plan: Plan) -> tuple[ReportedRow, ...]:
    results = (
        Result.objects.filter(assessment__plan=plan)
        .select_related("assessment__mandate__deputy")
        .prefetch_related("grades")
        .order_by("assessment__order", "pk")
    )
    raised = _items_by_assessment(plan)
    return tuple(
        ReportedRow(
            name=result.assessment.mandate.deputy.distinct_name,
            post=post_words(result.assessment),
            cells=tuple(GradeCell(grade=cell.grade, count=cell.count) for cell in result.grades.all()),
            abstained=result.abstained,
            invalid_rows=result.invalid_rows,
            grade=result.grade,
            problems=sum(raised[result.assessment_id].values()),
            closed=raised[result.assessment_id][ItemState.CLOSED],
        )
        for result in results
    )


def _ballots(plan: Plan) -> dict[str, int]:
    """People present and ballots of all meetings together, as they were signed; every deputy of a vote carries them."""
    figures = ("present", "issued", "returned", "valid")
    votes = Result.objects.filter(assessment__plan=plan).order_by().values("poll_code", *figures).distinct()
    return {figure: sum(vote[figure] for vote in votes) for figure in figures}


def _items_by_assessment(plan: Plan) -> dict[int, Counter[str]]:
    counts: dict[int, Counter[str]] = {pk: Counter() for pk in plan.assessments.values_list("pk", flat=True)}
    counted = Item.objects.filter(assessment__plan=plan).values_list("assessment", "state").annotate(Count("pk"))
    for assessment, state, count in counted.order_by():
        counts[assessment][state] = count
    return counts


def _opinions(plan: Plan) -> int:
    return Opinion.objects.filter(assessment__plan=plan, state=OpinionState.KEPT).count()


def _raised(plan: Plan) -> list[str]:
    return [problem for problems in problems_raised(taking_part(plan)).values() for problem in problems]


def _kinds(problems: list[str]) -> int:
    """How many lines stand for all problems; 0 where the paper names only some of them, or each one."""
    kinds = len(set(problems))
    return kinds if kinds <= MAIN_PROBLEMS and kinds < len(problems) else 0


def _main_problems(raised: Iterable[str]) -> tuple[str, ...]:
    """The problems that most deputies share, then the first ones raised; the paper puts its own mark behind each."""
    counted = Counter(raised)
    return tuple(problem.strip().rstrip("。；;.？?！!") for problem, _times in counted.most_common(MAIN_PROBLEMS))
