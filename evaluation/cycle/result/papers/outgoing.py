"""The papers that carry a meeting's outcome out of the office: 信息, 票决结果公告, 评议意见交办函."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from documents.facts import CoverLetter, DecisionNotice, NewsBrief
from documents.statements.feedback import has_opinions
from documents.vocabulary import PEOPLE
from evaluation.base.roster.states import Level
from evaluation.cycle.meeting.count.corrections import with_aftermath
from evaluation.cycle.meeting.count.standing_words import by_rank
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_summary
from evaluation.cycle.meeting.proceedings.course import leaders_words_at
from evaluation.cycle.meeting.proceedings.paper_facts import invited_who_came, where
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.papers import channels_of, usual_topics_of
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import about, mandate_words, round_of
from evaluation.cycle.plan.parties import covering_body, holding_group
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.raised import count_raised
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import public_results, results_of

NAMED_TOPICS = 3


def chosen_projects(meeting: Meeting) -> tuple[str, ...]:
    """The most votes first; none while a result is not public or a tie is open."""
    results = list(results_of(meeting))
    standings = [(result.assessment.subject.name, result.standing) for result in results if result.standing]
    if any(standing.chosen is None for _name, standing in standings) or _private(results):
        return ()
    return tuple(name for name, standing in sorted(standings, key=lambda pair: by_rank(pair[1])) if standing.chosen)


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
    named = [] if meeting.plan.subjects in PEOPLE or summary.round.decides else results
    shared: dict[str, Any] = where(meeting)
    spoke = {row.name for row in summary.reporting} | {row.name for row in summary.written}
    agenda = agenda_of(meeting).select_related("assessment__plan__congress")
    heard = [item.assessment for item in agenda if item.subject.name in spoke]
    levels = Counter(map(mandate_words, heard)) if all(each.subject.level for each in heard) else {}
    return NewsBrief(
        **shared,
        **_raised([meeting]),
        levels=tuple(levels.items()),
        has_indirect_seats=any(each.subject.level in (Level.CITY, Level.PROVINCE) for each in heard),
        host=summary.host,
        present=0 if rules.voter_groups else summary.present_count,  # it would be that of one hall
        heard=len(summary.reporting),
        written=len(summary.written),
        rated=len(results),
        answered=any(row.question and row.answer for row in summary.spoken),
        chosen=chosen_projects(meeting) if summary.round.decides else (),
        units=tuple((each.assessment.subject.plain_name, "" if each in private else each.grade) for each in named),
        speeches=summary.speeches,
        guests=invited_who_came(meeting),
        names=tuple(item.subject.plain_name for item in agenda_of(meeting)),
        poor=tuple(result.assessment.subject.plain_name for result in poor if meeting.plan.subjects in PEOPLE),
        private=tuple(result.assessment.subject.plain_name for result in private),
        result_words=grades,
        items=tuple(meeting.plan.content_items.values_list("text", flat=True)),
        all_told=all(result.notified_at for result in results),
    )


def _raised(meetings: Sequence[Meeting]) -> dict[str, Any]:
    """Count what was raised about the subjects of these meetings.

    Opinions about nobody belong to the plan, so only a brief about all its meetings counts them.
    """
    plan, subjects = meetings[0].plan, [item.assessment_id for meeting in meetings for item in agenda_of(meeting)]
    others = plan.meetings.filter(adds_to=None).exclude(state=MeetingState.CANCELLED)
    is_whole = not others.exclude(pk__in=[meeting.pk for meeting in meetings]).exists()
    counts = count_raised(subjects, [plan.pk] if is_whole else [])
    return {
        "opinions": len(counts.collected),
        "carried_opinions": counts.carried,
        "has_late_opinion": counts.has_late_opinion,
        "remarks": counts.voiced,
        "on_ballots": counts.on_ballots,
        "referred": counts.referred,
        "voiced_referred": counts.voiced_referred,
        "channels": channels_of(counts.collected),
        "topics": usual_topics_of(counts.collected)[:NAMED_TOPICS],
    }


def joint_brief(meetings: Sequence[Meeting]) -> NewsBrief:
    """One 会议信息 about these meetings of a plan, the earliest first."""
    briefs, plan = [news_brief(meeting) for meeting in meetings], meetings[0].plan
    holders = {holding_group(plan, rules_of(meeting), meeting.group) for meeting in meetings}
    shared = replace(round_of(plan), holding_group=next(iter(holders)) if len(holders) == 1 else "")
    sums: dict[str, Any] = {
        name: sum(getattr(brief, name) for brief in briefs) for name in ("present", "heard", "written", "rated")
    }
    for name in ("names", "poor", "private"):
        sums[name] = tuple(row for brief in briefs for row in getattr(brief, name))
    levels = [Counter(dict(brief.levels)) for brief in briefs]
    return replace(
        briefs[-1],
        **sums,
        **_raised(meetings),
        round=shared,
        levels=tuple(sum(levels, Counter[str]()).items()) if all(levels) else (),
        has_indirect_seats=any(brief.has_indirect_seats for brief in briefs),
        speeches=leaders_words_at(meetings),
        title=shared.meeting_name,
        place="",
        host="",
        guests=(),
        on=briefs[0].on,
        last_on=briefs[-1].on,
        groups=len(holders) if all(holders) else 0,
        answered=any(brief.answered for brief in briefs),
        all_told=all(brief.all_told for brief in briefs),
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
        has_opinions=has_opinions(opinion),
    )
