"""Finds a quoted passage in a text, also after the text was revised around it. Pure."""

import re

_BLANK = re.compile(r"\s+")


def find_quote(quote: str, text: str) -> str:
    """The matching passage in the text, or "". Ignores whitespace, which browsers alter in selections."""
    words = _BLANK.sub("", quote)
    if not words:
        return ""
    found = re.search(r"\s*".join(map(re.escape, words)), text)
    return found.group() if found else ""
