"""Redacts mobile and identity card numbers, so that they are not published by accident. Pure."""

import re

MOBILE = re.compile(r"(?<!\d)1[3-9]\d[\s-]?\d{4}[\s-]?\d{4}(?!\d)")
IDENTITY = re.compile(r"(?<!\d)[1-9]\d{5}(?:19|20)\d{9}[\dXx](?!\d)")


def without_numbers(text: str) -> str:
    """Replace each mobile number and identity card number with ×××."""
    return MOBILE.sub("×××", IDENTITY.sub("×××", text))
