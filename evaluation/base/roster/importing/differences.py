"""What is new, changed and gone between the rows of earlier imports and those of a corrected file. Pure."""

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, NamedTuple

from evaluation.base.table_reader.records import Overwritten


@dataclass(slots=True)
class Row:
    """A row of the file, or one that is stored.

    key         what makes it the same row; it need not be unique
    values      what a correction may change
    name, cells what the preview shows. A change that leaves both the same is saved, but not listed
    source      whatever the importer needs to save or remove it
    alike       looser keys, the closest first, by which a row whose key was corrected is recognised
    counts_for  the names to whose totals it adds one
    imported    of a stored row: the import that it belongs to, if any
    stays       of a stored row: why no file may change or remove it
    is_heading  it heads other rows, and is not counted among those that are unchanged
    """

    key: Hashable
    values: Hashable
    name: str
    cells: tuple[object, ...]
    source: Any = None
    alike: tuple[Hashable, ...] = ()
    counts_for: tuple[str, ...] = ()
    imported: int = 0
    stays: str = ""
    is_heading: bool = False


class ChangedTotal(NamedTuple):
    name: str
    before: str
    after: str


@dataclass(slots=True)
class Differences:
    """Pairs are (stored, in the file). `known`: rows of the file that are stored apart from the replaced imports."""

    unchanged: int = 0
    new: list[Row] = field(default_factory=list)
    changed: list[tuple[Row, Row]] = field(default_factory=list)
    gone: list[Row] = field(default_factory=list)
    staying: list[tuple[Row, Row | None]] = field(default_factory=list)
    known: list[Row] = field(default_factory=list)

    @property
    def outgoing(self) -> list[Row]:
        return [*self.gone, *(before for before, _after in self.changed)]

    @property
    def incoming(self) -> list[Row]:
        return [*(after for _before, after in self.changed), *self.new]

    @property
    def overruled(self) -> list[Row]:
        """Rows of the file that are not saved, because the stored one stays."""
        return [after for _before, after in self.staying if after]

    @property
    def visibly_changed(self) -> list[tuple[Row, Row]]:
        return [(old, new) for old, new in self.changed if (old.name, old.cells) != (new.name, new.cells)]

    def totals(self, replaced: Sequence[Row]) -> list[ChangedTotal]:
        before = _counted(replaced)
        after = before - _counted(self.outgoing) + _counted(self.incoming)
        names = (name for name in before | after if before[name] != after[name])
        return [ChangedTotal(name, str(before[name]), str(after[name])) for name in names]


@dataclass(slots=True)
class Repeats:
    """The rows of a file that are stored already, and so are not added.

    by_import  how many belong to each import; 0 stands for none
    others     how many other rows the file has
    differing  (stored, in the file), where the file says something else that adding does not save
    """

    by_import: Counter[int] = field(default_factory=Counter)
    others: int = 0
    differing: list[tuple[Row, Row]] = field(default_factory=list)

    @property
    def count(self) -> int:
        return self.by_import.total()


def compare(replaced: Sequence[Row], others: Sequence[Row], listed: Sequence[Row]) -> Differences:
    """`listed` is the file. `others` are stored rows that are not replaced."""
    same, stored, unmatched = _pair(replaced, listed, lambda row: (row.key, row.values))
    pairs, stored, unmatched = _pair(stored, unmatched, lambda row: row.key)
    known, _others, unmatched = _pair(others, unmatched, lambda row: row.key)
    for level in range(max((len(row.alike) for row in unmatched), default=0)):
        alike, stored, unmatched = _pair(stored, unmatched, partial(_likeness, level))
        pairs += alike
    return Differences(
        unchanged=sum(not row.is_heading for row, _listed in same),
        new=unmatched,
        changed=[(before, after) for before, after in pairs if not before.stays],
        gone=[row for row in stored if not row.stays],
        staying=[*(pair for pair in pairs if pair[0].stays), *((row, None) for row in stored if row.stays)],
        known=[after for _before, after in known],
    )


def repeats_among(stored: Sequence[Row], listed: Sequence[Row], *, overwrites: bool) -> Repeats:
    """Find the rows that adding leaves out: identical ones and, unless it `overwrites`, any with a stored key."""
    listed = [row for row in listed if not row.is_heading]
    pairs, stored, others = _pair(stored, listed, lambda row: (row.key, row.values))
    differing = []
    if not overwrites:
        same_key, _stored, others = _pair(stored, others, lambda row: row.key)
        pairs += same_key
        differing = [(old, new) for old, new in same_key if old.cells != new.cells]
    return Repeats(Counter(old.imported for old, _new in pairs), len(others), differing)


def pairs_of(stored: Sequence[Row], listed: Sequence[Row], *, loosely: bool) -> list[tuple[Row, Row]]:
    """Pair the rows that have the same key, and then, `loosely`, the rest by their looser keys."""
    pairs, stored, listed = _pair(stored, listed, lambda row: row.key)
    for level in range(max((len(row.alike) for row in listed), default=0) if loosely else 0):
        alike, stored, listed = _pair(stored, listed, partial(_likeness, level))
        pairs += alike
    return pairs


def overwritten(stored: Sequence[Row], listed: Sequence[Row]) -> list[Overwritten]:
    """Return the stored rows that have the key of a row of the file, and other cells."""
    cells = {row.key: row.cells for row in stored}
    differing = (row for row in listed if cells.get(row.key, row.cells) != row.cells)
    return [Overwritten(row.key, row.name, cells[row.key], row.cells) for row in differing]


def _likeness(level: int, row: Row) -> Hashable:
    return row.alike[level] if level < len(row.alike) else id(row)


def _pair(
    stored: Sequence[Row], listed: Sequence[Row], by: Callable[[Row], Hashable]
) -> tuple[list[tuple[Row, Row]], list[Row], list[Row]]:
    """Pair rows in their order. Returns the pairs, and what is left of each side."""
    waiting: dict[Hashable, list[Row]] = defaultdict(list)
    for row in reversed(stored):
        waiting[by(row)].append(row)
    pairs, unmatched = [], []
    for row in listed:
        if candidates := waiting.get(by(row)):
            pairs.append((candidates.pop(), row))
        else:
            unmatched.append(row)
    paired = {id(before) for before, _after in pairs}
    return pairs, [row for row in stored if id(row) not in paired], unmatched


def _counted(rows: Sequence[Row]) -> Counter[str]:
    names: Iterator[str] = (name for row in rows for name in row.counts_for)
    return Counter(names)
