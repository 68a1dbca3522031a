"""A corrected file takes the place of earlier imports. See docs/develop/add-an-importer.md."""

from abc import abstractmethod
from collections import Counter
from collections.abc import Collection, Hashable, Sequence
from copy import copy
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
    Row,
    compare,
    compare_part,
    overwritten,
)
from evaluation.base.roster.importing.importer import Importer, Saved, check_not_built_on
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.saving.undoing import Removal, put_back
from evaluation.base.roster.transitions import UNDO_TABLE_IMPORT
from evaluation.base.table_reader.records import Overwritten, Reading

FEW_ROWS = 5  # a file with no more is as likely to correct rows as to add them
CHANGED_BY_HAND = gettext_lazy("Entered or changed in the system")

# Imports in the order of their saving, each with the ID of the one that has its rows now: itself, or what replaced it.
History = Sequence[tuple[TableImport, int]]


@dataclass(slots=True)
class Replacement:
    """What a file would do in place of the imports `replaced`, which are among those `offered`.

    `reading` has the findings that hold for replacing. With nothing `replaced`, or with errors, nothing is compared.
    `in_part`: the file has only some of their rows, and those that it lacks stay.
    """

    reading: Reading
    offered: list[TableImport]
    replaced: list[TableImport]
    stored: list[Row] = field(default_factory=list)
    differences: Differences = field(default_factory=Differences)
    totals: list[ChangedTotal] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    in_part: bool = False

    @property
    def is_ready(self) -> bool:
        return bool(self.replaced) and self.reading.is_settled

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
    sure_likeness: ClassVar[int] = 0  # how many of `Row.alike` tell a corrected row even in a part of the file
    overwrites: ClassVar[bool] = True  # whether adding writes over a stored row with the same key, or leaves it alone
    _data = b""  # the file that was read last

    def read(
        self, data: bytes, answers: dict[str, str] | None = None, *, checked: bool = True, replacing: bool = False
    ) -> Reading:
        reading = super().read(data, answers, checked=checked, replacing=replacing)
        self._data = data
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

    def shared_keys(self, done: TableImport, stored: list[Row]) -> set[Hashable]:  # noqa: ARG002 - for subclasses
        """Return the keys of other imports' rows that the file of `done` had too."""
        return set()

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
        if self.rows_to_compare(replacement.reading, self._history())[0] != replacement.stored:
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

    def replacement(
        self, reading: Reading, chosen: Collection[int] | None = None, file_name: str = "", *, in_part: bool = False
    ) -> Replacement | None:
        """Compare a checked reading with the `chosen` imports, or else with those that it seems to correct.

        None if no earlier import has left any rows.
        """
        if not (history := self._history()):
            return None
        stored, listed = self.rows_to_compare(reading, history)
        owners = {row.imported for row in stored}
        offered = [done for done, _owner in history if done.pk in owners]
        if not offered:
            return None
        if chosen is None:
            likeness = self.sure_likeness + bool(self.sure_likeness and len(listed) <= FEW_ROWS)
            borrowed = {done.pk: self.shared_keys(done, stored) for done in offered}
            chosen = _proposed(offered, stored, listed, file_name, likeness, self.by.pk, borrowed)
            if any(borrowed.values()):
                chosen |= _versions_of(chosen, offered, stored, borrowed)
        chosen = set(chosen) & owners - {0}
        if not chosen:
            return Replacement(reading, offered, [])
        if not in_part:
            reading = self.read(self._data, reading.findings.answers, replacing=True)
            stored, listed = self.rows_to_compare(reading, history)
        findings = copy(reading.findings)
        findings.keep_only(finding for finding in findings.all if "adding" not in finding.facts)
        reading = replace(reading, records=list(reading.records), findings=findings, totals=list(reading.totals))
        replacement = Replacement(
            reading, offered, [done for done in offered if done.pk in chosen], stored, in_part=in_part
        )
        if not reading.errors:
            replaced = [row for row in stored if row.imported in chosen]
            rows = replaced, [row for row in stored if row.imported not in chosen], listed
            replacement.differences = compare_part(*rows, self.sure_likeness) if in_part else compare(*rows)
            replacement.totals = replacement.differences.totals(replaced)
            self.check_replacement(replacement)
        return replacement

    def _history(self) -> History:
        saved = self.imports().filter(saved_at__isnull=False, undone_at=None).exclude(undo={}, removed__isnull=True)
        imports = list(saved.defer("data").select_related("by__user").order_by("saved_at", "pk"))
        owners: dict[int, int] = {}
        for done in reversed(imports):
            owners[done.pk] = owners.get(done.replaced_by_id or 0, done.pk)
        return [(done, owners[done.pk]) for done in imports]


