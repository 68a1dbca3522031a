"""Headers of two lines, whose lower words mean nothing without the upper ones."""

import re
from collections.abc import Collection
from itertools import pairwise, zip_longest

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.headers import SEARCHED_LINES, word_of
from evaluation.base.table_reader.layouts import read_number
from evaluation.base.table_reader.sheets import Cells


def with_upper_headings(cells: Cells, names: Collection[str], partial: str) -> Cells:
    """核定 under 合计 is 合计核定. So is every lower word that is repeated or fits `partial`."""
    for at, lines in enumerate(pairwise(cells[:SEARCHED_LINES])):
        upper, lower = ([word_of(cell) for cell in line] for line in lines)
        pairs = list(zip_longest(upper, lower, fillvalue=""))
        has_name = any({*pair} - {""} and all(word in names for word in pair if word) for pair in pairs)
        if not has_name or sum(map(bool, upper)) <= 1 or any(read_number(word) is not None for word in lower):
            continue
        headings: list[object] = []
        spanning, is_joined = "", False
        for place, (above, below) in enumerate(pairs):
            spanning = above or spanning
            if (
                below
                and below != spanning
                and below not in names
                and (lower.count(below) > 1 or re.fullmatch(partial, below))
            ):
                headings.append(spanning + below)
                is_joined = True
            else:
                headings.append(squeezed(lines[bool(below)][place]) if above or below else "")
        if is_joined:
            return [*cells[:at], [], headings, *cells[at + 2 :]]
    return cells
