"""The lines in which two texts differ. Spaces and the width of signs are no difference."""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import zip_longest
from typing import Final, NamedTuple

MAX_LINES: Final = 5_000  # of each text: comparing takes quadratic time
MAX_SHOWN: Final = 200
MAX_LINE: Final = 2_000  # characters; a longer line is shown as replaced, and cut
ALIKE: Final = 0.5
HIDDEN, COMMENT, STRUCK = "【隐藏文字】", "【批注】", "【删除线】"
# what stands before a line that is not of the running text, by its kind
LABELS: Final = {
    "word_art": "【艺术字】",
    "headers": "【页眉页脚】",
    "hidden_text": HIDDEN,
    "hidden_elsewhere": HIDDEN,
    "struck_text": STRUCK,
    "comments": COMMENT,
}
_TOKEN: Final = re.compile(r"\d+(?:\.\d+)?|[A-Za-z]+|.", re.DOTALL)


class Segment(NamedTuple):
    """`kind`: same, removed or added."""

    kind: str
    text: str


def plain(line: str) -> str:
    """A line as it is compared; the tabs between the cells of a table stay."""
    return re.sub(r"[^\S\t]+", "", unicodedata.normalize("NFKC", line)).strip("\t")


def without_serials(lines: Sequence[str]) -> list[str]:
    """Return the lines without the serial numbers of table rows, so that a new row does not change those below it."""
    kept, is_numbered = [], False
    for line in lines:
        first, tab, rest = line.partition("\t")
        is_numbered = bool(tab) and (is_numbered or plain(first) == "序号")
        kept.append(rest if is_numbered and first.isdecimal() else line)
    return kept


def changed_lines(old: Sequence[str], new: Sequence[str]) -> tuple[list[list[Segment]], int]:
    """The first lines that differ, each as its segments, and how many differ in all."""
    matcher = SequenceMatcher(None, [*map(plain, old[:MAX_LINES])], [*map(plain, new[:MAX_LINES])])
    pairs = [
        pair
        for tag, start, end, new_start, new_end in matcher.get_opcodes()
        if tag != "equal"
        for pair in zip_longest(old[start:end], new[new_start:new_end], fillvalue="")
    ]
    beyond = zip_longest(old[MAX_LINES:], new[MAX_LINES:], fillvalue="")
    pairs += [(was, now) for was, now in beyond if plain(was) != plain(now)]
    return [list(_segments(was, now)) for was, now in pairs[:MAX_SHOWN]], len(pairs)


def shown(line: str) -> str:
    cells = " | ".join(line.split("\t"))
    return cells if len(cells) <= MAX_LINE else f"{cells[:MAX_LINE]}…"


def _segments(was: str, now: str) -> Iterator[Segment]:
    old, new = _TOKEN.findall(shown(was)), _TOKEN.findall(shown(now))
    matcher = SequenceMatcher(None, old, new)
    steps = matcher.get_opcodes() if matcher.ratio() >= ALIKE else [("replace", 0, len(old), 0, len(new))]
    for tag, start, end, new_start, new_end in steps:
        if start < end:
            yield Segment("same" if tag == "equal" else "removed", "".join(old[start:end]))
        if tag != "equal" and new_start < new_end:
            yield Segment("added", "".join(new[new_start:new_end]))
