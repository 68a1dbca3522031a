"""What the vote asks about user accounts. `evaluation.cycle.meeting` knows them; `hooks` are set at start-up."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Callable

    from django.http import HttpRequest

    from documents.errors import Refusal
    from voting.models import Poll
    from voting.specs import Actor


@dataclass(frozen=True, slots=True)
class StaffAccess:
    """What one user may do on the staff pages of a vote.

    organiser         the actor for the organiser's actions; None for everybody else
    may_operate           may use the pages on which officers act with their PINs
    may_view          may look at these pages
    may_read_book     may read the ballot book before the result is announced
    back              address and text of the link to the page before
    hall_address_url  page that saves the address of this computer in the hall
    print_refusal     why nothing may be printed yet
    void_refusal      why this round can no longer be voided
    voting_by         "paper", "phone" or "both", where the meeting has said so
    """

    organiser: Actor | None = None
    may_operate: bool = False
    may_view: bool = False
    may_read_book: bool = False
    back: tuple[str, str] = ("", "")
    hall_address_url: str = ""
    print_refusal: Refusal | None = None
    void_refusal: Refusal | None = None
    voting_by: str = ""


@dataclass(slots=True)
class Hooks:
    """`staff_access` returns None for a user who is not on the meeting's staff. `is_rated` tells whether the person
    with this reference is rated in the vote. `paper_ballot` returns the Word file of the paper ballot; None if no
    meeting holds this round any longer. `final_ballot` returns the name and bytes of a ballot that the office uploaded.
    `count_voided` is told that two officers have voided a certified count; it returns the page to show next, or "".
    `awaits_run_off` tells whether a tie is open in a meeting that goes on; whoever says so deletes the PINs at its end.
    """

    staff_access: Callable[[HttpRequest, Poll], StaffAccess | None] = lambda _request, _poll: None
    is_rated: Callable[[Poll, str], bool] = lambda _poll, _ref: False
    paper_ballot: Callable[[Poll], bytes | None] = lambda _poll: None
    final_ballot: Callable[[Poll], tuple[str, bytes] | None] = lambda _poll: None
    count_voided: Callable[[HttpRequest, Poll], str] = lambda _request, _poll: ""
    awaits_run_off: Callable[[Poll], bool] = lambda _poll: False


hooks = Hooks()
