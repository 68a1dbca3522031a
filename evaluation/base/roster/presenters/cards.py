"""Sign-in cards: a name, a QR code, and a code to type on devices without a camera."""

from dataclasses import dataclass

import segno
from django.utils.safestring import SafeString, mark_safe


@dataclass(frozen=True, slots=True)
class Card:
    name: str
    roles: str
    secret: str
    picture: SafeString


def card_of(name: str, roles: str, secret: str, entrance: str) -> Card:
    """`entrance` is the absolute URL of the `enter` page. The secret goes in its fragment."""
    code = segno.make(f"{entrance}#{secret}", error="m", micro=False)
    svg = code.svg_inline(omitsize=True, border=2, svgclass="qr", lineclass=None)
    return Card(name, roles, secret, mark_safe(svg))  # noqa: S308 - drawn by segno from letters of our own
