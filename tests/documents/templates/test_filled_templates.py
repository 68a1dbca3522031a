"""Whatever an office's template holds, the paper is a valid Word file with its breaks and boxes, and no comments."""

import io
import zipfile
from dataclasses import replace

import pytest
from lxml import etree

from documents.facts import Letter
from documents.layout.joining import join_papers
from documents.papers import render
from documents.samples import sample
from documents.templates import compile_template
from documents.templates.sandboxed import open_template
from tests.documents.wordfiles import W, docx, paragraph, part

DRAWING = "http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"
AGENDA = replace(sample("agenda"), items=("一", "二", "三"), written=())
EACH, END = paragraph("{{#议程}}"), paragraph("{{/议程}}")
NOTHING = paragraph("{{#书面述职代表}}") + paragraph("{{姓名}}") + paragraph("{{/书面述职代表}}")
BOOKMARK = '<w:bookmarkStart w:id="9" w:name="a"/><w:bookmarkEnd w:id="9"/>'
PAGE = '<w:r><w:br w:type="page"/></w:r>'


def box(inside):
    return f'<w:r><w:pict><v:rect id="s7"><w:txbxContent>{inside}</w:txbxContent></v:rect></w:pict></w:r>'


def table(*cells):
    return f"<w:tbl><w:tr>{''.join(f'<w:tc>{cell}</w:tc>' for cell in cells)}</w:tr></w:tbl>"


def parts_in(word):
    with zipfile.ZipFile(io.BytesIO(word)) as package:
        return {name: etree.fromstring(package.read(name)) for name in package.namelist()}


def filled(*body, more=None):
    return parts_in(compile_template("agenda", docx(*body, more=more)).fill(AGENDA))


def select(parts, path, name="document"):
    return parts[f"word/{name}.xml"].xpath(path, namespaces={"w": W, "wp": DRAWING})


def test_what_a_list_repeats_gets_ids_of_its_own():
    drawing = f'<w:r><w:drawing><wp:inline xmlns:wp="{DRAWING}"><wp:docPr id="7"/></wp:inline></w:drawing></w:r>'
    control = f'<w:sdt><w:sdtPr><w:id w:val="5"/></w:sdtPr><w:sdtContent>{paragraph("甲")}</w:sdtContent></w:sdt>'
    paper = filled(EACH, paragraph("{{本项}}", drawing, box(paragraph("框")), BOOKMARK), control, END)
    for path in ("//wp:docPr/@id", "//w:pict/*/@id", "//w:sdtPr/w:id/@w:val"):
        assert len(set(select(paper, path))) == 3, path
    assert len(select(paper, "//w:bookmarkStart | //w:bookmarkEnd")) == 2


def test_what_a_section_empties_still_ends_with_a_paragraph():
    rows = table(paragraph("{{#书面述职代表}}{{姓名}}"), paragraph("书面{{/书面述职代表}}"))
    paper = filled(table(NOTHING + BOOKMARK), paragraph(box(NOTHING)), rows, more={"header1": part("hdr", NOTHING)})
    assert (len(select(paper, "//w:tc/w:p")), len(select(paper, "//w:txbxContent/w:p"))) == (1, 1)
    assert (len(select(paper, "//w:tbl")), len(select(paper, "/w:hdr/w:p", "header1"))) == (1, 1)


@pytest.mark.parametrize(
    ("first", "last", "breaks"),
    [
        (EACH, paragraph(PAGE, "{{/议程}}"), 3),
        (EACH, paragraph("{{/议程}}", PAGE), 1),
        (paragraph(PAGE, "{{#议程}}"), END, 1),
        (paragraph("{{#议程}}", PAGE), END, 3),
        (paragraph("{{#议程}}", properties="<w:pageBreakBefore/>"), END, 3),
    ],
)
def test_a_break_keeps_its_side_of_a_tag(first, last, breaks):
    assert len(select(filled(first, paragraph("{{本项}}"), last), "//w:br | //w:pageBreakBefore")) == breaks


def test_a_box_on_the_line_of_a_tag_or_a_title_stays():
    secret = box(paragraph("内部资料"))
    never = paragraph("{{#书面述职代表}}", secret), paragraph("{{姓名}}"), paragraph("{{/书面述职代表}}")
    assert select(filled(*never), "//w:txbxContent//w:t/text()") == ["内部资料"]
    each = filled(paragraph("{{#议程}}", box(paragraph("{{本项}}"))), END)
    assert select(each, "//w:txbxContent//w:t/text()") == ["一", "二", "三"]
    styles = part("styles", '<w:style w:styleId="T"><w:name w:val="Title"/></w:style>')
    titled = filled(paragraph("议程", secret, properties='<w:pStyle w:val="T"/>'), more={"styles": styles})
    assert select(titled, "//w:txbxContent//w:t/text()") == ["内部资料"]


@pytest.mark.slow
def test_comments_stay_behind():
    marks = '<w:commentRangeStart w:id="0"/><w:commentRangeEnd w:id="0"/><w:r><w:commentReference w:id="0"/></w:r>'
    comments = part("comments", f'<w:comment w:id="0">{paragraph("主任说不要写")}</w:comment>')
    template = docx(paragraph("{{会议地点}}", marks), more={"comments": comments})
    paper = parts_in(open_template("agenda", template).template.fill(AGENDA))
    assert not [name for name, root in paper.items() if "comment" in name + etree.tostring(root, encoding="unicode")]


def test_control_characters_spoil_no_part():
    typed = "述职\v评议\x01会"
    facts = sample("meeting_notice")
    letter = Letter(number="青人〔2026〕1号", masthead=typed, copied_to=typed)
    word = render(replace(facts, title=typed, letter=letter, round=replace(facts.round, issuer=typed)))
    for paper in (word, join_papers([(word, 1)], title=typed, issuer=typed)):
        assert "述职 评议会" in "".join(parts_in(paper)["docProps/core.xml"].itertext())
