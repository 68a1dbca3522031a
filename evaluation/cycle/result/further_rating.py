"""Sets up the single meeting that rates subjects again: a review's further rating, or a deputy's second report."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.attendees import fill_attendees, invite_attendees
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import group_holding
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import list_subjects
from evaluation.cycle.plan.actions.publishing import publish_plan
from evaluation.cycle.plan.actions.single_meetings import create_meeting_plan
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.queries import meeting_of

# What the assessment of a deputy's second report takes over from the first.
_OF_THE_DEPUTY = ("kind", "mandate_id", "name", "post", "pinyin", "initials", "group_id", "reviewer_id")


def set_up_further_rating(
    firsts: Sequence[Assessment], *, last: Assessment, title: str, starts_at: datetime, by: Membership, **details: Any
) -> Meeting:
    """Return a new meeting that rates these subjects of one plan again, under that plan's rules.

    `last` is the assessment whose meeting gives the way of voting, and the voters if the roster has none.
    """
    again = _plan_for(firsts, title, starts_at, by)
    listed = _listed_again(again, firsts)
    again = publish_plan(plan=again, by=by)
    group = group_holding(again, listed)
    meeting = create_meeting(plan=again, title=title, starts_at=starts_at, group=group, by=by, **details)
    set_agenda(meeting=meeting, assessments=listed, by=by)
    _invite(meeting, last, by)
    return meeting


def _plan_for(firsts: Sequence[Assessment], title: str, starts_at: datetime, by: Membership) -> Plan:
    plan, day = firsts[0].plan, timezone.localdate(starts_at)
    again = create_meeting_plan(congress=plan.congress, title=title, day=day, subjects=plan.subjects, by=by)
    usual, again.copied_from = again.parameters, plan
    again.parameters = plan.parameters | {"approved_by": usual["approved_by"]} | _without_places(plan, len(firsts))
    if again.is_second_report:  # nobody else is due at it, and no third report follows
        follows = [step for step in rules_of(plan).after_poor if step == "talk"]
        again.parameters["coverage"] = usual["coverage"]
        again.parameters["after_poor"] = plan.parameters["after_poor"] | {"value": follows}
        again.year, again.term = plan.year, plan.term
    again.save(update_fields=["parameters", "copied_from", "year", "term"])
    return again


def _without_places(plan: Plan, subjects: int) -> dict[str, Any]:
    """First and last places compare all subjects, so they say nothing among the few who are rated again."""
    spec = rules_of(plan).ballot
    if spec.is_plain or spec.kind == "choose":
        return {}
    spec = replace(spec, seats=0, last=0, choices=0, void_all_same=spec.void_all_same and subjects > 1)
    return {"ballot": plan.parameters["ballot"] | {"value": spec.as_json()}}


def _listed_again(again: Plan, firsts: Sequence[Assessment]) -> list[Assessment]:
    if again.is_second_report:
        listed = [
            Assessment.objects.create(
                plan=again, order=order, **{name: getattr(first, name) for name in _OF_THE_DEPUTY}
            )
            for order, first in enumerate(firsts, 1)
        ]
    else:
        listed = list_subjects(again, [TypedName(first.name, first.post) for first in firsts])
    for about, first in zip(listed, firsts, strict=True):
        about.repeats = first
    Assessment.objects.bulk_update(listed, ["repeats"])
    return listed


def _invite(meeting: Meeting, last: Assessment, by: Membership) -> None:
    """Today's members; without a roster those of the last time, by name or else by number.

    A second report takes the roster only if the first did: an office may list few of its voters there.
    """
    before = meeting_of(last)
    fill_attendees(meeting=meeting, by=by)
    if meeting.plan.is_second_report and not (before and _took_the_roster(before)):
        meeting.attendees.filter(votes=True, assessment=None).delete()
        meeting.attendees.update(votes=False)  # where deputies evaluate, the roster gave one who reports a vote
    meeting.voting_by = before.voting_by if before else ""
    if not meeting.attendees.filter(votes=True).exists():
        voters = list(before.attendees.filter(votes=True)) if before else []
        listed = set(meeting.attendees.values_list("name", flat=True)) if meeting.plan.is_second_report else set()
        people = [Invitee(person.name, person.title, votes=True) for person in voters if person.name not in listed]
        if people:
            invite_attendees(meeting=meeting, people=people, by=by)
        else:
            meeting.voting_by, meeting.voters_expected = VotingBy.PAPER, last.result.due
    meeting.save(update_fields=["voting_by", "voters_expected"])


def _took_the_roster(meeting: Meeting) -> bool:
    return meeting.attendees.filter(votes=True).exclude(member=None, voter=None, deputy=None).exists()
