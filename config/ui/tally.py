"""Counts written in 正 on a page."""

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from documents.pictures.tally import MOST, signs


def tally(done: int, of: int, words: str) -> SafeString:
    """`done` strokes of `of`: what is missing is pale. `words` says it to who does not see it."""
    if not 0 < of <= MOST:
        return SafeString("")
    drawn = ((_sign(strokes, last=done - 1 - 5 * number),) for number, strokes in enumerate(signs(done, of)))
    return format_html(
        '<span class="tally" role="img" aria-label="{}">{}</span>', words, format_html_join("", "{}", drawn)
    )


def _sign(strokes: list[tuple[str, bool]], last: int) -> SafeString:
    """`last`: which stroke was written last, if it is one of these."""
    kinds = ["last" if index == last else "" if done else "off" for index, (_path, done) in enumerate(strokes)]
    paths = [(kind, path) for kind, (path, _done) in zip(kinds, strokes, strict=True)]
    paths.sort(key=lambda stroke: stroke[0] != "off")  # pale strokes lie underneath
    return format_html(
        '<svg viewBox="0 0 24 24" aria-hidden="true">{}</svg>',
        format_html_join("", '<path class="{}" d="{}"/>', paths),
    )
