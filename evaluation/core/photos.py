"""Photo uploads: a form field, plus resizing and metadata removal before storage."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms
from django.core.files.base import ContentFile
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from documents.errors import Refusal
from documents.photographs import UnreadablePhotograph, shrink
from evaluation.core.forms import FilesField, SeveralFiles

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import date

    from django.core.files.base import File

ACCEPTED = "image/jpeg,image/png,image/webp,image/heic"


class NoPhotograph(Refusal):
    code = "no_photograph"
    status = 422
    what = _("Nothing was saved. The file %(name)s could not be opened as a photo.")
    why = _("Photos must be JPEG, PNG, WebP or HEIC, up to 20 MB each.")
    now = _("Choose another photo, or leave it out.")


class PhotosField(FilesField):
    """An optional upload of up to `most` photos."""

    def __init__(self, *, most: int, **options: Any) -> None:
        self.most = most
        usual: dict[str, Any] = {
            "label": _("Photos"), "required": False, "widget": SeveralFiles(attrs={"accept": ACCEPTED}),
            "help_text": _("Photos are resized on upload. Location and all other data added by the phone are removed."),
        }  # fmt: skip
        super().__init__(**(usual | options))

    def clean(self, data: Any, initial: Any = None) -> list[Any]:
        photos = super().clean(data, initial)
        if len(photos) > self.most:
            words = ngettext("Upload up to %d photo.", "Upload up to %d photos.", self.most) % self.most
            raise forms.ValidationError(words)
        return photos


def shrunk(photos: Iterable[File[bytes]]) -> Iterator[tuple[ContentFile[bytes], date | None]]:
    """Yield (small JPEG, date taken) for each photo. Raises NoPhotograph."""
    for photo in photos:
        try:
            small = shrink(photo.read())
        except UnreadablePhotograph as error:
            raise NoPhotograph(name=photo.name) from error
        yield ContentFile(small.jpeg), small.taken_on
