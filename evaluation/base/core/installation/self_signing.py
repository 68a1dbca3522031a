"""Creates self-signed certificates. It is a separate module so that `serve` seldom has to load `cryptography`."""

import ipaddress
from datetime import timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
from django.utils import timezone

from documents.portable import write_whole
from evaluation.base.core.installation import hall_certificate

DAYS = 90


def make_hall_certificate(names: list[str]) -> None:
    """Create the certificate with which the whole hall uses https."""
    make_certificate(names, *hall_certificate.files())


def make_certificate(names: list[str], certificate_file: Path, key_file: Path) -> None:
    """Create a certificate for these addresses or host names, replacing any earlier one."""
    key = ec.generate_private_key(ec.SECP256R1())
    write_whole(key_file, _key_bytes(key))
    write_whole(certificate_file, _certificate(key, names).public_bytes(serialization.Encoding.PEM))


def _key_bytes(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )


def _certificate(key: ec.EllipticCurvePrivateKey, names: list[str]) -> x509.Certificate:
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, names[0])])
    now = timezone.now()
    return (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=DAYS))
        .add_extension(x509.SubjectAlternativeName([_as_name(text) for text in names]), critical=False)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)  # for iOS
        .sign(key, hashes.SHA256())
    )


def _as_name(text: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(text))
    except ValueError:
        return x509.DNSName(text)
