"""The comparison of a final version reads what a reader of the file can see, or says that it did not."""

import pytest

from documents.finals import changed_lines, check, lines_of_draft, read_upload
from tests.documents.wordfiles import docx, paragraph, part, run

NAME = "阿依努尔·买买提"
BROKEN = paragraph("阿依努尔·", "<w:r><w:br/></w:r>", "买买提")
COMMENTS = part("comments", f'<w:comment w:id="0">{paragraph("谁投的？")}</w:comment>')


def footer(text):
    return {"footer1": part("ftr", paragraph(text))}


def sheet(*, name=BROKEN, grade="", last="测评有效。", extra="", more=None):
    cells = (name, paragraph("28"), paragraph(run("满意", grade)))
    row = "".join(f"<w:tc>{cell}</w:tc>" for cell in cells)
    body = paragraph("测评结果报告单"), paragraph("收回31张，其中有效票30张。"), f"<w:tbl><w:tr>{row}</w:tr></w:tbl>"
    return docx(*body, paragraph(last), extra, more=footer("— 1 —") | (more or {}))


def compared(final):
    draft, lines = lines_of_draft(sheet()), read_upload([("定稿.docx", final)]).lines
    changes = changed_lines(draft, lines)[0]
    return check(draft, lines, names={NAME}, grades=("满意", "不满意"), certified=True), str(changes)


def box(text):
    return paragraph(f"<w:r><w:pict><v:rect><w:txbxContent>{paragraph(text)}</w:txbxContent></v:rect></w:pict></w:r>")


@pytest.mark.parametrize(
    ("edit", "warning", "shown"),
    [
        ({"more": footer("更正：满意票应为12票")}, "figures", "应为12票"),
        ({"more": {"header1": part("hdr", paragraph("实为12票"))}}, "figures", "实为12票"),
        ({"more": {"comments": COMMENTS}}, "leftovers", "【批注】谁投的？"),
        ({"grade": "<w:strike/>"}, "figures", "【删除线】满意"),
        ({"grade": "<w:dstrike/>"}, "leftovers", "【删除线】满意"),
        ({"extra": paragraph(run("内部掌握", "<w:vanish/>"))}, "leftovers", "【隐藏文字】内部掌握"),
        ({"extra": box("实为12票")}, "figures", "实为12票"),
        ({"name": BROKEN.replace("努尔", "古丽")}, "names_missing", "古丽"),
        ({"last": "测评无效。"}, "reversals", "无"),
    ],
)
def test_an_edit_anywhere_in_the_file_is_shown_and_warned_of(edit, warning, shown):
    checks, changes = compared(sheet(**edit))
    assert getattr(checks, warning)
    assert shown in changes


@pytest.mark.parametrize(
    "edit",
    [
        {"name": paragraph(NAME)},
        {"name": paragraph("阿依努尔·") + paragraph("买买提")},
        {"more": footer("第 2 页 共 3 页")},
        {"grade": '<w:strike w:val="0"/>'},
    ],
)
def test_line_breaks_in_names_and_page_numbers_are_no_difference(edit):
    checks, changes = compared(sheet(**edit))
    assert (bool(checks), changes) == (False, "[]")


@pytest.mark.parametrize(
    ("was", "now", "reverses"),
    [
        ("其中有效票30张", "其中无效票30张", True),
        ("该报告获得通过", "该报告未获通过", True),
        ("经表决，该项目通过", "经表决，该项目被否决", True),
        ("三项整改已办结", "三项整改尚未办结", True),
        ("代表提出了异议", "代表没有提出异议", True),
        ("异议成立，予以更正", "异议不成立，不予更正", True),
        ("得票在半数以上", "得票在半数以下", True),
        ("结果向社会公开", "结果不向社会公开", True),
        ("要提高履职能力", "要不断提高履职能力", False),
        ("走访听取意见", "通过走访听取意见", False),
    ],
)
def test_words_that_reverse_a_sentence(was, now, reverses):
    assert bool(check([was], [now], names=()).reversals) is reverses


@pytest.mark.slow
def test_a_file_whose_marks_cannot_be_read_says_so():
    assert read_upload([("定稿.doc", rb"{\rtf1 a {\strike b}\par}")]).unread == ("marks",)
    assert read_upload([("定稿.docx", sheet())]).unread == ()
