"""One text in every format that offices save, automatic numbers, and damaged copies of them all."""

# ruff: noqa: E501 - the files are easier to read with a tag or a group on one line
import json
import os
import quopri
import random
import subprocess
import sys

import pytest

from documents.finals import read_upload
from documents.sandbox import FileError
from documents.sandbox.__main__ import read_file
from documents.sandbox.numerals import numeral
from documents.wordcount import count
from evaluation.work.library.articles import parse
from tests.documents.extraction.test_extracting_docx import field
from tests.documents.wordfiles import MAIN, OFFICE, SPACES, docx, paragraph, part, parts_of, zipped

LINES = ["述职报告", "一、今年走访𠮷村12次。", "8月", "调研"]
ROW = f"<w:tbl><w:tr><w:tc>{paragraph('8月')}</w:tc><w:tc>{paragraph('调研')}</w:tc></w:tr></w:tbl>"


def level(depth, style, pattern, more=""):
    settings = f'<w:start w:val="1"/><w:numFmt w:val="{style}"/><w:lvlText w:val="{pattern}"/>{more}'
    return f'<w:lvl w:ilvl="{depth}">{settings}</w:lvl>'


def listed(number, definition, more=""):
    return f'<w:num w:numId="{number}"><w:abstractNumId w:val="{definition}"/>{more}</w:num>'


def item(text, number=1, depth=0):
    return paragraph(text, properties=f'<w:numPr><w:ilvl w:val="{depth}"/><w:numId w:val="{number}"/></w:numPr>')


DEFINITIONS = (
    level(0, "chineseCounting", "%1、")
    + level(1, "chineseCounting", "（%2）")
    + level(2, "decimal", "%2.%3", "<w:isLgl/>"),
    level(0, "japaneseCounting", "第%1章")
    + level(1, "chineseCountingThousand", "第%2条", '<w:lvlRestart w:val="0"/><w:pStyle w:val="Article"/>'),
    level(0, "bullet", "\uf06c"),
)
RESTART = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>'
NUMBERED = {
    "numbering": part(
        "numbering",
        "".join(
            f'<w:abstractNum w:abstractNumId="{n}">{levels}</w:abstractNum>' for n, levels in enumerate(DEFINITIONS)
        )
        + "".join((listed(1, 0), listed(2, 1), listed(3, 2), listed(4, 0), listed(5, 0, RESTART))),
    ),
    "styles": part(
        "styles",
        '<w:style w:styleId="Article"><w:pPr><w:numPr><w:numId w:val="2"/></w:numPr></w:pPr></w:style>'
        '<w:style w:styleId="Mine"><w:basedOn w:val="Article"/></w:style>',
    ),
}
PARTS = parts_of(
    paragraph("述职报告", field("INCLUDEPICTURE https://example.org/a.png", "")),
    item("今年走访𠮷村12次。"),
    ROW,
    more=NUMBERED,
    links=(("image", "https://example.org/a.png", "External"),),
)
PAGE = (
    '<html><head><meta charset="gb2312"><title>网站</title><style>p{}</style></head><body><h1>述职<b>报告</b></h1>'
    "<!--[if mso]><xml>设置</xml><![endif]--><p><![if !supportLists]>一、<![endif]>今年\n走访&#134071;村12次。"
    '<img src="https://example.org/a.png"><span style="display:none">隐藏</span><script>a<b</script>'
    "<table><tr><td>8月<td>调研</table>"
)
ARCHIVE = (
    b'MIME-Version: 1.0\nContent-Type: multipart/related; boundary="b"\n\n--b\nContent-Type: text/html\n'
    b"Content-Transfer-Encoding: quoted-printable\n\n" + quopri.encodestring(PAGE.encode()) + b"\n--b--\n"
)


def escaped(text):
    return "".join(f"\\'{byte:02x}" for byte in text.encode("gbk"))


def exported(chunk):
    links = (("aFChunk", "chunk", "Internal"),)
    return {**parts_of(f'<w:altChunk xmlns:r="{OFFICE}" r:id="r0"/>', links=links), "word/chunk": chunk}


RTF = (
    rf"{{\rtf1\ansi\ansicpg1252{{\fonttbl{{\f1\fcharset134 {escaped('宋体')};}}}}{{\*\generator x}}{{\header \u39029?\par}}"
    rf"\f1 {escaped('述职')}\u25253?\uc2\u21578\'b8\'e6{{\pict\bin2 }}}}}}\par{{\listtext {escaped('一、')}\tab}}"
    rf"{escaped('今年走访')}\uc1\u-10174?\u-8265?{escaped('村')}{{\field{{\*\fldinst PAGE}}{{\fldrslt 12}}}}{{\v x}}"
    rf"{{\deleted y}}{escaped('次。')}\par\intbl 8{escaped('月')}\cell {escaped('调研')}\cell\row}}"
).encode()
SAVED_NUMBER = '<w:listPr><wx:t wx:val="一、"/></w:listPr>'
WORD_2003 = (
    '<?xml version="1.0" encoding="GB2312"?><w:wordDocument xmlns:w="http://schemas.microsoft.com/office/word/2003/wordml"'
    ' xmlns:wx="http://schemas.microsoft.com/office/word/2003/auxHint"><w:body><wx:sect>'
    f"{paragraph('述职报告')}{paragraph('今年走访𠮷村12次。', properties=SAVED_NUMBER)}{ROW}</wx:sect></w:body></w:wordDocument>"
)
FLAT = "".join(
    f'<pkg:part pkg:name="/{name}" pkg:contentType="{MAIN}"><pkg:xmlData>{xml.rpartition("?>")[2]}</pkg:xmlData></pkg:part>'
    for name, xml in PARTS.items()
)
WITH_TABLES = {
    "docx": zipped(PARTS),
    "rtf": RTF,
    "word 2003": WORD_2003.encode("gb18030"),
    "flat": f'<pkg:package xmlns:pkg="http://schemas.microsoft.com/office/2006/xmlPackage" {SPACES}>{FLAT}</pkg:package>'.encode(),
    "page": PAGE.encode("gb18030"),
    "page in utf-16": PAGE.encode("utf-16"),
    "archive": ARCHIVE,
    "exported archive": zipped(exported(ARCHIVE)),
    "exported rtf": zipped(exported(RTF)),
    "exported docx": zipped(exported(zipped(PARTS))),
}
FILES = WITH_TABLES | {
    "gb18030": "\r\n".join(LINES).encode("gb18030"),
    **{name: ("\ufeff" + "\r\n".join(LINES)).encode(name) for name in ("utf-8", "utf-16-le", "utf-16-be")},
}


