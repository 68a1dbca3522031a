"""Sections of a paper that need somebody's judgement, and so are typed."""

from typing import NamedTuple


class Section(NamedTuple):
    """`draft` follows from the facts and is printed until somebody types. It never holds a certified figure."""

    key: str
    name: str
    draft: str = ""
    is_line: bool = False  # a title or a clause, without paragraphs
    repeats: str = ""  # the shared box that gives its draft; it has a box of its own only once it holds another text
