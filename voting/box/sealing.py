"""How a ballot is sealed for the box and signed by its slip, and how the box is opened.

A phone does the first half itself (seal.js): the server then stores what it cannot read. Without JavaScript the server
does it with `seal_ballot`.
"""

import hashlib
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.views.decorators.debug import sensitive_variables
from nacl.exceptions import BadSignatureError, CryptoError
from nacl.public import Box, PrivateKey, PublicKey, SealedBox
from nacl.signing import VerifyKey

from voting.box.envelope import pack, unpack
from voting.codes import KEY, slip_key

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from voting.box.envelope import Layout, OpenBallot

SEALING = KEY + 16  # bytes by which an envelope is longer than its message
SIGNATURE = 64
_NONCE = bytes(Box.NONCE_SIZE)  # constant: each message has a pair of keys of its own


@dataclass(frozen=True, slots=True)
class SignedEnvelope:
    """What a device sends: `slip` and `box_key` are public keys in hex. Before opening there is no box: both are ""."""

    slip: str
    box_key: str
    sealed: bytes = field(repr=False)
    signature: bytes = field(repr=False)

    @property
    def stored(self) -> bytes:
        """The form in which it lies in the box."""
        return self.sealed + self.signature

    def as_message(self) -> dict[str, str]:
        """As a phone sends it."""
        return {"slip": self.slip, "key": self.box_key, "sealed": self.sealed.hex(), "signature": self.signature.hex()}

    @classmethod
    def from_message(cls, message: Mapping[str, str]) -> SignedEnvelope:
        """Raises KeyError, TypeError or ValueError for anything else."""
        slip, key, sealed, signature = (bytes.fromhex(message[name]) for name in ("slip", "key", "sealed", "signature"))
        return cls(slip.hex(), key.hex(), sealed, signature)


@sensitive_variables()
def seal_ballot(secret: str, box_key: str, layout: Layout, ballot: OpenBallot, once: bytes) -> SignedEnvelope:
    """Seal a ballot with the letters of a slip. `once`: 32 random bytes.

    The same ballot with the same `once` gives the same envelope: whoever sends it again after a lost answer is
    recognised.
    """
    slip = slip_key(secret)
    message = pack(layout, bytes(slip.verify_key), ballot)
    own = PrivateKey(hashlib.sha512(once + message).digest()[:KEY])
    sealed = b""
    if box_key:
        box = Box(own, PublicKey(bytes.fromhex(box_key)))
        sealed = bytes(own.public_key) + box.encrypt(message, _NONCE).ciphertext
    return SignedEnvelope(
        bytes(slip.verify_key).hex(), box_key, sealed, slip.sign(_signed_text(box_key, sealed)).signature
    )


def _signed_text(box_key: str, sealed: bytes) -> bytes:
    return b"ballot:" + bytes.fromhex(box_key) + sealed


def is_signed(slip: str, box_key: str, sealed: bytes, signature: bytes) -> bool:
    """Whether the slip with this public key signed this envelope for this box."""
    try:
        VerifyKey(bytes.fromhex(slip)).verify(_signed_text(box_key, sealed), signature)
    except BadSignatureError, ValueError:
        return False
    return True


@dataclass(slots=True)
class OpenedBox:
    """`ballots`: by the public key of their slips; None for an envelope whose content is no ballot.

    `rejected`: how many envelopes no slip has signed, or a slip that had signed another one.
    """

    ballots: dict[str, OpenBallot | None] = field(default_factory=dict, repr=False)
    rejected: int = 0


@sensitive_variables()
def open_box(private_key: bytes, layout: Layout, slips: Collection[str], envelopes: Iterable[bytes]) -> OpenedBox:
    """Open all envelopes and keep what the slips have signed. `slips`: the public keys of all slips of the poll."""
    key = PrivateKey(private_key)
    box, box_key = OpenedBox(), bytes(key.public_key).hex()
    unread = []
    for stored in envelopes:
        sealed, signature = stored[:-SIGNATURE], stored[-SIGNATURE:]
        try:
            slip, ballot = unpack(layout, _decrypt(key, sealed))
        except CryptoError, ValueError:
            unread.append((sealed, signature))
            continue
        if slip in slips and slip not in box.ballots and is_signed(slip, box_key, sealed, signature):
            box.ballots[slip] = ballot
        else:
            box.rejected += 1
    # a voter's device may have sealed nonsense: an invalid ballot, as on paper; what nobody signed is none
    for sealed, signature in unread:
        left = (slip for slip in slips if slip not in box.ballots)
        signer = next((slip for slip in left if is_signed(slip, box_key, sealed, signature)), None)
        if signer is None:
            box.rejected += 1
        else:
            box.ballots[signer] = None
    return box


def _decrypt(key: PrivateKey, sealed: bytes) -> bytes:
    return Box(key, PublicKey(sealed[:KEY])).decrypt(sealed[KEY:], _NONCE)


def paper_box(private_key: bytes) -> SealedBox[PrivateKey]:
    """For entries of paper ballots: `.encrypt(message)` and `.decrypt(sealed)`."""
    return SealedBox(PrivateKey(private_key))
