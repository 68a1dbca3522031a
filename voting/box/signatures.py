"""Signatures beside what the database holds of a vote: whoever writes to it cannot make them.

They follow from the SECRET_KEY, which is outside of the database. Signed are
  frozen  the digest of what printing freezes
  admitted, entitled   each voter who was added to the roll, or given a vote, after that
  skipped the subjects that phones pass over
  slips   the public keys of each batch of slips
  cards   the public keys of the key cards
  box     the public key of the box, and the key of the trackers
  release that two scrutineers have allowed the box to be opened
  opened  the opened ballots and the figures that were fixed with them
  result  the ballot book and the sheet of totals that two scrutineers certified
"""

from typing import TYPE_CHECKING

from django.core.signing import BadSignature, Signer

if TYPE_CHECKING:
    from voting.models import Poll


def sign(poll: Poll, name: str, content: str) -> None:
    """The caller saves the poll."""
    poll.signatures[name] = _signer(poll, name).signature(content)


def is_signed(poll: Poll, name: str, content: str) -> bool:
    try:
        _signer(poll, name).unsign(f"{content}:{poll.signatures.get(name, '')}")
    except BadSignature:
        return False
    return True


def _signer(poll: Poll, name: str) -> Signer:
    return Signer(salt=f"voting.{poll.code}.{name}")
