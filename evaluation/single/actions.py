"""Holding a single meeting and changing it. Each is the usual actions of a plan and a meeting, in one transaction."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from django.db.models import Q
from django.utils import timezone

from evaluation.core.actions import atomic_action
from evaluation.meeting import actions as meeting_actions
from evaluation.meeting.errors import VotesAdded
from evaluation.meeting.invitees import Invitee, reporting
from evaluation.meeting.joint_count import added_to
from evaluation.meeting.models import NUMBERED, Attendee, Meeting, on_agenda
from evaluation.meeting.queries import agenda_of, poll_of, vote_prepared
from evaluation.meeting.states import NOT_OVER, MeetingState, VotingBy
from evaluation.meeting.transitions import SET_AGENDA
from evaluation.plan import actions as plan_actions
from evaluation.plan.actions.bare_names import TypedName, add_name, rename
from evaluation.plan.actions.choose_deputies import report_in_year
from evaluation.plan.actions.choose_subjects import list_subjects
from evaluation.plan.matching import Matching, reporting_elsewhere
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.states import PlanState
from evaluation.roster.models import Congress, Membership
from evaluation.single.outline import Outline, outline_of
from voting.models import Poll

CHANGED = "会议安排有变动"  # kept as the reason for withdrawing a vote


@atomic_action
def hold_meeting(*, congress: Congress, outline: Outline, by: Membership, from_roster: bool = True) -> Meeting:
    """Make a meeting that is ready to begin. `from_roster`: a name that one seated deputy bears means that deputy."""
    day = timezone.localdate(outline.starts_at)
    plan = plan_actions.create_meeting_plan(
        congress=congress, title=outline.title, day=day, rules=outline.rules, subjects=outline.subjects, by=by
    )
    assessments = _list_names(plan, outline.reporting, from_roster=from_roster)
    plan = plan_actions.publish_plan(plan=plan, by=by)
    meeting = meeting_actions.create_meeting(plan=plan, **_details(outline), by=by)
    meeting_actions.set_agenda(meeting=meeting, assessments=assessments, by=by)
    _list_people(meeting, outline, by)
    return meeting_actions.make_ready(meeting=meeting, by=by)


@atomic_action
def revise_meeting(*, meeting: Meeting, outline: Outline, by: Membership, from_roster: bool = True) -> Meeting:
    """Change anything before the meeting begins. A vote that no longer fits is withdrawn, with its slips.

    Raises WrongState once the meeting has begun, and what the actions of the plan and the meeting raise.
    """
    Plan.objects.select_for_update(no_key=True).get(pk=meeting.plan_id)
    meeting, _same = SET_AGENDA.lock(by, meeting)
    if meeting.adds_to_id or added_to(meeting):
        raise VotesAdded
    before, day = outline_of(meeting), timezone.localdate(outline.starts_at)
    if vote_prepared(meeting) and not outline.has_vote_of(before):
        meeting = meeting_actions.withdraw_vote(meeting=meeting, reason=CHANGED, by=by)
    rules = {key: value for key, value in outline.rules.items() if value != before.rules.get(key)}
    plan = plan_actions.revise_meeting_plan(plan=meeting.plan, title=outline.title, day=day, rules=rules, by=by)
    meeting = meeting_actions.change_meeting(meeting=meeting, **_details(outline), by=by)
    if outline.reporting != before.reporting:
        assessments = _list_names(plan, outline.reporting, from_roster=from_roster)
        meeting_actions.set_agenda(meeting=meeting, assessments=assessments, by=by)
        for dropped in plan.assessments.exclude(pk__in=[about.pk for about in assessments]):
            meeting.attendees.filter(assessment=dropped).delete()
            plan_actions.remove_assessment(assessment=dropped, by=by)
    if outline.people != before.people:
        _list_people(meeting, outline, by)
    meeting.changes.filter(settled_at=None).update(settled_at=timezone.now())  # the whole pack is printed anew
    meeting.refresh_from_db()
    return meeting


@atomic_action
def prepare_phones(*, meeting: Meeting, by: Membership) -> Poll:
    """The vote whose slips can be printed; it is prepared if there is none. Raises NotReady, and as `call_vote`."""
    if meeting.state == MeetingState.PREPARING:
        meeting = meeting_actions.make_ready(meeting=meeting, by=by)
    poll = poll_of(meeting) if vote_prepared(meeting) else None
    return poll or meeting_actions.call_vote(meeting=meeting, by=by)


@atomic_action
def call_off(*, meeting: Meeting, reason: str, by: Membership) -> None:
    """Cancel the meeting and its plan, unless it only adds to another. Raises what both do."""
    meeting_actions.cancel_meeting(meeting=meeting, reason=reason, by=by)
    if not meeting.adds_to_id:
        for added in added_to(meeting):
            if added.state in NOT_OVER:
                meeting_actions.cancel_meeting(meeting=added, reason=reason, by=by)
        plan_actions.cancel_plan(plan=meeting.plan, reason=reason, by=by)


def _details(outline: Outline) -> dict[str, Any]:
    return {name: getattr(outline, name) for name in ("title", "place", "starts_at", "host_name")}


def _list_names(plan: Plan, names: Sequence[TypedName], *, from_roster: bool) -> list[Assessment]:
    """Their assessments in this order. Whoever is in the plan already keeps theirs."""
    if not plan.is_about_deputies:
        return list_subjects(plan, names)
    known = {about.subject.name: about for about in plan.assessments.select_related("mandate__deputy")}
    matching, assessments = Matching(plan), []
    for order, (name, post) in enumerate(names, start=1):
        mandate = matching.proposed(name) if from_roster else None
        if about := known.get(name):
            if about.subject.roster_entry is None and about.subject.post != post:
                rename(about, name, post=post)
        elif mandate and not reporting_elsewhere(plan, [mandate]):
            about = Assessment.objects.create(plan=plan, mandate=mandate)
        else:
            about = add_name(plan, name, post=post)
        about.order = order
        assessments.append(about)
    Assessment.objects.bulk_update(assessments, ["order"])
    if plan.state == PlanState.RUNNING:
        report_in_year(plan, assessments)
    return assessments


def _list_people(meeting: Meeting, outline: Outline, by: Membership) -> None:
    """Voters, then those who report, then any guests. A vote by phone needs a line for each voter, named or not."""
    meeting.voting_by, meeting.voters_expected = outline.voting_by, outline.voter_count
    meeting.save(update_fields=["voting_by", "voters_expected"])
    meeting.attendees.filter(Q(votes=True) | on_agenda()).delete()
    guests = list(meeting.attendees.all())
    numbered = 0 if outline.voting_by == VotingBy.PAPER else outline.voter_count
    voters = outline.voters or [TypedName(f"{number}{NUMBERED}") for number in range(1, numbered + 1)]
    lines = dict(
        zip((item.subject.name for item in agenda_of(meeting) if item.subject.attends), reporting(meeting), strict=True)
    )
    people = [replace(lines.pop(name, Invitee(name, post)), votes=True) for name, post in voters]
    added = meeting_actions.invite_attendees(meeting=meeting, people=[*people, *lines.values()], by=by)
    for order, person in enumerate([*added, *guests], start=1):
        person.order = order
    Attendee.objects.bulk_update([*added, *guests], ["order"])
