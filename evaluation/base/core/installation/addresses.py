"""Find this computer's local network addresses."""

import ipaddress
import socket
import struct
from collections.abc import Iterator

from documents.portable import interface_address

THIS_COMPUTER = frozenset({"127.0.0.1", "localhost", "::1"})
ANYWHERE = frozenset({"0.0.0.0", "::"})  # noqa: S104 - only compared with
ASK_FOR_ADDRESS = 0x8915  # SIOCGIFADDR of Linux (Debian, Kylin, UOS)


def own_addresses() -> list[str]:
    """Return this computer's IPv4 addresses without loopback, private ones first. Without a network there are none."""
    addresses = {*by_name(), *by_interface()}
    usable = [address for address in addresses if not ipaddress.ip_address(address).is_loopback]
    return sorted(usable, key=lambda a: (not ipaddress.ip_address(a).is_private, ipaddress.ip_address(a)))


def by_name() -> Iterator[str]:
    """Yield the addresses that the host name resolves to. On Windows these are all of the computer's addresses."""
    try:
        resolved = socket.getaddrinfo(socket.gethostname(), None, socket.AF_INET)
    except OSError:
        return
    yield from (str(entry[4][0]) for entry in resolved)


def by_interface() -> Iterator[str]:
    """Yield the address of each network interface. Windows yields none."""
    return (address for _name, address in interfaces())


def interfaces() -> Iterator[tuple[str, str]]:
    """Yield the name and the address of each network interface. Windows yields none."""
    try:
        numbered = socket.if_nameindex()
    except OSError:  # a service may be denied the list
        return
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asked:
        for _number, name in numbered:
            try:
                answer = interface_address(asked.fileno(), ASK_FOR_ADDRESS, struct.pack("256s", name.encode()[:15]))
            except OSError:  # an interface without an address
                continue
            yield name, socket.inet_ntoa(answer[20:24])


def is_own(address: str) -> bool:
    """Return whether this computer has the address now. The check binds a socket, but neither listens nor sends."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
        try:
            probe.bind((address, 0))
        except OSError:
            return False
    return True


def in_url(host: str) -> str:
    return f"[{host}]" if ":" in host else host
