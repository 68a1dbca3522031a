"""What the bulletin and the report upward both tell of a year: its meetings, who reported how, and the votes."""

from collections import Counter, defaultdict
from dataclasses import replace
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone

from documents.facts import DeferredRow, GradeCell, ReportedRow
from documents.facts.words import words_of
from documents.speaking import in_chinese
from documents.statements.count import BY_TIMES_TYPED, counting_of, how_counted, how_meetings_counted
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.archive.papers.year_poor_results import poor_results_among
from evaluation.cycle.archive.queries import off_the_ballot
from evaluation.cycle.meeting.count.boxes import joint_boxes
from evaluation.cycle.meeting.count.paper_tables import results_grid
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.course import turns_at
from evaluation.cycle.meeting.proceedings.spelling import deputy_note
from evaluation.cycle.meeting.recorded import AS_RECORDED
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.facts import mandate_words, post_words, round_of, vocabulary_of
from evaluation.cycle.plan.parties import holding_group
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.rectification.problems.account import accounts_of
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import base_of_rate, named_standings
from evaluation.cycle.result.queries import paper_moved

NAMED = 20  # more speakers than these are counted and not named


def year_results(plan: Plan, results: QuerySet[Result]) -> dict[str, Any]:
    """The fields of `OfYear`, for these results and the meetings at which they were reached."""
    rated = list(
        results.select_related("assessment__mandate__deputy", "assessment__group", "tally")
        .prefetch_related("grades")
        .order_by("assessment__order", "pk")
    )
    for result in rated:
        if result.assessment.plan_id == plan.pk:
            result.assessment.plan = plan  # spares a query for each
    meetings = meetings_with(results)
    days = [timezone.localdate(meeting.starts_at) for meeting in meetings]
    graded = Counter(result.grade for result in rated)
    holders = {holding_group(plan, rules_of(plan), meeting.group) for meeting in meetings}
    shared = round_of(plan)
    if len(holders) == 1:
        shared = replace(shared, holding_group=next(iter(holders)))
    elif "" in holders:
        shared = replace(shared, holding_group=f"{shared.organiser}和有关代表小组")
    with in_chinese():
        rate_base = base_of_rate(rated)
    return {
        "round": shared,
        "meetings": len(meetings),
        "first_on": min(days, default=None),
        "last_on": max(days, default=None),
        "by_groups": len(holders) > 1 and all(holders),
        **ballots_in_all(rated),
        **_deliveries(plan, meetings, rated),
        "results": _rows(plan, rated),
        "rate_base": rate_base,
        "poor": poor_results_among(plan, rated),
        "grade_summary": grades_in_words(plan, graded, shared.words.counted),
        "grid": results_grid(named_standings(rated), in_order=True),
        "counted_by_hand": len({result.tally_id for result in rated} - {None}),
        "way": _ways(plan, meetings, rated),
        "title": (meetings[0] if meetings else plan).title if plan.is_single_meeting else "",
        "correction": deputy_note(*(result.assessment for result in rated)),
    }


def grades_in_words(plan: Plan, graded: Counter[str], unit: str) -> str:
    """Say how many were given each grade: “优秀”的3名，“称职”的2名."""
    return "，".join(f"“{grade}”的{graded[grade]}{unit}" for grade in rules_of(plan).scale if graded[grade])


@once_per_page
def meetings_with(results: QuerySet[Result]) -> list[Meeting]:
    """At which these results were reached. A meeting that is only planned, or was cancelled, was not held."""
    held = Q(poll_code__in=results.exclude(poll_code="").values("poll_code")) | Q(
        state__in=(MeetingState.UNDER_WAY, MeetingState.CLOSED), deputies__assessment__in=results.values("assessment")
    )
    meetings = Meeting.objects.filter(held, plan__in=results.values("assessment__plan"), adds_to=None)
    return list(meetings.select_related("group", "plan__congress").distinct().order_by("starts_at", "pk"))


def ballots_in_all(rated: list[Result]) -> dict[str, int]:
    """People present and ballots of all meetings together, as they were signed; every deputy of a vote carries them."""
    figures = ("present", "issued", "returned", "valid")
    votes: dict[tuple[str, int | None], list[Result]] = defaultdict(list)
    for result in rated:
        votes[result.poll_code, result.tally_id].append(result)
    return {figure: sum(max(getattr(each, figure) for each in vote) for vote in votes.values()) for figure in figures}


def _ways(plan: Plan, meetings: list[Meeting], rated: list[Result]) -> str:
    """How the votes were counted."""
    words = words_of(vocabulary_of(plan))
    if len(meetings) == 1 and (joint := joint_boxes(meetings[0])):
        return how_counted(words, joint)
    votes = {(result.poll_code, result.tally_id): result for result in rated}.values()
    moved = paper_moved(votes)
    countings = (
        BY_TIMES_TYPED[vote.tally.times_typed]
        if vote.tally
        else counting_of(by_phone=vote.by_phone, by_paper=vote.by_paper + moved[vote.assessment_id])
        for vote in votes
    )
    return how_meetings_counted(words, countings)


def _deliveries(plan: Plan, meetings: list[Meeting], rated: list[Result]) -> dict[str, Any]:
    """Who spoke follows from the run sheets, as in the minutes. Of a meeting without one nobody is said to have."""
    unrated = list(off_the_ballot().filter(plan=plan).select_related("mandate__deputy")) if rated else []
    reporting = {about.subject.name: about for about in (*(each.assessment for each in rated), *unrated)}
    spoke: dict[str, None] = {}
    silent: dict[str, str] = {}
    written = {name: about.delivery_reason for name, about in reporting.items() if about.delivery == Delivery.WRITTEN}
    for turns in map(turns_at, meetings):
        spoke |= {row.name: None for row in turns.spoke if row.name in reporting}
        written |= {row.name: row.reason for row in turns.written if row.name in reporting}
        silent |= {row.name: row.reason for row in turns.silent if row.name in reporting}
    written = {name: "" if reason == AS_RECORDED else reason for name, reason in written.items() if name not in spoke}
    silent = {name: reason for name, reason in silent.items() if name not in spoke and name not in written}
    return {
        "oral": len(spoke),
        "oral_names": "、".join(spoke) if len(spoke) < len(reporting) and len(spoke) <= NAMED else "",
        "written": tuple(DeferredRow(name=name, reason=reason) for name, reason in written.items()),
        "unrated": len(unrated),
        "silent": tuple(DeferredRow(name=name, reason=reason) for name, reason in silent.items()),
    }


def _post(about: Assessment, *, with_level: bool) -> str:
    level = mandate_words(about) if with_level else ""
    return "，".join(dict.fromkeys(filter(None, (level, post_words(about)))))


def _rows(plan: Plan, rated: list[Result]) -> tuple[ReportedRow, ...]:
    accounts = accounts_of(plan.assessments.all())
    levels = {result.assessment.subject.level for result in rated} - {""}
    return tuple(
        ReportedRow(
            name=result.assessment.subject.name,
            post=_post(result.assessment, with_level=len(levels) > 1),
            group=result.assessment.group.name if result.assessment.group else "",
            cells=tuple(GradeCell(grade=cell.grade, count=cell.count) for cell in result.grades.all()),
            abstained=result.abstained,
            invalid_rows=result.invalid_rows,
            grade=result.grade,
            problems=accounts[result.assessment_id].counts.raised,
            closed=accounts[result.assessment_id].counts.solved,
        )
        for result in rated
    )
