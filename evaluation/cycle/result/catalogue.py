"""The papers about results that can be made now."""

from collections.abc import Iterator
from functools import partial

from django.db.models import Count, Q, prefetch_related_objects

from documents.vocabulary import DECISION, DEPUTY
from evaluation.cycle.meeting.count.joint import signed_count, undecided
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.count import blank_result_sheet, blank_tally_sheet
from evaluation.cycle.meeting.queries import remarks_at, rules_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.own_steps.declaring import own_steps_of
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.papers.registry import (
    Entry,
    Offer,
    departed_papers,
    deputy_papers,
    meeting_papers,
    plan_papers,
)
from evaluation.cycle.plan.states import IN_FORCE, Stage
from evaluation.cycle.result.letters import letters_of, unrated_with_letter
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.own_steps.papers import step_table
from evaluation.cycle.result.papers.outgoing import (
    chosen_projects,
    cover_letter,
    decision_notice,
    joint_brief,
    news_brief,
)
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.papers.results import (
    comment_summary,
    feedback_letter,
    objection_answer,
    result_sheet,
    tally_sheet,
    unrated_letter,
)
from evaluation.cycle.result.queries import has_letter, results_of
from evaluation.cycle.result.raised_counts import has_worded_opinion


@meeting_papers.register(order=30)
def sheets(meeting: Meeting) -> Iterator[Offer]:
    has_results = results_of(meeting).exists()
    is_part = bool(meeting.adds_to_id or rules_of(meeting).voter_groups)
    is_counted = has_results or (is_part and signed_count(meeting) is not None)
    yield Offer("tally_sheet", partial(tally_sheet if is_counted else blank_tally_sheet, meeting))
    if has_results or (is_counted and meeting.adds_to_id and (meeting.voter_group or not undecided(meeting))):
        yield Offer("result_sheet", partial(result_sheet, meeting))
    else:
        yield Offer("blank_result_sheet", partial(blank_result_sheet, meeting))


@meeting_papers.register(order=50)
def comments(meeting: Meeting) -> Iterator[Offer]:
    # of a meeting that was counted by hand, no comment on record does not mean that none was made
    is_over = meeting.state == MeetingState.CLOSED and not meeting.adds_to_id
    written = VoterRemark.objects.filter(assessment__in=meeting.deputies.values("assessment"))
    if is_over and (tally_of(meeting) is None or remarks_at(meeting).exists() or written.exists()):
        yield Offer("comment_summary", partial(comment_summary, meeting))


@meeting_papers.register(order=60)
def for_the_public(meeting: Meeting) -> Iterator[Offer]:
    if meeting.adds_to_id:
        return
    if meeting.state == MeetingState.CLOSED:
        yield Offer("news_brief", partial(news_brief, meeting))
    if vocabulary_of(meeting.plan) == DECISION and chosen_projects(meeting):
        yield Offer("decision_notice", partial(decision_notice, meeting))


@plan_papers.register(order=45)
def brief_of_all_meetings(plan: Plan) -> Iterator[Entry]:
    if plan.is_about_deputies and not plan.is_single_meeting:
        held = list(plan.meetings.filter(state=MeetingState.CLOSED, adds_to=None).order_by("starts_at", "pk"))
        if len(held) > 1:
            yield Entry("news_brief", "news_brief", "", partial(joint_brief, held))


@plan_papers.register(order=48)
def tables_of_own_steps(plan: Plan) -> Iterator[Entry]:
    for step in own_steps_of(plan) if plan.state in IN_FORCE else ():
        yield Entry(step.paper_key, "step_table", step.name, partial(step_table, step))


@deputy_papers.register(order=21, stage=Stage.OPINIONS, kinds={"opinion_summary"})
@departed_papers.register(order=21, stage=Stage.OPINIONS)
def summary_of_opinions(assessment: Assessment) -> Iterator[Offer]:
    if has_worded_opinion(assessment):
        yield Offer("opinion_summary", partial(opinion_summary, assessment))


@deputy_papers.register(order=30, stage=Stage.FEEDBACK, kinds={"feedback_letter", "cover_letter", "objection_answer"})
def feedback(assessment: Assessment) -> Iterator[Offer]:
    answered = Count("objections", filter=Q(objections__answered_at__isnull=False))
    result = Result.objects.filter(assessment=assessment).annotate(answered=answered).order_by("pk").first()
    if result is None:
        if unrated_with_letter([assessment]):
            yield Offer("feedback_letter", partial(unrated_letter, assessment))
        return
    result.assessment = assessment  # with its plan, which is read already
    if not has_letter(result):
        return
    yield Offer("feedback_letter", partial(feedback_letter, result))
    prefetch_related_objects([result], "handovers")
    for further in letters_of(result)[1:] if result.handovers.all() else ():
        yield Offer("feedback_letter", partial(feedback_letter, result, number=further.number), f"-{further.number}")
    if vocabulary_of(assessment.plan) not in {DEPUTY, DECISION}:
        yield Offer("cover_letter", partial(cover_letter, result))
    for number, objection in enumerate(result.objections.exclude(answered_at=None) if result.answered else (), 1):
        yield Offer("objection_answer", partial(objection_answer, objection), f"-{number}" if number > 1 else "")
