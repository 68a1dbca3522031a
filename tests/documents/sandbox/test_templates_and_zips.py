"""Templates and zips are opened in another process, and a linked picture in a template is left out."""

import io
import sys
import zipfile
from unittest.mock import MagicMock

import pytest
from django.utils import translation

from documents import isolation, portable, zipping
from documents.extraction import unpack
from documents.extraction.errors import TooDemanding
from documents.facts import PAPERS
from documents.samples import sample
from documents.sandbox import FileError
from documents.sandbox.tables.opening import open_table
from documents.templates import InvalidTemplate, NotATemplate, compile_template, default_file, default_template
from documents.templates.sandboxed import open_template
from documents.templates.transfer import from_data, to_data
from documents.templates.upload import MAIN, MAX_TAGS, read_parts
from tests.documents.templating import agenda, with_part
from tests.golden.reading_back import lines_of
from tests.table_habits import web_page, word_file

R = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
RELS = "word/_rels/document.xml.rels"
ADDRESS = "http://pictures.invalid/seal.png"
BLIP = f'<w:r><w:drawing><a:blip xmlns:a="urn:a" xmlns:r="{R}" %s/></w:drawing></w:r>'
VML = f'<w:r><w:pict><v:imagedata xmlns:v="urn:v" xmlns:r="{R}" %s/></w:pict></w:r>'
MARK = '<w:r><w:fldChar w:fldCharType="%s"/></w:r>'
CODE = "<w:r><w:instrText>%s</w:instrText></w:r>"


def field(result):
    code = CODE % " INCLUDE" + CODE % f'PICTURE "{ADDRESS}" \\* MERGEFORMATINET'
    return MARK % "begin" + code + MARK % "separate" + result + MARK % "end"


def holding(xml):
    link = f'<Relationship Id="far" Type="{R}/image" Target="{ADDRESS}" TargetMode="External"/></Relationships>'
    data = with_part(default_file("agenda"), RELS, lambda part: part.replace(b"</Relationships>", link.encode()))
    return with_part(data, MAIN, lambda part: part.replace(b"<w:body>", f"<w:body><w:p>{xml}</w:p>".encode()))


@pytest.mark.parametrize(
    "xml",
    [
        BLIP % 'r:link="far"',
        BLIP % 'r:embed="near" r:link="far"',
        field(VML % 'r:id="far"'),
        field(field(VML % 'r:id="near" r:href="far"')),
        f'<w:fldSimple w:instr="includepicture {ADDRESS}">' + BLIP % 'r:embed="near"' + "</w:fldSimple>",
    ],
)
def test_a_linked_picture_is_left_out_and_a_kept_one_stays(xml):
    paper = compile_template("agenda", holding(xml)).fill(sample("agenda"))
    with zipfile.ZipFile(io.BytesIO(paper)) as package:
        everything = b"".join(map(package.read, package.namelist()))
        body = package.read(MAIN).decode()
    assert ADDRESS.encode() not in everything
    assert b'"far"' not in everything
    assert ('"near"' in body) == ("<w:drawing" in body or "<w:pict" in body) == ('"near"' in xml)
    assert "fldChar" not in body
    assert "".join(lines_of(paper)) == "".join(lines_of(default_template("agenda").fill(sample("agenda"))))


def test_a_field_that_fetches_text_is_refused_inside_a_picture_too():
    with pytest.raises(NotATemplate):
        read_parts(holding(field(MARK % "begin" + CODE % "INCLUDETEXT a.txt" + MARK % "end")))


@pytest.mark.slow
def test_every_standard_template_survives_the_way_out_of_the_sandbox():
    for kind in PAPERS:
        assert from_data(to_data(default_template(kind))) == default_template(kind), kind


@pytest.fixture
def no_zip_here(monkeypatch):
    return lambda: monkeypatch.setattr(zipfile, "ZipFile", None)


@pytest.mark.slow
def test_a_template_is_compiled_and_refused_outside_this_process(no_zip_here):
    good, faulty, long = holding(field(VML % 'r:id="far"')), agenda("{{时候}}"), holding("<w:r/>" * MAX_TAGS)
    expected = compile_template("agenda", good)
    no_zip_here()
    opened = open_template("agenda", good, is_new=True)
    assert opened.template == expected
    assert any("议程" in line for line in opened.lines)
    with translation.override("zh-hans"):
        with pytest.raises(InvalidTemplate, match=r"第1段.*时候"):
            open_template("agenda", faulty)
        with pytest.raises(NotATemplate, match=f"不能超过{MAX_TAGS}个"):
            open_template("agenda", long, is_new=True)


def test_a_zip_is_unpacked_outside_this_process(no_zip_here):
    files = [("一组/柳承安.docx", default_file("agenda")), ("空.txt", b""), ("石晚晴.txt", b"a\nb")]
    packed = zipping.pack(files)
    no_zip_here()
    assert unpack(packed, "报告.zip") == files
    assert unpack(default_file("agenda"), "报告.zip") is None


@pytest.mark.parametrize("ending", [MagicMock(return_value=(-9, b"")), MagicMock(side_effect=TimeoutError)])
def test_a_process_that_is_ended_gives_a_refusal_with_the_limits(monkeypatch, ending):
    monkeypatch.setattr(isolation, "run", ending)
    with pytest.raises(NotATemplate, match="768"):
        open_template("agenda", b"PK\x03\x04 ended")
    with pytest.raises(TooDemanding):
        unpack(b"PK\x03\x04 ended")
    assert unpack(default_file("agenda"), "报告.docx") is None  # which needs no process


def test_on_windows_the_process_joins_a_job_with_a_memory_limit(monkeypatch):
    """With a stand-in for pywin32."""
    api, jobs = MagicMock(error=OSError), MagicMock(JOB_OBJECT_LIMIT_JOB_MEMORY=0x200)
    jobs.QueryInformationJobObject.return_value = {"BasicLimitInformation": {"LimitFlags": 0}, "JobMemoryLimit": 0}
    monkeypatch.setitem(sys.modules, "win32api", api)
    monkeypatch.setitem(sys.modules, "win32job", jobs)
    monkeypatch.setattr(portable, "UNIX", False)
    portable.apply_limits(memory=5000, seconds=1, file_size=1)
    job, _kind, limits = jobs.SetInformationJobObject.call_args.args
    assert limits == {"BasicLimitInformation": {"LimitFlags": 0x200}, "JobMemoryLimit": 5000}
    jobs.AssignProcessToJobObject.assert_called_once_with(job, api.GetCurrentProcess())


@pytest.mark.parametrize(("write", "walker"), [(web_page, "markup.read_markup"), (word_file, "word.WordReader.walk")])
def test_too_many_rows_are_refused_before_they_are_parsed(monkeypatch, write, walker):
    data = write([["柳承安", 1], ["", ""], ["石晚晴", 2], ["霍知远", 3]])
    assert len(open_table(data, 3)["sheets"][0]["rows"]) == 3
    monkeypatch.setattr(f"documents.sandbox.tables.{walker}", None)
    with pytest.raises(FileError, match="too_large"):
        open_table(data, 2)
