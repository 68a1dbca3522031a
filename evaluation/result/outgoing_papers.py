"""The papers that carry a meeting's outcome out of the office: 信息, 票决结果公告, 评议意见交办函."""

from collections import Counter
from dataclasses import replace
from typing import Any

from documents.facts import CoverLetter, DecisionNotice, NewsBrief
from documents.vocabulary import PEOPLE
from evaluation.meeting.aftermath import with_aftermath
from evaluation.meeting.minutes import meeting_summary
from evaluation.meeting.models import Meeting
from evaluation.meeting.papers import where
from evaluation.meeting.queries import agenda_of, rules_of
from evaluation.plan.days import day_of
from evaluation.plan.papers import about
from evaluation.plan.parties import covering_body
from evaluation.result.models import Result
from evaluation.result.papers import feedback_letter
from evaluation.result.poor import is_poor_result
from evaluation.result.publicity import public_results
from evaluation.result.queries import results_of


def chosen_projects(meeting: Meeting) -> tuple[str, ...]:
    """In the order of the ballot; none while a result is not public or a tie is open."""
    results = list(results_of(meeting))
    standings = [(result.assessment.subject.name, result.standing) for result in results if result.standing]
    if any(standing.chosen is None for _name, standing in standings) or _private(results):
        return ()
    return tuple(name for name, standing in standings if standing.chosen)


def _private(results: list[Result]) -> list[Result]:
    public = set(
        Result.objects.filter(public_results(), pk__in=[each.pk for each in results]).values_list("pk", flat=True)
    )
    return [result for result in results if result.pk not in public]


def decision_notice(meeting: Meeting) -> DecisionNotice:
    """票决结果公告, not dated before the results were public or a run-off was held."""
    shared: dict[str, Any] = where(meeting)
    days = [
        result.publication.day if result.publication else day_of(result.notified_at) for result in results_of(meeting)
    ]
    days += map(day_of, meeting.additions.filter(state="closed").values_list("starts_at", flat=True))
    shared["made_on"] = max(filter(None, (shared["on"], *days)))
    return with_aftermath(DecisionNotice(**shared, chosen=chosen_projects(meeting)), meeting, with_votes=False)


def news_brief(meeting: Meeting) -> NewsBrief:
    """会议信息, from what the 纪要 knows."""
    summary, rules, results = meeting_summary(meeting), rules_of(meeting), list(results_of(meeting))
    private, poor = _private(results), [result for result in results if is_poor_result(result, rules)]
    grades = tuple(dict.fromkeys(band.grade for band in rules.ballot.bands)) or rules.scale
    given = Counter(result.grade for result in results if not (private or poor))
    named = [] if meeting.plan.subjects in PEOPLE or summary.round.decides else results
    shared: dict[str, Any] = where(meeting)
    return NewsBrief(
        **shared,
        host=summary.host,
        present=0 if rules.voter_groups else summary.present_count,  # it would be that of one hall
        heard=len(summary.reporting),
        rated=len(results),
        remarks=len(summary.spoken),
        answered=any(row.question and row.answer for row in summary.spoken),
        grades=tuple((grade, given[grade]) for grade in grades if given[grade]),
        chosen=chosen_projects(meeting) if summary.round.decides else (),
        units=tuple((each.assessment.subject.plain_name, "" if each in private else each.grade) for each in named),
        speeches=summary.speeches,
        names=tuple(item.subject.plain_name for item in agenda_of(meeting)),
        poor=tuple(result.assessment.subject.plain_name for result in poor if meeting.plan.subjects in PEOPLE),
        private=tuple(result.assessment.subject.plain_name for result in private),
        result_words=grades,
    )


def cover_letter(result: Result) -> CoverLetter:
    """评议意见交办函: dated when it is signed."""
    opinion = feedback_letter(result)
    shared = opinion.round
    return CoverLetter(
        round=shared if shared.at_session else replace(shared, issuer=covering_body(result.assessment.plan.congress)),
        made_on=None,
        **about(result.assessment),
        met_on=opinion.met_on,
        enclosure=opinion.title,
        plan_due=opinion.plan_due,
        finish_by=opinion.finish_by,
        measures_due=opinion.measures_due,
        stage_ends=opinion.stage_ends,
    )
