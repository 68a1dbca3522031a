"""The sign-in desk: who is here, who is late, who is on leave; also typed in from paper afterwards."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.roll import has_drawn, mark_attendance
from evaluation.cycle.meeting.errors import AlreadySignedIn, HasVoted, SheetErrors
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.states import MeetingState, Presence, SignInMethod
from evaluation.cycle.meeting.transitions import RECORD_LEAVE, SIGN_IN, TAKE_BACK_SIGN_IN, TYPE_IN_SHEET
from voting.states import Attendance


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
