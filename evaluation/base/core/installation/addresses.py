"""Find this computer's local network addresses."""

import ipaddress
import socket
from collections.abc import Iterator

import ifaddr

THIS_COMPUTER = frozenset({"127.0.0.1", "localhost", "::1"})
ANYWHERE = frozenset({"0.0.0.0", "::"})  # noqa: S104 - only compared with


def own_addresses() -> list[str]:
    """Return this computer's IPv4 addresses without loopback, private ones first. Without a network there are none."""
    addresses = {*by_name(), *by_interface()}
    usable = [address for address in addresses if not ipaddress.ip_address(address).is_loopback]
    return sorted(usable, key=lambda a: (not ipaddress.ip_address(a).is_private, ipaddress.ip_address(a)))


def by_name() -> Iterator[str]:
    """Yield the addresses that the host name resolves to, which a service that may not list interfaces also gets."""
    try:
        resolved = socket.getaddrinfo(socket.gethostname(), None, socket.AF_INET)
    except OSError:
        return
    yield from (str(entry[4][0]) for entry in resolved)


def by_interface() -> Iterator[str]:
    """Yield the address of each network interface."""
    return (address for _name, address in interfaces())


def interfaces() -> list[tuple[str, str]]:
    """Return the name and the IPv4 address of each network interface."""
    try:
        adapters = ifaddr.get_adapters()
    except OSError:  # a service may be denied the list
        return []
    listed = [(adapter.name, ip.ip) for adapter in adapters for ip in adapter.ips if isinstance(ip.ip, str)]
    return [(name, address) for name, address in listed if is_own(address)]  # Windows also lists unplugged ones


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
