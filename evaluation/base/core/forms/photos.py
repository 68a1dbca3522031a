"""Photo uploads: a form field, plus resizing and metadata removal before storage."""

from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from django import forms
from django.core.files.base import ContentFile
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from documents.errors import Refusal
from documents.forms.limits import UploadField
from documents.photographs import LARGEST_FILE, UnreadablePhotograph, remove_position, shrink
from documents.sandbox import limits
from evaluation.base.core.forms.fields import FilesField, SeveralFiles

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import date

    from django.core.files.base import File

ACCEPTED = "image/jpeg,image/png,image/webp,image/heic"
CAUSES = {
    "damaged": _("Photos must be JPEG, PNG, WebP or HEIC."),
    "bytes": _("A photo can be up to %(megabytes)s MB."),
    "pixels": _("A JPEG photo can have up to %(jpeg)s megapixels, other pictures up to %(other)s."),
    "effort": _("Opening it took more than %(seconds)s seconds or %(memory)s MB of memory."),
    "busy": _("Many photos are being sent at the moment. Try again in a minute."),
}
LIMITS: dict[str, Any] = {
    "megabytes": limits.MAX_PHOTO // limits.MEGABYTE,
    "jpeg": limits.MAX_JPEG_PIXELS // 10**6,
    "other": limits.MAX_PIXELS // 10**6,
    "seconds": limits.PARSER_SECONDS,
    "memory": limits.PICTURE_MEMORY // limits.MEGABYTE,
}


class NoPhotograph(Refusal):
    code = "no_photograph"
    status = 422
    what = _("Nothing was saved. The file %(name)s could not be opened as a photo.")
    why = CAUSES["damaged"]
    now = _("Choose another photo, or leave it out.")


class SmallPhoto(ContentFile):  # type: ignore[type-arg]
    """A photo that was already resized."""

    taken_on: date | None = None


class CheckedFile(ContentFile):  # type: ignore[type-arg]
    """A file that is known to contain no GPS position."""


class PhotoField(UploadField):
    """An upload of one photo. The field resizes it, so that the action's transaction does not wait for that."""

    def __init__(self, **options: Any) -> None:
        usual: dict[str, Any] = {"largest": LARGEST_FILE}
        super().__init__(**(usual | options))

    def clean(self, data: Any, initial: Any = None) -> Any:
        photo = super().clean(data, initial)
        return cleaned_photo(photo) if photo else photo


class PhotosField(FilesField):
    """An optional upload of up to `most` photos, resized as by `PhotoField`."""

    def __init__(self, *, most: int, **options: Any) -> None:
        self.most = most
        usual: dict[str, Any] = {
            "label": _("Photos"),
            "required": False,
            "widget": SeveralFiles(attrs={"accept": ACCEPTED}),
            "help_text": _("Photos are resized on upload. Location and all other data added by the phone are removed."),
            "largest": LARGEST_FILE,
        }
        super().__init__(**(usual | options))

    def clean(self, data: Any, initial: Any = None) -> list[Any]:
        photos = super().clean(data, initial)
        if len(photos) > self.most:
            message = ngettext("Upload up to %d photo.", "Upload up to %d photos.", self.most) % self.most
            raise forms.ValidationError(message)
        return [cleaned_photo(photo) for photo in photos]


def refusal_of(error: UnreadablePhotograph, name: str | None) -> NoPhotograph:
    return NoPhotograph(why=CAUSES[error.cause], name=name, **LIMITS)


def small_photo(photo: File[bytes]) -> SmallPhoto:
    """Return the photo as a small JPEG without metadata. Raise NoPhotograph if it cannot be read."""
    if isinstance(photo, SmallPhoto):
        return photo
    try:
        kept = shrink(photo.read(LARGEST_FILE + 1))
    except UnreadablePhotograph as error:
        raise refusal_of(error, photo.name) from error
    small = SmallPhoto(kept.jpeg, name=f"{PurePath(photo.name or '').stem[:110]}.jpg")
    small.taken_on = kept.taken_on
    return small


def cleaned_photo(photo: File[bytes]) -> SmallPhoto:
    """Resize the photo as `small_photo` does, but raise ValidationError if it cannot be read."""
    try:
        return small_photo(photo)
    except NoPhotograph as refusal:
        raise forms.ValidationError(str(refusal)) from refusal


def shrunk(photos: Iterable[File[bytes]]) -> Iterator[tuple[ContentFile[bytes], date | None]]:
    """Yield (small JPEG, date taken) for each photo. Raises NoPhotograph."""
    for small in map(small_photo, photos):
        yield ContentFile(b"".join(small.chunks())), small.taken_on


def without_position(file: File[bytes]) -> File[bytes]:
    """Return the file with any GPS position removed. Raise NoPhotograph for a picture that cannot be read."""
    if isinstance(file, CheckedFile):
        return file
    data, name = b"".join(file.chunks()), file.name or ""
    try:
        copy = remove_position(data)
    except UnreadablePhotograph as error:
        raise refusal_of(error, name) from error
    return CheckedFile(copy[1], name=f"{PurePath(name).stem}.{copy[0]}") if copy else CheckedFile(data, name=name)
