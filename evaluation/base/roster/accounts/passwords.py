"""Initial passwords: said once on paper or by telephone, changed at the first sign-in."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING

from django.utils import timezone

from evaluation.base.core.codes import ALPHABET

if TYPE_CHECKING:
    from evaluation.base.roster.models import User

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
