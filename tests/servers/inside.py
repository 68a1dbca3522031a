"""What the drill does inside the server that was just set up, with Debian's own Python."""

import contextlib
import re
import resource
import socket
import ssl
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path

SITE = "npc.example.org"
SOURCE = "/root/source"
OFFICE = ("青禾镇人大", "--level", "town", "--term", "19", "--since", "2026-01-01", "--administrator", "miao")
ANY_CERTIFICATE = ssl._create_unverified_context()  # noqa: S323 - its own, just made


def run(*command: str, fails: bool = False, typed: str = "") -> str:
    begun = time.monotonic()
    done = subprocess.run(
        command, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, input=typed
    )
    sys.stdout.write(f"{' '.join(command)}: {time.monotonic() - begun:.0f} s\n")
    if bool(done.returncode) != fails:
        sys.exit(done.stdout)
    return done.stdout


def ask() -> int:
    request = urllib.request.Request("https://127.0.0.1/sign-in/", headers={"Host": SITE})
    try:
        with urllib.request.urlopen(request, timeout=30, context=ANY_CERTIFICATE) as answer:  # noqa: S310 - as above
            return int(answer.status)
    except urllib.error.HTTPError as refused:
        return refused.code
    except OSError:
        return 0


@contextlib.contextmanager
def asked_meanwhile() -> Iterator[None]:
    """People go on using the site: whatever happens to it, each of them gets a page."""
    over, statuses = threading.Event(), []

    def go_on() -> None:
        while not over.wait(0.05):
            statuses.append(ask())

    thread = threading.Thread(target=go_on, daemon=True)
    thread.start()
    yield
    over.set()
    thread.join()
    sys.stdout.write(f"asked {len(statuses)} times meanwhile: {set(statuses)}\n")
    if set(statuses) != {200}:
        sys.exit("somebody got no page")


def proxy_forgets() -> None:
    """A vote is over: nginx keeps no process that has seen its ballots."""
    proxy = Path("/run/nginx.pid").read_text().strip()
    workers = Path(f"/proc/{proxy}/task/{proxy}/children")
    seen, deadline = set(workers.read_text().split()), time.monotonic() + 60
    Path("/var/lib/duty/vote-over").write_text("")
    while seen & set(workers.read_text().split()):
        if time.monotonic() > deadline:
            sys.exit("nginx remembers the ballots")
        time.sleep(1)


def broken_upgrade_is_undone() -> None:
    """The new version listens on its port, but never becomes ready."""
    good = Path("/opt/duty").readlink()
    with Path(SOURCE, "workflows/health.py").open("a") as health:
        health.write("is_short_of_room = lambda: True\n")
    with asked_meanwhile():
        output = run("duty", "upgrade", SOURCE, fails=True)
        run("duty", "back")
    if "duty-pages is not ready" not in output or Path("/opt/duty").readlink() != good:
        sys.exit(f"it did not return to the version that worked: {output}")


def reload_replaces_workers() -> None:
    def workers() -> set[str]:
        found = set()
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if f"PPid:\t{granian}\n" in (process / "status").read_text():
                    found.add(process.name)
        return found

    granian = run("systemctl", "show", "--value", "-p", "MainPID", "duty-pages").strip()
    old, deadline = workers(), time.monotonic() + 120
    with asked_meanwhile():
        run("systemctl", "reload", "duty-pages")
        while len(old - workers()) < 4:
            if time.monotonic() > deadline:
                sys.exit("the four workers were not replaced")
            time.sleep(1)


def query(statement: str) -> str:
    return subprocess.check_output(["runuser", "-u", "duty", "--", "psql", "-tAc", statement], text=True).strip()


def wait_for_sweep() -> None:
    deadline = time.monotonic() + 120
    while not query("SELECT 1 FROM core_lastrun, core_job WHERE name = 'sweep' AND state = 'done'"):
        if time.monotonic() > deadline:
            sys.exit("the background work does not run")
        time.sleep(1)


