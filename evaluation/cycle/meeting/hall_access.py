"""Phone access in a meeting's hall: where it is opened, whether it is shut, and that it closes with the meeting."""

from urllib.parse import urlsplit

from django.db import transaction

from evaluation.base.core.installation import phone_access
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import NOT_OVER


def address_for(meeting: Meeting) -> str:
    """Return the meeting's own address if the computer has it now, else its first; empty without a network."""
    addresses, saved = phone_access.network_addresses(), urlsplit(meeting.hall_address).hostname
    return saved if saved in addresses else next(iter(addresses), "")


def is_shut(meeting: Meeting) -> bool:
    """Return whether phone access has yet to be opened for this meeting's phones."""
    if not phone_access.has_phone_access() or meeting.state not in NOT_OVER:
        return False
    return not phone_access.open_address() or phone_access.open_address() != address_for(meeting)


def close_with_meetings(**_event: object) -> None:
    """After any action: a meeting may end, be cancelled with its plan, or be deleted."""
    if any(opening.meeting for opening in phone_access.openings()):
        transaction.on_commit(_drop_openings_of_past_meetings, robust=True)


def _drop_openings_of_past_meetings() -> None:
    openings = phone_access.openings()
    going_on = Meeting.with_practice.filter(state__in=NOT_OVER)
    kept = [opening for opening in openings if not opening.meeting or going_on.filter(code=opening.meeting).exists()]
    if kept != openings:
        phone_access.keep_openings(kept)
