from collections.abc import Iterable

from django import template
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext

from evaluation.base.core.free_text.marks import Mark, marks_in
from evaluation.base.core.free_text.personal_details import pieces, without_numbers

register = template.Library()


@register.filter
def marked(text: str, spare: str = "") -> SafeString:
    """Highlight the passages that may identify a person, except for the name `spare`."""
    return highlighted(text, marks_in(text, spare=[spare]))


@register.filter
def printed_note(text: str) -> SafeString:
    """Return a line that shows the text as documents and voters get it, or nothing if no part of it is masked."""
    printed = without_numbers(text)
    if printed == text:
        return SafeString("")
    return format_html('<p class="soft">{}</p>', gettext("Printed and passed on as: %(words)s") % {"words": printed})


def highlighted(text: str, marks: Iterable[Mark]) -> SafeString:
    runs = pieces(text, [(mark.start, mark.end) for mark in marks])
    return format_html_join("", "{}", ([format_html("<mark>{}</mark>", run) if is_in else run] for run, is_in in runs))
