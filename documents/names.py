"""Names in lists: how they are set, and what distinguishes people of the same name."""

from collections import Counter
from collections.abc import Sequence
from itertools import chain, count

from documents.spelling import comparable


def distinct_names(people: Sequence[Sequence[str]]) -> list[str]:
    """The name of each person, for namesakes with a distinguishing mark: 王伟（石桥村）.

    A person is a name followed by possible marks, the best first: unit, group, month of birth.
    """
    marks = distinguishing_marks(people)
    return [marked(name, mark) for (name, *_marks), mark in zip(people, marks, strict=True)]


def marked(name: str, mark: str) -> str:
    return f"{name}（{mark}）" if mark else name


def unmarked(name: str) -> str:
    return name.replace("(", "（").partition("（")[0] or name


def bare_key(name: str) -> str:
    """Return what namesakes have in common, whatever their marks and spellings."""
    return comparable(unmarked(name))


def distinguishing_marks(people: Sequence[Sequence[str]]) -> list[str]:
    """For each person the first mark that no namesake has, else a number; "" for a unique name."""
    namesakes = Counter(name for name, *_marks in people)
    shared = Counter((name, mark) for name, *marks in people for mark in set(marks))
    taken = set(namesakes)
    distinguishing = []
    for name, *marks in people:
        own = (mark for mark in marks if mark and shared[name, mark] == 1)
        free = (mark for mark in chain(own, map(str, count(1))) if marked(name, mark) not in taken)
        distinguishing.append(next(free) if namesakes[name] > 1 else "")
        taken.add(marked(name, distinguishing[-1]))
    return distinguishing


_LONG = 5  # characters that a column for names holds


def listed_name(name: str) -> str:
    """A name as lists write it: 夏　青 under 高思玉; a long one is broken behind a part (阿依努尔· / 买买提)."""
    if len(name) == 2:  # noqa: PLR2004 - as wide as the usual three
        return "\u3000".join(name)
    ends = [at + 1 for at, sign in enumerate(name) if sign == "·"]
    if len(name) <= _LONG or not ends:
        return name
    middle = min(ends, key=lambda at: abs(at - len(name) / 2))
    return f"{name[:middle]}\n{name[middle:]}"
