"""All that differs between Linux and Windows: locked files, groups of processes, limits. Nothing else asks which it is.

Each function has its twin for Windows; `tests/windows` runs the product with the Linux half taken away.
"""

import os
import signal
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from io import IOBase
from pathlib import Path
from typing import Any, Final

try:
    import fcntl
    import resource
except ImportError:  # Windows has neither
    UNIX = False
else:
    UNIX = True

STOP_SIGNALS: Final = tuple(
    getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK") if hasattr(signal, name)
)
"""Ctrl-C, a request of the system, and the window of the program being closed."""

OWN_GROUP: Final[Mapping[str, Any]] = (
    {"start_new_session": True} if UNIX else {"creationflags": getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0)}
)
"""Arguments of Popen: Ctrl-C does not reach the process, and `end_group` ends it with all that it started."""

_PAUSE: Final = 0.01  # seconds between two tries to lock, where the system cannot wait by itself


@contextmanager
def locked(file: IOBase, *, wait: bool = True) -> Iterator[None]:
    """Hold a lock on an open file; it ends with the process, too.

    Raises BlockingIOError if it is taken and not to be waited for.
    """
    if UNIX:
        fcntl.flock(file, fcntl.LOCK_EX if wait else fcntl.LOCK_EX | fcntl.LOCK_NB)
        try:
            yield
        finally:
            fcntl.flock(file, fcntl.LOCK_UN)
        return
    while not _lock_first_byte(file):
        if not wait:
            raise BlockingIOError
        time.sleep(_PAUSE)
    try:
        yield
    finally:
        _unlock_first_byte(file)


def _lock_first_byte(file: IOBase) -> bool:
    import msvcrt  # noqa: PLC0415 - exists on Windows only

    file.seek(0)
    try:
        msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)  # type: ignore[attr-defined]
    except OSError:
        return False
    return True


def _unlock_first_byte(file: IOBase) -> None:
    import msvcrt  # noqa: PLC0415 - exists on Windows only

    file.seek(0)
    msvcrt.locking(file.fileno(), msvcrt.LK_UNLCK, 1)  # type: ignore[attr-defined]


def end_group(process: "subprocess.Popen[bytes]") -> None:
    """End a process that was started with OWN_GROUP, and all that it started."""
    if not UNIX:
        # Windows' own program: it ends the children, too
        subprocess.run(["taskkill", "/F", "/T", "/PID", str(process.pid)], capture_output=True, check=False)  # noqa: S603, S607
        return
    with suppress(ProcessLookupError, PermissionError):  # all have ended
        os.killpg(process.pid, signal.SIGKILL)


def apply_limits(*, memory: int, seconds: int, file_size: int) -> None:
    """Limit this process and all that it starts, for good. On Windows only memory: the caller watches the time."""
    if not UNIX:
        _join_limited_job(memory)
        return
    resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds + 1))
    resource.setrlimit(resource.RLIMIT_FSIZE, (file_size, file_size))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def _join_limited_job(memory: int) -> None:
    """Windows keeps a job and its limits for as long as a process is in it. Where it allows none, files still open."""
    try:
        import win32api  # type: ignore[import-untyped]  # noqa: PLC0415 - exists on Windows only
        import win32job  # type: ignore[import-untyped]  # noqa: PLC0415 - as above
    except ImportError:
        return
    with suppress(win32api.error):
        job = win32job.CreateJobObject(None, "")
        limits = win32job.QueryInformationJobObject(job, win32job.JobObjectExtendedLimitInformation)
        limits["BasicLimitInformation"]["LimitFlags"] |= win32job.JOB_OBJECT_LIMIT_JOB_MEMORY
        limits["JobMemoryLimit"] = memory
        win32job.SetInformationJobObject(job, win32job.JobObjectExtendedLimitInformation, limits)
        win32job.AssignProcessToJobObject(job, win32api.GetCurrentProcess())


def replace_process(command: Sequence[str]) -> None:
    """Go on as another program. On Windows it is a child, since the caller would not wait for a successor."""
    if UNIX:
        os.execvp(command[0], list(command))  # noqa: S606 - on purpose without a shell
    raise SystemExit(subprocess.run(command, check=False).returncode)  # noqa: S603 - the caller's own command


def sync_folder(folder: Path) -> None:
    """Have the system write the names of new and deleted files to the disk. Windows does so by itself."""
    if UNIX:
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)


def interface_address(asked: int, number: int, packed: bytes) -> bytes:
    """The system's answer about a network interface. Raises OSError for one without an address, and on Windows."""
    if not UNIX:
        raise OSError
    return fcntl.ioctl(asked, number, packed)
