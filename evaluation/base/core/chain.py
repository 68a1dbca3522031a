"""A hash chain over append-only rows: changing a row changes every later digest."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from hashlib import sha256

from django.db import models


def digest_of(entries: Iterable[tuple[object, ...]], before: str) -> tuple[str, int, int]:
    """Hash the previous digest and the entries. Return (digest, entry count, last entry's ID)."""
    sealed, number, last = sha256(before.encode()), 0, 0
    for entry in entries:
        sealed.update("\t".join(map(str, entry)).encode() + b"\n")
        number, last = number + 1, int(str(entry[0]))
    return sealed.hexdigest(), number, last


@dataclass(frozen=True)
class Chain[SealRow: models.Model]:
    """One office's chain of seals over one table, oldest first.

    A seal has a `digest`, and the fields named by `last_id_field` and `count_field`. `entries(after, until)` returns
    the rows between two IDs as tuples that begin with the ID. With `until=None` it returns all rows after `after`.
    """

    seals: models.Manager[SealRow]
    entries: Callable[[int, int | None], Iterable[tuple[object, ...]]]
    last_id_field: str
    count_field: str

    def extend(self) -> SealRow | None:
        """Seal the entries added since the last seal, or return None if there are none. The caller locks the office."""
        before, after = self._end_of(self.seals.last())
        digest, count, last_id = digest_of(self.entries(after, None), before)
        if not count:
            return None
        return self.seals.create(digest=digest, **{self.last_id_field: last_id, self.count_field: count})

    def first_broken(
        self,
        *,
        is_genuine: Callable[[SealRow], bool] = lambda _seal: True,
        is_moved: Callable[[SealRow], bool] = lambda _seal: False,
    ) -> SealRow | None:
        """Return the first seal that is not genuine or whose entries were changed or removed, or None.

        If `is_moved` is true for a seal, its entries have left the database and are not checked.
        """
        before, after = self._end_of(None)
        for seal in self.seals.all():
            digest, until = self._end_of(seal)
            is_intact = is_moved(seal) or digest_of(self.entries(after, until), before)[0] == digest
            if not (is_intact and is_genuine(seal)):
                return seal
            before, after = digest, until
        return None

    def _end_of(self, seal: SealRow | None) -> tuple[str, int]:
        return (seal.serializable_value("digest"), seal.serializable_value(self.last_id_field)) if seal else ("", 0)
