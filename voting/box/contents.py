"""The ballot box before it is opened: the layout of its envelopes, its slips, and what it contains in numbers."""

import secrets
from collections import Counter
from typing import TYPE_CHECKING

from voting.box.envelope import Layout
from voting.box.signatures import is_signed, sign
from voting.key_errors import BoxWithoutKey, VoteAltered
from voting.keys.store import is_lost
from voting.models.ballot import Ballot, Envelope, Remark
from voting.models.paper import PaperEntry
from voting.specs import ZeroReport
from voting.states import SlipStatus

if TYPE_CHECKING:
    from voting.models import Poll


def envelope_layout(poll: Poll) -> Layout:
    rules = poll.vote_rules
    return Layout(poll.questions.count(), len(rules.grades), rules.remark_chars if rules.remarks else 0, rules.ballot)


def set_box_key(poll: Poll, public_key: str) -> None:
    """Of a new box; "" when it takes no ballots any more. Where the rules give no receipts, nobody knows a tracker."""
    receipts = public_key and poll.vote_rules.secrecy == "trackers"
    poll.public_key, poll.tracker_key = public_key, secrets.token_hex(32) if receipts else ""
    sign(poll, "box", _box_keys(poll))


def check_box_key(poll: Poll) -> None:
    """Raises VoteAltered: phones would seal for somebody else, or voters would not find their trackers."""
    if poll.public_key and not is_signed(poll, "box", _box_keys(poll)):
        raise VoteAltered


def check_box_for_casting(poll: Poll) -> None:
    """Raises VoteAltered, also for a box that nobody could open, as after a restore."""
    check_box_key(poll)
    if is_lost(poll):
        raise BoxWithoutKey


def _box_keys(poll: Poll) -> str:
    return f"{poll.public_key} {poll.tracker_key}"


def make_zero_report(poll: Poll, trial_cast: int = 0, trial_counts: tuple[tuple[int, ...], ...] = ()) -> ZeroReport:
    """Count the rows in the database: nothing is derived or assumed."""
    slips = poll.credentials
    return ZeroReport(
        envelopes=Envelope.objects.filter(poll=poll).count(),
        ballots=Ballot.objects.filter(question__poll=poll).count(),
        remarks=Remark.objects.filter(question__poll=poll).count(),
        paper_entries=PaperEntry.objects.filter(poll=poll).count(),
        slips_spent=poll.pruned_slips_cast or slips.filter(status=SlipStatus.SPENT).count(),
        slips_ready=slips.filter(status__in=(SlipStatus.WAITING, SlipStatus.USABLE)).count(),
        trial_cast=trial_cast,
        trial_counts=trial_counts,
    )


def lock_slips(poll: Poll) -> Counter[SlipStatus]:
    """Lock all slips until the caller's transaction ends; returns how many have each status.

    Ballots that are being stored finish first; later ones wait and then see the new status. The order of locking is
    that of `voting.box.store`, so that no deadlock can occur.
    """
    slips = poll.credentials.select_for_update().order_by("public_key")
    return Counter(SlipStatus(status) for status in slips.values_list("status", flat=True))


def discard_remarks(poll_code: str) -> None:
    """Delete the opened remarks. Once comments from paper join their copies, these would tell which came by phone."""
    Remark.objects.filter(question__poll__code=poll_code).delete()
