"""A column for digests, of which a city keeps 75,000 a year."""

from typing import Any

from django.db import models


class DigestField(models.TextField):
    """Hexadecimal digits in Python, half as many bytes in the database."""

    def get_internal_type(self) -> str:
        return "BinaryField"

    def from_db_value(self, value: bytes | None, *_of: Any) -> str | None:
        return None if value is None else value.hex()

    def get_prep_value(self, value: Any) -> Any:
        return bytes.fromhex(value) if isinstance(value, str) else value
