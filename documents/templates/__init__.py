"""Compiles and fills templates: Word files that hold the wording of a paper, with placeholders.

`default_file(kind)` returns the Word file that an office downloads to edit, and `find_errors(kind, data)` checks the
edited file. `compile_template(kind, data)` compiles it once, and `Template.fill(paper)` fills it many times. `kind` is
a key of `documents.facts.PAPERS`. Views open an office's file with `sandboxed.open_template`, in a separate process.

No template library is used, because the templates that offices have stored use this package's placeholder syntax.
"""

import re
from dataclasses import dataclass, replace
from functools import cache

from documents import zipping
from documents.facts import KINDS, PAPERS, Paper, ReportCollection
from documents.facts.base import ByDeputy
from documents.layout.house_style import STANDARD, HouseStyle
from documents.layout.letter_frame import add_frame, margins_of
from documents.layout.markup import parse
from documents.layout.name_cards import in_font
from documents.layout.page import CARDS, PAGES, Page
from documents.layout.pagination import fit_pages
from documents.layout.properties import CORE, core_properties, title_in
from documents.layout.whole_reports import ReportSetter
from documents.layout.word_file import build_word_file, styled_parts
from documents.templates.compiler import Compiler
from documents.templates.errors import ErrorKind, InvalidTemplate, Location, NotATemplate, TemplateError
from documents.templates.nodes import Frame, NodeList, render_nodes
from documents.templates.repair import repaired
from documents.templates.special_paragraphs import style_ids
from documents.templates.upload import MAIN, parse_xml, read_parts
from documents.vocabulary import DEPUTY
from documents.wording import wording

__all__ = [
    "ErrorKind",
    "InvalidTemplate",
    "Location",
    "NotATemplate",
    "Template",
    "compile_template",
    "default_file",
    "default_template",
    "find_errors",
]

_WITH_TEXT = re.compile(r"word/(document|header|footer|footnotes|endnotes)\d*\.xml")
_PART_NAMES = {"document": "body", "header": "header", "footer": "footer", "footnotes": "notes", "endnotes": "notes"}
NUMBER = "发文字号"


@dataclass(frozen=True, slots=True)
class Template:
    """A compiled template.

    `parts` pairs the name of each part of the Word file with its fixed bytes or its compiled nodes. `used` holds the
    names of the placeholders. `is_standard` is true for a built-in template, whose output is always valid; the output
    of an office's template is repaired after each filling.
    """

    kind: str
    parts: tuple[tuple[str, bytes | NodeList], ...]
    used: frozenset[str] = frozenset()
    is_standard: bool = False
    page: Page | None = None  # the page format; set only for a standard template

    def fill(self, paper: Paper, style: HouseStyle = STANDARD) -> bytes:
        """Return the Word file of one paper. The same facts always give the same bytes.

        An office's template keeps its own fonts, spacing and columns, so `style` then affects only the letter frame.
        """
        if not isinstance(paper, PAPERS[self.kind]):
            message = f"template of {self.kind} filled with {type(paper).__name__}"
            raise TypeError(message)
        written = {name: _render(content, paper) for name, content in self.parts if not isinstance(content, bytes)}
        setter = None
        if isinstance(paper, ReportCollection):
            setter = ReportSetter(self._styles())
            written[MAIN] = setter.with_reports(written[MAIN], paper.styled_reports())
        if not self.is_standard:
            written = {name: xml and repaired(xml, number) for number, (name, xml) in enumerate(written.items())}
        is_framed = paper.letter.number and NUMBER not in self.used
        if self.page:
            above, below = margins_of(paper.letter, style) if is_framed else (0, 0)
            written[MAIN] = fit_pages(written[MAIN], self.page, style.pitch, above=above, below=below)
        if is_framed:
            written[MAIN] = add_frame(written[MAIN], paper.letter, style)
        styled = styled_parts(style) if self.page and style != STANDARD else {}
        if styled and self.page == CARDS:
            written[MAIN] = in_font(written[MAIN], style.title_font)
        if CORE in written:
            issuer = "" if isinstance(paper, ByDeputy) else paper.round.issuer
            written[CORE] = core_properties(title_in(written[MAIN]) or KINDS[self.kind].name, issuer)
        parts = {
            name: styled.get(name, content) if isinstance(content, bytes) else written[name].encode()
            for name, content in self.parts
        }
        return zipping.pack((setter.with_pictures(parts) if setter else parts).items())

    def _styles(self) -> str:
        styles = dict(self.parts).get("word/styles.xml")
        return styles.decode(errors="replace") if isinstance(styles, bytes) else ""


# Conditions leave empty runs behind, which show up as noise when Word compares two versions.
_EMPTY_RUN = re.compile(
    r"<w:r>(?:<w:rPr>(?:<(?!/w:rPr>)[^<]*+)*+</w:rPr>)?(?:<w:t[^>]*></w:t>|<w:t[^>]*/>)*</w:r>", re.DOTALL
)


def _render(nodes: NodeList, paper: Paper) -> str:
    out: list[str] = []
    render_nodes(nodes, out, [Frame(paper, 1, 1)])
    return _EMPTY_RUN.sub("", "".join(out))


@cache
def default_file(kind: str) -> bytes:
    """Return the default template as a Word file, which the office can download and edit."""
    return build_word_file(wording(kind))


@cache
def default_template(kind: str, subjects: str = DEPUTY) -> Template:
    text = wording(kind, subjects)
    data = default_file(kind) if subjects == DEPUTY else build_word_file(text)
    return replace(compile_template(kind, data), is_standard=True, page=PAGES[parse(text).page])


def find_errors(kind: str, data: bytes) -> list[TemplateError]:
    """Return all errors in an edited template. Raise `NotATemplate` if the file cannot be read as one."""
    return _compile(kind, data)[1]


def compile_template(kind: str, data: bytes) -> Template:
    """Return the compiled template. Raise `NotATemplate` if it is unreadable, or `InvalidTemplate` if it has errors."""
    template, errors = _compile(kind, data)
    if errors:
        raise InvalidTemplate(errors)
    return template


def _compile(kind: str, data: bytes) -> tuple[Template, list[TemplateError]]:
    contents = read_parts(data)
    styles = style_ids(parse_xml(contents["word/styles.xml"]) if "word/styles.xml" in contents else None)
    parts: list[tuple[str, bytes | NodeList]] = []
    errors: list[TemplateError] = []
    used: set[str] = set()
    for name, content in contents.items():
        if name == CORE:  # always rewritten, because an edited template holds its editor's name here
            parts.append((name, ()))
            continue
        match = _WITH_TEXT.fullmatch(name)
        if not match or (name != MAIN and b"{" not in content and "｛".encode() not in content):
            parts.append((name, content))
            continue
        compiler = Compiler(PAPERS[kind], _PART_NAMES[match[1]], styles)
        parts.append((name, compiler.compile(content)))
        errors += compiler.errors
        used |= {placeholder.name for placeholder in compiler.placeholders}
    return Template(kind, tuple(parts), frozenset(used)), errors
