"""Headings of tables of results."""

from django import template
from django.utils.html import format_html_join
from django.utils.safestring import SafeString

register = template.Library()
_BREAKS = SafeString('<span class="typed"> </span>')


@register.filter
def wrapping(heading: object) -> SafeString:
    """It may break at its spaces, so that a grade's gloss can stand below it and the table fits the page."""
    return format_html_join(_BREAKS, "{}", zip(str(heading).split(" ")))
