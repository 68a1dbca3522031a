"""The self-signed TLS certificate for a meeting hall. Phones warn about it once, but the traffic is encrypted."""

import ssl
from pathlib import Path

from django.conf import settings


def files() -> tuple[Path, Path]:
    """Return where the certificate and its key are kept."""
    return Path(settings.DATA_DIR) / "hall.pem", Path(settings.DATA_DIR) / "hall.key"


def is_usable(folder: Path | None = None) -> bool:
    """Return whether the certificate and its key can be loaded, from the data folder or another one.

    A certificate that has expired or names another address is still used: browsers warn either way, and the printed
    slips stay valid.
    """
    certificate, key = (folder / file.name if folder else file for file in files())
    if not certificate.exists():
        return False
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key)
    except OSError:
        return False
    return True


def removal_mark() -> Path:
    """Return the file that tells a certificate that was removed on purpose from one that was lost."""
    return Path(settings.DATA_DIR) / "hall.removed"


def remove() -> None:
    removal_mark().touch()
    for file in files():
        file.unlink(missing_ok=True)
