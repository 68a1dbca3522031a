"""Requests that are too large: files are dropped while they arrive, and the refusal names the limit."""

import io
import re
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from django.conf import settings
from django.core.exceptions import RequestDataTooBig, TooManyFieldsSent, TooManyFilesSent
from django.core.files.uploadedfile import InMemoryUploadedFile, UploadedFile
from django.core.files.uploadhandler import FileUploadHandler, StopFutureHandlers
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.forms.limits import MAX_PHOTOS, MAX_REQUEST, DroppedUpload
from documents.forms.paging import MOST_CELLS, TooManyCells
from documents.sandbox.limits import MAX_PHOTO, MEGABYTE

PHOTO_FIELD = re.compile(r"(photos?|scans|evidence)$")


class LimitedUploadHandler(FileUploadHandler):
    """Comes before Django's handlers, which write large files to the disk.

    A photo tells where it was taken, so it stays in memory. A file past a limit is counted and thrown away; the rest of
    the form is still read, so that what was typed can be shown again.
    """

    request_length = photo_bytes = 0
    is_mine = False
    kept: io.BytesIO | None = None

    def handle_raw_input(self, input_data: Any, META: Any, content_length: int, *_more: Any, **_named: Any) -> None:  # noqa: ARG002, N803 - Django's signature
        self.request_length = content_length

    def new_file(self, field_name: str, *more: Any, **named: Any) -> None:
        super().new_file(field_name, *more, **named)
        fits = self.request_length <= MAX_REQUEST
        self.is_mine = not fits or bool(PHOTO_FIELD.search(field_name))
        self.kept = io.BytesIO() if fits else None
        if self.is_mine:
            raise StopFutureHandlers

    def receive_data_chunk(self, raw_data: bytes, start: int) -> bytes | None:
        if not self.is_mine:
            return raw_data
        size = start + len(raw_data)
        if size > MAX_PHOTO or self.photo_bytes + size > MAX_PHOTOS:
            self.kept = None
        if self.kept is not None:
            self.kept.write(raw_data)
        return None

    def file_complete(self, file_size: int) -> UploadedFile[bytes] | None:
        if not self.is_mine:
            return None
        if self.kept is None:
            limit = MAX_REQUEST if self.request_length > MAX_REQUEST else MAX_PHOTOS
            return DroppedUpload(self.file_name or "", file_size, limit)
        self.photo_bytes += file_size
        self.kept.seek(0)
        return InMemoryUploadedFile(
            self.kept, self.field_name, self.file_name, self.content_type, file_size, self.charset
        )


class RequestTooLarge(Refusal):
    code = "request.too_large"
    status = 413
    what = _("Nothing was saved.")
    now = _("Use your browser's Back button to return to the form, then send it in smaller parts.")


def refusal_for(error: Exception) -> Refusal | None:
    """The words for one of Django's limits of a request."""
    if isinstance(error, TooManyFilesSent):
        why = _("No form takes more than %(limit)s files at a time.")
        return RequestTooLarge(why=why, limit=settings.DATA_UPLOAD_MAX_NUMBER_FILES)
    if isinstance(error, TooManyFieldsSent):
        why = _("A form can have up to %(limit)s fields and ticked boxes.")
        return RequestTooLarge(why=why, limit=settings.DATA_UPLOAD_MAX_NUMBER_FIELDS)
    if isinstance(error, TooManyCells):
        return RequestTooLarge(why=_("One save takes up to %(limit)s cells."), limit=MOST_CELLS)
    if isinstance(error, RequestDataTooBig):
        why = _("The text in one form can take up to %(limit)s MB.")
        return RequestTooLarge(why=why, limit=settings.DATA_UPLOAD_MAX_MEMORY_SIZE // MEGABYTE)
    return None


def unparsed_fields(request: HttpRequest, error: Exception) -> list[tuple[str, str]]:
    """The first fields of a form that had too many. Not those that another site sent: they would be shown as ours."""
    is_ours = urlsplit(request.headers.get("Origin", "")).netloc == request.get_host()
    is_plain = request.content_type == "application/x-www-form-urlencoded"
    if not (isinstance(error, TooManyFieldsSent) and is_ours and is_plain):
        return []
    fields = request.body.decode(errors="replace").split("&", settings.DATA_UPLOAD_MAX_NUMBER_FIELDS)[:-1]
    return parse_qsl("&".join(fields))
