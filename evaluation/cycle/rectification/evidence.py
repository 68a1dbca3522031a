"""Validate evidence files by their magic bytes, never by file name."""

from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext

from documents import stored_pictures
from documents.forms.limits import UploadField, check_upload
from documents.photographs import LARGEST_FILE, shrink
from documents.sandbox.kinds import PHOTOS, kind_of
from evaluation.base.core.forms.fields import SeveralFiles
from evaluation.base.core.forms.photos import cleaned_photo

if TYPE_CHECKING:
    from django.core.files.base import File
    from django.db.models.fields.files import FieldFile

LARGEST = 10 * 1024 * 1024
MOST_FILES = 6
PICTURES = {"JPEG": "image/jpeg", "PNG": "image/png"}
ACCEPTED_KINDS = (*PICTURES, "PDF", "ZIP", "OLE")  # the last two are Word and Excel files


class EvidenceField(UploadField):
    """A photo is resized here, so it may be larger than the files that are kept as they are."""

    def __init__(self, **options: Any) -> None:
        super().__init__(largest=LARGEST_FILE, **options)

    def clean(self, data: Any, initial: Any = None) -> Any:
        is_named_as_photo = str(getattr(data, "name", "")).lower().endswith((".jpg", ".jpeg", ".png", ".heic", ".webp"))
        check_upload(data, LARGEST_FILE if is_named_as_photo else LARGEST)
        file = super().clean(data, initial)
        if not file:
            return file
        head = file.read(12)
        file.seek(0)
        return cleaned_photo(file) if kind_of(head) in PHOTOS else file


class SeveralEvidenceField(EvidenceField):
    widget = SeveralFiles

    def clean(self, data: Any, initial: Any = None) -> list[Any]:
        files = data if isinstance(data, list | tuple) else [data] if data else []
        if len(files) > MOST_FILES:
            raise ValidationError(gettext("Choose up to %d files for one entry.") % MOST_FILES)
        return [super(SeveralEvidenceField, self).clean(file, initial) for file in files]


def is_acceptable(file: File[bytes]) -> bool:
    """Whether size and content are those of a picture, a PDF or an office file."""
    if not file.size or file.size > LARGEST:
        return False
    file.seek(0)
    head = file.read(8)
    file.seek(0)
    return kind_of(head) in ACCEPTED_KINDS


def without_position(name: str, data: bytes) -> tuple[str, bytes]:
    """A picture as a JPEG without what the camera wrote into it; any other file as it is.

    Raises UnreadablePhotograph.
    """
    return (f"{PurePath(name).stem[:110]}.jpg", shrink(data).jpeg) if kind_of(data) in PICTURES else (name, data)


def as_handed_out(name: str, file: FieldFile) -> tuple[str, bytes]:
    """Name and content for a download or a bundle. Earlier releases stored pictures with their position."""
    with file.open("rb"):
        return stored_pictures.as_handed_out(name, file.read())
