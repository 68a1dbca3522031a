"""People copy the files in deploy/servers: they must start what the product needs, and keep the vote silent."""

import os
import re
import shlex
import shutil
import subprocess
import threading
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, closing
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from django.conf import settings
from django.template.loader import render_to_string
from django.urls import URLResolver, get_resolver

from config.celery import app
from config.serving import programs
from evaluation.base.core.lists.long_exports import MAKE_LIST
from tests.throwaway import free_port, wait_until_answers
from tests.tools import NGINX, need
from workflows.jobs.registry import BULK, OUTGOING, URGENT, kinds
from workflows.jobs.runners.pruning import NIGHT

SERVERS = Path(__file__).parents[2] / "deploy" / "servers"
RUNNING = {
    "duty-pages": programs.Web().command(),
    "duty-vote": programs.Web(port=8001).command(),
}


def started_by(unit: str) -> list[str]:
    found = re.search(r"^ExecStart=(.+)$", (SERVERS / f"{unit}.service").read_text("utf-8"), re.MULTILINE)
    assert found
    return shlex.split(found.group(1))


@pytest.mark.parametrize("unit", RUNNING)
def test_a_unit_starts_its_program_with_the_options_of_the_laptop(unit: str) -> None:
    """Without --respawn-failed-workers, for one, the whole site ends with one of its workers."""
    line, wanted = started_by(unit), RUNNING[unit]
    program, *options = wanted[wanted.index("-m") + 1 :]
    line = line[2:] if line[1] == "-m" else line
    assert Path(line[0]).name == program
    assert {word for word in line if word.startswith("-")} == {word for word in options if word.startswith("-")}


@pytest.mark.parametrize("unit", ["duty-worker", "duty-sender", "duty-sweeper"])
def test_a_unit_starts_its_worker_with_the_options_of_the_laptop(unit: str) -> None:
    options = {word for word in started_by(unit) if word.startswith("--")}
    without = {f"--without-{chatter}" for chatter in ("gossip", "mingle", "heartbeat")}
    assert options == {"--quiet", "--pool", "--concurrency", "--queues", "--loglevel", *without}


def test_what_people_wait_for_shares_no_worker_with_bulk_work() -> None:
    lines = started_by("duty-worker"), started_by("duty-sender"), started_by("duty-sweeper")
    worker, sender, sweeper = (set(line[line.index("--queues") + 1].split(",")) for line in lines)
    laptop = set(app.amqp.queues.consume_from)  # its worker names none
    assert worker == {URGENT} == {app.conf.task_default_queue}
    assert sweeper == {app.conf.beat_schedule["sweep"]["options"]["queue"]} == laptop - worker - sender
    assert sender == {BULK, OUTGOING}
    assert laptop == worker | sender | sweeper
    assert {"archive.make_kit", "archive.seal_bundle"} <= set(kinds(URGENT))
    assert {MAKE_LIST, "notices.deliver", "points.count_daily"} <= set(kinds(BULK))


