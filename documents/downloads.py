"""The response that makes a browser save a file."""

from django.http import HttpResponse
from django.utils.http import content_disposition_header

from documents.characters import one_line

WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


def download(data: bytes, name: str, media_type: str) -> HttpResponse:
    disposition = content_disposition_header(as_attachment=True, filename=one_line(name)) or "attachment"
    return HttpResponse(data, content_type=media_type, headers={"Content-Disposition": disposition})
