"""Sealing the ledger: a chain of digests, each of which can be printed and recomputed."""

from collections.abc import Iterable

from evaluation.core.chain import digest_of
from evaluation.points.ledger import lock_ledger
from evaluation.points.models import Entry, Seal
from evaluation.roster.models import Congress

FIELDS = ("pk", "mandate", "year", "key", "line", "turn", "day", "title", "points")


def _entries(congress: Congress, after: int, until: int | None = None) -> Iterable[tuple[object, ...]]:
    found = Entry.objects.filter(mandate__deputy__congress=congress, pk__gt=after).order_by("pk")
    if until is not None:
        found = found.filter(pk__lte=until)
    return found.values_list(*FIELDS).iterator()


def seal(congress: Congress) -> Seal | None:
    """Seal any new entries and return the latest seal, or None if the ledger is empty. Call inside a transaction."""
    lock_ledger(congress)
    last = congress.points_seals.last()
    digest, entries, until = digest_of(_entries(congress, last.last_entry if last else 0), last.digest if last else "")
    if not entries:
        return last
    return Seal.objects.create(congress=congress, last_entry=until, entries=entries, digest=digest)


def broken_seal(congress: Congress) -> Seal | None:
    """Return the first seal whose digest no longer matches its entries, or None."""
    before, after = "", 0
    for one in congress.points_seals.all():
        digest, _entries_sealed, _last = digest_of(_entries(congress, after, one.last_entry), before)
        if digest != one.digest:
            return one
        before, after = one.digest, one.last_entry
    return None
