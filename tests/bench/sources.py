"""The code that a benchmark compares: this one, and on request an earlier one."""

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path


@contextmanager
def sources(earlier: str = "") -> Iterator[list[Path]]:
    """Yield folders that each have their libraries in `.venv`. `earlier`: a commit, or a checkout that is set up."""
    if not earlier:
        yield [Path.cwd()]
    elif (Path(earlier) / "manage.py").is_file():
        yield [Path.cwd(), Path(earlier).resolve()]
    else:
        with tempfile.TemporaryDirectory() as folder:
            archive = subprocess.check_output(["git", "archive", earlier])
            subprocess.run(["tar", "-xC", folder], input=archive, check=True)
            subprocess.run(["make", "-s", "setup"], cwd=folder, check=True)
            yield [Path.cwd(), Path(folder)]


def manage(source: Path, command: str, environment: dict[str, str]) -> subprocess.Popen[bytes]:
    line = [source / ".venv/bin/python", "manage.py", command]
    return subprocess.Popen(line, cwd=source, env=environment, stdout=subprocess.DEVNULL)
