"""The rights of a user on the staff pages of a vote, as the meeting states them."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from documents.errors import Refusal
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
