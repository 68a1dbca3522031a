"""From a review to its own two papers."""

from datetime import date

from documents.facts import InvestigationReport, RatingRounds, RoundsRow
from documents.numerals import chinese_number
from documents.speaking import in_chinese
from documents.statements.count import day_words
from documents.vocabulary import reword
from evaluation.cycle.meeting.count.standing_words import spoken_lines
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import about, round_of, vocabulary_of
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.result.grading.poor_results import told_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.meetings import with_occasion
from evaluation.cycle.result.papers.results import votes_in_words
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.queries import meeting_days
from evaluation.cycle.review.ratings import Ratings, ratings_of

STANDINGS = {True: "通过", False: "未通过", None: "待测评"}


def investigation_report(recorded: RecordedStep) -> InvestigationReport:
    """调查报告."""
    assessment = recorded.assessment
    return InvestigationReport(
        round=round_of(assessment.plan),
        made_on=recorded.day,
        **about(assessment),
        team=recorded.people,
        text=recorded.text,
    )


def rating_rounds(plan: Plan) -> RatingRounds:
    """历次测评结果对照表: the results that their subjects know, dated by the last meeting that gave one."""
    subjects = ratings_of(list(taking_part(plan).select_related("plan")))
    days = meeting_days([rated for ratings in subjects for rated in ratings.each if told_result(rated)])
    most = max(len(ratings.each) for ratings in subjects)
    rounds = RatingRounds(
        round=round_of(plan),
        made_on=max(days.values(), default=None),
        headings=tuple(
            reword(f"第{chinese_number(number)}次测评", vocabulary_of(plan)) for number in range(1, most + 1)
        ),
        rows=tuple(_row(ratings, days, most) for ratings in subjects),
    )
    return with_occasion(rounds, Result.objects.filter(assessment__in=days), is_named=False)


def _row(ratings: Ratings, days: dict[int, date], most: int) -> RoundsRow:
    cells = [_cell(told_result(rated), days.get(rated.pk)) for rated in ratings.each]
    standing = "未通过，不再测评" if ratings.is_waived and not ratings.has_passed else STANDINGS[ratings.has_passed]
    standing = reword(standing, vocabulary_of(ratings.first.plan))
    return RoundsRow(name=ratings.first.subject.name, cells=(*cells, *["—"] * (most - len(cells))), standing=standing)


def _cell(result: Result | None, day: date | None) -> str:
    if result is None:
        return "—"
    with in_chinese():
        votes = spoken_lines(result.standing) if result.standing else votes_in_words(result).split("、")
    return "\n".join(filter(None, [result.grade, *votes, day_words(day) if day else ""]))
