"""start.sh, where Python itself cannot run and so cannot say why."""

import shutil
import subprocess
from pathlib import Path

import pytest

from config.places import ROOT


def script(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f"#!/bin/sh\n{text}\n")
    file.chmod(0o755)
    return file


@pytest.mark.parametrize(
    ("fault", "mode", "shown_by", "sentence"),
    [
        ("version GLIBC_2.28 not found", 0o755, "zenity", "需要 glibc 2.28"),
        ("Exec format error", 0o755, "kdialog", "处理器"),
        ("Permission denied", 0o644, "xdg-open", "没有执行权限"),
    ],
)
def test_a_python_that_cannot_run_is_told_on_the_desktop(tmp_path, fault, mode, shown_by, sentence):
    folder, tools = tmp_path / "人大 A&B", tmp_path / "tools"
    script(folder / "python" / "bin" / "python3", f"echo {fault} >&2; exit 1").chmod(mode)
    shutil.copy(ROOT / "deploy" / "linux" / "start.sh", folder)
    shutil.copytree(ROOT / "config" / "desktop", folder / "app" / "config" / "desktop")
    script(tools / shown_by, 'cat "$1"' if shown_by == "xdg-open" else 'echo "$@"')
    for name in ("sh", "cat", "dirname", "mktemp", "uname"):
        (tools / name).symlink_to(shutil.which(name))
    session = {"PATH": str(tools), "DISPLAY": "none", "TMPDIR": str(tmp_path)}
    ended = subprocess.run([folder / "start.sh"], env=session, capture_output=True, text=True, check=False)
    assert (ended.returncode, sentence in ended.stdout) == (1, True)
    assert fault in Path(ended.stdout.partition("详细记录：")[2].strip()).read_text()
