"""The fixed text of every paper, with one text file for each kind. `documents/layout/markup.py` defines the syntax.

The line `[include KIND]` inserts another paper's wording, without its first line, which names the page format. In
`[table 9 25 66 or 8 40 52]`, the second set of column widths is used when the subjects are not people and so have
longer names. All other differences between kinds of subject come from placeholders.
"""

import re
from importlib.resources import files

from documents.vocabulary import DEPUTY, PEOPLE

_INCLUDE = re.compile(r"^\[include (\w+)\]$", re.MULTILINE)
_WIDTHS = re.compile(r"^\[table ([\d ]+) or ([\d ]*\d)", re.MULTILINE)


def wording(kind: str, subjects: str = DEPUTY) -> str:
    text = files(__name__).joinpath(f"{kind}.txt").read_text(encoding="utf-8")
    text = _WIDTHS.sub(r"[table \1" if subjects in PEOPLE else r"[table \2", text)
    return _INCLUDE.sub(lambda included: wording(included[1], subjects).partition("\n")[2].rstrip("\n"), text)
