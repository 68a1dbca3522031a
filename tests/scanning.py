"""Looks for words in hundreds of megabytes, where a regular expression alone would take a minute."""

from collections.abc import Iterator


def runs_of(letters: bytes, data: bytes, *, at_least: int) -> Iterator[bytes]:
    """The stretches of the data that consist of these letters, each whole and in their order."""
    mask = data.translate(bytes(byte in letters for byte in range(256))) + b"\0"
    end = 0
    while (start := mask.find(b"\1" * at_least, end)) >= 0:
        end = mask.index(0, start)
        yield data[start:end]
