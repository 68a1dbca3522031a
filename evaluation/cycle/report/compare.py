"""Diff two texts into segments or passages. Pure functions."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import Literal

# diff by clause, which is easier to read than a diff by character
_CLAUSE = re.compile(r"[^，。；：！？、\n]*[，。；：！？、\n]?")


@dataclass(frozen=True, slots=True)
class Segment:
    """A stretch of text that both versions have, only the new one, or only the old one."""

    kind: Literal["same", "added", "removed"]
    text: str


def compare(old: str, new: str) -> list[Segment]:
    """The two texts as one run of segments; joining "same" and "added" gives `new`, "same" and "removed" `old`."""
    return list(_segments(_clauses(old), _clauses(new)))


def _clauses(text: str) -> list[str]:
    return [clause for clause in _CLAUSE.findall(text) if clause]


def _segments(before: list[str], after: list[str]) -> Iterator[Segment]:
    for same, removed, added in _runs(before, after):
        if same:
            yield Segment("same", "".join(added))
            continue
        if removed:
            yield Segment("removed", "".join(removed))
        if added:
            yield Segment("added", "".join(added))


def _runs(before: Sequence[str], after: Sequence[str]) -> Iterator[tuple[bool, Sequence[str], Sequence[str]]]:
    """Yield (equal, old slice, new slice) for each run of the diff."""
    for tag, b1, b2, a1, a2 in SequenceMatcher(a=before, b=after, autojunk=False).get_opcodes():
        yield tag == "equal", before[b1:b2], after[a1:a2]


Choice = Literal["mine", "theirs", "both"]


@dataclass(frozen=True, slots=True)
class Passage:
    """Both sides of a run of paragraphs in an edit conflict; None for a side that lacks it."""

    same: bool
    mine: str | None
    theirs: str | None

    @property
    def complete(self) -> Choice | None:
        """The side that has the passage, if only one of them does."""
        return "mine" if self.theirs is None else "theirs" if self.mine is None else None

    @property
    def other(self) -> Choice:
        """The choice that leaves it out."""
        return "theirs" if self.complete == "mine" else "mine"

    def chosen(self, choice: Choice) -> list[str]:
        texts = {"mine": [self.mine], "theirs": [self.theirs], "both": [self.theirs, self.mine]}[choice]
        return [text for text in texts if text is not None]


def passages(mine: str, theirs: str) -> list[Passage]:
    """Both texts, paragraph by paragraph."""
    return [
        Passage(same, "\n".join(ours) if ours else None, "\n".join(others) if others else None)
        for same, others, ours in _runs(theirs.split("\n"), mine.split("\n"))
    ]
