"""Typed text for formats that cannot carry control characters: XML, iCalendar, mail headers and file names."""

import re

# Control characters other than tab and line ends, lone surrogates, and the two non-characters that XML forbids.
UNPRINTABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ud800-\udfff\ufffe\uffff]")
_LINE_END = re.compile("\r\n|[\r\x0b\x0c\x85\u2028\u2029]")  # U+000B is Word's manual line break


def printable(text: str) -> str:
    """Turn every kind of line end into a line feed, and drop the other control characters except tab."""
    return UNPRINTABLE.sub("", _LINE_END.sub("\n", text))


def one_line(text: str) -> str:
    """Like `printable`, with one space for each run of line ends and tabs."""
    return re.sub(r"[\n\t]+", " ", printable(text))


# Holds the place of a page number in a table of contents. It is invisible where no layout puts the number in.
PAGE_TO_COME = "\u2060"
# Holds the place of a whole report in a collection. It is repeated as often as the report's number, and is invisible.
REPORT_TO_COME = "\u2063"
