"""A corrected file takes the place of earlier imports. See docs/develop/add-an-importer.md."""

from abc import abstractmethod
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain
from typing import Any, ClassVar

from django.db.models import QuerySet
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy

from evaluation.base.roster.errors import PreviewChanged
from evaluation.base.roster.hooks import ISSUED_ABOUT_YEAR
from evaluation.base.roster.importing.differences import (
    ChangedTotal,
    Differences,
    Repeats,
    Row,
    compare,
    overwritten,
    repeats_among,
)
from evaluation.base.roster.importing.importer import Importer, Saved, check_not_built_on
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.saving.undoing import Removal, put_back
from evaluation.base.roster.transitions import UNDO_TABLE_IMPORT
from evaluation.base.table_reader.records import Overwritten, Reading

CHANGED_BY_HAND = gettext_lazy("Entered or changed in the system")

# Imports in the order of their saving, each with the ID of the one that has its rows now: itself, or what replaced it.
History = Sequence[tuple[TableImport, int]]


@dataclass(slots=True)
class Replacement:
    """What a file would do in place of the imports `replaced`, which are among those `offered`.

    `reading` has the findings that hold for replacing. With errors, nothing is compared.
    """

    reading: Reading
    offered: list[TableImport]
    replaced: list[TableImport]
    stored: list[Row] = field(default_factory=list)
    differences: Differences = field(default_factory=Differences)
    totals: list[ChangedTotal] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)

    @property
    def is_ready(self) -> bool:
        return self.reading.is_settled

    @property
    def overwritten(self) -> list[Overwritten]:
        """Return the rows that change although they belong to none of the replaced imports."""
        keys = {row.key for row in self.differences.known}
        return [row for row in self.reading.overwritten if row.key in keys]

    @property
    def digest(self) -> str:
        """Changes with anything that would be saved or removed."""
        differences, replaced = self.differences, [done.pk for done in self.replaced]
        groups = differences.outgoing, differences.incoming, differences.overruled
        rows = ((group, row.key, row.values) for group, members in enumerate(groups) for row in members)
        return self.reading.digest(chain([replaced], self.notes, rows, self.overwritten))


class ReplacingImporter(Importer):
    """For a file that an office keeps editing. It removes what is gone or changed, then saves the file as usual.

    A finding of `check` that holds only for adding has the fact `adding`.
    """

    rows_named_by: ClassVar[Promise | str] = gettext_lazy("Name")  # the heading of `Row.name`
    totals_are: ClassVar[Promise | str] = ""  # what `Row.counts_for` counts
    overwrites: ClassVar[bool] = True  # whether adding writes over a stored row with the same key, or leaves it alone

    def read(
        self, data: bytes, answers: dict[str, str] | None = None, *, checked: bool = True, replacing: bool = False
    ) -> Reading:
        reading = super().read(data, answers, checked=checked, replacing=replacing)
        if checked and self.overwrites and not reading.errors:
            reading.overwritten[:] = overwritten(*self.rows_to_compare(reading, ()))
        return reading

    def imports(self) -> QuerySet[TableImport]:
        """Those of the same file in earlier versions, whatever became of them."""
        own = TableImport.objects.filter(UNDO_TABLE_IMPORT.who(self.by), kind=self.kind)
        return own.filter(target=self.target)

    @abstractmethod
    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        """Return the stored rows as they are now, and the rows of the file. Called after `check`.

        Stored rows that no import of the `history` left are needed only where the file has their key.
        """

    def check_replacement(self, replacement: Replacement) -> None:
        """Add findings to its reading, and its notes and totals."""

    def lock(self) -> None:
        """Keep others from changing the stored rows. Raises a Refusal if this person may not change them now."""
        raise NotImplementedError

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        """Take the outgoing rows away, through `removal`."""
        raise NotImplementedError

    def recount(self, facts: dict[str, Any]) -> None:
        """Bring derived figures up to date, after a replacement and after its undoing. `facts` are the removal's."""

    def replace(self, replacement: Replacement) -> Saved:
        """Call in a transaction. Raises PreviewChanged, and the refusals of `save`."""
        self.lock()
        if self.rows_to_compare(replacement.reading, self.history())[0] != replacement.stored:
            raise PreviewChanged
        removal = Removal()
        self.remove(replacement, removal)
        saved = self.save(replacement.reading)
        self.recount(removal.facts)
        return replace(saved, removed=removal.as_json())

    def check_put_back(self, done: TableImport) -> None:
        """Raise ImportBuiltOn if something was issued since about the `years` among the removal's facts."""
        check_not_built_on(done, *(done.removed or {}).get("facts", {}).get("years", ()))

    def put_back(self, done: TableImport) -> None:
        """Bring back what a replacement removed, once `undo` has taken back what it saved. Raises ImportBuiltOn."""
        self.lock()
        self.check_put_back(done)
        if done.removed:
            put_back(done.removed)
            self.recount(done.removed["facts"])

    def issued(self, years: Collection[int]) -> list[str]:
        return [
            note
            for year in sorted(years)
            for ask in ISSUED_ABOUT_YEAR.values()
            for note in ask(self.by.congress_id, year)
        ]

    def repeats(self, reading: Reading) -> Repeats:
        """Return the rows of a checked reading that are stored already."""
        return repeats_among(*self.rows_to_compare(reading, self.history()), overwrites=self.overwrites)

    def replacement(self, data: bytes, answers: dict[str, str], chosen: Collection[int]) -> Replacement | None:
        """Read a file and compare it with the `chosen` imports. None if these have left no rows.

        Raises UnreadableTable.
        """
        reading, history = self.read(data, answers, replacing=True), self.history()
        stored, listed = self.rows_to_compare(reading, history)
        owners = {row.imported for row in stored}
        offered = [done for done, _owner in history if done.pk in owners]
        replaced = [done for done in offered if done.pk in chosen]
        if not replaced:
            return None
        reading.findings.keep_only(finding for finding in reading.findings.all if "adding" not in finding.facts)
        replacement = Replacement(reading, offered, replaced, stored)
        if not reading.errors:
            earlier = [row for row in stored if row.imported in chosen]
            replacement.differences = compare(earlier, [row for row in stored if row.imported not in chosen], listed)
            replacement.totals = replacement.differences.totals(earlier)
            self.check_replacement(replacement)
        return replacement

    def standing(self) -> list[TableImport]:
        """Return the imports that a file can replace, the earliest first."""
        return [done for done, owner in self.history() if done.pk == owner]

    def prepare_replacing(self, done: TableImport) -> None:
        """Take over what else was sent with the earlier file, for one that comes alone to replace it."""

    def history(self) -> History:
        saved = self.imports().filter(saved_at__isnull=False, undone_at=None).exclude(undo={}, removed__isnull=True)
        imports = list(saved.defer("data").select_related("by__user").order_by("saved_at", "pk"))
        owners: dict[int, int] = {}
        for done in reversed(imports):
            owners[done.pk] = owners.get(done.replaced_by_id or 0, done.pk)
        return [(done, owners[done.pk]) for done in imports]
