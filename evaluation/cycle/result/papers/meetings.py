"""What a paper about the results of a whole plan takes from the meetings that gave them."""

from dataclasses import replace

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from documents.facts.base import OfRound
from documents.statements.count import day_words
from evaluation.cycle.meeting.count.corrections import with_aftermath
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.plan.papers.facts import at_meeting
from evaluation.cycle.result.models import Result


def with_occasion[WithResults: OfRound](
    paper: WithResults, results: QuerySet[Result], *, is_named: bool = True, with_votes: bool = True
) -> WithResults:
    """A lone meeting is called by its name, and the corrections and run-offs behind `results` are told.

    `is_named`: false for a paper that the organiser makes whoever held the meeting.
    """
    by_poll = Q(assessment__result__tally=None, assessment__result__poll_code=F("meeting__poll_code"))
    counted = AgendaItem.objects.filter(
        by_poll | Q(assessment__result__tally__meeting=F("meeting")), assessment__result__in=results.values("pk")
    )
    codes: dict[int, set[str]] = {}
    for pk, code in counted.values_list("meeting", "assessment__code"):
        codes.setdefault(pk, set()).add(code)
    meetings = list(
        Meeting.objects.filter(pk__in=codes).select_related("plan__congress", "group").order_by("starts_at", "pk")
    )
    is_one_of_several = max(len(meetings), getattr(paper, "meetings", 0)) + len(getattr(paper, "joined", ())) > 1
    left_out = []
    for meeting in meetings:
        whose = _called(meeting, meetings) if is_one_of_several else ""
        paper = with_aftermath(paper, meeting, codes[meeting.pk], with_votes=with_votes, whose=whose)
        left_out.append(paper.round.groups_left_out)
    everywhere = tuple(name for name in paper.round.groups_left_out if all(name in names for names in left_out))
    paper = replace(paper, round=replace(paper.round, groups_left_out=everywhere))
    if len(meetings) != 1 or not is_named:
        return paper
    return replace(paper, round=at_meeting(paper.round, meetings[0].plan, meetings[0].title, meetings[0].group))


def _called(meeting: Meeting, meetings: list[Meeting]) -> str:
    """With its day, where another has the same name."""
    has_namesake = any(other != meeting and other.title == meeting.title for other in meetings)
    return (day_words(timezone.localdate(meeting.starts_at)) if has_namesake else "") + str(meeting.title)
