"""Drawings for pages: QR codes, the fill patterns of grades, and SVG served as a file."""

import io

import segno
from django.http import Http404, HttpResponse
from django.utils.safestring import SafeString, mark_safe

from documents.pictures.pdf import page_as_pdf

# -- Fill patterns for grades on hall screens, charts and documents, named as in `ui/patterns.html`.
#
# The best and the worst grade always look the same, however many lie between them. Abstained and invalid
# never share a pattern with a grade.


ABSTAINED = "g0"
INVALID = "gx"
OF_SCALE = {1: "1", 2: "17", 3: "147", 4: "1247", 5: "12457", 6: "123457", 7: "1234567"}


def patterns_of(grades: int) -> list[str]:
    """Return one fill pattern per grade, best first. Patterns repeat after seven grades."""
    chosen = OF_SCALE[min(max(grades, 1), 7)]
    return [f"g{chosen[index % len(chosen)]}" for index in range(grades)]


# -- Serve an SVG drawing as SVG or PDF.


def as_picture(svg: str, kind: str = "svg") -> HttpResponse:
    """Return the drawing as a response of this `kind`, "svg" or "pdf". Raise Http404 for any other kind."""
    if kind == "svg":
        return HttpResponse(svg, content_type="image/svg+xml")
    if kind == "pdf":
        return HttpResponse(page_as_pdf(svg), content_type="application/pdf")
    raise Http404


# -- QR codes as inline SVG, with no external requests or inline styles.


def qr(text: str) -> SafeString:
    """Render `text` as a QR code with error correction M and the standard quiet zone. The page sets the size."""
    drawn = io.BytesIO()
    segno.make(text, error="m", micro=False).save(
        drawn, kind="svg", border=4, xmldecl=False, svgns=True, nl=False, omitsize=True, light="#fff"
    )
    return mark_safe(drawn.getvalue().decode())  # noqa: S308 - drawn by the library from bits, holds no text
