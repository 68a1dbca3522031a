"""Chooses a free port once and keeps to it, since printed QR codes carry it."""

import errno
import socket
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from documents.portable import UNIX, write_whole
from evaluation.base.core.installation.ports import FORMER_PORT, PORT, read_port

USUAL: Final = 8000
_OTHERS: Final = range(8001, 9000)


def free_port(folder: Path, hosts: Sequence[str]) -> int:
    """Return the folder's port if it is free on all these addresses, else another that is; failing that, its own."""
    own = read_port(folder / PORT) or USUAL
    return next((port for port in (own, *_OTHERS) if all(is_free(host, port) for host in hosts)), own)


def remember_port(folder: Path, port: int, *, was_used: bool) -> None:
    """Keep the port, and the one before it for the home page. `was_used`: the folder held data before this start."""
    before = read_port(folder / PORT) or (USUAL if was_used else port)
    if port == read_port(folder / FORMER_PORT):
        (folder / FORMER_PORT).unlink()
    if before != port:
        write_whole(folder / FORMER_PORT, str(before).encode())
    if port != read_port(folder / PORT):
        write_whole(folder / PORT, str(port).encode())


def is_free(host: str, port: int) -> bool:
    """Bind without listening, at which Windows' firewall would ask."""
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
        if UNIX:  # connections of the last run may linger; on Windows this would take the port from its owner
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
        except OSError as error:
            return error.errno == errno.EADDRNOTAVAIL  # no address of this computer: `serve` says so
    return True
