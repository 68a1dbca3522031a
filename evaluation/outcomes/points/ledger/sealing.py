"""Sealing the ledger: a chain of digests, each of which can be printed and recomputed."""

from collections.abc import Iterable
from functools import partial

from evaluation.base.core.chain import Chain
from evaluation.base.roster.models import Congress
from evaluation.outcomes.points.ledger.posting import lock_ledger
from evaluation.outcomes.points.models import Entry, Seal

FIELDS = ("pk", "mandate", "year", "key", "line", "turn", "day", "title", "points")


def _entries(congress: Congress, after: int, until: int | None = None) -> Iterable[tuple[object, ...]]:
    found = Entry.objects.filter(mandate__deputy__congress=congress, pk__gt=after).order_by("pk")
    if until is not None:
        found = found.filter(pk__lte=until)
    return found.values_list(*FIELDS).iterator()


def _chain(congress: Congress) -> Chain[Seal]:
    return Chain(congress.points_seals, partial(_entries, congress), last_id_field="last_entry", count_field="entries")


def seal(congress: Congress) -> Seal | None:
    """Seal any new entries and return the latest seal, or None if the ledger is empty. Call inside a transaction."""
    lock_ledger(congress)
    return _chain(congress).extend() or congress.points_seals.last()


def broken_seal(congress: Congress) -> Seal | None:
    """Return the first seal whose digest no longer matches its entries, or None."""
    return _chain(congress).first_broken()
