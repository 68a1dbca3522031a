"""What a module declares to have its tables previewed, saved and undone. See docs/develop/add-an-importer.md."""

from abc import ABC, abstractmethod
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import Any, ClassVar

from django.db.models import QuerySet
from django.db.models.functions import Coalesce
from django.http import HttpResponse
from django.utils import timezone
from django.utils.functional import Promise
from django.utils.module_loading import autodiscover_modules
from django.utils.translation import gettext_lazy

from documents.names import marked
from documents.spelling import Spellings
from evaluation.base.roster.errors import ImportBuiltOn, UnreadableTable
from evaluation.base.roster.hooks import IMPORTERS, ISSUED_SINCE_IMPORT
from evaluation.base.roster.importing.on_record import OnRecord, demand_needed, fill_in, identifying_only
from evaluation.base.roster.models import Deputy, KnownAnswer, Membership, TableImport
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.namesakes import Namesake, Namesakes
from evaluation.base.table_reader.records import Reading, records_of
from evaluation.base.table_reader.sheets import Sheet, UnreadableFile, open_file

_MOST = 0.75  # of a file's days, for it to be about their year


@dataclass(frozen=True, slots=True)
class Saved:
    """What the user is told, and what `Importer.undo` will need; None if there is nothing to take back."""

    message: str
    undo: dict[str, Any] | None = None
    removed: dict[str, Any] | None = None  # by a replacement


class BaseImporter(ABC):
    """One kind of table for one person and one `target`, such as an activity's code. Declared in `importers.py`.

    Making one checks the person's permission, and raises Http404 or a refusal.
    """

    kind: ClassVar[str]

    def __init_subclass__(cls) -> None:
        if hasattr(cls, "kind"):
            IMPORTERS[cls.kind] = cls

    def __init__(self, by: Membership, target: str = "") -> None:
        self.by, self.target = by, target

    @property
    @abstractmethod
    def back(self) -> str:
        """The address of the page that shows what was imported."""

    @classmethod
    def recognises(cls, data: bytes) -> bool:  # noqa: ARG003 - for subclasses
        """Return whether a file that was sent as a roster is plainly of this kind, and so is previewed as one."""
        return False

    @property
    def memory(self) -> str:
        """Tables with the same memory share the answers about columns and values."""
        return self.kind

    def remembers(self, question: str) -> bool:  # noqa: ARG002 - for subclasses
        """Return whether the answer about this column or value holds for later tables too."""
        return True

    def known_answers(self) -> QuerySet[KnownAnswer]:
        return KnownAnswer.objects.filter(congress=self.by.congress_id, memory=self.memory)

    def remembered(self) -> dict[str, str]:
        known = self.known_answers().values_list("question", "answer")
        return {key: answer for key, answer in known if self.remembers(key)}

    def check_undo(self, done: TableImport) -> None:  # noqa: B027 - optional
        """Raise ImportBuiltOn, naming what stands in the way of `undo`. Writes nothing."""

    def doubts_about_undoing(self, done: TableImport) -> list[str]:  # noqa: ARG002 - for subclasses
        """What does not forbid `undo`, but must be confirmed first."""
        return []

    def undo(self, done: TableImport) -> None:
        """Take back what `save` did. Raises ImportBuiltOn."""
        raise NotImplementedError


