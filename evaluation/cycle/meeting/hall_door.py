"""The door to a meeting's hall: where it is opened, whether it is shut, and that it closes with the meeting."""

from urllib.parse import urlsplit

from django.db import transaction

from evaluation.base.core.installation import door
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import NOT_OVER


def address_for(meeting: Meeting) -> str:
    """Return the meeting's own address if the computer has it now, else its first; empty without a network."""
    addresses, saved = door.door_addresses(), urlsplit(meeting.hall_address).hostname
    return saved if saved in addresses else next(iter(addresses), "")


def is_shut(meeting: Meeting) -> bool:
    """Return whether the door has yet to be opened for this meeting's phones."""
    if not door.has_door() or meeting.state not in NOT_OVER:
        return False
    return not door.open_address() or door.open_address() != address_for(meeting)


def close_with_meetings(**_event: object) -> None:
    """After any action: a meeting may end, be cancelled with its plan, or be deleted."""
    if any(opening.meeting for opening in door.openings()):
        transaction.on_commit(_drop_openings_of_past_meetings, robust=True)


def _drop_openings_of_past_meetings() -> None:
    openings = door.openings()
    going_on = Meeting.with_practice.filter(state__in=NOT_OVER)
    kept = [opening for opening in openings if not opening.meeting or going_on.filter(code=opening.meeting).exists()]
    if kept != openings:
        door.keep_openings(kept)
