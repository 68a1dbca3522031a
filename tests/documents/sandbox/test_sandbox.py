"""The sandbox itself: what its process prints, what it gives up, how it finds its way in old Word files."""

import io
import json
import os
import resource
import select
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from documents import isolation
from documents.sandbox import FileError
from documents.sandbox import __main__ as sandbox
from documents.sandbox.compound import Compound
from documents.sandbox.limits import MEGABYTE
from tests.documents.compoundfiles import SECTOR, compound
from tests.documents.wordfiles import docx, paragraph


def printed(data: bytes, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Any:
    monkeypatch.setattr(sandbox, "apply_limits", lambda memory, seconds: None)  # this process needs its memory still
    monkeypatch.setattr(sys, "stdin", SimpleNamespace(buffer=io.BytesIO(data)))
    sandbox.main()
    return json.loads(capsys.readouterr().out)


def test_it_prints_what_it_read(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    assert printed(docx(paragraph("正文")), monkeypatch, capsys) == {
        "kind": "docx",
        "paragraphs": ["正文"],
        "rows": [],
        "special_text": {},
    }
    assert printed("一\r\n二".encode("gb18030"), monkeypatch, capsys)["paragraphs"] == ["一", "二"]
    assert printed(compound("WordDocument"), monkeypatch, capsys) == {"kind": "doc"}
    assert printed(compound("MatOST"), monkeypatch, capsys) == {"kind": "wps"}


def test_it_prints_a_fault(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    assert printed(b"%PDF-", monkeypatch, capsys) == {"error": "reading.wrong_kind", "facts": {"kind": "PDF"}}


@pytest.mark.parametrize("error", [MemoryError, RecursionError])
def test_it_says_when_it_ran_out(
    error: type[Exception], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def exhausted(data: bytes) -> dict[str, object]:
        raise error

    monkeypatch.setattr(sandbox, "read_file", exhausted)
    assert printed(b"x", monkeypatch, capsys)["error"] == "reading.too_demanding"


def test_a_launched_program_has_the_limits() -> None:
    launch = (sys.executable, "-m", "documents.sandbox.limits", str(512 * MEGABYTE), "7")
    asked = ", ".join(f"*r.getrlimit(r.RLIMIT_{name})" for name in ("AS", "CPU", "CORE"))
    show = f"import resource as r; print({asked})"
    status, output = isolation.run((*launch, sys.executable, "-c", show), stdin=b"", seconds=20)
    assert (status, output.split()) == (0, [*[str(512 * MEGABYTE).encode()] * 2, b"7", b"8", b"0", b"0"])


def test_memory_beyond_the_limit_is_not_given() -> None:
    launch = (sys.executable, "-m", "documents.sandbox.limits", str(256 * MEGABYTE), "20")
    status, _ = isolation.run((*launch, sys.executable, "-c", "bytearray(300 * 2**20)"), stdin=b"", seconds=20)
    assert status != 0
    assert resource.getrlimit(resource.RLIMIT_AS)[0] == resource.RLIM_INFINITY  # of this process: untouched


@pytest.mark.slow
def test_work_beyond_the_limit_is_ended() -> None:
    launch = (sys.executable, "-m", "documents.sandbox.limits", str(512 * MEGABYTE), "1")
    status, _ = isolation.run((*launch, sys.executable, "-c", "while True: pass"), stdin=b"", seconds=60)
    assert status < 0


@pytest.mark.slow
def test_what_a_program_started_ends_with_it(tmp_path: Path) -> None:
    """A grandchild keeps one end of a pipe; the pipe ends when the grandchild does.

    Where the system gives a family of its own, not even a poll of its own saves it.
    """
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    ours = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    away = f"stderr=open({str(pipe)!r}, 'w'), start_new_session={isolation.can_isolate()}"
    nursery = f"import subprocess; subprocess.Popen(['sleep', '300'], {away}).wait()"
    with pytest.raises(TimeoutError):
        isolation.run((*isolation.isolated(), sys.executable, "-c", nursery), stdin=b"", seconds=3)
    poll = select.poll()
    poll.register(ours, select.POLLHUP)
    assert poll.poll(20_000) == [(ours, select.POLLHUP)]  # there was a writer, and it is gone
    os.close(ours)


@pytest.mark.parametrize("length", [8, SECTOR, 2 * SECTOR + 100, 3 * SECTOR + 5])
def test_a_compound_file_that_was_cut_off_is_called_damaged(length):
    with pytest.raises(FileError, match="damaged"):
        Compound(compound("WordDocument")[:length]).word_is_encrypted()


@pytest.mark.parametrize(
    ("name", "embedded", "answer"),
    [
        ("WordDocument", "Workbook", {"kind": "doc"}),
        ("Workbook", "WordDocument", {"error": "reading.wrong_kind", "facts": {"kind": "Excel"}}),
        ("WordDocument", "VBA", {"error": "reading.macros", "facts": {}}),
    ],
)
def test_an_embedded_object_counts_only_for_its_macros(name, embedded, answer, monkeypatch, capsys):
    assert printed(compound(name, embedded=embedded), monkeypatch, capsys) == answer
