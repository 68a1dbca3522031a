"""The head of a preview: what a corrected file changes."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from itertools import islice, zip_longest

from django.utils.formats import date_format
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.replacing import Replacement
from evaluation.base.roster.presenters.preview import SHOWN

LONGEST_CELL = 200


@dataclass(frozen=True, slots=True)
class ChangeRow:
    """`before` and `after`: each cell's text, and whether it differs."""

    what: str
    name: str
    before: list[tuple[str, bool]]
    after: list[tuple[str, bool]]
    why: str = ""


class ReplacementPage:
    def __init__(self, replacement: Replacement) -> None:
        self.replacement, differences = replacement, replacement.differences
        self._differences, self._changed = differences, differences.visibly_changed
        self.counts = {"new": len(differences.new), "changed": len(self._changed), "gone": len(differences.gone)}
        self.unchanged = differences.unchanged + len(differences.known) + len(differences.changed) - len(self._changed)
        self.rows = list(islice(self._rows(), SHOWN))
        self.more = sum(self.counts.values()) + len(differences.staying) - len(self.rows)
        self.totals = replacement.totals[:SHOWN]
        self.more_totals = len(replacement.totals) - len(self.totals)
        self.offered = [(done, done in replacement.replaced) for done in replacement.offered]

    @property
    def is_likely(self) -> bool:
        """A file that has lost more than two rows and a fifth of all is more likely a part, or another file."""
        is_guessed = self._changed and all(old.alike[:1] != new.alike[:1] for old, new in self._changed)
        are_few_sure = 2 * self.unchanged < len(self._changed)  # two ledgers may share a row
        if is_guessed and are_few_sure and not self.replacement.in_part:
            return False
        kept = self.unchanged + self.counts["changed"]
        return self.counts["gone"] <= min(kept, max(2, kept // 4))

    @property
    def contradicts(self) -> bool:
        """Whether plain adding would double or overwrite a stored row."""
        gone = {row.cells for row in self._differences.gone if self.has_most}
        is_moved = any(row.cells in gone for row in self._differences.new)  # to another name
        return bool(self._changed or self._differences.overruled or is_moved)

    @property
    def has_most(self) -> bool:
        """Whether the file has more of the stored rows than it lacks: some may have been deleted on purpose."""
        return self.unchanged > self.counts["gone"]

    def _rows(self) -> Iterator[ChangeRow]:
        """New rows come last: they are many, and seldom a surprise."""
        differences = self._differences
        yield from (_change(_("Removed"), row, None) for row in differences.gone)
        yield from (_change(_("Changed"), before, after) for before, after in self._changed)
        yield from (_change(_("Stays as it is"), before, after) for before, after in differences.staying)
        yield from (_change(_("Newly added"), None, row) for row in differences.new)


def _change(what: str, before: Row | None, after: Row | None) -> ChangeRow:
    name = " → ".join(dict.fromkeys(row.name for row in (before, after) if row))
    return ChangeRow(what, name, _cells(before, after), _cells(after, before), before.stays if before else "")


def _cells(row: Row | None, other: Row | None) -> list[tuple[str, bool]]:
    pairs = zip_longest(row.cells if row else (), other.cells if other else ())
    return [(_text(cell), other is not None and cell != opposite) for cell, opposite in pairs if cell not in {None, ""}]


def _text(cell: object) -> str:
    return date_format(cell) if isinstance(cell, date) else Truncator(str(cell)).chars(LONGEST_CELL)
