"""All that differs between Linux and Windows: locked files, groups of processes, limits. Nothing else asks which it is.

Each function has its twin for Windows; `tests/windows` runs the product with the Linux half taken away, and
`make windows` under Wine.
"""

import ctypes
import os
import signal
import struct
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from io import IOBase
from pathlib import Path
from tempfile import mkstemp
from typing import Any, Final
from weakref import WeakKeyDictionary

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
"""Arguments of Popen: Ctrl-C does not reach the process."""

_PAUSE: Final = 0.01  # seconds between two tries to lock, where the system cannot wait by itself
_STANDARD_INPUT: Final = -10
_QUICK_EDIT: Final = 0x40
_EXTENDED_FLAGS: Final = 0x80  # without it Windows leaves QuickEdit as it is
_VOLUME_DISK_EXTENTS: Final = 0x560000  # IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS
_jobs: Final[WeakKeyDictionary[subprocess.Popen[bytes], Any]] = WeakKeyDictionary()  # Windows' Job Objects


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


def start_group(command: Sequence[str], **arguments: Any) -> subprocess.Popen[bytes]:
    """Popen for a process that Ctrl-C does not reach, and that `end_group` ends with all that it started.

    On Windows they also end with this process, however that ends.
    """
    process = subprocess.Popen(command, **arguments, **OWN_GROUP)  # noqa: S603 - the caller's own command
    if not UNIX and (job := _job_around(process.pid)):
        _jobs[process] = job
    return process


def _job_around(pid: int) -> Any:
    """A job that holds the process and its later children; None where Windows allows none."""
    try:
        import win32api  # type: ignore[import-untyped]  # noqa: PLC0415 - exists on Windows only
        import win32con  # type: ignore[import-untyped]  # noqa: PLC0415 - as above
        import win32job  # type: ignore[import-untyped]  # noqa: PLC0415 - as above
    except ImportError:
        return None
    try:
        job = win32job.CreateJobObject(None, "")
        limits = win32job.QueryInformationJobObject(job, win32job.JobObjectExtendedLimitInformation)
        limits["BasicLimitInformation"]["LimitFlags"] |= win32job.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
        win32job.SetInformationJobObject(job, win32job.JobObjectExtendedLimitInformation, limits)
        rights = win32con.PROCESS_SET_QUOTA | win32con.PROCESS_TERMINATE
        win32job.AssignProcessToJobObject(job, win32api.OpenProcess(rights, 0, pid))
    except win32api.error:
        return None
    return job


def ask_to_end(process: subprocess.Popen[bytes]) -> None:
    """Let a process end its children in order. Windows cannot ask, and would end it alone: there all end at once."""
    if UNIX:
        process.terminate()
    else:
        end_group(process)


def end_group(process: subprocess.Popen[bytes]) -> None:
    """End a process of `start_group`, and all that it started."""
    if not UNIX:
        _end_on_windows(process)
        return
    with suppress(ProcessLookupError, PermissionError):  # all have ended
        os.killpg(process.pid, signal.SIGKILL)


def _end_on_windows(process: subprocess.Popen[bytes]) -> None:
    if job := _jobs.get(process):
        import win32job  # noqa: PLC0415 - exists on Windows only

        win32job.TerminateJobObject(job, 1)
    elif process.poll() is None:  # taskkill finds the children of a living process only
        subprocess.run(["taskkill", "/F", "/T", "/PID", str(process.pid)], capture_output=True, check=False)  # noqa: S603, S607


def apply_limits(*, memory: int, seconds: int, file_size: int) -> None:
    """Limit this process and all that it starts, for good. On Windows only memory: the caller watches the time."""
    if not UNIX:
        _join_limited_job(memory)
        return
    resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds + 1))
    resource.setrlimit(resource.RLIMIT_FSIZE, (file_size, file_size))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def allow_open_files(wanted: int) -> int:
    """Let this process and all that it starts open so many files. Returns how many of them the system allows."""
    if not UNIX:  # Windows does not count sockets
        return wanted
    current, highest = resource.getrlimit(resource.RLIMIT_NOFILE)
    allowed = wanted if highest == resource.RLIM_INFINITY else min(wanted, highest)
    if current != resource.RLIM_INFINITY and current < allowed:
        resource.setrlimit(resource.RLIMIT_NOFILE, (allowed, highest))
    return allowed


def _join_limited_job(memory: int) -> None:
    """Windows keeps a job and its limits for as long as a process is in it. Where it allows none, files still open."""
    try:
        import win32api  # noqa: PLC0415 - exists on Windows only
        import win32job  # noqa: PLC0415 - as above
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


def is_open_to_all(folder: Path) -> bool:
    """Whether every account may look into it. False on Windows, where the mode says nothing about that."""
    return UNIX and bool(folder.stat().st_mode & 0o007)


def windows_share(path: Path) -> str:
    """Return the network share that holds a resolved path on Windows; nothing for a local drive."""
    return path.drive if path.drive.startswith("\\\\") else ""


def windows_disks(path: Path) -> frozenset[str]:
    """Return the numbers of the disks under a resolved path on Windows; none if Windows does not say."""
    try:
        import win32file  # type: ignore[import-untyped]  # noqa: PLC0415 - exists on Windows only
    except ImportError:
        return frozenset()
    try:
        volume = win32file.GetVolumeNameForVolumeMountPoint(win32file.GetVolumePathName(str(path))).rstrip("\\")
        sharing = win32file.FILE_SHARE_READ | win32file.FILE_SHARE_WRITE
        # asks for no access, so it needs no administrator
        with closing(win32file.CreateFile(volume, 0, sharing, None, win32file.OPEN_EXISTING, 0, None)) as handle:
            answer = bytes(win32file.DeviceIoControl(handle, _VOLUME_DISK_EXTENTS, None, 1024))
    except win32file.error:
        return frozenset()
    (count,) = struct.unpack_from("<I", answer)  # then extents of 24 bytes, each beginning with its disk's number
    return frozenset(str(struct.unpack_from("<I", answer, 8 + 24 * index)[0]) for index in range(count))


def sync_folder(folder: Path) -> None:
    """Have the system write the names of new and deleted files to the disk. Windows does so by itself."""
    if UNIX:
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)


def write_whole(file: Path, content: bytes) -> None:
    """For keys: readable by nobody else, and after a full disk or a power cut either whole or as it was before."""
    handle, name = mkstemp(dir=file.parent, prefix=f"{file.name}.", suffix=".part")
    try:
        with os.fdopen(handle, "wb") as unfinished:
            unfinished.write(content)
            unfinished.flush()
            os.fsync(handle)
        Path(name).replace(file)
    finally:
        Path(name).unlink(missing_ok=True)
    sync_folder(file.parent)


@contextmanager
def without_quick_edit() -> Iterator[None]:
    """In Windows' console a click starts a selection, and every program that writes there waits until it ends."""
    kernel = getattr(getattr(ctypes, "windll", None), "kernel32", None)
    if kernel is None:
        yield
        return
    kernel.GetStdHandle.restype = ctypes.c_void_p
    console, mode = ctypes.c_void_p(kernel.GetStdHandle(_STANDARD_INPUT)), ctypes.c_ulong()
    if is_console := kernel.GetConsoleMode(console, ctypes.pointer(mode)):
        kernel.SetConsoleMode(console, (mode.value | _EXTENDED_FLAGS) & ~_QUICK_EDIT)
    try:
        yield
    finally:
        if is_console:
            kernel.SetConsoleMode(console, mode.value)
