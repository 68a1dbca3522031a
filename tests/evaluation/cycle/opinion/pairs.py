"""How well the list of topics finds which opinions belong together.

    python -m tests.evaluation.cycle.opinion.pairs [--rows] FILE.csv …

A file has a header and two columns: the opinion, and a label that opinions about the same matter share.
The files in `grouped/` are made up and model-labelled. The list was not tuned on those named `unseen_`.
"""

import csv
import sys
from collections.abc import Sequence
from itertools import combinations
from pathlib import Path

from evaluation.cycle.opinion.topics.proposing import topic_list

TUNED_ON = [Path(__file__).with_name("grouped") / name for name in ("town.csv", "city.csv")]


def labelled(path: Path) -> list[tuple[str, str]]:
    with path.open(encoding="utf-8-sig", newline="") as file:
        return [(row[0], row[1]) for row in list(csv.reader(file))[1:] if row]


def _pairs(labels: Sequence[object]) -> set[tuple[int, int]]:
    return {(a, b) for a, b in combinations(range(len(labels)), 2) if labels[a] and labels[a] == labels[b]}


def precision_and_recall(rows: Sequence[tuple[str, str]]) -> tuple[float, float]:
    """The share of the proposed pairs that are right, and of the true pairs that are proposed."""
    proposed = _pairs([topic_list().topic_of(text) for text, _label in rows])
    true = _pairs([label for _text, label in rows])
    return len(proposed & true) / max(len(proposed), 1), len(proposed & true) / max(len(true), 1)


if __name__ == "__main__":
    for name in (argument for argument in sys.argv[1:] if argument != "--rows"):
        opinions = labelled(Path(name))
        for words, label in opinions if "--rows" in sys.argv else ():
            sys.stdout.write(f"{label}\t{getattr(topic_list().topic_of(words), 'title', '-')}\t{words}\n")
        precision, recall = precision_and_recall(opinions)
        sys.stdout.write(f"{name}: {len(opinions)} opinions, precision {precision:.2f}, recall {recall:.2f}\n")
