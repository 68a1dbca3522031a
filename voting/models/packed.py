"""Long texts that are written once and seldom read: the database holds them compressed."""

import zlib
from typing import Any

from django.db import models


class PackedText(models.TextField):  # type: ignore[type-arg]  # generic in the stubs only
    """SQLite compresses no text by itself, PostgreSQL only a long one. The database cannot search it."""

    def get_internal_type(self) -> str:
        return "BinaryField"

    def from_db_value(self, value: Any, *_of: Any) -> str | None:
        return None if value is None else zlib.decompress(value).decode()

    def get_db_prep_value(self, value: Any, connection: Any, prepared: bool = False) -> Any:  # noqa: ARG002, FBT001, FBT002 - as in Django
        packed = zlib.compress(value.encode()) if isinstance(value, str) else value
        return None if packed is None else connection.Database.Binary(packed)
