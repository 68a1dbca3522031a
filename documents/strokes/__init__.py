"""Sorts names by their strokes (姓氏笔画为序). The table is `order.txt`, which names its source and licence."""

from functools import cache
from pathlib import Path
from unicodedata import category

LONGEST_KEY = 61
# the Unicode categories of letters and digits; Co is there because registries put rare characters into private use
_WRITTEN = frozenset({"Lo", "Lu", "Ll", "Nd", "Co", "Cn"})
_DIGITS = 5
_UNKNOWN = "9" * _DIGITS


@cache
def _characters() -> str:
    lines = (Path(__file__).parent / "order.txt").read_text(encoding="utf-8").splitlines()
    return "".join(line.partition("\t")[2] for line in lines if not line.startswith("#"))


def _letters(name: str) -> list[str]:
    """Return the name's characters, without spaces, dots or the bracketed mark that tells namesakes apart."""
    bare = name.replace("(", "（").partition("（")[0]
    return [char for char in bare if category(char) in _WRITTEN]


def stroke_key(name: str) -> str:
    """Return a key that sorts names by their strokes. It consists of digits, which every database sorts alike.

    Names sort by their first character, then two-character names come before longer ones, and then the other characters
    decide. A character that is missing from the table sorts last.
    """
    places = [_characters().find(char) for char in _letters(name)]
    if not places:
        return _UNKNOWN
    first, *others = (_UNKNOWN if place < 0 else f"{place:0{_DIGITS}d}" for place in places)
    return f"{first}{int(len(others) > 1)}{''.join(others)}"[:LONGEST_KEY]


def unknown_characters(name: str) -> str:
    """Return the characters of the name that are missing from the stroke table."""
    return "".join(dict.fromkeys(char for char in _letters(name) if char not in _characters()))
