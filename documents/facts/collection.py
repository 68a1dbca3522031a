"""Facts of the collected reports (述职报告汇编). No word of a report is changed; patterns only choose its style."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import takewhile
from typing import Annotated, NamedTuple

from documents.blocks import Block, Gap, TextBlock, blocks_of_text, plain_block
from documents.characters import PAGE_TO_COME, REPORT_TO_COME
from documents.facts.base import OfRound
from documents.facts.report import (
    BEFORE_GREETING,
    FIRST,
    MAX_HEADING,
    PLAIN,
    SECOND,
    Line,
    is_date,
    is_greeting,
    is_title,
    lines_of,
)
from documents.placeholder import P

ON_PAPER = "纸质件"
AS_TEXT = "（编者注：本篇原件未能编入，此处仅排印其文字，表格、图片请见原件。）"
_SENTENCE = re.compile("[。；！？]|[：:]$")
_STYLE_OF_LEVEL = {FIRST: "Heading1", SECOND: "Heading2", PLAIN: "Body"}
_STYLE_OF_ALIGNMENT = {"center": "Centered", "right": "Date9704"}


class Styled(NamedTuple):
    """A block, and the ID of the style in which it is set if it is a paragraph."""

    block: Block
    style: str


@dataclass(frozen=True, kw_only=True, slots=True)
class BoundReport:
    """One report of a collection. `number` counts from 1.

    `blocks` is what its file shows; without them, `text` is printed. `is_uploaded` says whether it came as a file.
    `salutation` and `lines` are for offices' templates that print a title and a name themselves.
    """

    number: int
    name: Annotated[str, P("姓名", "deputy")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")]
    salutation: Annotated[str, P("开头称呼", "deputy's own greeting; otherwise the standard one")]
    lines: Annotated[tuple[Line, ...], P("正文", "the paragraphs with their levels")]
    text: str = ""
    blocks: tuple[Block, ...] = ()
    is_uploaded: bool = False

    @property
    def page(self) -> Annotated[str, P("页码", "its first page; empty in an office's own template")]:
        return PAGE_TO_COME

    @property
    def whole(self) -> Annotated[str, P("报告原文", "the whole report from a new page, with its tables and pictures")]:
        return REPORT_TO_COME * self.number

    def styled(self, usual_title: str) -> list[Styled]:
        """Return what is printed. Only a report that came without a file gets the title or the name that it lacks."""
        blocks = self.blocks or blocks_of_text(self.text)
        head = list(takewhile(_is_of_head, blocks[:BEFORE_GREETING]))
        texts = [block.text for block in head if isinstance(block, TextBlock)]
        title_lines = next((number for number, text in enumerate(texts, 1) if is_title(text)), 1)
        styled = [Styled(block, "Title9704" if at < title_lines else "Subtitle") for at, block in enumerate(head)]
        if not self.is_uploaded:
            styled = styled or [Styled(plain_block(usual_title), "Title9704")]
            if not any(self._is_named_in(text) for text in texts):
                styled.append(Styled(plain_block(f"{self.post}　{self.name}".strip()), "Subtitle"))
        if styled:
            styled.append(Styled(plain_block(""), "Body"))
        if self.is_uploaded and not self.blocks:
            styled.append(Styled(plain_block(AS_TEXT), "Note"))
        return styled + self._body(blocks[len(head) :])

    def _body(self, blocks: Sequence[Block]) -> list[Styled]:
        signature = len(list(takewhile(self._is_of_signature, reversed(blocks))))
        return [
            Styled(block, "Date9704" if at >= len(blocks) - signature else _style_of(block, is_first=at == 0))
            for at, block in enumerate(blocks)
        ]

    def _is_of_signature(self, block: Block) -> bool:
        if not (isinstance(block, TextBlock) and _is_of_head(block)) or block.alignment == "center":
            return False
        return is_date(block.text) or self._is_named_in(block.text)

    def _is_named_in(self, line: str) -> bool:
        return "".join(self.name.split()) in "".join(line.split())


def _is_of_head(block: Block) -> bool:
    """Whether a block may be a title, a name or a date: a short line that is no sentence, greeting or heading."""
    if not isinstance(block, TextBlock):
        return False
    text = block.text.strip()
    is_short = len(text) <= MAX_HEADING and _level_of(text) == PLAIN
    return is_short and not (_SENTENCE.search(text) or is_greeting(text))


def _level_of(text: str) -> int:
    return next((line.level for line in lines_of(text)), PLAIN)


def _style_of(block: Block, *, is_first: bool) -> str:
    if not isinstance(block, TextBlock):
        return "Note" if isinstance(block, Gap) else "Centered"
    text = block.text.strip()
    if is_first and len(text) <= MAX_HEADING and text.endswith(("：", ":")):
        return "Addressee"
    return _STYLE_OF_ALIGNMENT.get(block.alignment) or _STYLE_OF_LEVEL[_level_of(text)]


@dataclass(frozen=True, kw_only=True, slots=True)
class ListedReport:
    """One line of the contents."""

    name: Annotated[str, P("姓名", "deputy")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")]
    is_on_paper: bool = False

    @property
    def page(self) -> Annotated[str, P("页码", "its first page; empty in an office's own template")]:
        return ON_PAPER if self.is_on_paper else PAGE_TO_COME


@dataclass(frozen=True, kw_only=True, slots=True)
class ReportCollection(OfRound):
    """述职报告汇编: a cover, the contents, and each report from a new page."""

    reports: Annotated[tuple[BoundReport, ...], P("各篇报告", "the reports in order")]
    contents: Annotated[tuple[ListedReport, ...], P("目录", "all reports in order, with those that are only on paper")]

    @property
    def title(self) -> Annotated[str, P("汇编名称", "title of the collection")]:
        return f"{self.round.year}年{self.round.deputies}述职报告汇编"

    @property
    def contents_note(
        self,
    ) -> Annotated[str, P("目录说明", "note on reports that are only on paper; may be empty")]:
        has_paper = any(listed.is_on_paper for listed in self.contents)
        return f"注：标注“{ON_PAPER}”的报告只有纸质件或扫描件，未编入本汇编。" if has_paper else ""

    def styled_reports(self) -> list[list[Styled]]:
        return [report.styled(self.round.words.report) for report in self.reports]
