"""Serve an SVG drawing as SVG or PDF."""

from django.http import Http404, HttpResponse

from documents.pictures.pdf import page_as_pdf


def as_picture(svg: str, kind: str = "svg") -> HttpResponse:
    """`kind`: svg or pdf. Raises Http404 for any other."""
    if kind == "svg":
        return HttpResponse(svg, content_type="image/svg+xml")
    if kind == "pdf":
        return HttpResponse(page_as_pdf(svg), content_type="application/pdf")
    raise Http404
