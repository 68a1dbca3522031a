"""A few long-running programs kept alive by one parent, and stopped together."""

import shutil
import signal
import subprocess
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from types import FrameType

from config.places import ROOT
from documents.portable import STOP_SIGNALS, ask_to_end, end_group, start_group

PATIENCE = 15  # seconds between asking a program to stop and making it
CRASHES = 5  # so many
WITHIN = 60  # in so many seconds, and the supervisor gives up


class CannotKeepAlive(Exception):  # noqa: N818 - the supervisor's answer, worded for the console
    """A program ended again and again; the message names it."""


def guarded(command: Sequence[str]) -> list[str]:
    """With setpriv (util-linux): should the parent be killed -9, the program is told to stop."""
    return [*(["setpriv", "--pdeathsig", "TERM", "--"] if shutil.which("setpriv") else []), *command]


@dataclass
class Process:
    """One program. It is started in a session of its own: Ctrl-C reaches the parent only."""

    name: str
    command: Sequence[str]
    popen: subprocess.Popen[bytes] | None = None
    ends: deque[float] = field(default_factory=lambda: deque(maxlen=CRASHES))

    def start(self, environment: dict[str, str]) -> None:
        # `python -m` finds our modules from ROOT
        self.popen = start_group(guarded(self.command), cwd=ROOT, env=environment, stdin=subprocess.DEVNULL)

    def ended_too_often(self) -> bool:
        self.ends.append(time.monotonic())
        return len(self.ends) == CRASHES and self.ends[-1] - self.ends[0] < WITHIN


class Supervisor:
    """Starts its processes, restarts who crashes, and ends them all when it is asked to stop."""

    def __init__(
        self, processes: Sequence[Process], environment: dict[str, str], report: Callable[[str], object]
    ) -> None:
        self.processes = processes
        self.environment = environment
        self.report = report
        self.stopping = False

    def start(self) -> None:
        for number in STOP_SIGNALS:
            signal.signal(number, self._asked_to_stop)
        for process in self.processes:
            process.start(self.environment)

    def _asked_to_stop(self, _number: int, _frame: FrameType | None) -> None:
        self.stopping = True

    def watch(self, until: Callable[[], bool] = lambda: False) -> bool:
        """Watch until asked to stop, or until `until` holds, which is the answer.

        Raises CannotKeepAlive; the caller stops the others in any case.
        """
        while not self.stopping:
            if until():
                return True
            for process in self.processes:
                if process.popen is not None and process.popen.poll() is not None:
                    self._restart(process)
            time.sleep(0.2)
        return False

    def replace(self, processes: Sequence[Process], environment: dict[str, str]) -> None:
        """Go on with other command lines: one process after the other, so that each is away for a moment only."""
        for former, process in zip(self.processes, processes, strict=True):
            self._end([former])
            process.start(environment)
        self.processes, self.environment = processes, environment

    def exchange(self, name: str, successors: Sequence[Process]) -> None:
        """Others take the place of one that has done its work and is about to end."""
        for process in self.processes:
            if process.name == name and process.popen is not None:
                with suppress(subprocess.TimeoutExpired):
                    process.popen.wait(timeout=PATIENCE)
        self.end(name)
        self.processes = [process for process in self.processes if process.name != name]
        self.add(successors)

    def add(self, processes: Sequence[Process]) -> None:
        self.processes = [*self.processes, *processes]
        for process in processes:
            process.start(self.environment)

    def _restart(self, process: Process) -> None:
        status = None
        if process.popen:
            status = process.popen.returncode
            end_group(process.popen)  # what it may have left behind
        if process.ended_too_often():
            raise CannotKeepAlive(process.name)
        self.report(f"{process.name} ended (status {status}) and is started again / 程序意外退出，正在重新启动")
        process.start(self.environment)

    def end(self, name: str) -> None:
        self._end([process for process in self.processes if process.name == name])

    def stop(self) -> None:
        self._end(self.processes)

    def _end(self, processes: Sequence[Process]) -> None:
        """Ask everybody, wait, then insist."""
        for process in processes:
            if process.popen is not None and process.popen.poll() is None:
                ask_to_end(process.popen)
        deadline = time.monotonic() + PATIENCE
        for process in processes:
            if process.popen is None:
                continue
            try:
                process.popen.wait(timeout=max(0.1, deadline - time.monotonic()))
            except subprocess.TimeoutExpired:
                self.report(f"{process.name} does not stop and is ended")
            end_group(process.popen)
            process.popen.wait()
            process.popen = None  # its number may go to another program
