"""Storage for long texts that are written once and seldom read: compressed in the database, and later in a file."""

import zlib
from typing import Any

from django.core.files.base import ContentFile
from django.db import models


class PackedText(models.TextField):
    """A text field that is stored compressed, and so cannot be searched in the database.

    SQLite compresses no text by itself, and PostgreSQL compresses only long texts.
    """

    def get_internal_type(self) -> str:
        return "BinaryField"

    def from_db_value(self, value: Any, *_of: Any) -> str | None:
        return None if value is None else zlib.decompress(value).decode()

    def get_db_prep_value(self, value: Any, connection: Any, prepared: bool = False) -> Any:  # noqa: ARG002, FBT001, FBT002 - as in Django
        packed = zlib.compress(value.encode()) if isinstance(value, str) else value
        return None if packed is None else connection.Database.Binary(packed)


class StoredText(models.Model):
    """The base for rows whose text can be moved to a file. Write to `text_in_row`, and read from `text`."""

    text_in_row = PackedText()
    text_in_file = models.FileField(upload_to="texts/%Y", blank=True)

    class Meta:
        abstract = True

    @property
    def text(self) -> str:
        if not self.text_in_file:
            return str(self.text_in_row)
        with self.text_in_file.storage.open(self.text_in_file.name) as file:
            return bytes(file.read()).decode()

    def move_text_to_file(self) -> None:
        self.text_in_file.save(f"{self._meta.model_name}-{self.pk}.txt", ContentFile(self.text.encode()), save=False)
        self.text_in_row = ""
        self.save(update_fields=["text_in_row", "text_in_file"])
