"""Makes or removes the hall's certificate, as the button under Settings does."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import gettext as _

from evaluation.base.core.installation import hall_certificate
from evaluation.base.core.installation.addresses import own_addresses
from evaluation.base.core.installation.self_signing import DAYS, make_hall_certificate


class Command(BaseCommand):
    help = "Make a self-signed certificate for the addresses of this computer in the hall."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("address", nargs="*", help="addresses or names; without any, those this computer has now")
        parser.add_argument("--remove", action="store_true", help="delete the certificate, to go back to http")

    def handle(self, *_args: Any, **options: Any) -> None:
        if options.get("remove"):
            hall_certificate.remove()
            self.stdout.write(_("Certificate removed. Choose the http address for the hall."))
            return
        names = options["address"] or [*own_addresses(), "127.0.0.1"]
        make_hall_certificate(names)
        facts = {"names": ", ".join(names), "days": DAYS}
        self.stdout.write(_("Certificate created for %(names)s, valid for %(days)s days.") % facts)
        self.stdout.write("CERTIFICATE={} CERTIFICATE_KEY={}".format(*hall_certificate.files()))
