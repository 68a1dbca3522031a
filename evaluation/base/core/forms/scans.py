"""Reads uploaded scans: photos, PDF and Word files. The file type is detected from the content."""

from dataclasses import dataclass
from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from django import forms
from django.utils.functional import lazy
from django.utils.translation import gettext_lazy as _

from documents.photographs import LARGEST_FILE, UnreadablePhotograph, shrink
from documents.sandbox.kinds import PHOTOS, kind_of
from evaluation.base.core.forms.fields import FilesField, SeveralFiles
from evaluation.base.core.forms.photos import ACCEPTED, refusal_of

if TYPE_CHECKING:
    from django.core.files.base import File

MOST_SCANS = 30
MEGABYTES = LARGEST_FILE // 2**20
# These file types are stored unchanged, and are only served as downloads.
DOCUMENTS = {"PDF": (".pdf",), "ZIP": (".docx", ".wps", ".ofd"), "OLE": (".doc", ".wps")}


@dataclass(frozen=True, slots=True)
class ScannedFile:
    name: str
    data: bytes


def is_picture_or_pdf(data: bytes) -> bool:
    return kind_of(data) in {"PDF", *PHOTOS}


def is_document(name: str, data: bytes) -> bool:
    """Return whether the file is a PDF or an office document, which is stored unchanged."""
    return bool(_ending_of(name, data))


def _ending_of(name: str, data: bytes) -> str:
    given = PurePath(name).suffix.lower()
    endings = DOCUMENTS.get(kind_of(data), ())
    return endings[0] if len(endings) == 1 else given if given in endings else ""


def read_scan(file: File[bytes]) -> ScannedFile:
    """Return the upload ready to store: a document unchanged, or a photo as a small JPEG without metadata.

    Raise ValidationError if the file is too large or cannot be read.
    """
    path = PurePath(file.name or "")
    if file.size > LARGEST_FILE:
        message = _("“%(name)s” is larger than %(limit)s MB. Scan it at a lower resolution or in parts.")
        raise forms.ValidationError(message % {"name": path.name, "limit": MEGABYTES})
    data, stem = file.read(), path.stem[-100:]
    if ending := _ending_of(path.name, data):
        return ScannedFile(stem + ending, data)
    try:
        return ScannedFile(f"{stem}.jpg", shrink(data).jpeg)
    except UnreadablePhotograph as error:
        if error.cause != "damaged":
            raise forms.ValidationError(str(refusal_of(error, path.name))) from None
        message = _("“%(name)s” could not be opened as a photo, PDF or Word file. Choose another file or leave it out.")
        raise forms.ValidationError(message % {"name": path.name}) from None


def _limits() -> str:
    return _("Photos, PDF or Word: up to %(count)s files of %(limit)s MB each.") % {
        "count": MOST_SCANS,
        "limit": MEGABYTES,
    }


class ScansField(FilesField):
    """An optional upload of several pages. It cleans to a list of `ScannedFile`."""

    def __init__(self, **options: Any) -> None:
        usual: dict[str, Any] = {
            "label": _("Scans or photos"),
            "required": False,
            "largest": LARGEST_FILE,
            "widget": SeveralFiles(attrs={"accept": f"{ACCEPTED},.pdf,.doc,.docx,.wps,.ofd"}),
            "help_text": lazy(_limits, str)(),
        }
        super().__init__(**(usual | options))

    def clean(self, data: Any, initial: Any = None) -> list[ScannedFile]:
        files = super().clean(data, initial)
        if len(files) > MOST_SCANS:
            raise forms.ValidationError(
                _("Choose up to %(count)s files, or join them in one PDF.") % {"count": MOST_SCANS}
            )
        return [read_scan(file) for file in files]
