import json
import platform
import pyexpat
import sqlite3
import ssl
import zlib
from argparse import ArgumentParser
from collections.abc import Mapping
from importlib.metadata import Distribution, distributions
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

from django.core.management.base import BaseCommand, CommandError

OSV = "https://api.osv.dev/v1/querybatch"  # Open Source Vulnerabilities, where PyPI's advisories are collected
# their own metadata names only the licence of the Python code
WITH_BUNDLED = {"pillow_heif": "BSD-3-Clause AND LGPL-3.0-or-later AND GPL-2.0-or-later"}  # libheif, libde265; x265
WITHOUT_METADATA = {"pyrage": "MIT"}  # as their licence files say
UNKNOWN = "unknown"


class Command(BaseCommand):
    help = "Asks a public service which installed packages have known vulnerabilities; --sbom lists them all, offline."
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--sbom", type=Path, metavar="FILE", help="write a list of packages (CycloneDX) instead")
        parser.add_argument("--service", default=OSV, help="another address that answers like osv.dev")

    def handle(self, *_args: Any, **options: Any) -> None:
        found = {package.name: package for package in distributions()}
        packages = [found[name] for name in sorted(found, key=str.lower)]
        if options["sbom"]:
            options["sbom"].write_text(json.dumps(bill_of(packages), indent=2) + "\n", encoding="utf-8")
            self.stdout.write(f"{len(packages)} packages are listed in {options['sbom']}.")
            return
        known = self._ask(options["service"], packages)
        for package, names in known.items():
            self.stdout.write(f"{package}: {', '.join(names)}")
        if known:
            raise CommandError("Upgrade these packages. https://osv.dev/list tells what each name means.")
        self.stdout.write(f"No known vulnerability in {len(packages)} packages.")

    def _ask(self, service: str, packages: list[Distribution]) -> Mapping[str, list[str]]:
        queries = [{"package": {"ecosystem": "PyPI", "name": one.name}, "version": one.version} for one in packages]
        question = Request(service, json.dumps({"queries": queries}).encode(), {"Content-Type": "application/json"})  # noqa: S310
        try:
            with urlopen(question, timeout=30) as answer:  # noqa: S310 - the operator chooses the address
                results = json.load(answer)["results"]
        except (OSError, ValueError, KeyError) as error:
            raise CommandError(
                f"{service} gave no answer ({error}). On a machine without internet write a list with --sbom, "
                "and have it checked elsewhere."
            ) from error
        return {
            f"{one.name} {one.version}": [each["id"] for each in result["vulns"]]
            for one, result in zip(packages, results, strict=True)
            if result.get("vulns")
        }


def bill_of(packages: list[Distribution]) -> dict[str, Any]:
    components = [
        {
            "type": "library",
            "name": one.name,
            "version": one.version,
            "purl": f"pkg:pypi/{one.name.lower().replace('_', '-')}@{one.version}",
            "licenses": [{"license": {"name": license_of(one)}}],
        }
        for one in packages
    ]
    components += [{"type": "library", "name": name, "version": version} for name, version in _built_in().items()]
    return {"bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1, "components": components}


def _built_in() -> dict[str, str]:
    """Return the versions of Python and of the libraries that come with it."""
    return {
        "Python": platform.python_version(),
        "OpenSSL": ssl.OPENSSL_VERSION.split()[1],
        "SQLite": sqlite3.sqlite_version,
        "Expat": pyexpat.EXPAT_VERSION.removeprefix("expat_"),
        "zlib": zlib.ZLIB_RUNTIME_VERSION,
    }


def license_of(package: Distribution) -> str:
    if bundled := WITH_BUNDLED.get(package.name.replace("-", "_")):
        return bundled
    facts: Any = package.metadata
    sorts = [line.rpartition(" :: ")[2] for line in facts.get_all("Classifier") or [] if line.startswith("License ::")]
    stated = facts.get("License-Expression") or ", ".join(sorts) or facts.get("License") or ""
    name = stated.strip().split("\n")[0]
    return WITHOUT_METADATA.get(package.name, UNKNOWN) if name.lower() in {"", UNKNOWN} else str(name)
