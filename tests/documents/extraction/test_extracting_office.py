"""Files that LibreOffice converts."""

import io
import json
import socket
import sys
from pathlib import Path
from types import SimpleNamespace

import doc2docx
import pytest

from documents import isolation
from documents.conversion import libreoffice
from documents.extraction import __main__ as command
from documents.extraction import extract_text, reader
from documents.sandbox import old_word
from documents.sandbox.limits import PARSER_MEMORY, PARSER_SECONDS
from documents.wordcount import __main__ as counting
from tests.documents.compoundfiles import compound
from tests.documents.wordfiles import docx, paragraph, run
from tests.office import save_as
from tests.once import once

CELL = f"<w:tr><w:tc>{paragraph('表内')}</w:tc></w:tr>"
REPORT = docx(
    paragraph("述职报告"),
    paragraph("一年来，提出3件建议——均已办结。"),
    f"<w:tbl><w:tblPr/><w:tblGrid><w:gridCol w:w='3000'/></w:tblGrid>{CELL}</w:tbl>",
    paragraph("末段", f"<w:ins w:id='1' w:author='a'>{run('新增')}</w:ins>"),
)


def _convert(folder: Path) -> None:
    (folder / "report.docx").write_bytes(REPORT)
    for ending in ("doc", "odt"):
        save_as(ending, folder / "report.docx", into=folder)


@pytest.fixture(scope="session")
def converted(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The report as .doc and .odt, made by LibreOffice itself."""
    return once(tmp_path_factory, "converted", _convert)


@pytest.mark.needs("libreoffice")
@pytest.mark.slow
@pytest.mark.parametrize("ending", ["doc", "odt"])
def test_a_converted_file_counts_as_its_docx(converted: Path, ending: str) -> None:
    straight = extract_text(REPORT, "report.docx")
    reading = extract_text((converted / f"report.{ending}").read_bytes(), f"report.{ending}")
    assert reading.kind == ending
    assert [text for text in reading.paragraphs if text] == list(straight.paragraphs)
    assert reading.count == straight.count
    assert "converted" in [note.code for note in reading.notes]


@pytest.mark.needs("libreoffice")  # to make the file
@pytest.mark.slow
@pytest.mark.parametrize(("name", "class_id"), [("report.doc", bytes(16)), ("report.wps", b"written by WPS..")])
def test_without_libreoffice_a_doc_reads_as_its_docx(name, class_id, converted, monkeypatch, tmp_path):
    monkeypatch.setattr(libreoffice, "find_libreoffice", lambda: None)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    data = (converted / "report.doc").read_bytes()
    straight, reading = extract_text(REPORT, "report.docx"), extract_text(data[:8] + class_id + data[24:], name)
    assert [text for text in reading.paragraphs if text] == list(straight.paragraphs)
    assert (reading.count, reading.rows) == (straight.count, straight.rows)
    assert not list(tmp_path.iterdir())


@pytest.mark.needs("libreoffice")  # to make the file
@pytest.mark.slow
def test_a_doc_of_which_the_library_loses_text_is_refused(converted, monkeypatch):
    monkeypatch.setattr(libreoffice, "find_libreoffice", lambda: None)
    data = bytearray((converted / "report.doc").read_bytes())
    length_of_lists = data.index(b"\xec\xa5") + 742  # lcbPlfLst of [MS-DOC]
    data[length_of_lists] = 1
    with pytest.raises(libreoffice.LibreOfficeMissing) as refusal:
        extract_text(bytes(data), "report.doc")
    assert ".docx" in str(refusal.value.now)


def test_the_library_still_reports_lost_text_by_these_codes():
    source = "".join(file.read_text(encoding="utf-8") for file in Path(doc2docx.__file__).parent.rglob("*.py"))
    assert [code for code in old_word.LOST_TEXT if f'"{code}"' not in source] == []


def test_the_mark_of_a_picture_that_was_left_out_is_no_text():
    assert extract_text(docx(paragraph("走访\ufffc选民")), "report.docx").paragraphs == ("走访选民",)


def test_the_library_runs_under_the_limits_of_the_sandbox(monkeypatch):
    calls = []
    monkeypatch.setattr(old_word, "apply_limits", lambda *limits: calls.append(limits))
    result = SimpleNamespace(report=SimpleNamespace(diagnostics=[]))
    monkeypatch.setitem(sys.modules, "doc2docx", SimpleNamespace(convert=lambda *files: calls.append(files) or result))
    monkeypatch.setattr(sys, "argv", ["old_word", "a.doc", "b.docx"])
    old_word.main()
    assert calls == [(PARSER_MEMORY, PARSER_SECONDS), ("a.doc", "b.docx")]


def test_todays_wps_is_read_as_word_without_a_remark() -> None:
    assert not list(reader._check_name("report.wps", "doc"))
    assert [note.code for note in reader._check_name("report.odt", "doc")] == ["name_differs"]


@pytest.mark.needs("libreoffice")
def test_where_the_network_stays_open_the_reading_says_so(converted: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(isolation, "can_isolate", lambda: False)
    monkeypatch.setattr(libreoffice, "to_docx", lambda data, kind: REPORT)  # converted for real above
    reading = extract_text((converted / "report.odt").read_bytes(), "report.odt")
    assert [note.code for note in reading.notes] == ["converted", "network_open"]


@pytest.mark.needs("libreoffice")
def test_a_doc_that_libreoffice_cannot_open_is_refused() -> None:
    with pytest.raises(libreoffice.ConversionFailed):
        extract_text(compound("WordDocument"), "report.doc")


def test_alone_means_without_any_network() -> None:
    """Also where the system forbids it: then nothing is started, and every reading carries the remark above."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        address = server.getsockname()
        call = (sys.executable, "-c", f"import socket; socket.create_connection({address!r}, 5)")
        assert isolation.run(call, stdin=b"", seconds=20)[0] == 0
        assert isolation.run((*isolation.UNSHARE, *call), stdin=b"", seconds=20)[0] != 0
    assert (isolation.run((*isolation.UNSHARE, "true"), stdin=b"", seconds=20)[0] == 0) == isolation.can_isolate()


def test_without_the_tool_it_is_not_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shutil.which", lambda name: None)
    assert isolation.can_isolate.__wrapped__() is False


@pytest.mark.slow
def test_the_command_counts_a_word_file(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    file = tmp_path / "report.docx"
    file.write_bytes(REPORT)
    monkeypatch.setattr(sys, "argv", ["reading", str(file)])
    assert command.main() == 0
    assert json.loads(capsys.readouterr().out)["words"] == extract_text(REPORT, "").count.words


def test_the_command_prints_a_refusal(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    file = tmp_path / "report.docx"
    file.write_bytes(b"%PDF-1.7")
    monkeypatch.setattr(sys, "argv", ["reading", str(file)])
    assert command.main() == 1
    assert "PDF" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("through", ["-", "file"])
def test_the_counting_command_hands_a_word_file_on(
    through: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    file = tmp_path / "report.docx"
    file.write_bytes(REPORT)
    monkeypatch.setattr(sys, "argv", ["wordcount", "-" if through == "-" else str(file)])
    monkeypatch.setattr(sys, "stdin", SimpleNamespace(buffer=io.BytesIO(REPORT)))
    monkeypatch.delitem(sys.modules, "documents.extraction.__main__")
    with pytest.raises(SystemExit) as ended:
        counting.main()
    assert ended.value.code == 0
    assert json.loads(capsys.readouterr().out)["words"] == extract_text(REPORT, "").count.words
