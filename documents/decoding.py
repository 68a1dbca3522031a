"""Turns the bytes of a text into characters."""

import math
from contextlib import suppress


def decode(data: bytes) -> str | None:
    """Return the text in UTF-8, GB18030 or UTF-16, without its byte order mark. Return None for other bytes."""
    text = _characters(data)
    return None if text is None or "\0" in text else text.removeprefix("\ufeff")


def _characters(data: bytes) -> str | None:
    with suppress(UnicodeDecodeError):  # a count of UTF-8 can be checked with Python alone
        return data.decode()
    from charset_normalizer import from_bytes  # noqa: PLC0415 - as above

    # Among all encodings, a short GBK table may pass for Korean. A threshold of 1 rejects a wide grid of √△×.
    match = from_bytes(data, cp_isolation=["utf_8", "gb18030", "utf_16"], threshold=math.inf).best()
    return None if match is None else str(match)
