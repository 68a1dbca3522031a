"""Names in the order of their strokes (姓氏笔画为序). `order.txt` names its source and licence."""

from functools import cache
from pathlib import Path
from unicodedata import category

LONGEST_KEY = 61
_WRITTEN = frozenset({"Lo", "Lu", "Ll", "Nd", "Co", "Cn"})  # registries put rare characters into private use (Co)
_DIGITS = 5
_UNKNOWN = "9" * _DIGITS


@cache
def _characters() -> str:
    lines = (Path(__file__).parent / "order.txt").read_text(encoding="utf-8").splitlines()
    return "".join(line.partition("\t")[2] for line in lines if not line.startswith("#"))


def _letters(name: str) -> list[str]:
    """Without blanks, dots and the brackets that tell namesakes apart."""
    bare = name.replace("(", "（").partition("（")[0]
    return [char for char in bare if category(char) in _WRITTEN]


def stroke_key(name: str) -> str:
    """By the first character; then a name of two characters before longer ones; then by the other characters.

    A character that the table lacks stands behind all others. The key is digits, which every database sorts alike.
    """
    places = [_characters().find(char) for char in _letters(name)]
    if not places:
        return _UNKNOWN
    first, *others = (_UNKNOWN if place < 0 else f"{place:0{_DIGITS}d}" for place in places)
    return f"{first}{int(len(others) > 1)}{''.join(others)}"[:LONGEST_KEY]


def unknown_characters(name: str) -> str:
    """Those whose strokes the table lacks."""
    return "".join(dict.fromkeys(char for char in _letters(name) if char not in _characters()))
