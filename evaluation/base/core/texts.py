"""Reject over-long input instead of truncating it."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class TextTooLong(Refusal):
    code = "typed.too_long"
    what = _("Nothing was saved.")
    why = _("The text has %(length)s characters. The limit is %(room)s.")
    now = _("Shorten it and save again.")


def clean_text(text: str, max_length: int) -> str:
    """Strip surrounding whitespace. Raises TextTooLong."""
    text = text.strip()
    if len(text) > max_length:
        raise TextTooLong(length=len(text), room=max_length)
    return text


def bare(text: str) -> str:
    """Return the text without surrounding whitespace and final Chinese full stops, for comparison."""
    return text.strip().rstrip("。")
