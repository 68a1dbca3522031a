"""Display names of audit actions. English uses the action's identifier."""

import csv
from functools import cache
from pathlib import Path

from documents.speaking import plain_language


@cache
def chinese() -> dict[str, str]:
    with (Path(__file__).parent / "actions.csv").open(encoding="utf-8", newline="") as file:
        return dict(csv.reader(file))


def words_of(action: str) -> str:
    english = action.partition(".")[2].replace("_", " ").capitalize()
    return english if plain_language() == "en" else chinese().get(action, action)


def actions_called(typed: str) -> list[str]:
    """The actions whose Chinese or English name contains the search text."""
    return [name for name, words in chinese().items() if typed in words or typed.lower() in name.replace("_", " ")]
