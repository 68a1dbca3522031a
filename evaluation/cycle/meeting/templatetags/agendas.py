"""Parts of meetings for the pages of several modules."""

from typing import Any

from django import template

from evaluation.base.core.installation import wake_lock
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.holding import end_of
from evaluation.cycle.meeting.attendees.departures import meetings_to_come, misprint_of
from evaluation.cycle.meeting.hall_access import is_shut
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.further_votes import FurtherVotes
from evaluation.cycle.meeting.presenters.shortfalls import Shortfalls, can_fall_short
from evaluation.cycle.meeting.queries import poll_of, rules_of, visible_to
from evaluation.cycle.meeting.sittings import other_sittings
from evaluation.cycle.meeting.states import NOT_OVER, MeetingState
from evaluation.cycle.meeting.transitions import ADD_VOTE, CHANGE, JOIN_SITTINGS, SET_HALL_ADDRESS
from evaluation.cycle.plan.states import Participation, PlanState
from voting.presenters.slips import certificate_errors

register = template.Library()


@register.inclusion_tag("meeting/parts/agendas_left.html")
def agendas_left(mandate: Mandate, member: Membership) -> dict[str, Any]:
    """The meetings to come whose agenda the deputy has left, and whether their ballots are printed already."""
    left = meetings_to_come().filter(deputies__assessment__mandate=mandate, deputies__left_at__isnull=False)
    meetings = visible_to(member).filter(pk__in=left.values("pk"))
    out = mandate.assessments.filter(plan__state=PlanState.RUNNING, participation=Participation.WITHDRAWN)
    return {
        "meetings": [(meeting, bool(misprint_of(meeting, poll_of(meeting)))) for meeting in meetings],
        "stays_out": end_of(mandate) is None and out.filter(plan__congress=member.congress_id).exists(),
    }


@register.inclusion_tag("meeting/parts/further_votes.html", takes_context=True)
def further_votes(context: template.Context, meeting: Meeting) -> dict[str, Any]:
    """The other halls or groups, a tie with its run-off, and a shortfall with its decision."""
    is_plain = rules_of(meeting).is_plain_vote and not meeting.adds_to_id
    member = context["request"].membership
    leads = (not is_plain or can_fall_short(meeting)) and allowed(member, ADD_VOTE, meeting)
    return {
        "votes": FurtherVotes(meeting) if leads and not is_plain else None,
        "shortfalls": Shortfalls(meeting) if leads and can_fall_short(meeting) else None,
        "csrf_token": context.get("csrf_token"),
    }


@register.inclusion_tag("meeting/parts/minute_taker.html", takes_context=True)
def minute_taker_link(context: template.Context, meeting: Meeting, looks: str = "") -> dict[str, Any]:
    """To the details of a meeting that has ended, however it voted."""
    may = meeting.state == MeetingState.CLOSED and allowed(context["request"].membership, CHANGE, meeting)
    return {"meeting": meeting, "may": may, "looks": looks}


@register.simple_tag(takes_context=True)
def may_join_sittings(context: template.Context, meeting: Meeting) -> bool:
    return other_sittings(meeting).exists() and allowed(context["request"].membership, JOIN_SITTINGS, meeting)


@register.simple_tag
def hall_errors(meeting: Meeting) -> list[str]:
    return certificate_errors(meeting.hall_address) if meeting.state in NOT_OVER else []


@register.inclusion_tag("meeting/parts/open_hall.html", takes_context=True)
def shut_hall(context: template.Context, meeting: Meeting) -> dict[str, Any]:
    """Offer to open phone access, if the meeting has an address for phones and they cannot reach it."""
    request = context["request"]
    is_offered = meeting.hall_address and is_shut(meeting) and allowed(request.membership, SET_HALL_ADDRESS, meeting)
    return {"is_shut": is_offered, "meeting": meeting, "request": request, "csrf_token": context.get("csrf_token")}


@register.simple_tag
def computer_may_sleep() -> bool:
    """Tell whether the system has refused to keep the screen on during the vote."""
    return wake_lock.was_refused()


@register.simple_tag
def most_subjects(meeting: Meeting) -> int:
    return rules_of(meeting).ballot.most_subjects


@register.simple_tag(takes_context=True)
def counts_with_others(context: template.Context, meeting: Meeting) -> bool:
    """Tell whether `further_votes` explains to this reader why the meeting has no results of its own."""
    is_explained = bool(meeting.adds_to_id) or FurtherVotes(meeting).is_waiting
    return is_explained and allowed(context["request"].membership, ADD_VOTE, meeting)
