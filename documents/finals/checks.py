"""What must not differ unnoticed between a draft and its final version: figures of the count, grades and names.

Sentences and table rows are matched by likeness, so rewording or moving one raises no warning by itself.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, fields
from itertools import pairwise
from typing import Final

from documents.finals.changes import COMMENT, HIDDEN, MAX_LINES, STRUCK, plain, shown
from documents.finals.reversals import MAX_SENTENCES, reversals

MAX_WARNINGS: Final = 50
MAX_MATCHED: Final = 1_000  # changed sentences on each side that are searched for a counterpart
SAME_SENTENCE: Final = 0.35  # share of the pairs of characters that two wordings of one sentence have in common
SAME_PAPER: Final = 0.3
HEAD: Final = 6  # lines in which the title stands, below a letterhead
# dates, times, letter numbers, and the numbers of lists and table rows
_NO_FIGURE: Final = re.compile(r"\d+[年月日时]|\d+:\d\d|[〔\[(]\d{4}[〕\])]\d+号|^\(?\d+(?:[.、)](?!\d)|\t(?=\D))")
_FIGURE: Final = r"[0-9a-f]{16,}|\d+(?:\.\d+)?"
_LEFTOVER: Final = (COMMENT, HIDDEN, STRUCK)
_YEAR: Final = re.compile(r"(?<!\d)(20\d\d)年")


@dataclass(frozen=True, slots=True)
class Checks:
    """`figures`: (draft, final) of each sentence whose figures or grades differ; "" where one of them lacks it.

    `reversals`: the same where a word turns a sentence into its opposite.
    `leftovers`: comments, hidden and struck-out text that the draft does not have, each with its label.
    """

    figures: list[tuple[str, str]] = field(default_factory=list)
    names_missing: list[str] = field(default_factory=list)
    names_added: list[str] = field(default_factory=list)
    other_year: bool = False
    other_paper: bool = False
    reversals: list[tuple[str, str]] = field(default_factory=list)
    leftovers: list[str] = field(default_factory=list)

    def __bool__(self) -> bool:
        """Whether there is anything to warn of."""
        return any(getattr(self, warning.name) for warning in fields(self))


def check(
    draft: Sequence[str],
    final: Sequence[str],
    *,
    names: Collection[str],
    grades: Collection[str] = (),
    certified: bool = False,
    titles: Collection[str] = (),
) -> Checks:
    """Compare two texts, given as lines.

    names      the people who may be named
    certified  the draft's figures and `grades` come from a certified count
    titles     the words by which the title of each kind of paper is known
    """
    old, new = _sentences(draft), _sentences(final)
    old_text, new_text = "\n".join(old), "\n".join(new)
    named = {name for name in map(plain, names) if len(name) > 1 and (name in old_text or name in new_text)}
    marks = _Marks(named, set(map(plain, grades)))
    removed, added = _without(old, new), _without(new, old)
    pairs = _counterparts(removed, added, marks)
    old_names, new_names = Counter(marks.names(old_text)), Counter(marks.names(new_text))
    lost = {name for was, now in pairs if now for name in marks.names(was) if name not in marks.names(now)}
    old_years, new_years = (_YEAR.findall("".join(map(plain, lines[:HEAD]))) for lines in (draft, final))
    figures = _figures(pairs, added, marks, _in_place(old, new))[:MAX_WARNINGS] if certified else []
    turned = [(_readable(was), _readable(now)) for was, now in reversals(removed, added)]
    old_whole, new_whole = (re.sub(r"[\n\t]", "", text) for text in (old_text, new_text))
    rebroken = {name for name in named if old_whole.count(name) == new_whole.count(name)} - (
        old_names.keys() & new_names.keys()
    )
    missing = [name for name in old_names if new_names[name] < (old_names[name] if name in lost else 1)]
    leftovers = [line for line in _without([*final], [*draft]) if line.startswith(_LEFTOVER)]
    return Checks(
        figures=figures,
        reversals=[pair for pair in turned if pair not in figures][:MAX_WARNINGS],
        leftovers=[shown(line) for line in leftovers[:MAX_WARNINGS]],
        names_missing=[name for name in missing if name not in rebroken],
        names_added=[name for name in new_names if name not in old_names and name not in rebroken],
        other_year=bool(old_years and new_years and old_years[0] != new_years[0]),
        other_paper=_overlap(old_text, new_text) < SAME_PAPER or _has_other_title(draft, final, titles),
    )


def is_checked_whole(draft: Sequence[str], final: Sequence[str]) -> bool:
    """False where the texts are so long, or so much has changed, that `check` reads only a part."""
    old, new = _sentences(draft), _sentences(final)
    changed = max(len(_without(old, new)), len(_without(new, old)))
    return max(len(draft), len(final)) <= MAX_LINES and changed <= MAX_SENTENCES


class _Marks:
    """Finds the names, grades and figures of a sentence. The longest word wins: 不称职 is not 称职."""

    def __init__(self, names: set[str], grades: set[str]) -> None:
        self._names, self._grades = names, grades
        words = sorted(filter(None, names | grades), key=len, reverse=True)
        self._pattern = re.compile("|".join([*map(re.escape, words), _FIGURE]))

    def of(self, sentence: str) -> list[str]:
        return self._pattern.findall(_NO_FIGURE.sub(" ", sentence))

    def names(self, text: str) -> list[str]:
        return [mark for mark in self._pattern.findall(text) if mark in self._names]

    def states_figures(self, sentence: str) -> bool:
        return any(mark not in self._names for mark in self.of(sentence))

    def states_result(self, sentence: str) -> bool:
        marks = set(self.of(sentence))
        graded = marks & self._names and (marks & self._grades or ("\t" in sentence and marks - self._names))
        return bool(graded or re.search(r"\d票|票\d", sentence))


def _sentences(lines: Sequence[str]) -> list[str]:
    """Of what a reader of the printed paper is told."""
    rows = (plain(line) for line in lines[:MAX_LINES] if not line.startswith(_LEFTOVER))
    return [part for row in rows for part in ([row] if "\t" in row else re.split("[。;]", row)) if part]


def _without(sentences: list[str], others: list[str]) -> list[str]:
    return list((Counter(sentences) - Counter(others)).elements())


def _pairs_of(text: str) -> set[str]:
    """Neighbouring characters, with all figures alike."""
    words = re.sub(r"[\d.]+", "0", text)
    return {words[at : at + 2] for at in range(len(words) - 1)}


def _overlap(old: str, new: str) -> float:
    return _likeness(_pairs_of(old), _pairs_of(new))


def _likeness(old: set[str], new: set[str]) -> float:
    return 2 * len(old & new) / (len(old) + len(new) or 1)


def _counterparts(removed: list[str], added: list[str], marks: _Marks) -> list[tuple[str, str]]:
    """Each removed sentence that has marks, with the added one that is most like it, or "". Best matches go first."""
    marked = [sentence for sentence in removed if marks.of(sentence)]
    candidates = [(_pairs_of(sentence), marks.of(sentence)) for sentence in added[:MAX_MATCHED]]
    scores = []
    for number, sentence in enumerate(marked[:MAX_MATCHED]):
        pairs, own = _pairs_of(sentence), marks.of(sentence)
        for other, (other_pairs, other_marks) in enumerate(candidates):
            if (likeness := _likeness(pairs, other_pairs)) >= SAME_SENTENCE:
                scores.append((own != other_marks, -likeness, number, other))
    chosen: dict[int, int] = {}
    taken: set[int] = set()
    for *_rank, number, other in sorted(scores):
        if number not in chosen and other not in taken:
            chosen[number] = other
            taken.add(other)
    return [(was, added[chosen[number]] if number in chosen else "") for number, was in enumerate(marked)]


def _in_place(old: list[str], new: list[str]) -> dict[str, str]:
    """For each sentence of the draft, that of the final version which follows the same one."""
    follows = dict(pairwise(["", *new]))
    return {sentence: follows[before] for before, sentence in pairwise(["", *old]) if before in follows}


def _figures(
    pairs: list[tuple[str, str]], added: list[str], marks: _Marks, in_place: dict[str, str]
) -> list[tuple[str, str]]:
    matched = {now for _was, now in pairs}
    unmatched = set(added) - matched
    rewritten = _joined(mark for sentence in added for mark in marks.of(sentence))
    differing = []
    for was, now in pairs:
        old, new = marks.of(was), marks.of(now)
        # a sentence that was split or joined keeps its marks in their order
        regrouped = len(old) != len(new) and _joined(old) in rewritten and (len(old) > 1 or not now or old[0] in new)
        if marks.states_figures(was) and old != new and not regrouped:
            differing.append((was, now or (in_place[was] if in_place.get(was) in unmatched else "")))
    matched |= {now for _was, now in differing}
    known = _joined(mark for was, _now in pairs for mark in marks.of(was))
    stated = [sentence for sentence in added if sentence not in matched and marks.states_result(sentence)]
    differing += [("", sentence) for sentence in stated if _joined(marks.of(sentence)) not in known]
    return [(_readable(was), _readable(now)) for was, now in differing]


def _joined(marks: Iterable[str]) -> str:
    return "".join(f" {mark} " for mark in marks)


def _readable(sentence: str) -> str:
    return shown(sentence).translate(str.maketrans(",:()", "，：（）"))


def _has_other_title(draft: Sequence[str], final: Sequence[str], titles: Collection[str]) -> bool:
    """Whether the draft's title names its kind, and that of the final version another one instead."""

    def named(lines: Sequence[str]) -> set[str]:
        return {title for title in titles for line in lines[:HEAD] if plain(line).endswith(title)}

    old, new = named(draft), named(final)
    return bool(old and new and not old & new)
