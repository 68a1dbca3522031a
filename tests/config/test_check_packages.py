"""Known vulnerabilities of the installed packages, by an answer recorded from osv.dev."""

import json
import ssl
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import StringIO
from pathlib import Path
from threading import Thread

import django
import pytest
from django.core.management import CommandError, call_command

RECORDED = {"vulns": [{"id": "PYSEC-2024-157", "modified": "2024-12-06T20:26:15.987648Z"}]}


class Service(BaseHTTPRequestHandler):
    """Knows one vulnerability of `django`, and none of the others."""

    def do_POST(self) -> None:
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["queries"]
        names = [one["package"]["name"].lower() for one in asked if one["version"]]
        answer = json.dumps({"results": [RECORDED if name == "django" else {} for name in names]}).encode()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_args: object) -> None: ...


@pytest.fixture
def service() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Service) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def test_a_package_with_a_known_vulnerability_is_named(service: str) -> None:
    told = StringIO()
    with pytest.raises(CommandError, match="Upgrade"):
        call_command("check_packages", service=service, stdout=told)
    assert told.getvalue().lower().startswith(f"django {django.__version__}:")
    assert "PYSEC-2024-157" in told.getvalue()


def test_without_internet_it_says_what_to_do() -> None:
    with pytest.raises(CommandError, match="--sbom"):
        call_command("check_packages", service="http://127.0.0.1:9/")


@pytest.mark.slow
def test_the_bill_of_packages_names_versions_and_licences(tmp_path: Path) -> None:
    call_command("check_packages", sbom=tmp_path / "sbom.json", stdout=StringIO())
    listed = {one["name"].lower(): one for one in json.loads((tmp_path / "sbom.json").read_text())["components"]}
    assert listed["celery"]["purl"].startswith("pkg:pypi/celery@5.")
    assert "BSD" in listed["celery"]["licenses"][0]["license"]["name"]
    assert listed["openssl"]["version"] == ssl.OPENSSL_VERSION.split()[1]
    assert listed["pillow_heif"]["purl"].startswith("pkg:pypi/pillow-heif@")
    assert "GPL-2.0-or-later" in listed["pillow_heif"]["licenses"][0]["license"]["name"]
