"""What `deploy/servers/duty` asks of the system, in a folder and with programs that only record their calls.

`make server` tries the same on a real Debian.
"""

import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest

SERVERS = Path(__file__).parents[2] / "deploy" / "servers"
PROGRAMS = dict.fromkeys(("apt-get", "curl", "id", "install", "openssl", "runuser", "systemctl", "systemd-run"), "") | {
    "date": 'wc -l <"$CALLS"',  # names the version
    "make": 'mkdir -p "$3/.venv/bin" && ln -s /bin/true "$3/.venv/bin/python"',
    "nginx": '! grep -q broken "$SITE_FILE"',
}


@dataclass
class Server:
    root: Path

    @property
    def site(self) -> Path:
        return self.root / "etc/nginx/sites-enabled/duty.conf"

    def source(self, name: str, *, package: str = "", nginx: str = "") -> Path:
        servers = shutil.copytree(SERVERS, self.root / name / "deploy" / "servers")
        script = re.sub(r"(?<![\w.])/(etc|opt|usr/local|var)/", rf"{self.root}/\1/", (servers / "duty").read_text())
        script = script.replace("(home|root|tmp)", "(none)")  # the folder of this test may lie in one of them
        (servers / "duty").write_text(script.replace("\nPACKAGES=(", f"\nPACKAGES=({package} "))
        with (servers / "nginx.conf").open("a") as site:
            site.write(nginx)
        return self.root / name

    def duty(self, *arguments: str | Path, script: str = "usr/local/sbin/duty") -> str:
        """The calls that it made, and what it printed."""
        calls = self.root / "calls"
        calls.touch()
        before = len(calls.read_text())
        environment = {"PATH": f"{self.root}/bin:{os.defpath}", "CALLS": str(calls), "SITE_FILE": str(self.site)}
        command = [self.root / script, *arguments]
        done = subprocess.run(command, env=environment, check=False, capture_output=True, text=True)
        assert done.returncode == 0, done.stderr
        return calls.read_text()[before:] + done.stderr


@pytest.fixture
def server(tmp_path: Path) -> Server:
    for folder in ("bin", "etc/nginx/sites-enabled", "etc/systemd/system", "usr/local/sbin"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "etc/nginx/nginx.conf").touch()
    for name, work in PROGRAMS.items():
        (tmp_path / "bin" / name).write_text(f'#!/bin/sh\necho {name} "$@" >>"$CALLS"\n{work}\n')
        (tmp_path / "bin" / name).chmod(0o700)
    server = Server(tmp_path)
    server.source("first")
    calls = server.duty("install", "renda.example.org", script="first/deploy/servers/duty")
    [enabled] = re.findall(r"systemctl enable --quiet (.+)", calls)
    services = {f"duty-{name}.service" for name in ("pages", "vote", "worker", "sender", "sweeper", "beat", "keys")}
    assert set(enabled.split()) == services | {"duty-backup.timer", "duty-proxy.path"}
    return server


@pytest.mark.slow
def test_an_upgrade_brings_packages_units_and_the_site_and_can_be_undone(server: Server) -> None:
    source, site = server.source("next", package="added-package", nginx="# added\n"), server.site.read_text()
    (source / "deploy/servers/duty-added.service").write_text("[Install]\n")
    units = server.root / "etc/systemd/system"
    (units / "duty-own.service").touch()
    calls = server.duty("upgrade", source)
    assert "apt-get install -y -q --no-install-recommends added-package\n" in calls
    assert re.findall(r"systemctl (\w+) .*duty-added", calls) == ["enable", "restart"]
    assert "systemctl reload nginx" in calls
    assert server.site.read_text() == f"{site}# added\n"

    assert re.findall(r"systemctl (.+) duty-added", server.duty("back")) == ["disable --quiet --now"]
    assert ((units / "duty-added.service").exists(), (units / "duty-own.service").exists()) == (False, True)
    assert server.site.read_text() == site


@pytest.mark.parametrize(("own", "new"), [("# mine\n", "# added\n"), ("", "broken\n")])
def test_an_upgrade_prints_the_changes_that_it_cannot_make_to_the_site(server: Server, own: str, new: str) -> None:
    site = server.site.read_text() + own
    server.site.write_text(site)
    calls = server.duty("upgrade", server.source("next", nginx=new))
    assert "was not updated" in calls
    assert f"\n+{new}" in calls
    assert "apt-get" not in calls
    assert server.site.read_text() == site


@pytest.mark.slow
def test_a_second_place_is_asked_for_until_one_is_chosen(server: Server) -> None:
    (drive := server.root / "other disk").mkdir()
    assert "duty second-place FOLDER" in server.duty("upgrade", server.source("next"))
    with pytest.raises(AssertionError, match="cannot be used"):
        server.duty("second-place", drive / "missing")
    assert f"back_up --second-place {drive}/duty\n" in server.duty("second-place", drive)
    allowed = server.root / "etc/systemd/system/duty-backup.service.d/second-place.conf"
    assert allowed.read_text() == f'[Service]\nReadWritePaths="-{drive}/duty"\n'
    assert "second-place" not in server.duty("upgrade", server.source("third"))
