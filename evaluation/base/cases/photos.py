"""Storing and serving case photos."""

from typing import TYPE_CHECKING

from django.http import FileResponse
from django.shortcuts import get_object_or_404

from evaluation.base.cases.models import Case, Photo, Promise
from evaluation.base.core.forms.photos import shrunk

if TYPE_CHECKING:
    from collections.abc import Iterable

    from django.core.files.base import File


def save_photos(case: Case, photos: Iterable[File[bytes]], promise: Promise | None = None) -> None:
    """Resize and save photos, optionally as evidence that `promise` was kept. Raises NoPhotograph."""
    for small, _taken_on in shrunk(photos):
        Photo(case=case, promise=promise).image.save(f"{case.code}.jpg", small)


def send_photo(case: Case, number: int) -> FileResponse:
    """Safe to serve inline, because uploads are re-encoded. The caller must check access to the case."""
    found = get_object_or_404(Photo, case=case, pk=number)
    return FileResponse(found.image.open("rb"), content_type="image/jpeg")
