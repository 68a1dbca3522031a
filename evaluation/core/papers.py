"""Document download responses."""

from django.http import HttpResponse
from django.utils.http import content_disposition_header

from documents.libreoffice import to_pdf

WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


def send_word(data: bytes, name: str, *, pdf: bool = False) -> HttpResponse:
    """A Word file to download; `pdf`: as PDF. Raises LibreOfficeMissing."""
    kind = WORD
    if pdf:
        (data,) = to_pdf([data])
        name, kind = name.removesuffix(".docx") + ".pdf", "application/pdf"
    headers = {"Content-Disposition": content_disposition_header(as_attachment=True, filename=name) or "attachment"}
    return HttpResponse(data, content_type=kind, headers=headers)
