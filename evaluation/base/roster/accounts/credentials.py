"""Makes initial passwords and the secrets of sign-in cards."""

import hashlib
import secrets
from typing import TYPE_CHECKING

from django.utils import timezone

from evaluation.base.core.codes import ALPHABET, public_code

if TYPE_CHECKING:
    from evaluation.base.roster.models import User


# -- Initial passwords: said once on paper or by telephone, changed at the first sign-in.


SMALL = ALPHABET.lower()
GREAT = "".join(letter for letter in ALPHABET if letter.isalpha())


def initial_password() -> str:
    """Three kinds of characters and no look-alikes, as a level-2 review asks for (8 letters of 31 are 39 bits)."""
    return f"{secrets.choice(GREAT)}{''.join(secrets.choice(SMALL) for _ in range(8))}-{secrets.randbelow(90) + 10}"


def give_initial_password(user: User, password: str) -> None:
    """It must be changed at the next sign-in."""
    user.set_password(password)
    user.must_change_password = True
    user.password_changed_at = timezone.now()
    user.save(update_fields=["password", "must_change_password", "password_changed_at"])


# -- Generates, normalises and hashes personal link secrets. Pure except for random generation.
#
# Sixteen letters out of 31 are 79 bits: nobody guesses them, so SHA-256 needs no salt, and a person can still
# type them from a card. The secret stands behind the # of an address (`/enter/#ABCD-…`): browsers do not send
# that part, so no log of any server holds it. Only the digest is kept.


LETTERS = 16
GROUP = 4


def new_secret() -> str:
    """A new secret as printed on the card: ABCD-EFGH-JKMN-PQRS."""
    return grouped(public_code(LETTERS))


def grouped(secret: str) -> str:
    return "-".join(secret[at : at + GROUP] for at in range(0, len(secret), GROUP))


def digest_of(typed: str) -> str:
    """The digest of a secret as typed by a person: case, hyphens and blanks do not matter."""
    letters = "".join(letter for letter in typed.upper() if letter in ALPHABET)
    return hashlib.sha256(letters.encode()).hexdigest()