@pytest.mark.needs("systemd")
def test_systemd_finds_no_fault_in_the_units(tmp_path: Path) -> None:
    """With its own programs in place of ours, and without our user: neither is there where tests run."""
    common = (SERVERS / "duty-.service.d" / "common.conf").read_text("utf-8").replace("User=duty\nGroup=duty\n", "")
    shutil.copytree(SERVERS, tmp_path, dirs_exist_ok=True)
    units = [*tmp_path.glob("duty-*.service"), *tmp_path.glob("*.timer")]
    for unit in units:
        unit.write_text(re.sub(r"ExecStart=\S+", "ExecStart=/bin/true", unit.read_text("utf-8")))
        (tmp_path / f"{unit.name}.d").mkdir(exist_ok=True)
        if unit.suffix == ".service":
            (tmp_path / f"{unit.name}.d" / "common.conf").write_text(common)
    command = ["systemd-analyze", "verify", "--man=no", "--recursive-errors=no"]
    done = subprocess.run([*command, *units], check=False, capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")


def test_a_unit_of_root_does_not_take_over_the_data_folder() -> None:
    """Systemd gives a StateDirectory with all its files to the user of the unit that it starts."""
    folders = re.findall(r"(\w+Directory)=duty", (SERVERS / "duty-.service.d" / "common.conf").read_text("utf-8"))
    assert folders == ["StateDirectory", "LogsDirectory"]
    assert folders == re.findall(r"(\w+)=\n", (SERVERS / "duty-proxy.service.d" / "root.conf").read_text("utf-8"))


def test_the_backup_begins_well_before_the_pruning() -> None:
    timer = (SERVERS / "duty-backup.timer").read_text("utf-8")
    assert f"\nOnCalendar={NIGHT - 2:02}:00 {settings.TIME_ZONE}\n" in timer


class Site(BaseHTTPRequestHandler):
    """Stands for the site: says which port was asked, and what the proxy told."""

    download_sent = threading.Event()

    def do_GET(self) -> None:
        told = [self.server.server_port, *(self.headers[name] for name in ("Host", "X-Forwarded-Proto"))]  # type: ignore[attr-defined]
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = " ".join(map(str, told)).encode()
        if self.path.endswith("/slips/"):
            body = bytes(80_000_000)  # more than nginx keeps in memory
        elif self.path == "/download/":
            body = bytes(30_000_000)
        self.send_response(404 if self.path.endswith(f"/unknown-to-{told[0]}") else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
        if self.path == "/download/":
            self.download_sent.set()

    do_POST = do_GET  # noqa: N815

    def log_message(self, *_facts: object) -> None:
        pass


@pytest.fixture
def proxy(tmp_path: Path) -> Iterator[tuple[str, list[ThreadingHTTPServer]]]:
    """The real nginx with our site, on free ports, without encryption: its address, and the programs behind it."""
    need("nginx")
    behind = [ThreadingHTTPServer(("127.0.0.1", 0), Site) for _ in range(2)]
    for server in behind:
        threading.Thread(target=server.serve_forever, daemon=True).start()
    port, ports = free_port(), [server.server_port for server in behind]
    site = re.sub(r"server {\n    listen 80;.+?\n}\n", "", (SERVERS / "nginx.conf").read_text("utf-8"), flags=re.DOTALL)
    site = re.sub(r"ssl_certificate.+;", "", site).replace("443 ssl", f"127.0.0.1:{port}")
    site = site.replace("127.0.0.1:8000", f"127.0.0.1:{ports[0]}").replace("127.0.0.1:8001", f"127.0.0.1:{ports[1]}")
    folders = "".join(
        f"{name}_temp_path {tmp_path}/{name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    (tmp_path / "nginx.conf").write_text(
        f"error_log {tmp_path}/error.log info; pid {tmp_path}/pid; daemon off; events {{}}"
        f"http {{ access_log {tmp_path}/access.log; {folders} {site} }}"
    )
    nginx = subprocess.Popen([NGINX, "-e", tmp_path / "error.log", "-c", tmp_path / "nginx.conf"])
    wait_until_answers(port, nginx)
    yield f"http://127.0.0.1:{port}", behind
    nginx.terminate()
    nginx.wait()
    for server in behind:
        server.shutdown()
        server.server_close()


@pytest.mark.needs("nginx")
def test_the_proxy_leads_the_vote_to_its_own_program_and_keeps_nothing_of_it(
    proxy: tuple[str, list[ThreadingHTTPServer]], tmp_path: Path
) -> None:
    home, behind = proxy
    pages, vote = (server.server_port for server in behind)

    def ask(path: str, body: bytes | None = None) -> str:
        with urllib.request.urlopen(home + path, body, timeout=10) as answer:  # noqa: S310 - the proxy of this test
            return str(answer.read().decode())

    host = home.removeprefix("http://")
    assert ask("/sign-in/") == f"{pages} {host} http"
    assert ask("/say/secret-poll/", b"m") == ask("/look-up/?code=secret-poll") == f"{pages} {host} http"
    assert ask("/v/secret-poll/", b"m" * 300_000) == f"{vote} {host} http"
    with pytest.raises(urllib.error.HTTPError) as refused:
        ask("/v/secret-poll/", b"m" * 600_000)
    refused.value.close()
    behind[1].shutdown()
    behind[1].socket.close()
    assert ask("/v/secret-poll/", b"m") == f"{pages} {host} http", "nobody notices that the vote's program starts anew"
    kept = "".join(file.read_text("utf-8") for file in tmp_path.rglob("*") if file.is_file())
    assert "secret-poll" not in kept
    assert "mmm" not in kept


@pytest.mark.needs("nginx")
def test_the_ballot_page_needs_nothing_from_the_program_of_the_pages(
    proxy: tuple[str, list[ThreadingHTTPServer]],
) -> None:
    def port_of(path: str) -> int:
        with urllib.request.urlopen(proxy[0] + path, timeout=10) as answer:  # noqa: S310 - the proxy of this test
            return int(answer.read().split()[0])

    pages, vote = (server.server_port for server in proxy[1])
    page = render_to_string("voting/vote.html", {"form": {"open": True, "code": "poll"}})
    files = re.findall(r'"(/static/[^"#]+)', page)
    assert "/static/voting/seal.js" in files
    assert {port_of(file) for file in files} == {vote}
    assert port_of(f"/static/config/unknown-to-{vote}") == pages, "a new file during an upgrade"


@pytest.mark.needs("nginx")
def test_the_proxy_explains_its_errors_in_both_languages(proxy: tuple[str, list[ThreadingHTTPServer]]) -> None:
    def error(path: str, length: int = 0) -> str:
        with closing(HTTPConnection(proxy[0].removeprefix("http://"), timeout=10)) as line:
            line.request("POST", path, headers={"Content-Length": str(length)})
            answer = line.getresponse()
            assert answer.getheader("Content-Type") == "text/html; charset=utf-8"
            return f"{answer.status} {answer.read().decode()}"

    for server in proxy[1]:
        server.shutdown()
        server.socket.close()
    assert re.match(r"502 .+没有响应.+not responding", error("/static/voting/vote.js"))
    assert re.match(r"413 .+文件过大.+too large", error("/meet/station/", 30_000_000))
    with ExitStack() as uploads:
        for _ in range(40):
            upload = uploads.enter_context(closing(HTTPConnection(proxy[0].removeprefix("http://"), timeout=10)))
            upload.request("POST", "/meet/station/", headers={"Content-Length": "2000000", "Expect": "100-continue"})
            assert b" 100 " in upload.sock.recv(99)
        assert re.match(r"429 .+人数较多.+busy", error("/meet/station/", 2_000_000))


def paths(resolver: URLResolver, prefix: str = "/") -> Iterator[str]:
    for entry in resolver.url_patterns:
        path = prefix + re.sub(r"<.+?>", "secret", str(entry.pattern))
        yield from paths(entry, path) if isinstance(entry, URLResolver) else [path]


@pytest.mark.needs("nginx")
@pytest.mark.slow
def test_no_page_reaches_a_log_or_a_temporary_file_of_the_proxy(
    proxy: tuple[str, list[ThreadingHTTPServer]], tmp_path: Path
) -> None:
    """Nginx unlinks such files at once: only the time of their folder shows them."""
    folders = [tmp_path / "proxy", tmp_path / "client_body"]
    for folder in folders:
        os.utime(folder, (0, 0))
    for path, body in (("/votes/poll/slips/", b"m"), ("/meet/station/", bytes(20_000_000))):
        with urllib.request.urlopen(proxy[0] + path, body, timeout=10) as answer:  # noqa: S310 - the proxy of this test
            threading.Event().wait(0.5)  # a slow line
            answer.read()
    for server in proxy[1]:  # from here on, each request is a case for the error log, too
        server.shutdown()
        server.socket.close()
    for path in paths(get_resolver()):
        with pytest.raises(urllib.error.HTTPError, match="502") as refused:
            urllib.request.urlopen(proxy[0] + path, bytes(50_000), timeout=10)  # noqa: S310 - as above
        refused.value.close()
    assert [log.name for log in tmp_path.glob("*.log") if "POST" in log.read_text("utf-8")] == []
    assert [folder.name for folder in folders if folder.stat().st_mtime] == []


@pytest.mark.needs("nginx")
def test_a_slow_download_does_not_occupy_the_site(proxy: tuple[str, list[ThreadingHTTPServer]]) -> None:
    with urllib.request.urlopen(f"{proxy[0]}/download/", timeout=10):  # noqa: S310 - the proxy of this test
        assert Site.download_sent.wait(10)
