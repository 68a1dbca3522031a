"""How often a .doc or .wps reads the same without LibreOffice as with it.

    python -m tests.documents.extraction.agreement FILE …

Prints a line for each file that differs, then the shares. White space does not count.
"""

import sys
from collections import Counter
from pathlib import Path
from unittest.mock import patch

from django.conf import settings

from documents.conversion import libreoffice
from documents.errors import Refusal
from documents.extraction import extract_text

NEARLY = 0.01


def characters(file):
    return "".join(extract_text(file.read_bytes(), file.name).text.split())


def compare(file):
    """The outcome, and its detail."""
    try:
        expected = characters(file)
    except Refusal as refusal:
        return "left out: not read with LibreOffice", refusal.code
    try:
        with patch.object(libreoffice, "find_libreoffice", return_value=None):
            read = characters(file)
    except Refusal as refusal:
        return "not read", refusal.code
    if read == expected:
        return "the same", ""
    lost, added = (Counter(expected) - Counter(read)).total(), (Counter(read) - Counter(expected)).total()
    outcome = "within 1 %" if lost + added <= NEARLY * len(expected) else "further apart"
    return outcome, f"{lost} lost and {added} added of {len(expected)}"


def main(*names):
    settings.configure(USE_I18N=False)
    outcomes = Counter()
    for file in map(Path, names):
        outcome, detail = compare(file)
        outcomes[outcome] += 1
        if detail:
            sys.stdout.write(f"{file.name}: {outcome}: {detail}\n")
    sys.stdout.writelines(f"{outcome}: {count} of {len(names)}\n" for outcome, count in outcomes.most_common())


if __name__ == "__main__":
    main(*sys.argv[1:])
