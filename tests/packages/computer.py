"""What the computers of the trial have in common: entries that are clicked, and a browser that notes what it opens."""

import re
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from threading import Thread

from config.places import ROOT
from tests.windows import clerk

DIST, WORK = ROOT / "dist", ROOT / "build" / "trial"
WITHIN = 1800  # seconds; qemu is twenty times slower than the processor
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}


def built(pattern):
    files = sorted(DIST.glob(pattern), key=lambda file: file.stat().st_mtime)
    if not files:
        raise SystemExit(f"There is no dist/{pattern}. First: make packages")
    return files[-1]


def wait_until(comes_true, what):
    deadline = time.monotonic() + WITHIN
    while not comes_true():
        assert time.monotonic() < deadline, f"not within {WITHIN} s: {what}"
        time.sleep(0.5)


def outcome(process, given=""):
    """Exit status and all that it said."""
    said = process.communicate(given.encode(), timeout=WITHIN)[0]
    return process.returncode, said.decode(errors="replace")


class Computer:
    """A subclass gives `click`, `start_python` and these paths, as the trial sees them."""

    name: str
    data: Path
    home: Path
    browser_notes: Path

    def done(self, step):
        sys.stdout.write(f"{time.strftime('%X')} ok  {self.name}: {step}\n")
        sys.stdout.flush()

    def opened(self):
        return self.browser_notes.read_text().split() if self.browser_notes.exists() else []

    def start(self):
        """Returns a clerk at the address that the browser was given."""
        before, said = len(self.opened()), []
        self.launcher = self.click("start")
        self.launcher.stdin.close()
        Thread(target=said.extend, args=(self.launcher.stdout,), daemon=True).start()
        wait_until(lambda: len(self.opened()) > before or self.has_given_up(), "the browser opens")
        assert len(self.opened()) > before, b"".join(said).decode(errors="replace")
        return clerk.Visitor(self.opened()[-1])

    def has_given_up(self):
        return self.launcher.poll() is not None

    def stop(self):
        assert outcome(self.click("stop"))[0] == 0
        wait_until(lambda: not self.pythons(), "every program ends")

    def python(self, *arguments, given=b""):
        process = self.start_python("-X", "utf8", *arguments)
        said = process.communicate(given, timeout=WITHIN)[0].decode(errors="replace")
        assert process.returncode == 0, said
        return said

    def pythons(self, word=""):
        """The trial has processes of its own, and one computer runs at a time."""
        running = set()
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                line = (process / "cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace")
                if re.search(r"python[/\\](bin/python3|pythonw?\.exe)", line) and word in line:
                    running.add(int(process.name))
        return running

    def log(self):
        return (self.data / "start.log").read_text(encoding="utf-8", errors="replace")