@pytest.mark.parametrize("name", FILES)
def test_every_format_gives_the_same_text(name):
    read = read_file(FILES[name])
    assert read["paragraphs"] == LINES
    assert read["rows"] == ([(2, 4)] if name in WITH_TABLES else [])


@pytest.mark.slow
def test_the_command_and_final_versions_read_a_web_page_as_reports_do():
    command = [sys.executable, "-m", "documents.wordcount", "-"]
    printed = subprocess.run(command, input=FILES["page"], capture_output=True, check=True).stdout
    assert json.loads(printed)["words"] == count("\n".join(LINES)).words == 19
    upload = read_upload([("定稿.doc", FILES["page"])])
    assert (upload.files, upload.lines) == ((("doc", FILES["page"]),), (*LINES[:2], "8月\t调研", "【隐藏文字】隐藏"))


def test_automatic_numbers_continue_and_restart_as_in_word():
    article = paragraph("条", properties='<w:pStyle w:val="Mine"/>')
    data = docx(
        item("甲"),
        item("乙", 1, 1),
        item("丙", 1, 1),
        item("丁", 1, 2),
        item("戊", 4),
        item("己", 4, 1),
        item("庚", 5),
        item("辛", 5),
        item("章", 2),
        article,
        item("章", 2),
        article,
        item("点", 3),
        item("无", 0),
        more=NUMBERED,
    )
    assert read_file(data)["paragraphs"] == [
        "一、甲",
        "（一）乙",
        "（二）丙",
        "2.1 丁",
        "二、戊",
        "（一）己",
        "一、庚",
        "二、辛",
        "第一章 章",
        "第一条 条",
        "第二章 章",
        "第二条 条",
        "• 点",
        "无",
    ]
    assert read_file(b'<ol start="3"><li>a<li><p>b</ol>')["paragraphs"] == ["3. a", "4. b"]
    assert [numeral(n, "chineseCountingThousand") for n in (10, 21, 101, 110, 1001)] == [
        "十",
        "二十一",
        "一百零一",
        "一百一十",
        "一千零一",
    ]
    assert [numeral(28, style) for style in ("lowerLetter", "upperRoman", "decimalEnclosedCircle")] == [
        "bb",
        "XXVIII",
        "28",
    ]


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (RTF[:-1], "damaged"),
        (rb"{\rtf1{\field{\*\fldinst DDEAUTO a}}}", "external"),
        (b"{\\rtf1" + b"{" * 999, "hostile"),
    ],
    ids=["cut off", "starts a program", "nested"],
)
def test_rich_text_is_refused_for_the_same_reasons_as_a_docx(data, code):
    with pytest.raises(FileError, match=code):
        read_file(data)


SPLINTERS = (
    b"{",
    b"}",
    b"\\",
    b"\\u-1",
    b"\\bin99",
    b"\\uc-1",
    b"\\'",
    b"<",
    b">",
    b"<![",
    b"<!--",
    b"&#",
    b"</td>",
    b"<li>",
    b'"',
    b"\0",
    b"\xff",
    b"9" * 30,
    b"-",
    b"%9",
    b"\n",
    b"\\ansicpg1",
    "第十条".encode(),
    "\n第二章 ".encode(),
    b"#",
)


def damaged(data, chance):
    data = bytearray(data.encode() if isinstance(data, str) else data)
    for _ in range(chance.randint(1, 4)):
        at, other = chance.randrange(len(data) + 1), chance.randrange(len(data) + 1)
        splinter = chance.choice((*SPLINTERS, b"", chance.randbytes(2), data[other : other + 60]))
        data[at : at + chance.choice((0, 0, 1, 20))] = splinter
    return bytes(data)


@pytest.mark.slow
def test_damaged_files_end_in_a_text_or_a_refusal():
    """For a longer run: FUZZ_ROUNDS=100000."""
    outcomes = set()
    for seed in range(int(os.environ.get("FUZZ_ROUNDS", "1000"))):
        chance = random.Random(seed)  # noqa: S311
        name = chance.choice([*FILES, *PARTS])
        data = damaged(FILES[name], chance) if name in FILES else zipped({**PARTS, name: damaged(PARTS[name], chance)})
        try:
            text = "\n".join(read_file(data)["paragraphs"])
        except FileError as error:
            outcomes.add(error.code)
        else:
            assert text.encode().decode() == text, seed  # no half of a character, which no database takes
            parse(text)
            outcomes.add("read")
    assert {"read", "reading.damaged"} <= outcomes
