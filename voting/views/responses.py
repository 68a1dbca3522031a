"""Responses to voters: no cookie, no referrer, no cache, and templates that never see the request."""

from typing import TYPE_CHECKING, Any

from django.http import HttpResponse
from django.template.loader import render_to_string

if TYPE_CHECKING:
    from voting.presenters.booth import DisplayOptions

PRIVATE_HEADERS = {"Referrer-Policy": "no-referrer", "Cache-Control": "no-store"}
# data: for the picture of the trackers, which the phone draws itself; WeChat saves nothing but images
POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
    "form-action 'self'; frame-ancestors 'none'; base-uri 'none'"
)


def private_response(
    body: bytes | str, *, status: int = 200, content_type: str = "text/html; charset=utf-8"
) -> HttpResponse:
    headers = {**PRIVATE_HEADERS, "Content-Security-Policy": POLICY}
    return HttpResponse(body, status=status, content_type=content_type, headers=headers)


def render_page(template: str, display: DisplayOptions, facts: dict[str, Any], *, status: int = 200) -> HttpResponse:
    return private_response(render_text(template, display, facts), status=status)


def render_text(template: str, display: DisplayOptions, facts: dict[str, Any]) -> str:
    return render_to_string(template, {**facts, "display": display, "links": display.links()})
