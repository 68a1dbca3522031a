"""Find this computer's local network addresses."""

import ipaddress
import socket
import struct
from collections.abc import Iterator

from django.conf import settings

from documents.portable import interface_address

OPEN_TO_PHONES = settings.DATA_DIR / "open-to-phones"
"""While this file exists, `manage.py serve` listens on all interfaces. The server polls for it."""
PHONES_REFUSED = settings.DATA_DIR / "phones-refused"
"""Holds the address that `manage.py serve` could not listen on, after it went back to this computer alone."""
THIS_COMPUTER = frozenset({"127.0.0.1", "localhost", "::1"})
ASK_FOR_ADDRESS = 0x8915  # SIOCGIFADDR of Linux (Debian, Kylin, UOS)


def own_addresses() -> list[str]:
    """IPv4 addresses of this computer, private ones first; without 127.0.0.1. Empty without a network."""
    found = {*by_name(), *by_interface()}
    usable = [address for address in found if not ipaddress.ip_address(address).is_loopback]
    return sorted(usable, key=lambda a: (not ipaddress.ip_address(a).is_private, ipaddress.ip_address(a)))


def by_name() -> Iterator[str]:
    """Addresses that the host name resolves to; on Windows, all of them."""
    try:
        known = socket.getaddrinfo(socket.gethostname(), None, socket.AF_INET)
    except OSError:
        return
    yield from (str(entry[4][0]) for entry in known)


def by_interface() -> Iterator[str]:
    """The address of each network interface, where the system can be asked for it."""
    try:
        interfaces = socket.if_nameindex()
    except OSError:  # a service may be denied the list
        return
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asked:
        for _number, name in interfaces:
            try:
                answer = interface_address(asked.fileno(), ASK_FOR_ADDRESS, struct.pack("256s", name.encode()[:15]))
            except OSError:  # an interface without an address
                continue
            yield socket.inet_ntoa(answer[20:24])


def answers_phones() -> bool:
    """Whether the site listens beyond localhost. True if it was not started by `manage.py serve`."""
    return settings.LISTENS_ON not in THIS_COMPUTER


def can_be_switched() -> bool:
    """Whether phone access can be toggled. False if the site was started for the network or as a service."""
    return not answers_phones() or OPEN_TO_PHONES.exists()


def refused_address() -> str:
    """Host and port on which the site could not be opened to phones at the last try; empty if it could."""
    try:
        return PHONES_REFUSED.read_text(encoding="utf-8")
    except FileNotFoundError:
        return ""
