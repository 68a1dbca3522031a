"""The wording of every paper: text files in this folder (syntax: documents/layout/markup.py).

The line `[include KIND]` stands for the wording of another paper without the line that names its page.
In `[table 9 25 66 or 8 40 52]` the second widths are for subjects whose names are longer than a person's.
Nothing else differs with the subjects: their words come in through placeholders.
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