class Importer(BaseImporter):
    """A kind of table that declares its columns. Only a roster has a reader of its own."""

    button: ClassVar[Promise]
    caution: Promise | str = ""  # shown above the button
    our_total: ClassVar[Promise] = gettext_lazy("After the import")  # heads `Comparison.ours`
    at_once: ClassVar[int | None] = None  # a confirmed table with more rows is saved by a worker

    @property
    @abstractmethod
    def layout(self) -> Layout:
        """The columns."""

    def receiver_of(self, data: bytes) -> tuple[Importer, bytes]:
        """Return the importer that previews an upload, and what is stored of the file. Raises UnreadableTable."""
        return self, data

    def target_of(self, reading: Reading) -> str:  # noqa: ARG002 - for subclasses
        """Return the target that an unchecked upload is meant for, which need not be that of the page."""
        return self.target

    def on_record(self, reading: Reading) -> Iterable[OnRecord]:  # noqa: ARG002 - for subclasses
        """Yield the rows of the file that are about something stored. `check` and `save` get them completed."""
        return ()

    def check(self, reading: Reading) -> None:
        """Add what only the database can tell to `reading.findings`."""

    def show(self, request: MemberRequest, reading: Reading) -> HttpResponse | None:  # noqa: ARG002 - for subclasses
        """The page that answers a table which is only tried. None for one that is saved."""
        return None

    def save(self, reading: Reading) -> Saved:
        """Save a reading without errors through the module's actions. May raise a Refusal."""
        raise NotImplementedError

    @cached_property
    def printed(self) -> tuple[str, ...]:
        """Namesakes as pages, papers and findings name them."""
        return tuple(person.printed for people in self.namesakes.values() for person in people)

    @cached_property
    def spellings(self) -> Spellings:
        """The names that a file may mean."""
        names = Deputy.objects.filter(congress=self.by.congress_id).values_list("name", flat=True)
        return Spellings([*names, *self.printed])

    @cached_property
    def namesakes(self) -> Namesakes:
        """What the roster knows of each, over all terms."""
        traits = (
            "mark",
            "term_mark",
            "employer_title",
            "township",
            "mandates__group__name",
            "mandates__constituency__name",
        )
        days = ("mandates__started_on", "mandates__term__started_on", "mandates__ended_on", "mandates__term__ended_on")
        namesakes = Deputy.objects.filter(congress=self.by.congress_id).exclude(mark="")
        rows = namesakes.annotate(term_mark=Coalesce("mandates__last_mark", "mark")).values_list("name", *days, *traits)
        people: dict[str, dict[str, tuple[dict[str, list[str]], list[tuple[int, int]]]]] = defaultdict(dict)
        for name, started, opened, ended, closed, *values in rows:
            known, years = people[name].setdefault(marked(name, values[0]), ({trait: [] for trait in traits}, []))
            if opened:
                years.append((max(started or opened, opened).year, min(ended or date.max, closed or date.max).year))
            for trait, value in zip(traits, values, strict=True):
                known[trait] += [value] if value else []
        return {name: [Namesake(printed, *same[printed]) for printed in same] for name, same in people.items()}

    def read(
        self, data: bytes, answers: dict[str, str] | None = None, *, checked: bool = True, replacing: bool = False
    ) -> Reading:
        """Read a file, with what this office answered before. Only a `checked` one may be shown or saved.

        Raises UnreadableTable.
        """
        reading = replace(self._read(data, self.remembered() | (answers or {})), replacing=replacing)
        if checked:
            fill_in(reading, list(self.on_record(reading)))
            self.check(reading)
        return reading

    def _read(self, data: bytes, answers: dict[str, str]) -> Reading:
        """Return what the file itself says. A list about stored rows needs only what identifies them."""
        sheets = sheets_in(data)
        shared = {name: people for name, people in self.namesakes.items() if len(people) > 1}
        layout = replace(self.layout, printed=self.printed, spellings=self.spellings, namesakes=shared)
        reading = records_of(sheets, layout, answers)
        lacking = {error.code for error in reading.errors} & {"columns_lacking", "column_unsaid"}
        if lacking:
            short = replace(records_of(sheets, identifying_only(layout), answers), layout=layout)
            rows = list(self.on_record(short))
            # For new rows, one value for all is less work than one for each.
            if rows and ("columns_lacking" in lacking or len(rows) == len(short.records)):
                demand_needed(short)
                return short
        return reading


def sheets_in(data: bytes) -> Sequence[Sheet]:
    """Open a file. Raises UnreadableTable."""
    try:
        return open_file(data)
    except UnreadableFile as unreadable:
        raise UnreadableTable.of(unreadable) from unreadable


def year_of_most(days: Iterable[object]) -> int | None:
    """Return the year of nearly all of a file's days, unless it has yet to begin."""
    years = Counter(day.year for day in days if isinstance(day, date))
    usual = (year for year, count in years.items() if count >= years.total() * _MOST)
    return next((year for year in usual if year <= timezone.localdate().year), None)


def importer_of(table: TableImport, by: Membership) -> BaseImporter:
    autodiscover_modules("importers")
    return IMPORTERS[table.kind](by, table.target)


def importer_recognising(data: bytes, by: Membership) -> BaseImporter | None:
    autodiscover_modules("importers")
    return next((importer(by) for importer in IMPORTERS.values() if importer.recognises(data)), None)


def check_not_built_on(done: TableImport, *years: int, now: str = "") -> None:
    """Raise ImportBuiltOn, naming what was issued since the import. `now`: what to do, if not the usual."""
    for year in years:
        for issued in ISSUED_SINCE_IMPORT.values():
            if why := issued(done, year):
                raise ImportBuiltOn(why=why, now=now or str(ImportBuiltOn.now))
