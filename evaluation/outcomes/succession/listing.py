"""Which notice of mandates lists which change: an issued one keeps its rows, and the next one has the others."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from itertools import chain, count

from django.db.models import QuerySet

from evaluation.base.roster.models import Congress, Mandate
from evaluation.cycle.archive.models import Letter
from evaluation.outcomes.succession.announcing import LEFT, Changes, row_key
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.papers import changes_between

KINDS = ("acceptance_notice", "termination_notice")


@dataclass(frozen=True, slots=True)
class Notice:
    """One notice of a period. `suffix` tells it from the others, and `letter` is None until it is issued."""

    period: str
    suffix: str
    changes: Changes
    letter: Letter | None = None

    @property
    def reference(self) -> str:
        """Return what follows the kind in the key of its paper."""
        return self.period + self.suffix


def issued_notices(congress_id: int) -> QuerySet[Letter]:
    """Return the notices that went out with a number and were not withdrawn."""
    letters = Letter.objects.filter(congress=congress_id, plan=None, withdrawn_because="", paper__kind__in=KINDS)
    return letters.select_related("number")


def notice_of_departure(mandate: Mandate) -> Letter | None:
    """Return the issued notice that lists the end of this mandate."""
    issued = issued_notices(mandate.term.congress_id)
    return next((letter for letter in issued if row_key(LEFT, mandate) in (letter.listed or ())), None)


def period_of(first: date, last: date) -> str:
    """Return these days as they stand in the key of a notice."""
    return f"{first:%Y%m%d}-{last:%Y%m%d}"


def notices_between(congress: Congress, first: date, last: date, cases: QuerySet[ExitCase]) -> list[Notice]:
    """Return the notices that were issued for these days, then those of the changes that no notice has listed.

    A letter replaces the withdrawn one of its key, so that key goes only to a notice of the same changes.
    `cases`: those from which the reader may learn a ground.
    """
    changes = changes_between(congress, first, last, cases)
    if changes is None:
        return []
    period, parts = period_of(first, last), changes.parts
    stem = f"termination_notice-{period}"
    numbered = Letter.objects.filter(congress=congress, plan=None, key__startswith=stem, number__isnull=False)
    latest = {letter.key.removeprefix(stem): letter for letter in numbered.select_related("number")}
    whole = {next(_suffixes(place)): part.rows for place, part in enumerate(parts)}  # for releases that noted no rows
    notices, withdrawn = [], {}
    for suffix, letter in latest.items():
        rows = set(whole.get(suffix, ()) if letter.listed is None else letter.listed)
        if letter.withdrawn_because:
            withdrawn[suffix] = rows
        else:
            notices += [Notice(period, suffix, part, letter) for part in _with_rows(parts, rows)]
    listed = {row for letter in issued_notices(congress.pk) for row in letter.listed or ()}
    for place, part in enumerate(parts):
        if unlisted := part.rows.keys() - listed:
            corrected = (suffix for suffix, rows in withdrawn.items() if rows & unlisted)
            unused = (suffix for suffix in _suffixes(place) if suffix not in latest)
            notices.append(Notice(period, next(chain(corrected, unused)), part.only(unlisted)))
    return notices


def _suffixes(place: int) -> Iterator[str]:
    """Yield the suffixes of the first or the second announcing body, so that neither takes over the other's draft."""
    return (f"-{number}" if number > 1 else "" for number in count(place + 1, 2))


def _with_rows(parts: list[Changes], rows: set[str]) -> list[Changes]:
    return [part.only(rows) for part in parts if rows & part.rows.keys()]
