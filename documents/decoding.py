"""Turns the bytes of a text into characters."""

import math
import re
from contextlib import suppress

# GB18030 has no characters at the codes where Big5 has its punctuation and its commonest characters, such as 人 and 大.
_BIG5_READ_AS_GB18030 = re.compile("[\ue4c6-\ue765]")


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
    if match is None or (match.encoding == "gb18030" and _BIG5_READ_AS_GB18030.search(str(match))):
        return None
    return str(match)
