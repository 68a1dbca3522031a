"""Identifies a network by its router, because two networks often assign the same address, such as 192.168.1.100."""

import re
import socket
import subprocess
import sys
from pathlib import Path
from typing import Final

from documents.portable import UNIX
from evaluation.base.core.installation.addresses import interfaces

LINUX_TABLES = Path("/proc/net")
_HARDWARE_ADDRESS: Final = r"(?:[0-9a-f]{2}[:-]){5}[0-9a-f]{2}"


def router_of(address: str) -> str:
    """Return the MAC address of the router on the network where this computer has `address`, or "" if it is unknown.

    This reads the system's routing and ARP tables. It sends nothing.
    """
    try:
        gateway = _gateway_on_linux(address) if UNIX else _gateway_on_windows(address)
        if not gateway:
            return ""
        neighbours = (LINUX_TABLES / "arp").read_text(encoding="ascii") if UNIX else _output("arp", "-a", "-N", address)
    except OSError, ValueError, subprocess.SubprocessError:
        return ""
    entry = re.search(rf"^\s*{re.escape(gateway)}\s.*?({_HARDWARE_ADDRESS})", neighbours, re.MULTILINE)
    return entry[1] if entry and entry[1].strip("0:-") else ""  # zeros while the router has not answered


def _gateway_on_linux(address: str) -> str:
    names = {name for name, own in interfaces() if own == address}
    for route in (LINUX_TABLES / "route").read_text(encoding="ascii").splitlines()[1:]:
        name, destination, gateway, *_others = route.split()
        if name in names and int(destination, 16) == 0:
            return socket.inet_ntoa(int(gateway, 16).to_bytes(4, sys.byteorder))
    return ""


def _gateway_on_windows(address: str) -> str:
    """Return the default gateway from `route print`. Only numbers are matched, because the headings are localised."""
    default_route = rf"^\s*0\.0\.0\.0\s+0\.0\.0\.0\s+([\d.]+)\s+{re.escape(address)}\s"
    route = re.search(default_route, _output("route", "print", "-4"), re.MULTILINE)
    return route[1] if route else ""


def _output(*command: str) -> str:
    no_window = getattr(subprocess, "CREATE_NO_WINDOW", 0)
    ended = subprocess.run(  # noqa: S603 - programs of Windows
        command, stdin=subprocess.DEVNULL, capture_output=True, timeout=5, check=False, creationflags=no_window
    )
    return ended.stdout.decode("ascii", errors="replace")
