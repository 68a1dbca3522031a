"""The frame of an official letter by GB/T 9704-2012: 红头 above the text, 版记 at the foot of the last page.

It is put around a filled paper, so no template needs to know it.
"""

from math import ceil
from xml.sax.saxutils import escape

from documents.characters import one_line
from documents.facts.base import Letter
from documents.layout.fonts import BODY, KAI, TITLE, Font
from documents.layout.page import OFFICIAL, PITCH, mm
from documents.layout.titles import width

_RED = "C8000A"
_LARGEST = 56  # pt; the name of a subordinate body is never larger than that of its superior
_NARROW, _NARROWEST = 0.8, 0.66  # long names are set in narrower type rather than in smaller
_TEXT_WIDTH = OFFICIAL.text_width
_FOOT_LINE, _FOOT_CHARS = 520, 30  # of 14 pt type
_THICK, _THIN = 8, 6  # 0.35 mm and 0.25 mm, as far as Word has them
_BETWEEN = '<w:p><w:pPr><w:spacing w:line="20" w:lineRule="exact"/></w:pPr></w:p>'
_NO_INDENT = '<w:ind w:firstLineChars="0" w:firstLine="0"'


def add_frame(document: str, letter: Letter) -> str:
    """The XML of a paper with its frame."""
    begin = document.index("<w:body>") + len("<w:body>")
    end = document.rindex("<w:sectPr")
    return document[:begin] + _head(letter) + document[begin:end] + _foot(letter) + document[end:]


def _head(letter: Letter) -> str:
    sign, scale = _fit(letter.masthead)
    pitch = f'<w:spacing w:line="{PITCH}" w:lineRule="exact"/>'
    mark = _paragraph(_run(letter.mark, BODY), f'{pitch}{_NO_INDENT}/><w:jc w:val="right"/>') if letter.mark else ""
    red = f'<w:color w:val="{_RED}"/><w:w w:val="{round(scale * 100)}"/><w:sz w:val="{sign * 2}"/>'
    above = mm(20) - (PITCH if mark else 0)
    masthead = _paragraph(
        _run(letter.masthead, TITLE, red),
        f'<w:spacing w:before="{above}" w:after="{PITCH}" w:line="{round(sign * 25)}" w:lineRule="exact"/>'
        f'{_NO_INDENT}/><w:jc w:val="center"/>',
    )
    line = f'<w:pBdr><w:bottom w:val="single" w:sz="18" w:space="8" w:color="{_RED}"/></w:pBdr>'
    if letter.upward:  # reports name who signed them
        tab = f'<w:tabs><w:tab w:val="right" w:pos="{_TEXT_WIDTH - 316}"/></w:tabs>'
        signer = f"<w:r><w:tab/></w:r>{_run('签发人：', BODY)}{_run(letter.signer, KAI)}"
        number = _paragraph(_run(f"\u3000{letter.number}", BODY) + signer, f"{line}{tab}{pitch}{_NO_INDENT}/>")
    else:
        number = _paragraph(_run(letter.number, BODY), f'{line}{pitch}{_NO_INDENT}/><w:jc w:val="center"/>')
    return mark + masthead + number + _paragraph("", pitch) * 2


def _fit(masthead: str) -> tuple[int, float]:
    """Size in points and width of the type, so that the masthead fills one line at most."""
    room = _TEXT_WIDTH / 20 / max(1.0, width(masthead))
    scale = next((s for s in (1.0, _NARROW) if room / s >= _LARGEST * 0.7), _NARROWEST)
    return min(_LARGEST, int(room / scale)), scale


def _foot(letter: Letter) -> str:
    """抄送 and 印发 between lines, at the foot of the page wherever the text ends.

    Each is a frame of its own with a paragraph between: LibreOffice takes only the last of several paragraphs.
    """
    day = letter.printed_on
    printed = f"{_foot_run(letter.printed_by)}<w:r><w:tab/></w:r>"
    if day:
        printed += _foot_run(f"{day.year}年{day.month}月{day.day}日印发")
    if not letter.copied_to:
        return _framed(printed, lines=1, above=0, rules=(_THICK, _THICK))
    copies = f"抄送：{letter.copied_to.rstrip('。')}。"
    lines = ceil(width(copies) / _FOOT_CHARS)
    return (
        _framed(_foot_run(copies), lines=lines, above=1, rules=(_THICK, 0))
        + _BETWEEN
        + _framed(printed, lines=1, above=0, rules=(_THIN, _THICK))
    )


def _framed(content: str, *, lines: int, above: int, rules: tuple[int, int]) -> str:
    """One entry, `above` lines over the foot of the text."""
    borders = "".join(
        f'<w:{side} w:val="single" w:sz="{thick}" w:space="1" w:color="auto"/>'
        for side, thick in zip(("top", "bottom"), rules, strict=True)
        if thick
    )
    top = OFFICIAL.height - OFFICIAL.top - OFFICIAL.bottom - (lines + above) * _FOOT_LINE
    layout = (
        f'<w:framePr w:w="{_TEXT_WIDTH}" w:h="{lines * _FOOT_LINE}" w:hRule="exact" w:wrap="notBeside"'
        f' w:vAnchor="margin" w:hAnchor="margin" w:x="1" w:y="{top}"/><w:pBdr>{borders}</w:pBdr>'
        f'<w:tabs><w:tab w:val="right" w:pos="{_TEXT_WIDTH - 280}"/></w:tabs>'
        f'<w:spacing w:line="{_FOOT_LINE - 40}" w:lineRule="exact"/>{_NO_INDENT}/><w:jc w:val="left"/>'
    )
    return _paragraph(content, layout)


def _foot_run(text: str) -> str:
    return _run(f"\u3000{text}", BODY, '<w:sz w:val="28"/>')


def _paragraph(runs: str, layout: str) -> str:
    return f"<w:p><w:pPr>{layout}</w:pPr>{runs}</w:p>"


def _run(text: str, font: Font, look: str = "") -> str:
    fonts = f'<w:rFonts w:eastAsia="{font.name}" w:hint="eastAsia"/>'
    return f'<w:r><w:rPr>{fonts}{look}</w:rPr><w:t xml:space="preserve">{escape(one_line(text))}</w:t></w:r>'
