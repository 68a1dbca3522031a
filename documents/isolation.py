"""Runs programs on uploaded files in separate processes: without secrets, and without a network where possible."""

import functools
import os
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from documents.portable import end_group, start_group

ROOT: Final = Path(__file__).resolve().parents[1]
UNSHARE: Final = ("unshare", "--user", "--map-current-user", "--net", "--pid", "--fork", "--kill-child", "--")
"""New namespaces: no network interfaces, and all processes end with the first one."""


@functools.cache
def can_isolate() -> bool:
    """Whether this system allows new namespaces (many containers do not)."""
    if shutil.which(UNSHARE[0]) is None:
        return False
    return subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode == 0  # noqa: S603 - fixed


def isolated() -> tuple[str, ...]:
    """The beginning of a command that runs without a network; empty where the system does not allow it."""
    return UNSHARE if can_isolate() else ()


def minimal_environment(home: Path | None = None) -> Mapping[str, str]:
    """Environment variables without keys and database addresses."""
    return {
        "PATH": os.environ.get("PATH", os.defpath),
        "LANG": "C.UTF-8",
        "HOME": str(home or "/nonexistent"),
        "PYTHONDONTWRITEBYTECODE": "1",
        # without it no program starts on Windows
        **({"SYSTEMROOT": os.environ["SYSTEMROOT"]} if "SYSTEMROOT" in os.environ else {}),
    }


def run(command: Sequence[str], *, stdin: bytes, seconds: int, home: Path | None = None) -> tuple[int, bytes]:
    """Exit status and standard output. Afterwards the process and all that it started have ended.

    Raises TimeoutError.
    """
    with start_group(  # a fixed command; uploaded data is passed by standard input or as a file
        command,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        cwd=ROOT,
        env=minimal_environment(home),
    ) as process:
        try:
            output, _ = process.communicate(stdin, timeout=seconds)
        except subprocess.TimeoutExpired as expired:
            raise TimeoutError from expired
        finally:
            end_group(process)
    return process.returncode, output
