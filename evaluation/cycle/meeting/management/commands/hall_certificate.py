"""A certificate for a hall: nobody vouches for it, so phones warn once; what they send is encrypted all the same."""

import ipaddress
import sys
from argparse import ArgumentParser
from datetime import timedelta
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
from django.conf import settings
from django.core.management.base import BaseCommand
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.portable import write_whole
from evaluation.base.core.installation.addresses import own_addresses
from evaluation.base.core.installation.demonstration import is_demonstration
from evaluation.base.core.installation.ports import PORT

DAYS = 90


class Command(BaseCommand):
    help = "Make a self-signed certificate for the addresses of this computer in the hall."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("address", nargs="*", help="addresses or names; without any, those this computer has now")
        parser.add_argument("--remove", action="store_true", help="delete the certificate, to go back to http")

    def handle(self, *_args: Any, **options: Any) -> None:
        certificate, secret = settings.DATA_DIR / "hall.pem", settings.DATA_DIR / "hall.key"
        if options.get("remove"):
            certificate.unlink(missing_ok=True)
            secret.unlink(missing_ok=True)
            self.stdout.write(_("Certificate removed. Restart the site and all browsers, and choose the http address."))
            return
        names = options["address"] or [*own_addresses(), "127.0.0.1"]
        key = ec.generate_private_key(ec.SECP256R1())
        write_whole(secret, _key_bytes(key))
        write_whole(certificate, _certificate(key, names).public_bytes(serialization.Encoding.PEM))
        facts = {"names": ", ".join(names), "days": DAYS}
        self.stdout.write(_("Certificate created for %(names)s, valid for %(days)s days.") % facts)
        self.stdout.write(_("Stop the site and start it from the menu. Without a menu (add any DATA_DIR and PORT):"))
        is_real = not is_demonstration()
        if (settings.BASE_DIR / "Makefile").exists():
            self.stdout.write(f"make run {'DEMO=no ' * is_real}CERTIFICATE={certificate} CERTIFICATE_KEY={secret}")
        else:
            start = f"{sys.argv[0]} serve" + " --free-port" * (settings.DATA_DIR / PORT).exists()
            start += " --without-demo" * is_real
            self.stdout.write(f'{start} --certificate "{certificate}" --key "{secret}"')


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
