"""A certificate for a hall: nobody vouches for it, so phones warn once; what they send is encrypted all the same."""

import ssl
from pathlib import Path

from django.conf import settings


def files() -> tuple[Path, Path]:
    """Return where the certificate and its key are kept."""
    return Path(settings.DATA_DIR) / "hall.pem", Path(settings.DATA_DIR) / "hall.key"


def is_usable() -> bool:
    """One that has expired or names another address still serves: browsers warn as before, and slips stay valid."""
    certificate, key = files()
    if not certificate.exists():
        return False
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key)
    except OSError:
        return False
    return True


def remove() -> None:
    for file in files():
        file.unlink(missing_ok=True)
