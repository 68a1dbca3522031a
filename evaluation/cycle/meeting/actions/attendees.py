"""Actions on who attends a meeting: the list, and the sign-in desk."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils import timezone
from django.utils.translation import gettext as _

from documents.names import distinct_names
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.actions.listed import resolve_same_person
from evaluation.base.roster.models import Membership
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.transitions import RESOLVE_SAME_PERSON
from evaluation.base.table_reader.cells import LONGEST_NAME
from evaluation.cycle.meeting.actions.roll import has_drawn, mark_attendance, organiser
from evaluation.cycle.meeting.actions.vote import renew_vote
from evaluation.cycle.meeting.attendees.constituencies import other_constituency
from evaluation.cycle.meeting.attendees.invitees import LINKS, Invitee, named_by_plan, reporting
from evaluation.cycle.meeting.errors import (
    AlreadySignedIn,
    HasVoted,
    NamesakesResolved,
    NotTakenBack,
    OnTheAgenda,
    SheetErrors,
    SlipsPrinted,
    VotesAlready,
)
from evaluation.cycle.meeting.models import NUMBERED, Attendee, Meeting, on_agenda
from evaluation.cycle.meeting.queries import poll_of, rules_of, slips_printed, unresolved_namesakes
from evaluation.cycle.meeting.states import HELD, MeetingState, Presence, SignInMethod
from evaluation.cycle.meeting.transitions import (
    ADMIT_VOTER,
    CHANGE_NAMESAKES,
    DROP_ATTENDEE,
    FILL_ATTENDEES,
    INVITE_ATTENDEES,
    RECORD_LEAVE,
    RESOLVE_NAMESAKES,
    SET_ENTITLED,
    SIGN_IN,
    TAKE_BACK_SIGN_IN,
    TYPE_IN_SHEET,
)
from voting.actions.preparing import admit_to_roll
from voting.specs import RollSpec
from voting.states import Attendance

# -- The sign-in desk: who is here, who is late, who is on leave; also typed in from paper afterwards.


@action(SIGN_IN)
def sign_in(
    *,
    attendee: Attendee,
    late: bool = False,
    method: SignInMethod = SignInMethod.LIST,
    at: datetime | None = None,
    by: Membership,
) -> Logged[Attendee]:
    """Record that somebody is here. Raises AlreadySignedIn.

    late  also set by itself once the meeting is under way
    at    when, if typed in afterwards from paper
    """
    if attendee.presence == Presence.PRESENT and attendee.signed_in_at:
        raise AlreadySignedIn(name=attendee.name, time=timezone.localtime(attendee.signed_in_at).strftime("%H:%M"))
    attendee.presence, attendee.leave_reason = Presence.PRESENT, ""
    attendee.signed_in_at, attendee.sign_in_method = at or timezone.now(), method
    attendee.late = late or attendee.meeting.state == MeetingState.UNDER_WAY
    attendee.save()
    mark_attendance(attendee, Attendance.PRESENT, by=by)
    return Logged(attendee, {"late": attendee.late})


@action(TAKE_BACK_SIGN_IN)
def take_back_sign_in(*, attendee: Attendee, by: Membership) -> Logged[Attendee]:
    """Undo a sign-in recorded for the wrong person. Raises HasVoted once slips are being issued."""
    if attendee.votes and has_drawn(attendee.meeting):
        raise HasVoted(name=attendee.name)
    expect_again(attendee, by=by)
    return Logged(attendee)


def expect_again(attendee: Attendee, *, by: Membership) -> None:
    attendee.presence, attendee.late = Presence.EXPECTED, False
    attendee.signed_in_at, attendee.sign_in_method = None, ""
    attendee.save()
    mark_attendance(attendee, Attendance.ABSENT, by=by)


@action(RECORD_LEAVE)
def record_leave(*, attendee: Attendee, reason: str, by: Membership) -> Logged[Attendee]:
    """Record a leave, asked for beforehand or taken during the meeting. Raises ReasonMissing."""
    if not reason.strip():
        raise ReasonMissing
    was_here = attendee.presence == Presence.PRESENT
    attendee.presence, attendee.leave_reason = Presence.LEAVE, clean_text(reason, 200)
    attendee.save()
    if was_here:
        mark_attendance(attendee, Attendance.LEFT, by=by)
    return Logged(attendee, {"was_here": was_here})


@dataclass(frozen=True, slots=True)
class SheetRow:
    """One line of a paper sign-in sheet. A line that somebody else signed is none: nobody signs for another."""

    name: str
    presence: Presence = Presence.PRESENT
    late: bool = False
    reason: str = ""


@action(TYPE_IN_SHEET)
def type_in_sheet(
    *, meeting: Meeting, rows: Sequence[SheetRow], by: Membership, at: datetime | None = None
) -> Logged[int]:
    """Type in a paper sign-in sheet, as a whole or not at all; returns how many are present.

    Raises SheetErrors with the row, the column and the reason of every error.
    """
    by_name: dict[str, list[Attendee]] = {}
    for attendee in meeting.attendees.all():
        by_name.setdefault(attendee.name, []).append(attendee)
    errors = [error for number, row in enumerate(rows, start=1) for error in _errors(number, row, rows, by_name)]
    if errors:
        raise SheetErrors(errors=_("; ").join(errors))
    present = 0
    for row in rows:
        (person,) = by_name[row.name.strip()]
        if row.presence == Presence.LEAVE:
            record_leave(attendee=person, reason=row.reason, by=by)
        elif person.presence != Presence.PRESENT:
            sign_in(attendee=person, late=row.late, method=SignInMethod.PAPER, at=at, by=by)
            present += 1
    return Logged(present, {"present": present})


def _errors(number: int, row: SheetRow, rows: Sequence[SheetRow], listed: dict[str, list[Attendee]]) -> list[str]:
    name = row.name.strip()
    where, people = {"row": number, "name": name}, len(listed.get(name, []))
    errors = []
    if not people:
        errors.append(_("row %(row)s, name: “%(name)s” is not on the list") % where)
    if people > 1:
        errors.append(_("row %(row)s, name: %(name)s is on the list more than once; check them in at the desk") % where)
    if any(other.name.strip() == name for other in rows[: number - 1]):
        errors.append(_("row %(row)s, name: %(name)s appears twice on the sheet") % where)
    if row.presence == Presence.LEAVE and not row.reason.strip():
        errors.append(_("row %(row)s, reason: enter why %(name)s is excused") % where)
    return errors


# -- The list of a meeting: who is on it, who votes, and which lines are one person.


@action(INVITE_ATTENDEES)
def invite_attendees(*, meeting: Meeting, people: Iterable[Invitee], by: Membership) -> Logged[list[Attendee]]:
    """Add people to the list. Those who are on it already stay as they are.

    Raises SlipsPrinted for somebody who votes, once slips are printed. Guests can always come.
    """
    added = _add(meeting, people, by)
    return Logged(added, {"people": len(added)})


@action(ADMIT_VOTER)
def admit_voter(
    *, meeting: Meeting, name: str, by: Membership, title: str = "", is_here: bool = True
) -> Logged[Attendee]:
    """One voter more, also after printing: a spare slip serves, and all others stay valid. A guest gets a vote.

    Without a name it is the next numbered line. Raises VotesAlready, SlipsPrinted, and what the vote refuses.
    """
    listed = list(meeting.attendees.all())
    numbers = [int(person.name.removesuffix(NUMBERED)) for person in listed if person.is_numbered]
    name = clean_text(name, LONGEST_NAME) or f"{max(numbers, default=0) + 1}{NUMBERED}"
    person = next((person for person in listed if person.name == name), None)
    if person and person.votes:
        raise VotesAlready(name=name)
    poll = poll_of(meeting) if slips_printed(meeting) else None
    if poll and person and person.reports:  # the slips say who leaves their own row blank
        raise SlipsPrinted(now=_("Void this round and change the list, then prepare a new round and print again."))
    person = person or _attendee(meeting, Invitee(name, title), order=len(listed) + 1)
    person.votes, person.staff, person.is_body = True, False, False
    person.save()
    person = meeting.attendees.get(pk=person.pk)
    if refusal := other_constituency(meeting) if meeting.poll_code else None:
        raise refusal
    if poll:
        admit_to_roll(poll=poll, by=organiser(by), person=RollSpec(person.name, person.ref, person.capacity))
    else:
        renew_vote(meeting, by=by, voters_change=True)
    if person.presence == Presence.PRESENT:
        mark_attendance(person, Attendance.PRESENT, by=by)
    elif is_here and meeting.state in HELD:
        person = sign_in(attendee=person, by=by)
    return Logged(person, {"name": name})


@action(FILL_ATTENDEES)
def fill_attendees(*, meeting: Meeting, by: Membership) -> Logged[list[Attendee]]:
    """Invite whom the plan names and who is not on the list yet. Returns those added."""
    added = _add(meeting, named_by_plan(meeting), by)
    return Logged(added, {"people": len(added)})


@action(DROP_ATTENDEE)
def drop_attendee(*, attendee: Attendee, by: Membership) -> Logged[None]:
    """Take somebody off the list. Raises OnTheAgenda, NotTakenBack, or SlipsPrinted for somebody who votes."""
    if attendee.reports:
        raise OnTheAgenda(name=attendee.name)
    if attendee.meeting.state == MeetingState.UNDER_WAY and attendee.presence == Presence.PRESENT:
        raise NotTakenBack(reason=_("This person has checked in. Take that back at the desk first."))
    attendee.delete()
    _list_changed(attendee.meeting, by, voters_change=attendee.votes)
    return Logged(None, {"name": attendee.name}, about=attendee.meeting)


@action(SET_ENTITLED)
def set_entitled(*, attendee: Attendee, votes: bool, by: Membership) -> Logged[Attendee]:
    """Let somebody vote, or attend without a vote. Raises SlipsPrinted once slips are printed."""
    if attendee.votes == votes:
        return Logged(attendee, facts=None)
    attendee.votes, attendee.staff, attendee.is_body = votes, False, False
    attendee.save(update_fields=["votes", "staff", "is_body"])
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
    _settle(meeting, first, second, same=same, by=by)
    return Logged(None, {"name": name, "same": same}, about=first)


@action(CHANGE_NAMESAKES)
def change_namesakes(*, attendee: Attendee, by: Membership, other: Attendee | None = None) -> Logged[None]:
    """The opposite answer: with `other` the two are one person; without, this line is a voter and somebody who reports.

    Raises NamesakesResolved when that was not the answer, SlipsPrinted when who votes would change after the printing.
    """
    meeting, name = attendee.meeting, attendee.plain_name
    if other is not None:
        namesake = attendee.others.filter(pk=other.pk).first()
        if namesake is None:
            raise NamesakesResolved
        first, second = sorted((attendee, namesake), key=lambda person: (person.order, person.pk))
        _settle(meeting, first, second, same=True, by=by)
        return Logged(None, {"name": name, "same": True}, about=meeting)
    if not (attendee.reports and attendee.votes):
        raise NamesakesResolved
    links = {link: getattr(attendee, link) for link in ("deputy", "assessment")}
    attendee.deputy, attendee.assessment, attendee.name = None, None, name
    attendee.save(update_fields=["deputy", "assessment", "name"])
    reporter = _attendee(meeting, Invitee(name, **links), order=meeting.attendees.count() + 1)
    reporter.save()
    _settle(meeting, attendee, reporter, same=False, by=by)
    _list_changed(meeting, by, voters_change=rules_of(meeting).own_line != "filled")  # the slips know who abstains
    return Logged(None, {"name": name, "same": False}, about=meeting)


def _settle(meeting: Meeting, first: Attendee, second: Attendee, *, same: bool, by: Membership) -> None:
    _record_in_roster(first, second, same=same, by=by)
    if same:
        voted = first.votes
        second.delete()
        _merge(first, second)
        first.save()
        _list_changed(meeting, by, voters_change=second.votes or first.votes != voted)
    else:
        first.others.add(second)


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
        is_body=invitee.is_body and not (invitee.votes or invitee.staff),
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
