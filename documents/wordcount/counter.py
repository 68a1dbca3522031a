"""Counts a text as Word does, with a few compiled patterns.

Limits on reports rest on Word's own 字数, so the count follows Word's rules and not those of a library.
"""

import re
from typing import NamedTuple

from documents.wordcount import classes


class Count(NamedTuple):
    """What Word's 字数统计 would show. All figures count signs or words, never bytes.

    `words` reads “ ” ‘ ’ — … · as Chinese, as an office's Word does (likely). `words_low` reads them as
    Western, `words_high` as Chinese. `asian_characters` + `non_asian_words` = `words`.
    A limit refuses only when `words_low` is over it.
    """

    words: int
    words_low: int
    words_high: int
    asian_characters: int
    non_asian_words: int
    characters: int
    characters_with_spaces: int


def _total(pattern: re.Pattern[str], text: str) -> int:
    return sum(map(len, pattern.findall(text)))


def count(text: str) -> Count:
    """Count a text with one paragraph a line."""
    text = classes.invisible.sub("", text)
    characters = len(text) - _total(classes.spaces, text)
    chinese = classes.words_in_chinese.findall(text)
    western = classes.western_words.findall(text)
    asian_characters = characters - sum(map(len, chinese))
    words = asian_characters + len(chinese)
    words_low = characters - sum(map(len, western)) + len(western)
    return Count(
        words=words,
        words_low=words_low,
        words_high=words,  # a sign read as Chinese counts itself and can only split words: never fewer
        asian_characters=asian_characters,
        non_asian_words=len(chinese),
        characters=characters,
        characters_with_spaces=len(text) - _total(classes.breaks, text),
    )
