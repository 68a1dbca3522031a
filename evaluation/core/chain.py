"""A hash chain over append-only rows: changing a row changes every later digest."""

from collections.abc import Iterable
from hashlib import sha256


def digest_of(entries: Iterable[tuple[object, ...]], before: str) -> tuple[str, int, int]:
    """Hash the previous digest and the entries. Return (digest, entry count, last entry's ID)."""
    sealed, number, last = sha256(before.encode()), 0, 0
    for entry in entries:
        sealed.update("\t".join(map(str, entry)).encode() + b"\n")
        number, last = number + 1, int(str(entry[0]))
    return sealed.hexdigest(), number, last
