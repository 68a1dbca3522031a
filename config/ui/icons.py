"""The icons that stand beside words. They are Lucide's, and `config/static/config/icons.svg` holds those in use."""

from django.templatetags.static import static
from django.utils.html import format_html
from django.utils.safestring import SafeString


def icon(name: str) -> SafeString:
    """Return the icon as HTML. Screen readers skip it, so it never stands without words."""
    return format_html('<svg class="i" aria-hidden="true"><use href="{}#{}"/></svg>', static("config/icons.svg"), name)
