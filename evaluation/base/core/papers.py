"""Document download responses, and the papers of an office that belong to no yearly plan."""

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from django.http import HttpRequest, HttpResponse

from documents.conversion.libreoffice import to_pdf
from documents.downloads import WORD, download
from documents.facts import Paper, kind_of
from documents.finals import media_type
from documents.papers import file_name, render
from evaluation.base.core.hooks import FINAL_FILE, ISSUED_FILE, KEPT_FILE, RENDER_FOR_OFFICE

if TYPE_CHECKING:
    from evaluation.base.roster.models import Congress

# A function that makes one paper of a congress from a reference, such as a year or a code. It returns None if there is
# no such paper.
Source = Callable[["Congress", str], Paper | None]


def of_year(make: Callable[[Congress, int], Paper]) -> Source:
    """Turn a function that takes a year into a `Source`."""
    return lambda congress, year: make(congress, int(year)) if re.fullmatch("20[0-9]{2}", year) else None


def send_word(data: bytes, name: str, *, pdf: bool = False) -> HttpResponse:
    """Return a Word file as a download, converted to PDF if `pdf` is true. Conversion may raise LibreOfficeMissing."""
    kind = WORD
    if pdf:
        (data,) = to_pdf([data])
        name, kind = name.removesuffix(".docx") + ".pdf", "application/pdf"
    return download(data, name, kind)


def send_paper(request: HttpRequest, paper: Paper) -> HttpResponse:
    """Render the paper and return it as a Word download, or as PDF if the request has `?as=pdf`."""
    return send_word(render(paper), file_name(paper), pdf=request.GET.get("as") == "pdf")


def send_office_paper(
    request: HttpRequest, congress: Congress, paper: Paper, reference: object, prefix: str = "", *, key: str = ""
) -> HttpResponse:
    """Return one of the `OFFICE_PAPERS` as a download.

    A stored version is sent if `send_fixed_paper` finds one. Otherwise the paper is rendered now. `prefix` is put
    before the usual file name. `key` identifies the stored version; it defaults to the paper's kind and `reference`.
    """
    if fixed := send_fixed_paper(request, congress, key or f"{kind_of(paper)}-{reference}", prefix):
        return fixed
    data = RENDER_FOR_OFFICE.answer(congress, paper)
    return send_word(data, prefix + file_name(paper), pdf=request.GET.get("as") == "pdf")


def send_fixed_paper(request: HttpRequest, congress: Congress, key: str, prefix: str = "") -> HttpResponse | None:
    """Return a stored version of the paper with this key as a download, or None if there is none.

    The uploaded final version comes first, then the issued letter, then the copy that the archive keeps.

    This does not read the data that the paper was made from. A view calls it first if that data can be taken back, so
    that a paper that went out can still be downloaded.
    """
    pdf = request.GET.get("as") == "pdf"
    if final := FINAL_FILE.answer(congress, key):
        name, data = final
        return download(data, name, media_type(name))
    if issued := ISSUED_FILE.answer(congress, key):
        name, data = issued
        return send_word(data, name, pdf=pdf)
    if kept := KEPT_FILE.answer(congress, key):
        name, data = kept
        return send_word(data, prefix + name, pdf=pdf)
    return None
