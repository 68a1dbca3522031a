"""Limits on what a voter sends in, whether as an opinion or as a concern at a station."""

import re

LONGEST = 2000  # characters of one text; longer papers go to the office

_ADDRESS = re.compile(r"https?://|www\.", re.IGNORECASE)
_LONG_RUN = re.compile(r"(.)\1{9,}")


def looks_like_spam(text: str) -> str:
    """Return why an anonymous text should be held for review, or "" if it should not. No text is ever discarded."""
    if _ADDRESS.search(text):
        return "address"
    if _LONG_RUN.search(text):
        return "repetition"
    if not any(letter.isalnum() for letter in text):
        return "no words"
    return ""
