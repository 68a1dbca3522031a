"""Document download responses, and the papers of an office that belong to no yearly plan."""

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from django.http import HttpRequest, HttpResponse

from documents.conversion.libreoffice import to_pdf
from documents.downloads import WORD, download
from documents.facts import KINDS, Paper, kind_of
from documents.finals import media_type
from documents.papers import file_name, render
from evaluation.base.core.hooks import FINAL_FILE, ISSUED_FILE, KEPT_FILE, RENDER_FOR_OFFICE

if TYPE_CHECKING:
    from evaluation.base.roster.models import Congress

# makes one paper of a congress from its reference, such as a year or a code; None if there is no such paper
Source = Callable[["Congress", str], Paper | None]


def of_year(make: Callable[["Congress", int], Paper]) -> Source:
    """The source of a paper whose reference is its year."""
    return lambda congress, year: make(congress, int(year)) if re.fullmatch("20[0-9]{2}", year) else None


def send_word(data: bytes, name: str, *, pdf: bool = False) -> HttpResponse:
    """A Word file to download; `pdf`: as PDF. Raises LibreOfficeMissing."""
    kind = WORD
    if pdf:
        (data,) = to_pdf([data])
        name, kind = name.removesuffix(".docx") + ".pdf", "application/pdf"
    return download(data, name, kind)


def send_paper(request: HttpRequest, paper: Paper) -> HttpResponse:
    """The document as a Word file, or with `?as=pdf` as PDF."""
    return send_word(render(paper), file_name(paper), pdf=request.GET.get("as") == "pdf")


def send_office_paper(
    request: HttpRequest, congress: "Congress", paper: Paper, reference: object, prefix: str = "", *, key: str = ""
) -> HttpResponse:
    """The same for one of `OFFICE_PAPERS`: its final version, or as it was issued or made final.

    `prefix` comes before the usual file name. `key` is that of a letter.
    """
    key, pdf = key or f"{kind_of(paper)}-{reference}", request.GET.get("as") == "pdf"
    if final := FINAL_FILE.answer(congress, key):
        name, data = final
        return download(data, name, media_type(name))
    if KINDS[kind_of(paper)].letter and (issued := ISSUED_FILE.answer(congress, key)):
        return send_word(issued[1], issued[0], pdf=pdf)
    if kept := KEPT_FILE.answer(congress, key):
        return send_word(kept[1], prefix + kept[0], pdf=pdf)
    return send_word(RENDER_FOR_OFFICE.answer(congress, paper), prefix + file_name(paper), pdf=pdf)
