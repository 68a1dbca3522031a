"""Random public codes, used in URLs instead of primary keys."""

import secrets
from typing import TYPE_CHECKING, Any

from django.db import models

# without 0/O, 1/I/L: people read these aloud and type them
ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"


def public_code(length: int = 10) -> str:
    """A random code of `length` letters (31 possibilities each; 10 letters are 49 bits)."""
    return "".join(secrets.choice(ALPHABET) for _ in range(length))


if TYPE_CHECKING:
    CharField = models.CharField[str, str]
else:
    CharField = models.CharField  # generic in the stubs only


class CodeField(CharField):
    """The public code of a row."""

    def __init__(self, **options: Any) -> None:
        options = {"max_length": 12, "unique": True, "default": public_code, "editable": False, **options}
        super().__init__(**options)

    def db_type(self, connection: Any) -> str:  # noqa: ARG002 - as in Django
        """Avoid the name `varchar`, for which Django adds a second index on PostgreSQL for LIKE queries."""
        return f"character varying({self.max_length})"
