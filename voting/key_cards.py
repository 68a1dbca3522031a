"""Key cards: three cards, of which any two open the box. One may be lost, and none is enough.

The letters stand on the cards only. The database holds a public key for each, so that opening the vote needs no card.
"""

import hashlib
import subprocess
import sys
from itertools import combinations, permutations, product
from pathlib import Path
from typing import TYPE_CHECKING

from nacl.exceptions import CryptoError
from nacl.public import PrivateKey, PublicKey, SealedBox

from voting.codes import KEY, new_secret, normalise
from voting.key_errors import WrongKeyCards

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

CARDS = 3
ROOT = Path(__file__).parents[1]


def new_cards() -> list[str]:
    return [new_secret() for _ in range(CARDS)]


def public_half(card: str) -> str:
    return bytes(_private_key(card).public_key).hex()


def _private_key(card: str) -> PrivateKey:
    """80 random bits need no slow hash."""
    return PrivateKey(hashlib.sha512(b"card:" + normalise(card).encode()).digest()[:KEY])


def new_locked_key(cards: Sequence[str]) -> tuple[str, str]:
    """The public key of a new box in hex, and its private key as `unlock` takes it. `cards`: their public keys.

    The private key is made in a process of its own, which ends at once: the memory of the server never holds it.
    """
    command = [sys.executable, "-m", "voting.key_cards", *cards]
    done = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True)  # noqa: S603 - our own module
    public, locked = done.stdout.splitlines()
    return public, locked


def _lock(key: bytes, cards: Iterable[str]) -> str:
    """The key once for every pair of cards, sealed for one within what is sealed for the other."""
    boxes = [SealedBox(PublicKey(bytes.fromhex(card))) for card in cards]
    return " ".join(first.encrypt(second.encrypt(key)).hex() for first, second in combinations(boxes, 2))


def unlock(locked: str, cards: Sequence[str]) -> bytes:
    """`cards`: the letters of two of them, in any order. Raises WrongKeyCards."""
    boxes = [SealedBox(_private_key(card)) for card in cards]
    for sealed, (first, second) in product(locked.split(), permutations(boxes, 2)):
        try:
            return second.decrypt(first.decrypt(bytes.fromhex(sealed)))
        except CryptoError:
            continue
    raise WrongKeyCards


if __name__ == "__main__":
    made = PrivateKey.generate()
    sys.stdout.write(f"{bytes(made.public_key).hex()}\n{_lock(bytes(made), sys.argv[1:])}\n")
