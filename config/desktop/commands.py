"""Runs a command of the product without a window, keeps what it says in a log, and finds the reason of a failure."""

import os
import re
import signal
import subprocess
from collections import deque
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from threading import Thread
from time import strftime
from typing import IO, Final

from config.places import ROOT
from config.serving.programs import PYTHON

LOG: Final = "start.log"  # in the data folder
_LONGEST_LOG: Final = 5 * 2**20  # bytes; then it is kept as start.old, in place of the one before
_SENTENCE: Final = re.compile(r"(?:^|/ )((?:(?! / ).)*[一-鿿](?:(?! / ).)*。)$")
_POINTS_UPWARD: Final = "原因见上方"
_UNEXPECTED: Final = "程序遇到意外错误，或被安全软件拦截。请把详细记录交给技术人员。"


def command_line(*arguments: str) -> list[str]:
    """Never by pythonw.exe: without a console, hidden or not, every program that it starts would open a window."""
    python, *options = PYTHON
    return [python.replace("pythonw.exe", "python.exe"), *options, "-m", "config", *arguments]


def environment_for(folder: Path) -> dict[str, str]:
    return os.environ | {"DATA_DIR": str(folder), "PYTHONUNBUFFERED": "1"}


def reason_in(errors: Iterable[str]) -> str:
    """Return the Chinese half of the last messages. Without any, the last line in English is named."""
    lines = [line.strip() for line in errors if line.strip() and _POINTS_UPWARD not in line]
    lines = [line.removeprefix("CommandError: ") for line in lines if "the lines above" not in line]
    sentences = [match[1] for line in lines if (match := _SENTENCE.search(line))]
    return "\n".join(dict.fromkeys(sentences[-3:] or [_UNEXPECTED, *(line[:300] for line in lines[-1:])]))


class Logged:
    """A command that has been started on a data folder. It goes on if the disk has no room for its log."""

    def __init__(self, folder: Path, *arguments: str, log: Path) -> None:
        self.log = log
        self._errors: deque[str] = deque(maxlen=40)
        with suppress(OSError):
            if log.stat().st_size > _LONGEST_LOG:
                log.replace(log.with_suffix(".old"))
        self._write(f"\n{strftime('%Y-%m-%d %H:%M:%S')} {' '.join(arguments)}\n".encode())
        self.process = subprocess.Popen(  # noqa: S603 - our own command
            command_line(*arguments),
            cwd=ROOT,
            env=environment_for(folder),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )
        pipes = (self.process.stdout, self.process.stderr)
        self._readers = [Thread(target=self._read, args=[pipe], daemon=True) for pipe in pipes]
        for reader in self._readers:
            reader.start()

    def failure(self) -> str:
        """Wait for its end. Return why it failed and where its log is; empty if it ended well, or was told to."""
        status = self.process.wait()
        for reader in self._readers:
            reader.join(timeout=5)  # a program that it left behind may hold the pipe
        if status in {0, -signal.SIGTERM, -signal.SIGINT}:
            return ""
        return f"{reason_in(list(self._errors))}\n\n详细记录：{self.log}"

    def _read(self, pipe: IO[bytes]) -> None:
        with pipe:
            for line in pipe:
                self._write(line)
                if pipe is self.process.stderr:
                    self._errors.append(line.decode(errors="replace"))

    def _write(self, line: bytes) -> None:
        with suppress(OSError), self.log.open("ab") as log:
            log.write(line)
