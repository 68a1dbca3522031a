"""Cast a ballot: mark the slip as used and store the sealed envelope, in one atomic step.

This is the hot path: `voting.box.batch_writer` collects the ballots that wait, `voting.box.store` stores them. The row
of the poll is not locked; closing locks the slips instead (`voting.box.contents.lock_slips`).
"""

import hashlib
import secrets
import uuid
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.views.decorators.debug import sensitive_variables

from voting.box.batch_writer import BatchWriter, SealedBallot
from voting.box.contents import check_box_for_casting, envelope_layout
from voting.box.envelope import Layout, make_ballot
from voting.box.sealing import SEALING, SignedEnvelope, is_signed, seal_ballot
from voting.box.store import KnownSlip, find_slip, store_ballots
from voting.codes import KEY, add_part, tracker_parts
from voting.errors import (
    BadBallot,
    BoxReplaced,
    ForeignSlip,
    NoSuchVote,
    RoundVoid,
    SlipClosed,
    SlipNotOpen,
    SpentSlip,
    UnknownSlip,
)
from voting.models import Poll
from voting.states import SlipStatus, State

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


@dataclass(frozen=True, slots=True)
class CachedPoll:
    """The data of a poll that casting a ballot needs. The poll's `tracker_key` is deleted when it closes."""

    poll_id: int
    public_key: str
    layout: Layout
    tracker_key: str = field(repr=False)
    void: bool = False


_writer = BatchWriter(store_ballots)
_cached_polls: dict[str, CachedPoll] = {}
_MAX_CACHED = 1_000


def cached_poll(code: str, *, box_key: str | None = None) -> CachedPoll:
    """Return the poll's data, from the cache only if `box_key` matches the cached key.

    Raises NoSuchVote, VoteAltered.
    """
    known = _cached_polls.get(code)
    if known is None or box_key != known.public_key:
        poll = Poll.objects.filter(code=code).first()
        if poll is None:
            raise NoSuchVote
        check_box_for_casting(poll)
        void = poll.state == State.VOID
        known = CachedPoll(poll.pk, poll.public_key, envelope_layout(poll), poll.tracker_key, void)
        if len(_cached_polls) >= _MAX_CACHED:
            _cached_polls.clear()
        _cached_polls[code] = known
    return known


def store_envelope(*, code: str, envelope: SignedEnvelope) -> list[str]:
    """Store an envelope that a voter's device has sealed. It is committed on return and cannot be changed.

    Return the server's part of each tracker, or an empty list if the poll gives no receipts. Sending the same envelope
    again gives the same answer.

    Raises NoSuchVote or BadBallot. SpentSlip, ForeignSlip, UnknownSlip, SlipNotOpen, SlipClosed, BoxReplaced and
    RoundVoid are each raised after the same number of queries.
    """
    poll = cached_poll(code, box_key=envelope.box_key)
    length = poll.layout.length + SEALING if envelope.box_key else 0
    if len(envelope.sealed) != length or not is_signed(
        envelope.slip, envelope.box_key, envelope.sealed, envelope.signature
    ):
        raise BadBallot
    # Before the poll opens there is no key. The same SQL statement still runs, but marks no slip.
    ballot = SealedBallot(
        envelope.slip, poll.poll_id, envelope.box_key or "-", envelope.stored, envelope_id=id_of(envelope)
    )
    if not _writer.write(ballot):
        _refuse_unless_stored(code, envelope)
    return tracker_parts(poll.tracker_key, envelope.slip, poll.layout.questions) if poll.tracker_key else []


def id_of(envelope: SignedEnvelope) -> uuid.UUID:
    """Return the envelope's primary key. It is a hash of the content, so a resent envelope gets the same key."""
    return uuid.UUID(bytes=hashlib.sha256(envelope.stored).digest()[:16])


@sensitive_variables()
def seal_here(
    *,
    code: str,
    secret: str,
    marks: str,
    trackers: Sequence[str],
    remarks: Mapping[int, str] | None = None,
    once: bytes = b"",
    paper: bool = False,
) -> SignedEnvelope:
    """Seal a ballot on the server, for a device that cannot do so itself.

    See `seal_ballot` for `once`, and `make_ballot` for `paper`. Raises NoSuchVote, BadBallot, RemarkTooLong.
    """
    poll = cached_poll(code)
    ballot = make_ballot(poll.layout, marks, trackers, remarks, paper=paper)
    return seal_ballot(secret, poll.public_key, poll.layout, ballot, once or secrets.token_bytes(KEY))


@sensitive_variables()
def cast_ballot(
    *, code: str, secret: str, marks: str, trackers: Sequence[str], remarks: Mapping[int, str] | None = None
) -> list[str]:
    """Seal and store one ballot, and return its trackers as they will appear in the ballot book.

    `trackers` holds the voter's part of each. Raises the refusals of `seal_here` and `store_envelope`.
    """
    envelope = seal_here(code=code, secret=secret, marks=marks, trackers=trackers, remarks=remarks)
    return complete_trackers(trackers, store_envelope(code=code, envelope=envelope))


def complete_trackers(own: Sequence[str], parts: Sequence[str]) -> list[str]:
    return [add_part(mine, part) for mine, part in zip(own, parts, strict=True)] if parts else []


def _refuse_unless_stored(code: str, envelope: SignedEnvelope) -> None:
    slip, poll = find_slip(envelope.slip, id_of(envelope)), cached_poll(code)
    if slip is None:
        raise UnknownSlip
    if slip.poll_id != poll.poll_id:
        raise ForeignSlip
    if poll.void:  # whether or not the slip was used
        raise RoundVoid
    if not slip.has_envelope:
        raise _refusal(slip, poll)


def _refusal(slip: KnownSlip, poll: CachedPoll) -> Exception:
    if slip.status is SlipStatus.USABLE:
        return BoxReplaced(key=poll.public_key)
    return {SlipStatus.SPENT: SpentSlip, SlipStatus.WAITING: SlipNotOpen}.get(slip.status, SlipClosed)()
