"""Makes the Word file of a paper from its facts.

`render(paper)` uses the default template, `render(paper, template)` one of `documents.templates.compile_template`.
"""

import io
import re
import zipfile

from documents.facts import KINDS, Paper, kind_of
from documents.layout.house_style import STANDARD, HouseStyle
from documents.layout.properties import title_in
from documents.templates import Template, default_template
from documents.vocabulary import NAME_OF_PAPER, reword

NAMES: dict[str, str] = {key: kind.name for key, kind in KINDS.items()}
_INVALID_IN_NAMES = re.compile(r'[\x00-\x1f<>:"/\\|?*\ud800-\udfff]')
_MAX_NAME = 60


def render(paper: Paper, template: Template | None = None, *, style: HouseStyle = STANDARD) -> bytes:
    """The Word file (.docx) of a paper. The same facts and template give the same bytes."""
    return (template or default_template(kind_of(paper), paper.vocabulary)).fill(paper, style)


def file_name(paper: Paper) -> str:
    """For example 反馈意见书（沈望舒）.docx."""
    about = _INVALID_IN_NAMES.sub("", paper.about)[:_MAX_NAME]
    return reword(NAMES[kind_of(paper)], paper.vocabulary, NAME_OF_PAPER) + (f"（{about}）" if about else "") + ".docx"


def title_of(word: bytes) -> str:
    """The title of a paper that was made here; "" for one without title, and for other files."""
    try:
        with zipfile.ZipFile(io.BytesIO(word)) as package:
            return title_in(package.read("word/document.xml").decode())
    except zipfile.BadZipFile, KeyError:
        return ""
