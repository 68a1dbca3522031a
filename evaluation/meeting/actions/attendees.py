"""The list of a meeting: who is on it, who votes, and which lines are one person."""

from collections.abc import Iterable

from documents.names import distinct_names
from evaluation.core.transitions import Logged, action
from evaluation.meeting.actions.vote import renew_vote
from evaluation.meeting.constituencies import other_constituency
from evaluation.meeting.errors import NamesakesResolved, OnTheAgenda
from evaluation.meeting.invitees import LINKS, Invitee, named_by_plan, reporting
from evaluation.meeting.models import Attendee, Meeting, on_agenda
from evaluation.meeting.queries import unresolved_namesakes
from evaluation.meeting.states import Presence
from evaluation.meeting.transitions import (
    DROP_ATTENDEE,
    FILL_ATTENDEES,
    INVITE_ATTENDEES,
    RESOLVE_NAMESAKES,
    SET_ENTITLED,
)
from evaluation.roster.actions import resolve_same_person
from evaluation.roster.models import Membership
from evaluation.roster.parsing.cells import LONGEST_NAME
from evaluation.roster.pinyin import initials_of, pinyin_of
from evaluation.roster.transitions import RESOLVE_SAME_PERSON


@action(INVITE_ATTENDEES)
def invite_attendees(*, meeting: Meeting, people: Iterable[Invitee], by: Membership) -> Logged[list[Attendee]]:
    """Add people to the list. Those who are on it already stay as they are.

    Raises SlipsPrinted for somebody who votes, once slips are printed. Guests can always come.
    """
    added = _add(meeting, people, by)
    return Logged(added, {"people": len(added)})


@action(FILL_ATTENDEES)
def fill_attendees(*, meeting: Meeting, by: Membership) -> Logged[list[Attendee]]:
    """Invite whom the plan names and who is not on the list yet. Returns those added."""
    added = _add(meeting, named_by_plan(meeting), by)
    return Logged(added, {"people": len(added)})


@action(DROP_ATTENDEE)
def drop_attendee(*, attendee: Attendee, by: Membership) -> Logged[None]:
    """Take somebody off the list before the meeting. Raises OnTheAgenda, or SlipsPrinted for somebody who votes."""
    if attendee.reports:
        raise OnTheAgenda(name=attendee.name)
    attendee.delete()
    _list_changed(attendee.meeting, by, voters_change=attendee.votes)
    return Logged(None, {"name": attendee.name}, about=attendee.meeting)


@action(SET_ENTITLED)
def set_entitled(*, attendee: Attendee, votes: bool, by: Membership) -> Logged[Attendee]:
    """Let somebody vote, or attend without a vote. Raises SlipsPrinted once slips are printed."""
    if attendee.votes == votes:
        return Logged(attendee, facts=None)
    attendee.votes, attendee.staff = votes, False
    attendee.save(update_fields=["votes", "staff"])
    if votes and attendee.meeting.poll_code and (refusal := other_constituency(attendee.meeting)):
        raise refusal
    renew_vote(attendee.meeting, by=by, voters_change=True)
    return Logged(attendee, {"votes": votes})


@action(RESOLVE_NAMESAKES)
def resolve_namesakes(*, attendee: Attendee, other: Attendee, same: bool, by: Membership) -> Logged[None]:
    """Record whether two lines of one name are one person; if so, one line stays, with all that both are.

    Raises NamesakesResolved when nobody asks that, SlipsPrinted when who votes would change after the printing.
    """
    meeting = attendee.meeting
    pair = next((pair for pair in unresolved_namesakes(meeting) if {*pair} == {attendee, other}), None)
    if pair is None:
        raise NamesakesResolved
    first, second = pair
    name = first.plain_name
    _record_in_roster(first, second, same=same, by=by)
    if same:
        voted = first.votes
        second.delete()
        _merge(first, second)
        first.save()
        _list_changed(meeting, by, voters_change=second.votes or first.votes != voted)
    else:
        first.others.add(second)
    return Logged(None, {"name": name, "same": same}, about=first)


def follow_agenda(meeting: Meeting, *, by: Membership) -> None:
    """After a change of the agenda: who reports is on the list, and who was there for that alone is not."""
    alone = meeting.attendees.filter(member=None, voter=None, votes=False, staff=False)
    alone = alone.exclude(deputy=None, assessment=None)
    alone.exclude(on_agenda()).exclude(presence=Presence.PRESENT).delete()
    _add(meeting, reporting(meeting), by)


def _add(meeting: Meeting, people: Iterable[Invitee], by: Membership) -> list[Attendee]:
    listed = list(meeting.attendees.all())
    before, voted = len(listed), sum(person.votes for person in listed)
    for invitee in people:
        known = next((person for person in listed if invitee.is_known_as(person)), None)
        if known is None:
            listed.append(_attendee(meeting, invitee, order=len(listed) + 1))
        elif any(getattr(invitee, name) and not getattr(known, f"{name}_id") for name in LINKS):
            _merge(known, invitee)
            if known.pk:
                known.save()
    added = Attendee.objects.bulk_create(listed[before:])
    _list_changed(meeting, by, voters_change=sum(person.votes for person in listed) != voted)
    return added


def _list_changed(meeting: Meeting, by: Membership, *, voters_change: bool) -> None:
    """Namesakes are shown apart by their unit, and the vote gets the list as it is now."""
    people = list(meeting.attendees.select_related(*LINKS))
    for person, name in zip(people, distinct_names([person.marks for person in people]), strict=True):
        person.name = name[:LONGEST_NAME]
    Attendee.objects.bulk_update(people, ["name"])
    renew_vote(meeting, by=by, voters_change=voters_change)


def _record_in_roster(one: Attendee, other: Attendee, *, same: bool, by: Membership) -> None:
    """What is said of a member or voter and a deputy holds for every later meeting, too."""
    for listed, deputy in ((one.member or one.voter, other.deputy), (other.member or other.voter, one.deputy)):
        if listed and deputy and RESOLVE_SAME_PERSON.role_may(by):
            resolve_same_person(person=listed, deputy=deputy, same=same, by=by)


def _attendee(meeting: Meeting, invitee: Invitee, order: int) -> Attendee:
    lines = {name: getattr(invitee, name) for name in LINKS}
    return Attendee(
        meeting=meeting,
        name=invitee.name,
        title=invitee.title,
        votes=invitee.votes,
        staff=invitee.staff and not invitee.votes,
        order=order,
        initials=initials_of(invitee.name),
        pinyin=pinyin_of(invitee.name),
        **lines,
    )


def _merge(person: Attendee, other: Attendee | Invitee) -> None:
    """Make one person of two lines: on every list of both, with the vote that either has."""
    for name in LINKS:
        setattr(person, name, getattr(person, name) or getattr(other, name))
    person.title = person.title or other.title
    person.votes = person.votes or other.votes
    person.staff = (person.staff or other.staff) and not person.votes
    if isinstance(other, Attendee) and other.presence == Presence.PRESENT and person.presence != Presence.PRESENT:
        for name in ("presence", "signed_in_at", "sign_in_method", "late"):
            setattr(person, name, getattr(other, name))
