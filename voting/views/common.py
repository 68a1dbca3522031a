"""What all staff pages share: loading the poll and checking what the user may do."""

from typing import TYPE_CHECKING

from django.http import Http404

from documents.speaking import speak_of
from voting.hooks import STAFF_ACCESS, VOCABULARY
from voting.models import Poll

if TYPE_CHECKING:
    from django.http import HttpRequest

    from voting.access import StaffAccess
    from voting.specs import Actor

_MAX_DIGITS = 9


def get_poll_for_staff(request: HttpRequest, code: str) -> tuple[Poll, StaffAccess]:
    """Raises Http404 for users who may not open this page."""
    poll, access = get_access(request, code)
    if not (access.may_operate or (access.may_view and request.method in ("GET", "HEAD"))):
        raise Http404
    return poll, access


def get_poll_for_organiser(request: HttpRequest, code: str) -> tuple[Poll, StaffAccess, Actor]:
    """Raises Http404 for everybody but the organiser."""
    poll, access = get_poll_for_staff(request, code)
    if access.organiser is None:
        raise Http404
    return poll, access, access.organiser


def get_access(request: HttpRequest, code: str) -> tuple[Poll, StaffAccess]:
    """Raises Http404 for users who are not on the meeting's staff."""
    poll = Poll.objects.filter(code=code).first()
    access = STAFF_ACCESS.answer(request, poll) if poll else None
    if poll is None or access is None:
        raise Http404
    speak_of(VOCABULARY.answer(code))
    return poll, access


def parse_number(text: str) -> int:
    """A number from an address or a hidden field; 0 for anything else."""
    return int(text) if text.isascii() and text.isdigit() and len(text) <= _MAX_DIGITS else 0
