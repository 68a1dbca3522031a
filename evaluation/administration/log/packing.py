"""Packs sealed events, their seals and the verification script into one file."""

from collections.abc import Iterable
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from evaluation.administration.log import check_log
from evaluation.administration.log.models import LogSeal
from evaluation.administration.log.sealing import lines_of
from evaluation.base.roster.models import Congress


def pack(congress: Congress, seals: Iterable[LogSeal]) -> bytes:
    """The events under these seals, which follow one another. The first line of the seals is the digest before them."""
    chain = list(seals)
    before = congress.log_seals.filter(pk__lt=chain[0].pk).last() if chain else None
    lines = lines_of(congress, before.last_event if before else 0, chain[-1].last_event) if chain else ()
    seal_lines = [f"{one.last_event}\t{one.events}\t{one.digest}\t{one.made_at.isoformat()}\n" for one in chain]
    packed = BytesIO()
    with ZipFile(packed, "w", ZIP_DEFLATED) as files:
        files.writestr("log.tsv", "".join("\t".join(line) + "\n" for line in lines))
        files.writestr("seals.tsv", "".join([f"{before.digest if before else ''}\n", *seal_lines]))
        files.write(Path(check_log.__file__), "check_log.py")
    return packed.getvalue()