def _proposed(
    offered: list[TableImport],
    stored: list[Row],
    listed: list[Row],
    file_name: str,
    sure: int,
    sender: int,
    borrowed: dict[int, set[Hashable]],
) -> set[int]:
    """Those that share a row with the file, and those named like it or like them. Another month's file is neither."""
    keys = {key for row in listed for key in (row.key, *row.alike[:sure])}
    shared = Counter(row.imported for row in stored if not keys.isdisjoint((row.key, *row.alike[:sure])))
    sizes = Counter(row.imported for row in stored)
    if sure:  # such rows count once whoever adds them, so each clerk can keep a file
        alike = {pk for pk, count in shared.items() if 2 * count >= min(sizes[pk], len(listed))}
        same = Counter(row.imported for row in stored if row.key in keys)
        resent = [done for done in offered if 2 * same[done.pk] >= sizes[done.pk]]
        if own := {done.file_name for done in resent if done.by_id == sender}:
            whole = {pk for pk in same if 5 * same[pk] >= 4 * sizes[pk] and file_name not in own}
            alike = whole | {done.pk for done in resent if done.file_name == file_name}
            of_both = {key for done in resent for key in borrowed[done.pk]}  # corrected without replacing their owner
            concerned = _corrected_by(listed, [row for row in stored if row.key not in of_both], sure)
            concerned |= {done.pk for done in resent}
            offered = [done for done in offered if done.pk in concerned or done.file_name in {*own, file_name}]
        offered = [done for done in offered if done.by_id == sender or done.pk in alike]
    resending = {done.by_id for done in offered if 2 * shared[done.pk] >= sizes[done.pk]}
    # a colleague's file may have a few of the same rows
    sharing = {done.pk for done in offered if shared[done.pk] and (done.by_id in resending or not resending)}
    names = {file_name, *(done.file_name for done in offered if done.pk in sharing)} - {""}
    keepers = {done.by_id for done in offered if done.pk in sharing or not sharing}  # a colleague's may be named alike
    return sharing | {done.pk for done in offered if done.file_name in names and done.by_id in keepers}


def _versions_of(
    chosen: set[int], offered: list[TableImport], stored: list[Row], borrowed: dict[int, set[Hashable]]
) -> set[int]:
    """Return the imports whose file was a chosen one of the same account, before it grew or after."""
    files = {pk: set(keys) for pk, keys in borrowed.items()}
    for row in stored:
        files.setdefault(row.imported, set()).add(row.key)

    def is_version(keys: set[Hashable], of: set[Hashable]) -> bool:
        common = len(keys & of)
        return keys <= of or (5 * common >= 4 * len(of) and 2 * common >= len(keys))

    pairs = ((done, other) for done in offered for other in offered if other.pk in chosen and other.by_id == done.by_id)
    return {done.pk for done, other in pairs if is_version(files[done.pk], files[other.pk])}


def _corrected_by(listed: list[Row], stored: list[Row], sure: int) -> set[int]:
    """Return the imports with a row that the file may correct. A row that is stored as it stands corrects none."""
    known = {row.key: row.values for row in stored}
    keys = {key for row in listed if known.get(row.key) != row.values for key in (row.key, *row.alike[:sure])}
    return {row.imported for row in stored if not keys.isdisjoint((row.key, *row.alike[:sure]))}
