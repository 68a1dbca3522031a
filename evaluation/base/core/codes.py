"""Generates random codes. A public code replaces the primary key in URLs; a private one lets a voter look up a case."""

import hashlib
import secrets
from typing import TYPE_CHECKING, Any

from django.db import models

# 0, O, 1, I and L are left out, because people read these codes aloud and type them.
ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
PRIVATE_CODE_LETTERS = 16  # 79 bits: a private code cannot be guessed


def public_code(length: int = 10) -> str:
    """Return a random code of `length` characters. Ten characters carry 49 bits."""
    return "".join(secrets.choice(ALPHABET) for _ in range(length))


def new_private_code(sending_key: str = "") -> str:
    """Return a private code: always the same for one `SentOnceForm.sending_key`, and a random one without a key."""
    if not sending_key:
        return public_code(PRIVATE_CODE_LETTERS)
    number, base = int.from_bytes(hashlib.sha256(sending_key.encode()).digest()), len(ALPHABET)
    return "".join(ALPHABET[number // base**place % base] for place in range(PRIVATE_CODE_LETTERS))


def private_code_digest(code: str) -> str:
    """Return the hash under which a private code is stored. Spaces, hyphens and letter case are ignored."""
    plain = "".join(letter for letter in code.upper() if letter.isalnum())
    return hashlib.sha256(plain.encode()).hexdigest()


if TYPE_CHECKING:
    CharField = models.CharField[str, str]
else:
    CharField = models.CharField  # generic in the stubs only


class CodeField(CharField):
    """A unique random code that identifies a row in URLs."""

    def __init__(self, **options: Any) -> None:
        options = {"max_length": 12, "unique": True, "default": public_code, "editable": False, **options}
        super().__init__(**options)

    def db_type(self, connection: Any) -> str:  # noqa: ARG002 - as in Django
        """Avoid the name `varchar`, for which Django adds a second index on PostgreSQL for LIKE queries."""
        return f"character varying({self.max_length})"
