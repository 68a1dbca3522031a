"""Which notice of mandates lists which change: an issued one keeps its rows, and the next one has the others."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from itertools import count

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


def notices_between(congress: Congress, first: date, last: date, cases: QuerySet[ExitCase]) -> list[Notice]:
    """Return the notices that were issued for these days, then those of the changes that no notice has listed.

    `cases`: those from which the reader may learn a ground.
    """
    changes = changes_between(congress, first, last, cases)
    if changes is None:
        return []
    period, issued, parts = f"{first:%Y%m%d}-{last:%Y%m%d}", issued_notices(congress.pk), changes.parts
    stem = f"termination_notice-{period}"
    own = {letter.key.removeprefix(stem): letter for letter in issued if letter.key.startswith(stem)}
    whole = dict(zip(_suffixes(), parts, strict=False))  # as releases that noted no rows issued them
    notices = []
    for suffix, letter in own.items():
        rows = whole[suffix].rows if letter.listed is None and suffix in whole else letter.listed or []
        notices += [Notice(period, suffix, part, letter) for part in _with_rows(parts, set(rows))]
    listed = {row for letter in issued for row in letter.listed or ()}
    unlisted = _with_rows(parts, {row for part in parts for row in part.rows} - listed)
    free = (suffix for suffix in _suffixes() if suffix not in own)
    return notices + [Notice(period, suffix, part) for part, suffix in zip(unlisted, free, strict=False)]


def _suffixes() -> Iterator[str]:
    yield ""
    yield from (f"-{number}" for number in count(2))


def _with_rows(parts: list[Changes], rows: set[str]) -> list[Changes]:
    return [part.only(rows) for part in parts if rows & part.rows.keys()]
