"""What the vote asks about accounts, meetings and papers. The defaults let it run without the other apps."""

from typing import TYPE_CHECKING

from documents.registry import Registry
from documents.vocabulary import DEPUTY

if TYPE_CHECKING:
    from collections.abc import Callable

    from django.http import HttpRequest

    from voting.access import StaffAccess
    from voting.models import Poll

# What the user may do on the staff pages of a vote; None for a user who is not on the meeting's staff.
STAFF_ACCESS: Registry[Callable[[HttpRequest, Poll], StaffAccess | None]] = Registry(
    default=lambda _request, _poll: None
)

# Whether the person with this reference is rated in the vote.
IS_RATED: Registry[Callable[[Poll, str], bool]] = Registry(default=lambda _poll, _ref: False)

# The Word file of the paper ballot; None if no meeting holds this round any longer.
PAPER_BALLOT: Registry[Callable[[Poll], bytes | None]] = Registry(default=lambda _poll: None)

# The name and bytes of a ballot that the office has uploaded, if there is one.
FINAL_BALLOT: Registry[Callable[[Poll], tuple[str, bytes] | None]] = Registry(default=lambda _poll: None)

# Called after two officers have voided a certified count. It returns the page to show next, or "".
COUNT_VOIDED: Registry[Callable[[HttpRequest, Poll], str]] = Registry(default=lambda _request, _poll: "")

# Whether a tie is open in a meeting that goes on. The app that says so deletes the PINs when that meeting ends.
AWAITS_RUN_OFF: Registry[Callable[[Poll], bool]] = Registry(default=lambda _poll: False)

# The words (`documents.vocabulary`) for the pages of the vote with this code.
VOCABULARY: Registry[Callable[[str], str]] = Registry(default=lambda _code: DEPUTY)

# Whether phones reach this computer by https.
USES_HTTPS: Registry[Callable[[], bool]] = Registry(default=lambda: False)
