"""From a meeting's agenda, its deputies' duty records and its public votes to the leader's 点评提纲."""

from typing import Any

from documents.facts import CommentOutline
from documents.facts.comment_outline import Speaker
from documents.statements.parts import whole_sentences
from documents.statements.substance import DutyTotals
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.course import speeches_at, turns_at
from evaluation.cycle.meeting.proceedings.paper_facts import where
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.report.duty_totals import duty_totals
from evaluation.cycle.result.queries import public_results, results_of


def comment_outline(meeting: Meeting) -> CommentOutline:
    shared: dict[str, Any] = where(meeting)
    subjects = [item.assessment for item in agenda_of(meeting).select_related("assessment__mandate__term")]
    total, each = duty_totals(meeting.plan, subjects, shared["on"])
    best = shared["round"].grades[:1]
    votes = {
        result.assessment_id: cell.count
        for result in results_of(meeting).filter(public_results())
        for cell in result.grades.all()
        if cell.grade in best
    }
    speakers = (
        Speaker(
            name=about.subject.name,
            post=about.subject.post,
            duty=each.get(about.pk, DutyTotals()),
            best_votes=votes.get(about.pk),
        )
        for about in subjects
    )
    turns = turns_at(meeting)
    said = (whole_sentences(speech.text) for speech in speeches_at(meeting) if speech.kind == "leadership")
    return CommentOutline(
        **shared,
        speakers=tuple(speakers),
        written=len(turns.written),
        silent=len(turns.silent),
        duty=total,
        demands=tuple(line for text in said for line in text.splitlines()),
    )
