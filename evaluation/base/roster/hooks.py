"""What the roster and its imports ask of higher apps."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import date

    from django.db.models import Exists

    from evaluation.base.core.transitions import Condition
    from evaluation.base.roster.importing.importer import BaseImporter
    from evaluation.base.roster.models import TableImport
    from evaluation.base.roster.seats.reported import ReportSource

# By the name of the annotation: what a higher app needs on every page, read in one query with the user's roles.
READ_WITH_ROLES: Registry[Exists] = Registry()

# By kind: the importers. A subclass of `BaseImporter` adds itself.
IMPORTERS: Registry[type[BaseImporter]] = Registry()

# A sentence that names what was issued on the basis of this import, which is about this year; empty if nothing was.
ISSUED_SINCE_IMPORT: Registry[Callable[[TableImport, int], str]] = Registry()

# Sentences that name what was issued about a year, which no import changes. The arguments are congress ID and year.
ISSUED_ABOUT_YEAR: Registry[Callable[[int, int], list[str]]] = Registry()

# By origin: the kinds of report that make up a deputy's history.
REPORT_SOURCES: Registry[ReportSource] = Registry()

# The last day of the stage that a congress's running year is in, or comes to next; None if there is none.
END_OF_STAGE: Registry[Callable[[int], date | None]] = Registry(default=lambda _congress: None)

# Further preconditions of `RESUME_MANDATE`.
NEEDED_TO_RESUME_MANDATE: Registry[Condition] = Registry()
