"""How many names get a mark, and how many plain sentences do. The set is made up and model-labelled.

python -m tests.evaluation.base.core.free_text.marked_names
"""

import csv
from collections import Counter
from pathlib import Path

from evaluation.base.core.free_text.marks import marks_in


def measure():
    """Count the opinions by what became of their name, and those without a name by whether they have a mark."""
    with Path(__file__).with_name("opinions_with_names.csv").open(encoding="utf-8") as file:
        return Counter(_outcome(row["text"], row["name"]) for row in csv.DictReader(file))


def _outcome(text, name):
    marked = {place for mark in marks_in(text) for place in range(mark.start, mark.end)}
    if not name:
        return "no name, marked" if marked else "no name, no mark"
    places = set(range(text.index(name), text.index(name) + len(name)))
    return "name marked whole" if places <= marked else "name marked in part" if places & marked else "name missed"


if __name__ == "__main__":
    print(measure())  # noqa: T201 - the program's answer
