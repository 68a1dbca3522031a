"""The collected reports take from a file what a reader sees in it, and nothing else."""

import io
import json
from base64 import b64decode

import pytest
from PIL import Image

from documents.blocks import Gap, Run, TableCell, blocks_from, plain_block
from documents.sandbox import FileError
from documents.sandbox.visible import read_visible
from tests.documents.wordfiles import OFFICE, docx, paragraph, part, parts_of, run, zipped

DRAWING = "http://schemas.openxmlformats.org/drawingml/2006/main"


def read(data):
    return blocks_from(json.loads(json.dumps(read_visible(data)))["blocks"])


def cell(inside, properties=""):
    return f"<w:tc><w:tcPr>{properties}</w:tcPr>{inside if inside.startswith('<') else paragraph(inside)}</w:tc>"


def table(*rows):
    return "<w:tbl>" + "".join(f"<w:tr>{row}</w:tr>" for row in rows) + "</w:tbl>"


def drawing(inside):
    return paragraph(f'<w:r><w:drawing xmlns:a="{DRAWING}" xmlns:r="{OFFICE}">{inside}</w:drawing></w:r>')


def with_picture(*, cut="", frame="", own="", data=None):
    """Return a file with one picture, whose left half is red and whose right half is blue."""
    picture, saved = Image.new("RGB", (200, 100), "blue"), io.BytesIO()
    picture.paste("red", (0, 0, 100, 100))
    picture.save(saved, "JPEG", comment="拍摄地点")
    shape = (
        f'<a:pic><a:nvPicPr><a:cNvPr {own}/></a:nvPicPr><a:blipFill><a:blip r:embed="photo"/><a:srcRect {cut}/>'
        f'</a:blipFill><a:spPr><a:xfrm {frame}><a:ext cx="1270000" cy="635000"/></a:xfrm></a:spPr></a:pic>'
    )
    parts = parts_of(drawing(shape))
    parts["word/_rels/document.xml.rels"] = (
        f'<Relationships><Relationship Id="photo" Type="{OFFICE}/image" Target="photo.jpg"/></Relationships>'
    )
    return zipped(parts | {"word/photo.jpg": data or saved.getvalue()})


def test_comments_deletions_hidden_text_and_headers_stay_behind():
    deleted = "<w:del><w:r><w:delText>删去的话</w:delText></w:r></w:del>"
    body = paragraph("走访", deleted, run("隐藏的话", "<w:vanish/>"), f"<w:ins>{run('46户')}</w:ins>")
    more = {
        "comments": part("comments", f"<w:comment>{paragraph('批注的话')}</w:comment>"),
        "header1": part("hdr", paragraph("页眉的话")),
    }
    assert read(docx(body, more=more)) == (plain_block("走访46户"),)


def test_looks_that_change_the_meaning_are_kept():
    raised = run("2", '<w:vertAlign w:val="superscript"/>')
    (block,) = read(docx(paragraph(run("三", "<w:strike/>"), "五百m", raised)))
    assert block.runs == (Run("三", ("struck",)), Run("五百m"), Run("2", ("superscript",)))


def test_a_note_is_numbered_and_follows_the_text():
    notes = part("footnotes", f'<w:footnote w:id="7">{paragraph("据村委会统计")}</w:footnote>')
    body = paragraph("46户", '<w:r><w:footnoteReference w:id="7"/></w:r>')
    assert [block.text for block in read(docx(body, more={"footnotes": notes}))] == ["46户[1]", "[1]据村委会统计"]


def test_a_table_keeps_its_empty_and_merged_cells():
    first = cell("道路", '<w:vMerge w:val="restart"/>') + cell("") + cell("3")
    second = cell("看不见", "<w:vMerge/>") + cell("合计", '<w:gridSpan w:val="2"/>')
    deleted = f"<w:trPr><w:del/></w:trPr>{cell('删去的行')}"
    (block,) = read(docx(table(first, deleted, second, cell("短行"))))
    assert block.rows == (
        (TableCell((plain_block("道路"),), 1, "restart"), TableCell(()), TableCell((plain_block("3"),))),
        (TableCell((), 1, "continue"), TableCell((plain_block("合计"),), 2)),
        (TableCell((plain_block("短行"),)), TableCell((), 2)),
    )


def test_a_table_around_a_table_is_only_a_frame():
    heading, inner = read(docx(table(cell("情况") + cell(table(cell("甲") + cell("乙"))))))
    assert (heading.text, len(inner.rows[0])) == ("情况", 2)


def test_what_is_cropped_off_a_picture_stays_behind_with_its_metadata():
    (block,) = read(with_picture(cut='l="60000"'))
    shown = Image.open(io.BytesIO(b64decode(block.jpeg)))
    assert (shown.size, shown.getchannel("R").getextrema()[1] < 20, "comment" in shown.info) == ((80, 100), True, False)


def test_a_turned_picture_stands_as_in_word():
    (block,) = read(with_picture(frame='rot="5400000"'))
    red, _green, _blue = Image.open(io.BytesIO(b64decode(block.jpeg))).getpixel((50, 10))
    assert (block.width, block.height, red > 200) == (1000, 2000, True)


def test_a_hidden_picture_is_left_out():
    assert read(with_picture(own='hidden="1"')) == ()


def test_a_chart_and_an_unreadable_picture_each_leave_a_gap():
    assert (read(docx(drawing("<a:chart/>"))), read(with_picture(data=b"no picture"))) == ((Gap(),), (Gap(),))


def test_a_format_of_which_only_the_words_are_read_is_refused():
    with pytest.raises(FileError):
        read_visible(rb"{\rtf1 report}")