def laptop_moves_in() -> None:
    laptop = ("env", "DATA_DIR=/srv/old", "/opt/duty/.venv/bin/python", "/opt/duty/manage.py")
    run(*laptop, "migrate")
    run(*laptop, "create_congress", "laptop", *OFFICE)
    run("chown", "-R", "duty:", "/srv/old")
    wait_for_sweep()
    run("duty", "manage", "move_data", "--from", "/srv/old")
    run("duty", "manage", "create_congress", "qinghe", *OFFICE)


def backup_is_restored() -> None:
    """Into a running site with a new database, with the key that the installation showed."""
    run("systemctl", "start", "duty-backup")
    [backup] = Path("/var/backups/duty").iterdir()
    [key] = re.findall(r"AGE-SECRET-KEY-\w+", Path("/root/drill.log").read_text())
    run("runuser", "-u", "postgres", "--", "dropdb", "--force", "duty")
    run("runuser", "-u", "postgres", "--", "createdb", "--owner", "duty", "duty")
    run("duty", "manage", "migrate")
    wait_for_sweep()
    run("duty", "manage", "restore", str(backup), typed=key)
    backup.unlink()
    if query("SELECT count(*) FROM roster_congress") != "2" or ask() != 200:
        sys.exit("the backup was not restored")


def proxy_holds_a_city(phones: int = 16_000) -> None:
    """All are in the middle of a request at the same time, and each gets its answer."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (phones + 100, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    with contextlib.ExitStack() as stack:
        lines = []
        for _ in range(phones):
            lines.append(stack.enter_context(socket.create_connection(("127.0.0.1", 80), timeout=10)))
            lines[-1].sendall(f"GET / HTTP/1.1\r\nHost: {SITE}\r\n".encode())
        if ask() != 200:
            sys.exit("nginx has no connection left for a page")
        for line in lines:
            line.sendall(b"\r\n")
            if b" 301 " not in line.recv(999):
                sys.exit("nginx dropped a connection")
    sys.stdout.write(f"nginx held {phones} connections\n")


def make_next_version() -> None:
    """It has one more migration, one more service, and another site for nginx."""
    migrations, servers = Path(SOURCE, "evaluation/work/library/migrations"), Path(SOURCE, "deploy/servers")
    last = (migrations / "max_migration.txt").read_text().strip()
    (migrations / "max_migration.txt").write_text("9999_added\n")
    (migrations / "9999_added.py").write_text(
        "from django.db import migrations\n"
        "class Migration(migrations.Migration):\n"
        f"    dependencies = [('library', '{last}')]\n"
        "    operations = [migrations.RunSQL('CREATE TABLE added (id integer)')]\n"
    )
    (servers / "duty-added.service").write_text(
        "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n"
    )
    with (servers / "nginx.conf").open("a") as site:
        site.write("# added\n")


def expect_next_version(*, running: bool) -> None:
    """Its table stays after the way back."""
    query("SELECT * FROM added")
    run("systemctl", "is-active", "duty-added", fails=not running)
    run("systemctl", "is-enabled", "duty-added", fails=not running)
    if (b"# added" in Path("/etc/nginx/sites-enabled/duty.conf").read_bytes()) != running:
        sys.exit("nginx has the site of another version")


def main() -> None:
    laptop_moves_in()
    if ask() != 200:
        sys.exit("the site does not answer")
    proxy_holds_a_city()
    reload_replaces_workers()
    backup_is_restored()
    first = Path("/opt/duty").readlink()
    make_next_version()
    with asked_meanwhile():
        run("duty", "upgrade", SOURCE)
    if Path("/opt/duty").readlink() == first or not list(Path("/var/backups/duty").iterdir()):
        sys.exit("it was not upgraded, or not backed up before")
    expect_next_version(running=True)
    with asked_meanwhile():
        run("duty", "back")
    if Path("/opt/duty").readlink() != first:
        sys.exit("it did not go back")
    expect_next_version(running=False)
    broken_upgrade_is_undone()
    proxy_forgets()
    for unit in ("pages", "vote", "worker", "sender", "sweeper", "beat", "backup.timer"):
        run("systemctl", "is-active", f"duty-{unit}")  # asked for several, it is content with one
    sys.stdout.write("The server was set up, upgraded, set back, backed up and restored.\n")


main()
