"""Whom the plan names for a meeting: the committee or the group's voters, and who reports."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.db.models import Q
from django.utils import timezone

from evaluation.base.core.lists.name_order import as_listed
from evaluation.base.roster.models import Deputy, Mandate, StandingMember, VoterRep
from evaluation.cycle.meeting.attendees.departures import unseated_deputies
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import agenda_of, rated_on, rules_of
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parties import seated_deputies

LISTS = ("member", "voter", "deputy")  # on which lists of the roster a person may stand
LINKS = (*LISTS, "assessment")  # and, for a name that is on none of them, its place in the plan


@dataclass(frozen=True, slots=True)
class Invitee:
    """One person to invite, and the line of the roster that this is."""

    name: str
    title: str = ""
    votes: bool = False
    staff: bool = False
    is_body: bool = False
    member: StandingMember | None = None
    voter: VoterRep | None = None
    deputy: Deputy | None = None
    assessment: Assessment | None = None

    def is_known_as(self, person: Attendee) -> bool:
        """Whether both are the same line of one list. A name alone says nothing."""
        lines = ((getattr(self, name), getattr(person, f"{name}_id")) for name in LINKS)
        return any(line is not None and line.pk == known for line, known in lines)


def named_by_plan(meeting: Meeting) -> list[Invitee]:
    """Those who vote and their guests, then the deputies on the agenda."""
    return [*on_the_roster(meeting), *reporting(meeting)]


def on_the_roster(meeting: Meeting) -> list[Invitee]:
    """Those who vote and their guests. The meeting need not be saved."""
    on_roster = {"committee": _committee, "voters": _voters, "deputies": _deputies}.get(rules_of(meeting).evaluators)
    electorate = list(on_roster(meeting)) if on_roster else []
    if on_roster is not _committee:  # its members stand by rank
        electorate = as_listed(meeting.plan.congress, electorate, lambda invitee: invitee.name)
    return electorate


def missing_from(meeting: Meeting) -> list[Invitee]:
    """Whom the plan names and the list does not have yet."""
    people = list(meeting.attendees.all())
    return [one for one in named_by_plan(meeting) if not any(one.is_known_as(person) for person in people)]


def reporting(meeting: Meeting) -> list[Invitee]:
    """Who is on the agenda, in its order."""
    return [_reporter(agenda_item.assessment) for agenda_item in agenda_of(meeting) if agenda_item.subject.attends]


def _reporter(assessment: Assessment) -> Invitee:
    subject = assessment.subject
    if deputy := subject.roster_entry:
        return Invitee(subject.plain_name, subject.post, deputy=deputy)
    return Invitee(subject.name, subject.post, assessment=assessment)


def _committee(meeting: Meeting) -> Iterator[Invitee]:
    members = StandingMember.objects.filter(congress_id=meeting.plan.congress_id, is_active=True)
    for member in members.exclude(deputy__in=unseated_deputies(meeting)).select_related("deputy"):
        yield Invitee(member.name, member.title, votes=member.votes, member=member, deputy=member.deputy)


def _deputies(meeting: Meeting) -> Iterator[Invitee]:
    """Nobody, from a roster that holds too few to be the whole congress."""
    deputies = list(seated_deputies(meeting.plan.congress, timezone.localdate(meeting.starts_at)))
    for deputy in deputies if len(deputies) >= rules_of(meeting).smallest_group else ():
        yield Invitee(deputy.name, deputy.employer_title, votes=True, deputy=deputy)


def _voters(meeting: Meeting) -> Iterator[Invitee]:
    """Who is in no group goes with the deputies of their constituency."""
    voters = VoterRep.objects.filter(congress_id=meeting.plan.congress_id, is_active=True)
    if meeting.group_id is not None:
        areas = Mandate.objects.filter(group=meeting.group_id).values("constituency")
        voters = voters.filter(Q(group=meeting.group_id) | Q(group=None, constituency__in=areas))
    if rules_of(meeting).own_constituency_only:
        own = set(rated_on(meeting).values_list("assessment__mandate__constituency", flat=True)) - {None}
        voters = voters.filter(Q(constituency__in=own) | Q(constituency=None)) if own else voters
    for voter in voters.select_related("deputy"):
        title = " ".join(filter(None, [voter.village, voter.trade]))
        yield Invitee(voter.name, title, votes=voter.votes, voter=voter, deputy=voter.deputy)
