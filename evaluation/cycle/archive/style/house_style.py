"""An office's house style as `Congress.house_style` stores it: only what differs from the standard.

`mastheads` and `codes` are by `Form`; the code of a 文件 is `Congress.letter_code`. `codes_after`: for each
form the last `LetterNumber` that was taken before its code was changed.
"""

from dataclasses import fields
from typing import assert_never

from documents.conversion.pdf_support import chinese_fonts, latin_fonts
from documents.facts import Form
from documents.layout.house_style import FONT_FIELDS, HouseStyle
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import signature_of


def style_of(congress: Congress) -> HouseStyle:
    stored = congress.house_style
    return HouseStyle(**{field.name: stored[field.name] for field in fields(HouseStyle) if field.name in stored})


def missing_fonts(style: HouseStyle) -> list[str]:
    """Those that this computer lacks."""
    installed = {name.casefold() for name in chinese_fonts() | latin_fonts()}
    chosen = dict.fromkeys(getattr(style, field) for field in FONT_FIELDS)
    return [font for font in chosen if font.casefold() not in installed]


def usual_masthead(form: Form, body: str) -> str:
    match form:
        case Form.DOCUMENT:
            return f"{body}文件"
        case Form.LETTER | Form.ANNOUNCEMENT:
            return body
        case Form.MINUTES:
            return f"{body}会议纪要"
        case Form.BRIEFING:
            return "人大工作简报"
        case _:
            assert_never(form)


def masthead_of(congress: Congress, form: Form, body: str) -> str:
    """Above a paper that `body` signs. The office's own stand above its own papers only; a 简报 is always its own."""
    is_own = form == Form.BRIEFING or body == signature_of(congress)
    own = congress.house_style.get("mastheads", {}).get(form) if is_own else ""
    return own or (usual_masthead(form, body) if body else "")


def own_code(congress: Congress, form: Form) -> str:
    return congress.letter_code if form == Form.DOCUMENT else congress.house_style.get("codes", {}).get(form, "")


def usual_code(congress: Congress, form: Form) -> str:
    """Of a 函: 青人函 beside 青人发."""
    return f"{congress.letter_code.removesuffix('发')}函" if form == Form.LETTER and congress.letter_code else ""
