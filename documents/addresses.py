"""Whether a printed address can be opened from anywhere, or only in the office's own network."""

from ipaddress import ip_address
from urllib.parse import urlsplit


def is_local_address(url: str) -> bool:
    """Whether a phone must be on the same network to open it. An address of this computer alone is not local."""
    host = urlsplit(url).hostname or ""
    try:
        address = ip_address(host)
    except ValueError:
        return host.endswith((".local", ".lan", ".internal", ".home.arpa"))
    return not (address.is_global or address.is_loopback)
