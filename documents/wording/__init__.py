"""The wording of every paper: text files in this folder (syntax: documents/layout/markup.py).

The line `[include KIND]` stands for the wording of another paper without the line that names its page.
"""

import re
from importlib.resources import files

from documents.vocabulary import DEPUTY, reword

_INCLUDE = re.compile(r"^\[include (\w+)\]$", re.MULTILINE)


def wording(kind: str, subjects: str = DEPUTY) -> str:
    text = reword(files(__name__).joinpath(f"{kind}.txt").read_text(encoding="utf-8"), subjects, kind)
    return _INCLUDE.sub(lambda included: wording(included[1], subjects).partition("\n")[2].rstrip("\n"), text)
