"""QR codes as inline SVG, with no external requests or inline styles."""

import io

import segno
from django.utils.safestring import SafeString, mark_safe


def qr(text: str) -> SafeString:
    """Render `text` with error correction M and the standard quiet zone. The page sets the size."""
    drawn = io.BytesIO()
    segno.make(text, error="m", micro=False).save(
        drawn, kind="svg", border=4, xmldecl=False, svgns=True, nl=False, omitsize=True, light="#fff"
    )
    return mark_safe(drawn.getvalue().decode())  # noqa: S308 - drawn by the library from bits, holds no text
